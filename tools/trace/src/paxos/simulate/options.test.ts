import { openProject, type Project } from '@synod/models/internal';
import { describe, expect, it } from 'vitest';
import { parseSeeds, readPlan, type SimulateOptions, selectSeeds } from './options.js';
import { savingsCommand } from './savings.js';

const defaults: SimulateOptions = { seeds: '1', faults: 'all', color: false };
const project: Project = await openProject(undefined);

describe('the simulation plan', () => {
  it('is read from the options', async () => {
    expect(parseSeeds('7')).toEqual({ from: 7, to: 7 });
    expect(parseSeeds('0..9007199254740991')).toEqual({ from: 0, to: 9007199254740991 });
    const plan = await readPlan(project, { ...defaults, faults: 'loss, crash', nodes: 5, learning: 'set' });
    expect(plan).toMatchObject({
      faults: ['loss', 'crash'],
      observe: 'own',
      cluster: { acceptors: ['n1', 'n2', 'n3', 'n4', 'n5'], learning: { learners: ['n1', 'n2'] } },
    });
    expect(await readPlan(project, { ...defaults, faults: 'none', mapping: true })).toMatchObject({
      faults: [],
      observe: 'all',
    });
  });

  it('is bounded by a model, with one proposer per ballot', async () => {
    const { cluster, values } = await readPlan(project, { ...defaults, model: 'MCPaxosTiny' });
    expect(values).toEqual(['v1', 'v2']);
    expect(cluster).toMatchObject({
      acceptors: ['a1', 'a2', 'a3'],
      proposers: ['p0', 'p1'],
      lastBallot: 1,
      quorums: {
        quorums: [
          ['a1', 'a2'],
          ['a1', 'a3'],
          ['a2', 'a3'],
        ],
      },
    });
  });

  it.each(['', 'x', '5..1', '1..', '-1', '1.5', '1..99999999999999999', '9007199254740992'])(
    'rejects the seeds %j',
    (seeds) => {
      expect(() => parseSeeds(seeds)).toThrow(/^--seeds:? [^\n]+\.$/u);
    },
  );

  it('rejects options other than --json with --savings', () => {
    expect(() => savingsCommand(['--savings', '--json', '--nodes'], false)).toThrow(
      '--nodes cannot be used with --savings',
    );
  });

  it.each([
    [{ faults: 'los' }, '--faults: unknown fault "los" (did you mean loss?); expected loss, duplication,'],
    [{ faults: '' }, '--faults: unknown fault ""'],
    [{ nodes: 0 }, '--nodes must be from 1 to 9.'],
    [{ nodes: 10 }, '--nodes must be from 1 to 9.'],
    [{ coverage: true }, '--coverage requires --model.'],
    [{ model: 'MCPaxosTiny', nodes: 3 }, '--nodes and --learning cannot be used with --model'],
    [{ model: 'MCVoting' }, 'MCVoting is a model of Voting'],
    [{ record: '/dev/null/folder' }, 'cannot create the directory: '],
  ])('rejects %j', async (options, message) => {
    await expect(readPlan(project, { ...defaults, ...options })).rejects.toThrow(message);
  });
});

it.each([
  [1, 1000, 7],
  [5, 7, 3],
  [0, Number.MAX_SAFE_INTEGER, 13],
])('divides the seeds %i..%i into %i shards without a gap or an overlap', (from, to, count) => {
  let next = from;
  for (let index = 1; index <= count; index++) {
    const { seeds } = selectSeeds({ seeds: `${from}..${to}`, shard: { index, count } });
    expect([seeds.from, seeds.to >= seeds.from]).toEqual([next, true]);
    next = seeds.to + 1;
  }
  expect(next).toBe(to + 1);
});

it('refuses more shards than seeds, and a coverage threshold for a shard', () => {
  const shard = { index: 1, count: 3 };
  expect(() => selectSeeds({ seeds: '1..2', shard })).toThrow('too few seeds');
  expect(() => selectSeeds({ seeds: '1..9', shard, minStates: 50 })).toThrow('--min-states');
});
