import { readdirSync, readFileSync } from 'node:fs';
import { EvaluationError, InputError } from '@synod/tla';
import { expect, it, vi } from 'vitest';
import { type Random, random, runs } from '../../../tla/fuzz/random.js';
import type { EngineExploreOptions } from '../../src/index.js';
import { BreadthFirstSearch } from '../../src/search/breadth-first.js';
import { moduleOf } from '../constructs.js';
import { protocol } from '../differential/generate/protocol.js';
import { specification } from '../differential/generate/specification.js';
import type { Model } from '../differential/model.js';
import { standaloneModel } from '../differential/modules.js';
import { messaging } from './messaging.js';
import { engineOf, expectSameResults, type Forcing } from './support.js';

const unchecked = { check: { invariants: false, properties: false, deadlock: false } };

/** An audit moves the cursor, which could hide a stale answer. So only one of the searches is audited. */
function forcings(rng: Random, states: number): Forcing[] {
  const splits = [Infinity, 0, 3];
  const audited = rng.pick(splits);
  return [
    ...splits.map((splitAt) => ({ splitAt, auditInterval: splitAt === audited ? 1 : Infinity })),
    { splitAt: rng.pick(splits), handOverAt: 1 + rng.below(states) },
  ];
}

/** @returns how the searches ended that learned deltas finished */
async function compareAll(models: readonly Model[], options?: EngineExploreOptions): Promise<string[]> {
  const endings: string[] = [];
  for (const [index, model] of models.entries()) {
    const rng = random(120, index);
    const { plain, usedDeltas } = await expectSameResults(model, { limit: 500, ...options }, ({ distinct }) =>
      forcings(rng, distinct),
    );
    if (usedDeltas) endings.push(plain.ending.type);
  }
  return endings;
}

/** Some models test the compiler's errors. */
async function compilable(models: readonly Model[]): Promise<Model[]> {
  const accepted: Model[] = [];
  for (const model of models) {
    try {
      await engineOf(model, { memo: false });
      accepted.push(model);
    } catch (error) {
      if (!(error instanceof InputError || error instanceof EvaluationError)) throw error;
    }
  }
  return accepted;
}

function modelsIn(folder: string): Model[] {
  const dir = new URL(`../${folder}/`, import.meta.url);
  const files = (extension: string) =>
    readdirSync(dir)
      .filter((file) => file.endsWith(extension))
      .toSorted()
      .map((file) => [file.replace(extension, ''), readFileSync(new URL(file, dir), 'utf8')] as const);
  const texts = Object.fromEntries(files('.tla'));
  return files('.cfg').map(([name, cfg]) => ({ root: moduleOf(name), texts, cfg }));
}

it('learned deltas change no result of generated message-passing specifications', async () => {
  const adopt = vi.spyOn(BreadthFirstSearch.prototype, 'adopt');
  const models = Array.from({ length: runs(22) }, (_, run) => messaging(random(121, run)));
  const endings = await compareAll(models);
  expect(endings.filter((type) => type === 'complete').length).toBeGreaterThan(models.length / 4);
  expect(endings).toContain('invariant');
  // A hand-over that starts again from the initial states would prove nothing.
  expect(new Set(adopt.mock.contexts).size).toBeGreaterThan(models.length / 4);
});

it('learned deltas change no result of generated protocols', async () => {
  const models = Array.from({ length: runs(5) }, (_, run) => {
    const { modules, cfg } = protocol(random(122, run));
    return { root: 'T', texts: modules, cfg };
  });
  const endings = [...(await compareAll(models)), ...(await compareAll(models, unchecked))];
  expect(endings.length).toBeGreaterThan(models.length / 2);
});

it('learned deltas change no result of generated specifications', async () => {
  const all = Array.from({ length: runs(14) }, (_, run) => standaloneModel(specification(126, run)));
  const models = await compilable(all);
  const endings = [...(await compareAll(models)), ...(await compareAll(models, unchecked))];
  expect(endings.length).toBeGreaterThan(all.length / 2);
});

it.each(['constructs', 'corpus'])(
  'learned deltas change no result of the models in test/%s',
  async (folder) => {
    const models = modelsIn(folder);
    const endings = await compareAll(await compilable(models));
    expect(endings.length).toBeGreaterThan(models.length / 3);
  },
);
