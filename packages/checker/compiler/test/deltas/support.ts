import { formatError, key, parseConfig } from '@synod/tla';
import { expect, vi } from 'vitest';
import {
  compileModel,
  type Engine,
  type EngineExploration,
  type EngineExploreOptions,
  exploreEngine,
  loadModules,
} from '../../src/index.js';
import type { Model } from '../differential/model.js';

/** See `forcedPolicy`. Each defaults to infinity, so only the first state is audited. */
export interface Forcing {
  readonly handOverAt?: number;
  readonly splitAt?: number;
  readonly auditInterval?: number;
}

/** A module with these units, which define Init and Next. S has three model values. */
export function modelOf(units: string, cfg = ''): Model {
  const head = '---- MODULE T ----\nEXTENDS Integers, Sequences, FiniteSets, Bags, TLC\nCONSTANT S';
  return {
    root: 'T',
    texts: { T: `${head}\n${units}\n====` },
    cfg: `CONSTANT S = {s1, s2, s3} INIT Init NEXT Next ${cfg}`,
  };
}

export async function engineOf({ root, texts, cfg }: Model, { memo = true } = {}): Promise<Engine> {
  const modules = await loadModules(root, (name) => Promise.resolve(texts[name]));
  return compileModel({ modules, root, config: parseConfig(cfg, `${root}.cfg`), memo, countSteps: true })
    .engine;
}

export async function explorePlain(model: Model, options?: EngineExploreOptions): Promise<EngineExploration> {
  return exploreEngine(await engineOf(model, { memo: false }), { sampleSize: Infinity, ...options });
}

export function exploreForced(
  engine: Engine,
  { handOverAt = Infinity, splitAt = Infinity, auditInterval = Infinity }: Forcing,
  options?: EngineExploreOptions,
): Promise<EngineExploration> {
  vi.stubEnv('SYNOD_TEST_DELTAS', [handOverAt, splitAt, auditInterval].join());
  return exploreEngine(engine, { sampleSize: Infinity, ...options });
}

/** All that must not depend on the engine, as lines. A failed self-check is among the warnings. */
export function transcript(result: EngineExploration): readonly string[] {
  const { ending, distinct, generated, depth, actionSteps, warnings = [], sample = [] } = result;
  return [
    // The example in this warning may come from the random walks that choose the memoizing engine's layout.
    ...warnings.map((text) => text.replace(/(?<=EXCEPT has no effect).*/, '')),
    JSON.stringify({
      ...ending,
      ...('path' in ending && { path: ending.path.map((state) => key(state)) }),
      ...('error' in ending && { error: formatError(ending.error) }),
    }),
    ...sample.map((state) => key(state)),
    JSON.stringify({ distinct, generated, depth, actionSteps }),
  ];
}

export interface Comparison {
  readonly plain: EngineExploration;
  /** Whether learned deltas finished every search that was not told to hand over. */
  readonly usedDeltas: boolean;
}

/** Expects each forced search to have the result of the plain evaluator. */
export async function expectSameResults(
  model: Model,
  options?: EngineExploreOptions,
  forcingsFor: (plain: EngineExploration) => readonly Forcing[] = () => [
    {},
    { splitAt: 0, auditInterval: 1 },
  ],
): Promise<Comparison> {
  const plain = await explorePlain(model, options);
  const expected = transcript(plain);
  let usedDeltas = true;
  for (const forcing of forcingsFor(plain)) {
    // An engine evaluates a constant once, so only its first search has that constant's warnings.
    const result = await exploreForced(await engineOf(model), forcing, options);
    if (forcing.handOverAt === undefined) usedDeltas &&= result.usedLearnedDeltas === true;
    const actual = transcript(result);
    const at = expected.findIndex((line, index) => line !== actual[index]);
    const subject = [JSON.stringify(forcing), model.texts[model.root], model.cfg].join('\n');
    expect.soft(actual[at], subject).toBe(expected[at]);
    if (at >= 0) break;
  }
  return { plain, usedDeltas };
}
