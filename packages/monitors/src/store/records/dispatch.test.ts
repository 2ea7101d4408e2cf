import { expect, test } from 'vitest';
import type { SegmentEvent, SegmentHeader } from '../format.js';
import { MemberCursor } from '../member-cursor.js';
import { RecordChecks } from './dispatch.js';
import type { RecordClass } from './record-class.js';

const cursor = new MemberCursor('a1', 0);

function header(cause: SegmentHeader['cause'], ownClock: number, records?: string[]): SegmentHeader {
  return { cause, clock: [ownClock], records } as unknown as SegmentHeader;
}

function entry(action: string, ownClock: number): Parameters<RecordChecks['check']>[1] {
  return { type: 'event', event: { action, clock: [ownClock] } as SegmentEvent, file: 'f', line: ownClock };
}

/** Checks a class whose check logs its calls, and rejects the action `Bad`. */
function logged(): readonly [RecordChecks, string[]] {
  const calls: string[] = [];
  const recordClass: RecordClass = {
    name: 'test',
    subject: 'the test',
    unit: 'call',
    actions: { Good: () => true, Bad: () => true },
    observes: ['Phase2b'],
    start: () => () => ({
      get examined() {
        return calls.length;
      },
      check({ action }) {
        calls.push(action);
        return action === 'Bad' ? { condition: 'IsGood', because: 'it is bad' } : undefined;
      },
      interrupt: (cause) => void calls.push(cause),
    }),
  };
  return [new RecordChecks(['a1'], [recordClass]), calls];
}

test('a check gets each of its records once, and is told when records may be missing', () => {
  const [checks, calls] = logged();
  checks.onHeader(cursor, header('start', 1, ['test']));
  for (const [i, action] of ['Good', 'Execute', 'Phase2b'].entries())
    checks.check(cursor, entry(action, 2 + i));
  checks.onHeader(cursor, header('rotation', 4, ['test']));
  checks.onHeader(cursor, header('rotation', 9, ['test']));
  checks.onHeader(cursor, header('gap', 9, ['test']));
  checks.onHeader(cursor, header('start', 99, ['test']));
  const bad = entry('Bad', 100);
  for (const _ of ['first', 'retry'])
    expect(checks.check(cursor, bad)?.problem).toMatchObject({ invariant: 'IsGood' });
  expect(calls).toEqual(['Good', 'Phase2b', 'gap', 'gap', 'restart', 'Bad']);
  expect(checks.coverage()).toMatchObject([{ status: 'checked', examined: 6 }]);
});

test('a class that some segment lacks is not recorded, and one without cases is not checked', () => {
  const [checks] = logged();
  checks.onHeader(cursor, header('start', 1, ['test', 'later']));
  expect(checks.coverage()).toMatchObject([
    { status: 'nothing-to-check' },
    { name: 'later', status: 'unknown' },
  ]);
  checks.onHeader(cursor, header('start', 9));
  checks.onHeader(cursor, header('start', 99, ['test']));
  expect(checks.coverage()[0]).toMatchObject({ status: 'not-recorded', notRecordedBy: ['a1'] });
});
