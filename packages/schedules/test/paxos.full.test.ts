import { expect, it } from 'vitest';
import { assertSchedules } from '../src/index.js';
import { outcome, silenceWarnings } from './steps.js';

silenceWarnings();

const load = (name: string) =>
  import(new URL(`../../../examples/async-paxos/${name}.mjs`, import.meta.url).href);
const [paxos, { acceptors, scenario }, { bugs, withBug }] = await Promise.all([
  load('paxos'),
  load('scenario'),
  load('bugs'),
]);
const declared = { constants: { Acceptor: acceptors } };

/** These need thousands of schedules, so they are left to `npm run trials`. */
const deepBugs = ['reply-before-save', 'ballot-reused', 'last-vote-wins'];

it('passes examples/async-paxos', async () => {
  const { coverage } = await assertSchedules('Paxos', scenario(paxos), {
    ...declared,
    seed: 1,
    maxSchedules: 2000,
  });
  expect(coverage.missedActions).toEqual([]);
});

it.each(Object.keys(bugs).filter((bug) => !deepBugs.includes(bug)))('finds %s', async (bug) => {
  const result = assertSchedules('Paxos', scenario(await withBug(bug)), {
    ...declared,
    seed: 1,
    maxSchedules: 20_000,
  });
  expect(await outcome(result)).toMatch(/^diverges: Paxos: the specification does not allow Phase/);
});

it.each(deepBugs)('can seed %s', async (bug) => {
  expect(await withBug(bug)).toHaveProperty('createProposer');
});
