import { describe, expect, it } from 'vitest';
import { missingActions, noTracedBallots, type TracedBallots, updateTracedBallots } from './refinement.js';
import type { Action, LedgerRecord } from './role.js';

const wal: readonly LedgerRecord[] = [
  { type: 'ballot', bal: 0 },
  { type: 'promise', bal: 0 },
  { type: 'vote', bal: 0, val: 'A' },
  { type: 'promise', bal: 4 },
  { type: 'ballot', bal: 6 },
  { type: 'vote', bal: 7, val: 'K' },
];

const steps: readonly Action[] = [
  { action: 'Phase1a', params: { b: 0 }, sent: { type: '1a', bal: 0 } },
  {
    action: 'Phase1b',
    params: { a: 'n' },
    sent: { type: '1b', acc: 'n', bal: 0, mbal: -1, mval: undefined },
  },
  { action: 'Phase2b', params: { a: 'n' }, sent: { type: '2b', acc: 'n', bal: 0, val: 'A' } },
  { action: 'Phase1b', params: { a: 'n' }, sent: { type: '1b', acc: 'n', bal: 4, mbal: 0, mval: 'A' } },
  { action: 'Phase1a', params: { b: 6 }, sent: { type: '1a', bal: 6 } },
  { action: 'Phase2b', params: { a: 'n' }, sent: { type: '2b', acc: 'n', bal: 7, val: 'K' } },
];

const summaryAfter = (count: number): TracedBallots =>
  steps.slice(0, count).reduce(updateTracedBallots, noTracedBallots);

describe('missingActions', () => {
  it.each([0, 1, 2, 3, 4, 5, 6])('returns the remaining actions when the trace has %i actions', (count) => {
    expect(missingActions('n', wal, summaryAfter(count))).toEqual(steps.slice(count));
  });

  it('ignores Phase2a, which has no WAL record', () => {
    const proposal: Action = {
      action: 'Phase2a',
      params: { b: 9, v: 'M' },
      sent: { type: '2a', bal: 9, val: 'M' },
    };
    expect(updateTracedBallots(summaryAfter(3), proposal)).toEqual(summaryAfter(3));
  });
});
