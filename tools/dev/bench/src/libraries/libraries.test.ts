import { describe, expect, it } from 'vitest';
import { compareStates } from './final-states.js';
import { applyEdit } from './harness.js';
import { type Bug, libraryIds, readLibrary, type Scenario } from './manifest.js';
import { problemsOf } from './problems.js';
import { libraryTables } from './tables.js';
import type { SeedResult } from './trial.js';
import { type Outcome, splitByServer } from './validate-run.js';

const conforms: Outcome = { verdict: 'conforms', reason: '' };
const diverges: Outcome = { verdict: 'diverges', reason: 'CommitRule' };
const undecided: Outcome = { verdict: 'could not tell', reason: 'timeout' };

const run = (fields: Partial<SeedResult> = {}): SeedResult => ({
  seed: 1,
  spec: 'ObservedRaft',
  events: 1500,
  failure: undefined,
  wrongState: undefined,
  unchecked: ['reads'],
  counters: { restart: 1 },
  oneFile: conforms,
  perServer: conforms,
  ...fields,
});
const scenario: Scenario = {
  name: 'faults',
  exercises: ['restart'],
  conditions: 'No pre-vote.',
  patched: false,
};
const knownBug = { description: 'Loses writes.', reports: [] };
const bug: Bug = { name: 'figure-8', description: 'commits too early', scenario: 'faults', edits: [] };

it.each(libraryIds())('the manifest of %s is valid', (id) => {
  expect(() => readLibrary(id)).not.toThrow();
});

describe('a trial', () => {
  it.each<[string, Partial<Scenario>, Partial<SeedResult>, RegExp]>([
    ['is rejected', {}, { oneFile: diverges }, /one file: diverges \(CommitRule\)/],
    ['is rejected per server', {}, { perServer: diverges }, /per server: diverges/],
    ['gets no verdict', {}, { perServer: undecided }, /could not tell/],
    ['crashes', {}, { failure: 'exit code 2' }, /harness failed/],
    ['misses a feature', {}, { counters: { restart: 0 } }, /no run exercised "restart"/],
    ['does not show its known bug', { knownBug }, {}, /no run was rejected/],
    ['conforms with wrong states', {}, { wrongState: 'a differs' }, /conforms, but a differs/],
    [
      'conforms per server with wrong states',
      { knownBug },
      { oneFile: diverges, wrongState: 'a differs' },
      /conforms, but/,
    ],
  ])('fails if a scenario %s', (_, fields, result, problem) => {
    const scenarios = [{ scenario: { ...scenario, ...fields }, runs: [run(result)] }];
    expect(problemsOf({ scenarios, bugs: [] })).toEqual([expect.stringMatching(problem)]);
  });

  it('needs a rejection for each seeded bug, not a crash, unless the bug is listed as missed', () => {
    const problems = (fields: Partial<Bug>, result: Partial<SeedResult>): string[] =>
      problemsOf({ scenarios: [], bugs: [{ bug: { ...bug, ...fields }, runs: [run(), run(result)] }] });
    expect(problems({}, { oneFile: diverges })).toEqual([]);
    expect(problems({}, { failure: 'panic' })).toEqual(['seeded bug figure-8: no run was rejected']);
    expect(problems({}, { oneFile: undecided })).toHaveLength(1);
    expect(problems({ missed: 'invisible' }, {})).toEqual([]);
    expect(problems({ missed: 'invisible' }, { wrongState: 'a differs' })).toHaveLength(1);
  });

  it('is summarized with its conditions, upstream reports and misses', () => {
    const tables = libraryTables([
      {
        library: readLibrary('etcd-raft'),
        scenarios: [
          { scenario: { ...scenario, patched: true }, runs: [run(), run()] },
          {
            scenario: { ...scenario, knownBug },
            runs: [run({ oneFile: diverges, wrongState: 'a differs' })],
          },
          {
            scenario: { ...scenario, knownBug: { ...knownBug, reports: ['https://example.com/7'] } },
            runs: [run()],
          },
        ],
        bugs: [
          { bug, runs: [run(), run({ oneFile: diverges })] },
          { bug: { ...bug, missed: 'invisible' }, runs: [run()] },
        ],
      },
    ]);
    expect(tables).toContain('| 2 | 3,000 | 0 | All conform. | **Patched library.** No pre-vote. | reads |');
    expect(tables).toContain('| 1 | 1 rejected (CommitRule). Loses writes. | No pre-vote.');
    expect(tables).toContain('Loses writes. Upstream: [#7](https://example.com/7).');
    expect(tables).toMatch(/Of 2 seeded bugs, 1 .* and 0 /);
    expect(tables).toContain('| commits too early | 2 | 0 | 1 | 0 | CommitRule |');
    expect(tables).toContain('| not caught: invisible |');
  });
});

const state = (server: string, index: number, ...commands: number[]): string =>
  `${JSON.stringify({ server, index, commands })}\n`;

describe('final states', () => {
  it.each([
    ['equal', state('b', 3, 7, 8), false],
    ['behind', state('b', 1, 7), false],
    ['ahead by a no-op', state('b', 4, 7, 8), false],
    ['in another order', state('b', 3, 8, 7), true],
    ['shorter at the same index', state('b', 3, 7), true],
    ['longer at the same index', state('b', 3, 7, 8, 9), true],
    ['shorter at a later index', state('b', 4, 7), true],
  ])('of a replica that is %s', (_, other, differs) => {
    expect(compareStates(state('a', 3, 7, 8) + other, true) !== undefined).toBe(differs);
  });

  it('may repeat a command, unless the library promises otherwise', () => {
    const states = state('a', 2, 7, 7) + state('b', 2, 7, 7);
    expect(compareStates(states, false)).toBeUndefined();
    expect(compareStates(states, true)).toBe('a has executed 7 twice');
  });

  it('must not be missing', () => {
    expect(() => compareStates(state('a', 1, 7), false)).toThrow('at least two');
  });
});

it('an edit must match exactly once', () => {
  const edit = { file: 'log.go', find: 'b', replace: '$&' };
  expect(applyEdit('abc', edit)).toBe('a$&c');
  expect(() => applyEdit('ac', edit)).toThrow('0 times');
  expect(() => applyEdit('abb', edit)).toThrow('2 times');
});

it("the servers' files have no order among them", () => {
  const files = splitByServer(
    '{"trace":1,"order":"total"}\n{"params":[1,7]}\n{"params":{"server":2}}\n{"params":[1,8]}\n',
  );
  expect(Object.fromEntries(files)).toEqual({
    1: '{"trace":1}\n{"params":[1,7]}\n{"params":[1,8]}\n',
    2: '{"trace":1}\n{"params":{"server":2}}\n',
  });
});
