import { openProject } from '@synod/models/internal';
import { expect, it } from 'vitest';
import { catalogue } from './catalogue.js';
import { mutationModels } from './models.js';
import { witnesses } from './witnesses.js';

it('the witnesses name only mutants of actions, each once', async () => {
  const ofActions = (await catalogue()).filter(({ reach }) => reach.what === 'steps').map(({ id }) => id);
  const named = witnesses.flatMap(({ mutants }) => mutants);
  expect(new Set(named).size).toBe(named.length);
  expect(ofActions).toEqual(expect.arrayContaining(named));
});

it('mutants run against exactly the default models of npm run conform', async () => {
  const quick = (await openProject(undefined)).models.filter((model) => model.quick === true);
  expect(new Set(mutationModels.map(({ name }) => name))).toEqual(new Set(quick.map(({ name }) => name)));
});
