import { clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import type { Move } from '../paxos/run.js';
import { readSchedule, scheduleText } from './paxos.js';

const cluster = clusterOf(['a1', 'a2', 'a3']);
const header = scheduleText({ cluster, moves: [] });

const moves: readonly Move[] = [
  { move: 'propose', node: 'a1', value: 'v "1"\n', chance: 0.25 },
  { move: 'query', node: 'a2' },
  { move: 'deliver', from: 'a1', to: 'a2', type: '1a', bal: 0 },
  { move: 'lose', from: 'a1', to: 'a2', type: 'ask' },
  { move: 'duplicate', from: 'a1', to: 'a2', type: '2b', bal: 3 },
  { move: 'timeout', node: 'a1', of: 'learner', chance: 0.5 },
  { move: 'sync', node: 'a1' },
  { move: 'crash', node: 'a1', kept: 7 },
  { move: 'crash', node: 'a1', between: 'trace' },
  { move: 'crash', node: 'a1', sync: 'failed' },
  { move: 'restart', node: 'a1' },
  { move: 'empty', node: 'a1' },
  { move: 'greet', from: 'a1', to: 'a2' },
];

it.each([
  clusterOf(['a1', 'a2', 'a3'], { lastBallot: 4, learning: { type: 'distinguished', learner: 'a1' } }),
  clusterOf(['a1', 'a2', 'a3'], { quorums: { type: 'weighted', weights: { a1: 0, a2: 1, a3: 1 } } }),
  clusterOf(['a1', 'a2'], {
    quorums: { type: 'grid', rows: [['a1', 'a2']] },
    learning: { type: 'set', learners: ['a1'] },
  }),
  clusterOf(['a1', 'a2'], { quorums: { type: 'explicit', quorums: [['a1']] } }),
])('a schedule round-trips', (original) => {
  for (const seed of [undefined, 17]) {
    const schedule = { cluster: original, moves: moves.slice(0, 2), ...(seed === undefined ? {} : { seed }) };
    expect(readSchedule(scheduleText(schedule))).toEqual(schedule);
  }
});

it('parses every kind of move, and tolerates a byte-order mark, CRLF and blank lines', () => {
  const text = scheduleText({ cluster, moves });
  const windows = `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n`;
  for (const variant of [text, text.trimEnd(), `\n${text}\n \n`, windows]) {
    expect(readSchedule(variant)).toEqual({ cluster, moves });
  }
});

describe('reports an invalid schedule in one line, with its line number', () => {
  const changed = (change: object): string => `${JSON.stringify({ ...JSON.parse(header), ...change })}\n`;
  const withCluster = (change: object): string => changed({ cluster: { ...cluster, ...change } });
  const invalid: readonly (readonly [string, string])[] = [
    ['', 'line 1: the schedule is empty; expected a header line {"schedule":1,"cluster":…}.'],
    ['{"trace":1}', 'line 1: not a schedule; expected a header line {"schedule":1,"cluster":…}.'],
    ['hello', 'line 1: invalid JSON; expected one object per line.'],
    ['[]', 'line 1: each line must be a JSON object.'],
    [changed({ schedule: 2 }), 'line 1: unsupported schedule version 2; expected version 1.'],
    [changed({ seed: -1 }), 'line 1: seed must be an integer >= 0, got -1.'],
    [changed({ more: 1 }), 'line 1: unknown field more.'],
    [changed({ cluster: 5 }), 'line 1: cluster must be a JSON object.'],
    [withCluster({ name: 5 }), 'line 1: cluster.name must be a string, got 5.'],
    [withCluster({ acceptors: 'a1' }), 'line 1: cluster.acceptors must be an array, got "a1".'],
    [withCluster({ acceptors: ['a1', 2] }), 'line 1: cluster.acceptors[1] must be a string, got 2.'],
    [withCluster({ acceptors: [] }), 'line 1: invalid cluster: there are no acceptors.'],
    [
      withCluster({ quorums: { type: 'half' } }),
      'line 1: cluster.quorums.type must be one of majority, weighted, grid, explicit, got "half".',
    ],
    [
      withCluster({ quorums: { type: 'explicit', quorums: [['a1'], 'a2'] } }),
      'line 1: cluster.quorums.quorums[1] must be an array.',
    ],
    [
      withCluster({ timing: { retry: 1, tries: 3 } }),
      'line 1: cluster.timing.backoff must be a JSON object.',
    ],
    [
      withCluster({ acceptors: Array.from({ length: 13 }, (_, i) => `a${i}`) }),
      'line 1: the cluster is too large: the simulator supports at most 12 acceptors, 100 proposers and 100 learners.',
    ],
    [`${header}{"move":"sync"}`, 'line 2: node must be a string, but is missing.'],
    [`${header}{"move":"sync","node":"b"}`, 'line 2: node: unknown node "b".'],
    [`${header}{"move":"sync","node":"a1","kept":1}`, 'line 2: unknown field kept.'],
    [
      `${header}{"move":"jump"}`,
      'line 2: move must be one of propose, query, deliver, lose, duplicate, timeout, sync, crash, restart, empty, greet, got "jump".',
    ],
    [
      `${header}{"move":"query","node":"a1","chance":1}`,
      'line 2: chance must be at least 0 and less than 1, got 1.',
    ],
    [`${header}{"move":"crash","node":"a1","kept":1.5}`, 'line 2: kept must be an integer >= 0, got 1.5.'],
    [
      `${header}{"move":"crash","node":"a1","between":"disk"}`,
      'line 2: between must be one of ledger, trace, got "disk".',
    ],
    [`${header}\n{"move":"sync"}`, 'line 3: node must be a string, but is missing.'],
  ];
  it.each(invalid.map(([text, message]) => ({ text, message })))('$message', ({ text, message }) => {
    expect(() => readSchedule(text)).toThrow(expect.objectContaining({ name: 'ScheduleError', message }));
    expect(message).not.toContain('\n');
  });
});
