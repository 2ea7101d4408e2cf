import { join } from 'node:path';
import { loadSpecification } from '@synod/compiler/node/internal';
import { expect, it } from 'vitest';
import { transcribedModules } from '../../src/index.js';
import { compareEdited, compareModules, project, root } from './edit.js';

it('every transcription is the same formula as its TLA+, and only temporal formulas have none', async () => {
  const { same, differences, unproven } = await compareModules(transcribedModules);
  expect([differences, unproven]).toEqual([[], []]);
  expect(same).toHaveLength(135);
  const defined = await Promise.all(
    transcribedModules.map(async (name) => {
      const { modules } = await loadSpecification(join(project.specs, `${name}.tla`));
      return (modules.get(name)?.units ?? []).flatMap((unit) =>
        unit.type === 'definition' ? [`${name}!${unit.name}`] : [],
      );
    }),
  );
  const temporal = /!(?:\w*Spec\w*|Success|vars|VotingStep|VotingInEachSlot)$/;
  expect(defined.flat().filter((name) => !same.includes(name) && !temporal.test(name))).toEqual([]);
});

it('a wrong operator is reported once, with both lines', async () => {
  const { differences } = await compareEdited(['Paxos/Phase2a', 'm.mbal >= mm.mbal', 'm.mbal <= mm.mbal']);
  expect(differences).toMatchObject([
    {
      definition: 'Paxos!Phase2a',
      code: { file: join(root, 'packages/paxos/src/Phase2a.ts'), line: 21 },
      spec: { line: 106, text: '/\\ \\A mm \\in Q1bv : m.mbal >= mm.mbal' },
    },
  ]);
});
