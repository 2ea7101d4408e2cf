import { describe, expect, it } from 'vitest';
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
  counters: { restart: 1 },
  oneFile: conforms,
  perServer: conforms,
  ...fields,
});
const scenario: Scenario = { name: 'faults', exercises: ['restart'] };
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
    ['does not show its known bug', { knownBug: 'loses writes' }, {}, /no run was rejected/],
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
  });

  it('is summarized with its misses', () => {
    const tables = libraryTables([
      {
        library: readLibrary('etcd-raft'),
        scenarios: [{ scenario, runs: [run(), run()] }],
        bugs: [
          { bug, runs: [run(), run({ oneFile: diverges })] },
          { bug: { ...bug, missed: 'invisible' }, runs: [run()] },
        ],
      },
    ]);
    expect(tables).toContain('| faults | 2 | 3,000 | all conform |');
    expect(tables).toMatch(/Of 2 seeded bugs, 1 .* and 0 /);
    expect(tables).toContain('| commits too early | 2 | 1 | 0 | CommitRule |');
    expect(tables).toContain('| not caught: invisible |');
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
