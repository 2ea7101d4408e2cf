import type { Engine } from '../engine.js';
import { addCapabilities, capabilitiesOf } from '../engine-internals.js';
import type { Lowered } from '../ir/model.js';
import { reductionsOf, withReductionsOf } from '../search/state-keys.js';
import type { EngineExploreOptions } from '../search/types.js';
import { forcedPolicy } from './policy.js';

export interface EligibleModel {
  readonly lowered: Lowered;
  /** The engine that evaluates Next on whole values in every state, with the reductions that the search applies. */
  readonly plain: Engine;
}

/** Lets searches of this engine compile its model again, for learned deltas. */
export function allowDeltas(plain: Engine, lowered: Lowered): void {
  if (plain.forSearch !== undefined && lowered.next !== undefined)
    addCapabilities(plain, { model: { plain, lowered } });
}

/** The model of an engine, unless the search needs something that learned deltas do not provide. */
export function modelForDeltas(
  engine: Engine,
  { steps, depthFirst, check, threads }: EngineExploreOptions,
): EligibleModel | undefined {
  const { model } = capabilitiesOf(engine);
  // A copy with its own `forSearch` may search another model.
  if (model === undefined || model.plain.forSearch !== engine.forSearch) return undefined;
  if (steps === true || depthFirst === true || check?.until !== undefined) return undefined;
  // The caller waits for workers, and a trial would make it wait twice.
  if (threads?.worth === 0 && forcedPolicy() === undefined) return undefined;
  const plain = withReductionsOf(reductionsOf(engine), model.plain);
  const { view, viewIndices, possibilities = [] } = plain;
  const isViewComputed = view !== undefined && viewIndices === undefined;
  return isViewComputed || possibilities.length > 0 ? undefined : { ...model, plain };
}
