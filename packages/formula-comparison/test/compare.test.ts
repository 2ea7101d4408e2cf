import { join } from 'node:path';
import { loadSpecification } from '@synod/compiler/node/internal';
import { transcribedModules } from '@synod/models/internal';
import { expect, it } from 'vitest';
import { compareFormulas } from '../src/index.js';
import { compareEdited, project, root } from './edit.js';

it('every transcription is the same formula as its TLA+, and only temporal formulas have none', async () => {
  const { same, different, differences } = await compareFormulas(project, transcribedModules);
  expect([different, differences]).toEqual([[], []]);
  expect(same).toHaveLength(127);
  const defined = await Promise.all(
    transcribedModules.map(async (name) => {
      const { modules } = await loadSpecification(join(project.specs, `${name}.tla`));
      return (modules.get(name)?.units ?? []).flatMap((unit) =>
        unit.type === 'definition' ? [`${name}!${unit.name}`] : [],
      );
    }),
  );
  // These have no function of their own, and are compared inside the definitions that use them.
  const shared = /^ReplicatedLog!(?:NoVote|Vote|Send|Promises|Reported|Ready|LastSlot)$/;
  const temporal = /!(?:\w*Spec\w*|Success|vars|VotingStep|VotingInEachSlot)$/;
  expect(
    defined.flat().filter((name) => !same.includes(name) && !shared.test(name) && !temporal.test(name)),
  ).toEqual([]);
});

it('a wrong operator fails its definition and the users of that, and is reported once with both lines', async () => {
  const { different, differences } = await compareEdited([
    'Paxos/Phase2a',
    'm.mbal >= mm.mbal',
    'm.mbal <= mm.mbal',
  ]);
  expect(different).toEqual(['Paxos!Phase2a', 'Paxos!Next']);
  expect(differences).toMatchObject([
    {
      definition: 'Paxos!Phase2a',
      code: { file: join(root, 'packages/paxos/src/Phase2a.ts'), line: 21 },
      spec: { line: 106, text: '/\\ \\A mm \\in Q1bv : m.mbal >= mm.mbal' },
    },
  ]);
});
