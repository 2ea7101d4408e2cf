// Safe designs of real libraries, each beside the unsafe run that is closest to it.

import { describe, expect, it } from 'vitest';
import { outcomeOf, validateScript } from './validator.js';

const start = 'Vote a a 1; Vote b a 1; Vote c a 1; Store a 1 1 x; Store b 1 1 x; Store c 1 1 x; Commit a 1';
const deposed = 'Vote b b 2; Vote c b 2; Store b 2 2 z; Store c 2 2 z; Commit b 2; Enter a 2';
const three = 'Store a 2 1 y; Store b 2 1 y; Store c 2 1 y; Store a 3 1 z; Store b 3 1 z; Commit a 3';
const y = '2 [[1,"y"]]';

it.each([
  [
    'a deposed leader finishes its write',
    `${deposed}; Store a 2 1 y; Truncate a 1; Store a 2 2 z; Commit a 2`,
    'conforms',
  ],
  ['that write is no replica', 'Store b 2 1 y; Enter a 2; Store a 2 1 y; Commit b 2', 'CommitRule'],
  ['a follower stores for a stale leader', 'Enter b 2; Store b 2 1 y', 'RejectsStaleLeader'],
  ['it buffers for one', `Enter b 2; Buffer b ${y}`, 'RejectsStaleLeader'],
  [
    'it flushes what it accepted in time',
    `Store a 2 1 y; Buffer b ${y}; Enter b 2; Flush b 2; Commit a 2`,
    'conforms',
  ],
  ['a commit counts a buffer', `Store a 2 1 y; Buffer b ${y}; Flush b 1; Commit a 2`, 'CommitRule'],
  [
    'a candidate has a buffered entry',
    `Buffer a ${y}; Store b 2 1 y; Vote a a 2; Vote b a 2; Flush a 2; Store a 3 2 z; Store b 3 2 z; Commit a 3`,
    'conforms',
  ],
  ['a voter ignores its buffer', `Buffer b ${y}; Vote c c 2; Vote b c 2`, 'ElectionRestriction'],
  ['a crash loses a buffer', `Buffer b ${y}; Restart b 1 a 1`, 'conforms'],
  ['it loses a flushed entry', `Buffer b ${y}; Flush b 2; Restart b 1 a 1`, 'PersistentState'],
  ['a buffer survives a crash', `Store a 2 1 y; Buffer b ${y}; Restart b 1 a 2; Commit a 2`, 'conforms'],
  [
    'a crash undoes an overwrite',
    `Store a 2 1 y; ${deposed}; Buffer a 2 [[2,"z"]]; Restart a 2 None 2; Commit a 2`,
    'StateMachineSafety',
  ],
  [
    'a truncation below a snapshot',
    `${three}; Snapshot a 3 1; Snapshot c 3 1; Truncate c 1; Store a 4 1 w; Store c 4 1 w; Commit a 4`,
    'conforms',
  ],
  ['it also removes a later entry', `${three}; Snapshot b 2 1; Truncate b 1`, 'TruncatesOnlyConflicts'],
])('%s', async (_, script, outcome) => {
  expect(outcomeOf(await validateScript(`${start}; ${script}`))).toBe(outcome);
});

it('points to Buffer if a candidate seems to lack its own entry', async () => {
  const { divergence } = await validateScript(
    `${start}; Store b 2 1 y; Vote a a 2; Vote b a 2; Store a 2 1 y; Store a 3 2 z; Store b 3 2 z; Commit a 3`,
  );
  expect(divergence?.rule).toMatchObject({
    name: 'ElectionRestriction',
    safety: { lost: false },
    loggingHint: expect.stringContaining('log Buffer'),
  });
});

it.each([
  [['a'], 'conforms'],
  [['a', 'b'], 'LeaderHasMajority'],
])('one of the voters %j saves entries before its vote: %s', async (Voters, outcome) => {
  const script =
    'Enter b 1; Store a 1 1 config; Enter a 1; Commit a 1; Lead a 2; Store a 2 2 noop; Vote a a 2; Commit a 2';
  expect(outcomeOf(await validateScript(script, { Voters, FirstIndex: 2 }))).toBe(outcome);
});

it('a truncation leaves the slots of a snapshot in ObservedLog', async () => {
  const script = 'Write a 1 x; Write b 1 x; Decide a 1 x; Snapshot a 1; Truncate a 0';
  expect(outcomeOf(await validateScript(script, {}, 'ObservedLog'))).toBe('conforms');
});

describe('declared quorums', () => {
  const Voters = ['a', 'b', 'c', 'd'];
  const sizes = { voters: 4, election: 3, commit: 2 };

  it.each([
    [
      'ObservedRaft',
      `Vote a a 1; Vote b a 1; Vote c a 1; Store a 1 1 x; Store b 1 1 x; Commit a 1;
      Vote b b 2; Vote c b 2; Vote d b 2; Store c 1 1 x; Store b 2 2 y; Store c 2 2 y; Commit b 2`,
    ],
    ['ObservedLog', 'Write a 1 x; Write b 1 x; Decide a 1 x'],
  ])('let four voters commit on two in %s', async (spec, script) => {
    expect(outcomeOf(await validateScript(script, { Voters, Quorums: [sizes] }, spec))).toBe('conforms');
    expect((await validateScript(script, { Voters }, spec)).divergence?.rule?.loggingHint).toContain(
      '"Quorums"',
    );
  });

  it.each([
    [[{ voters: 4, election: 4, commit: 1 }], 'LeaderHasMajority'],
    [[{ ...sizes, commit: 4 }], 'CommitRule'],
    [[{ ...sizes, commit: 1 }], 'need not intersect'],
    [[sizes, sizes], 'listed twice'],
    [[{ ...sizes, election: 5 }], 'expected an array'],
    [sizes, 'expected an array'],
  ])('%j: %s', async (Quorums, outcome) => {
    expect(outcomeOf(await validateScript(start, { Voters, Quorums }))).toContain(outcome);
  });
});

describe('a report says whether the run goes on to lose safety', () => {
  const early = `${start}; Store a 2 1 y; Commit a 2`;

  it.each([
    ['Store b 2 1 y; Commit b 2; Apply b 2 1 y', false],
    [deposed, true],
    ['Apply b 2 2 z', true],
    ['Store a 2 2 z', true],
    ['Apply a 1 1 x; Apply b 2 1 y', true],
    ['Apply b 1000000000000 1 y', false],
    ['Store c 2 2 z; Snapshot c 2 1; Commit c 2', false],
    ['Digest a 2 p; Digest b 2 q', true],
    ['Execute a 2 r; Acknowledge a r; StartRead b 1; Read b 1 1', true],
    ['Store b 1000000000000 1 y; Commit b 1000000000000', false],
  ])('%s: %s', async (rest, lost) => {
    expect((await validateScript(`${early}; ${rest}`)).divergence?.rule).toMatchObject({
      name: 'CommitRule',
      safety: { lost },
    });
  });
});
