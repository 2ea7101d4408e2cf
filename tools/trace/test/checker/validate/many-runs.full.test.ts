// @module-tag linux
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { synod } from '../../synod.js';

type Step = readonly [action: string, ...params: unknown[]];
type Files = Record<string, string>;

function trace(spec: string, constants: object, steps: readonly Step[]): string {
  const events = steps.map(([action, ...params]) => ({ action, params }));
  return [{ trace: 1, spec, constants }, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

const paxos = (steps: readonly Step[], constants: object = {}): string =>
  trace('ObservedPaxos', { Acceptor: ['a', 'b', 'c'], ...constants }, steps);

const requests = (count: number): Step[] =>
  Array.from({ length: count }, (_, i) => ['Request', 'x', `v${i}`]);

const ballot = (number: number, value: string, quorum = ['a', 'b']): Step[] => [
  ...quorum.map((node): Step => ['Promise', node, number]),
  ['Propose', 'a', number, value],
  ...quorum.map((node): Step => ['Accept', node, number, value]),
  ['Decide', 'a', value],
];

const correct = (quorum = ['a', 'b', 'c']): Step[] => [...requests(1), ...ballot(9, 'v0', quorum)];

const model: Files = {
  'Count.tla': String.raw`---- MODULE Count ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Up == n < 1 /\ n' = n + 1
Down == n > 0 /\ n' = n - 1
Next == Up \/ Down
====`,
  'Count.cfg': 'INIT Init NEXT Next',
};

async function run(command: string, files: Files, env: NodeJS.ProcessEnv = {}) {
  const cwd = writeFiles(files);
  const result = await synod(command.split(' '), { cwd, env });
  const { stdout } = result;
  return {
    ...result,
    read: (file: string) => readFileSync(join(cwd, file), 'utf8'),
    explained: stdout.match(/^\S+(?=:\d+: .* (?:violates|does not allow) )/gm) ?? [],
    unchecked: stdout.match(/^.*not checked: .*/gm) ?? [],
  };
}

describe('24 failing runs', () => {
  const names = Array.from({ length: 24 }, (_, i) => `runs/${i + 10}/log.ndjson`);
  const [shortest, shortestLoss, other] = [7, 12, 23];
  const losses = new Set([0, shortestLoss, 20]);
  const requestCount = (i: number): number => 2 + Math.abs(i - shortest);
  const steps = (i: number): Step[] => [
    ...requests(requestCount(i)),
    ...ballot(1, 'v0'),
    ...ballot(2, 'v1').slice(0, losses.has(i) ? undefined : 3),
  ];
  const early = ballot(1, 'v0').toSpliced(4, 1);
  const files = Object.fromEntries(names.map((name, i) => [name, paxos(i === other ? early : steps(i))]));

  it.each<[string, Files]>([
    ['check runs', {}],
    ['validate runs', {}],
    ['check runs --per-directory', {}],
    ['check .', model],
  ])('%s explains one run for each rule and loss, and gives each run a row', async (command, more) => {
    const { status, stdout, explained } = await run(command, { ...files, ...more });
    expect(status).toBe(1);
    expect(explained).toEqual([shortest, shortestLoss, other].map((i) => names[i]));
    expect(stdout.match(/\w+ at runs.*/g)).toEqual(
      names.map((name, i) => {
        if (i === other) return `ChosenByQuorum at ${name}:6`;
        const loss = losses.has(i) ? ', agreement lost' : '';
        return `KeepsEarlierValue at ${name}:${requestCount(i) + 10}${loss}`;
      }),
    );
    expect(stdout).toContain('check it alone');
    expect(stdout.split('\n').length).toBeLessThan(120);
  });

  it.each<[string, Files]>([
    ['runs', {}],
    ['.', model],
  ])('the other reports of check %s explain every run', async (path, more) => {
    const all = { ...files, ...more };
    const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' };
    const { stderr, read } = await run(`check ${path} --junit r.xml --html r.html`, all, env);
    for (const report of [stderr, read('r.xml'), read('summary.md')])
      expect(new Set(report.match(/runs.\d+(?=.log.ndjson:\d+: \S+ .*? violates )/g)).size).toBe(24);
    expect(read('r.html').match(/That vote was lost/g)?.length).toBeGreaterThanOrEqual(23);
    const { executions } = JSON.parse((await run(`check ${path} --json`, all)).stdout);
    expect(executions.filter(({ divergence }) => divergence.rule.name)).toHaveLength(24);
  });

  it('leaves the report of one run alone', async () => {
    const { stdout } = await run(`check ${names[0]}`, files);
    expect(stdout).toMatch(/ diverges\n$/);
    expect(stdout).not.toContain('check it alone');
  });
});

it('explains the shortest run of a rule of the Raft kit', async () => {
  const votes = (...first: Step[]): string =>
    trace('ObservedRaft', { Voters: ['a', 'b', 'c'] }, [
      ...first,
      ['Vote', 'a', 'a', 1],
      ['Vote', 'a', 'b', 1],
    ]);
  const files = { '1.ndjson': votes(['Vote', 'b', 'b', 1]), '2.ndjson': votes() };
  const { explained, stdout } = await run('check .', files);
  expect(explained).toEqual(['2.ndjson']);
  expect(stdout).toContain('diverges, OneVotePerTerm at 1.ndjson:4\n');
});

it('explains every run of a specification without named rules', async () => {
  const early = trace('Count', {}, [['Down']]);
  const { explained } = await run('check 1.ndjson 2.ndjson --spec Count.tla', {
    ...model,
    '1.ndjson': early,
    '2.ndjson': early,
  });
  expect(explained).toEqual(['1.ndjson', '2.ndjson']);
});

describe.each<[string, Files]>([
  ['alone', {}],
  ['beside a model', model],
])('what was not checked in runs %s', (_, more) => {
  const unchecked = async (...traces: readonly string[]): Promise<readonly string[]> => {
    const files = Object.fromEntries(traces.map((text, i) => [`${i + 1}.ndjson`, text]));
    const result = await run('check .', { ...files, ...more });
    expect(result.status).toBe(0);
    return result.unchecked;
  };

  it('names the run that it concerns', async () => {
    expect(await unchecked(paxos(correct()), paxos(correct(['a', 'b'])), paxos(correct()))).toEqual([
      'not checked: the acceptor c: it logged no promise or vote (in 1 of 3 runs: 2.ndjson)',
    ]);
  });

  it('says so if it concerns all', async () => {
    const unrequested = paxos(correct().slice(1));
    expect(await unchecked(unrequested, unrequested)).toEqual([
      'not checked: the validity of the values: no Request lines (in all 2 runs)',
    ]);
  });

  it('is one line if only the node differs', async () => {
    expect(await unchecked(paxos(correct(['a', 'b'])), paxos(correct(['a', 'c'])))).toEqual([
      expect.stringMatching(/the acceptor c: .*\(in 2 of 2 runs: 1.ndjson, 2.ndjson; details differ/),
    ]);
  });

  it('keeps different waived rules apart', async () => {
    const waiving = ['PromisesIncrease', 'PromisedByQuorum'].map((rule) =>
      paxos(correct(), { Waived: [rule] }),
    );
    expect(await unchecked(...waiving)).toEqual([
      expect.stringMatching(/PromisesIncrease: .*: 1.ndjson\)$/),
      expect.stringMatching(/PromisedByQuorum: .*: 2.ndjson\)$/),
    ]);
  });
});
