import { droppedPaths } from '@synod/options/internal';
import { expect, it } from 'vitest';
import { recorder } from './recorder.js';

/** The paths that the header and the event note as dropped. */
function noted(event: object, header: object = {}): readonly string[] {
  let text = '';
  const sink = { write: (lines: string) => void (text += lines), close() {} };
  const trace = recorder({ process: 'p', header: { trace: 1, spec: 'Lock', ...header }, sink });
  trace.record({ action: 'Take', ...event });
  trace.close();
  const lines = text.trim().split('\n');
  return lines.flatMap((line) => droppedPaths((JSON.parse(line) as { meta?: unknown }).meta));
}

it.each([
  [{ c: 'ada' }, ['c']],
  [{ c: null, params: { d: undefined }, meta: 1 }, ['c', 'params.d']],
  [{ start: 1, end: 2 }, ['start', 'end']],
  [{ process: 'q', seq: 3 }, ['process', 'seq']],
  [{ process: 'q', seq: 3, clock: { q: 4 }, c: 'ada' }, ['c']],
  [{ params: { c: 'ada' }, step: false, state: {}, derived: {}, meta: {} }, []],
  [{ step: 'false' }, ['step']],
  [{ c: undefined }, []],
])('notes the fields of %j that it does not write', (event, paths) => {
  expect(noted(event)).toEqual(paths);
});

it('notes an order that it replaces', () => {
  expect(noted({}, { order: 'total' })).toEqual(['order']);
  expect(noted({}, { order: 'clock' })).toEqual([]);
  expect(noted({}, { order: 'causal' })).toEqual([]);
});
