import { join, resolve } from 'node:path';
import { checkTranscription } from '@synod/conformance';
import { Consensus } from '@synod/consensus';
import { Paxos } from '@synod/paxos';
import { Voting } from '@synod/voting';
import { expect, it } from 'vitest';
import { transcribe } from '../src/index.js';
import { load } from './compare.js';

const specs = resolve(import.meta.dirname, '../../../specs');

it.each([
  ['MCConsensus', Consensus, []],
  ['MCVoting', Voting, ['C']],
  ['MCPaxosTiny', Paxos, ['V']],
])('%s has the states and the refinement of the bundled package', async (model, bundled, refinements) => {
  const module = join(specs, `${model}.tla`);
  const written = await transcribe(module, { out: specs });
  const ours = await checkTranscription(bundled, module);
  const generated = await checkTranscription(load(written)[written.exportName], module);
  // Each has exactly the module's states and steps, so they have each other's.
  expect([ours.differences, generated.verdict]).toEqual([[], 'conforms']);
  const { states, steps } = ours.compared ?? {};
  expect(generated.compared).toMatchObject({ states, steps, refinements });
});
