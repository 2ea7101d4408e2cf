// What a search needs to share a thread with random walks.
import { capabilitiesOf } from '../engine-internals.js';
import type { StateSearch } from './state-search.js';
import type { Turn } from './turns.js';
import type { EngineExploreOptions } from './types.js';

/** The options of a search that only Synod may set. */
export interface SharedSearchOptions extends EngineExploreOptions {
  readonly turn?: Turn | undefined;
  /** States at this level are checked but not expanded. If there are any, the search ends as at its state limit. */
  readonly maxDepth?: number | undefined;
}

/** Costs in the unit of `Stepper.work`, fitted to CPU time on the models of `bench simulate`. */
const costs = { generated: 1, state: 1.5, miss: 5, deltaMiss: 45 };

/**
 * Runs a step, and charges its work to the turn. A miss is an evaluation that no cache saved.
 *
 * @param trees those of a search with learned deltas
 */
export function charged<Result>(
  { turn }: SharedSearchOptions,
  search: StateSearch,
  step: () => Result,
  trees?: { readonly misses: number },
): Result {
  if (turn === undefined) return step();
  // An engine that does not memoize evaluates every step.
  const { misses = () => search.generated } = capabilitiesOf(search.engine);
  const missWork = (): number => (trees ? costs.deltaMiss * trees.misses : costs.miss * misses());
  const work = (): number => costs.generated * search.generated + costs.state * search.seen.rows + missWork();
  const before = work();
  const result = step();
  turn.spend(1 + work() - before);
  return result;
}
