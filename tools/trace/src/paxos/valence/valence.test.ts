import { join, resolve } from 'node:path';
import { openProject } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { expect, it } from 'vitest';
import { firstSettled, repairedRun } from './critical-state.js';
import { findValence, runWithTwo } from './find-valence.js';

const root = resolve(import.meta.dirname, '../../../../..');
const study = (model: string): string => join(root, 'specs/study', `${model}.tla`);

it.each([
  // The model; its states without crashes, and how many of them are open, critical, and answered though open.
  ['OneLeader', 11, 1, 1, 0],
  ['Majority', 65, 13, 6, 0],
  ['Failover', 292, 176, 0, 110],
  ['TieBreak', 147, 39, 12, 0],
  ['ViewServerSure', 15, 1, 1, 0],
])('%s has %i states, of which %i are open and %i critical', async (model, ...figures) => {
  const { valence } = await findValence(study(model), undefined, {});
  const { states, open, critical, answered } = valence;
  expect([states, open.length, critical.length, answered.length]).toEqual(figures);
});

it('shows whose next step settles a vote, and that the repaired vote has two answers without it', async () => {
  const project = await openProject(root);
  const entry = project.models.find(({ name }) => name === 'Majority');
  const found = await findValence(study('Majority'), undefined, {});
  const settled = firstSettled(found);
  if (settled === undefined || entry === undefined) throw new Error('nothing is settled');
  expect(settled.by).toHaveLength(1);
  expect(settled.steps.map(({ outcome }) => outcome).toSorted()).toEqual(['blue', 'red']);
  expect(settled.others).toBeUndefined();
  const repaired = await repairedRun(project, entry, found, settled);
  const [slow = ''] = settled.by;
  expect(repaired?.without.some(({ label }) => label.key.includes(slow))).toBe(false);
  expect(repaired?.after.some(({ label }) => label.key.includes(slow))).toBe(true);
});

it('shows that others go on where a crash is never taken for slowness', async () => {
  const settled = firstSettled(await findValence(study('ViewServerSure'), undefined, {}));
  expect(settled?.others?.way[0]?.label.action).toBe('Crash');
  expect(settled?.others?.outcome).toHaveLength(1);
});

it('finds the shortest run with two answers', async () => {
  const found = await findValence(study('Revote'), undefined, {});
  expect(runWithTwo(found)?.way).toHaveLength(6);
});

it.each([
  [{ decided: 'Agreement' }, /Agreement must be the set of the decisions made so far/],
  [{ decided: 'Decisions' }, /that is called Decisions/],
  [{ processes: ['Nodes'] }, /Nodes is neither a constant/],
  [{ processes: ['Value'] }, /is a process and a decision/],
  [{ crashes: ['Krash'] }, /no action Krash: there are Propose, Query, Crash/],
  [{ decided: 'Decided' }, /the step Crash\(n\d\) takes one out of it/],
  [{ limit: 100 }, /more than 100 states/],
])('says what is wrong with a name: %o', async (names, message) => {
  const config = study('Majority').replace('Majority.tla', 'Majority.cfg');
  const error: unknown = await findValence(study('Majority'), config, names).catch((cause: unknown) => cause);
  expect(error).toBeInstanceOf(InputError);
  expect((error as InputError).message).toMatch(message);
});
