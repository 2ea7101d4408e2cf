import { resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { expect, it } from 'vitest';
import { analyzeValence, findValence, replayWithSlowProcess } from '../src/internal.js';

const modelPath = (model: string): string =>
  resolve(import.meta.dirname, '../../../../specs/study', `${model}.tla`);

it.each([
  // The model, its number of crash-free states, and how many of them are bivalent, critical, and bivalent despite a decision.
  ['OneLeader', 11, 1, 1, 0],
  ['Majority', 65, 13, 6, 0],
  ['Failover', 292, 176, 0, 110],
  ['TieBreak', 147, 39, 12, 0],
  ['ViewServerSure', 15, 1, 1, 0],
])('%s has %i states, of which %i are bivalent and %i critical', async (model, ...counts) => {
  const { states, open, critical, answered: decidedBivalent } = (await findValence(modelPath(model))).valence;
  expect([states, open.length, critical.length, decidedBivalent.length]).toEqual(counts);
});

it('finds the process with the deciding vote, and conflicting decisions in a variant that does not wait for that process', async () => {
  const majority = await findValence(modelPath('Majority'));
  const { critical } = analyzeValence(majority);
  if (critical === undefined) throw new Error('expected a critical state');
  expect(critical.processes).toHaveLength(1);
  expect(critical.steps.map(({ decision }) => decision).toSorted()).toEqual(['blue', 'red']);
  expect(critical.withoutProcess).toBeUndefined();
  const run = replayWithSlowProcess(majority, critical, await findValence(modelPath('TieBreakEarly')));
  const [slow = ''] = critical.processes;
  const pausedSteps = run?.firstDecision.transitions.slice(critical.path.transitions.length);
  expect(pausedSteps?.some(({ label }) => label.key.includes(slow))).toBe(false);
  expect(run?.secondDecision.transitions.some(({ label }) => label.key.includes(slow))).toBe(true);
});

it('lets the other processes decide if failure detection is perfect', async () => {
  const { critical } = analyzeValence(await findValence(modelPath('ViewServerSure')));
  expect(critical?.withoutProcess?.path.transitions[0]?.label.action).toBe('Crash');
  expect(critical?.withoutProcess?.decisions).toHaveLength(1);
});

it('finds the shortest run with two decisions', async () => {
  const { outcome, conflict } = analyzeValence(await findValence(modelPath('Revote')));
  expect(outcome).toBe('two-answers');
  expect(conflict?.transitions).toHaveLength(6);
});

it.each([
  [{ decided: 'Agreement' }, /Agreement must be the set of decisions made so far/],
  [{ decided: 'Decisions' }, /named Decisions/],
  [{ processes: ['Nodes'] }, /Nodes is neither a set-valued constant/],
  [{ processes: ['Value'] }, /is both a process and a decision/],
  [{ crashes: ['Krash'] }, /unknown action Krash; the actions are Propose, Query, Crash/],
  [{ decided: 'Decided' }, /the step Crash\(n\d\) removes a decision/],
  [{ maxStates: 100 }, /more than 100 states/],
])('rejects the options %o', async (options, message) => {
  const cfg = modelPath('Majority').replace(/\.tla$/, '.cfg');
  const error: unknown = await findValence(modelPath('Majority'), { cfg, ...options }).catch(
    (cause: unknown) => cause,
  );
  expect(error).toBeInstanceOf(InputError);
  expect((error as InputError).message).toMatch(message);
});
