// Runs that are validated whole share the states of their model's space, with their steps and invariants. For many short
// runs of a small model, that is far cheaper than blocks. The reports are the same either way.
import { renewalOf } from '@synod/state-space/core/internal';
import { type Model, onDemandOf, type Vocabulary } from '@synod/state-space/internal';

/** A space is taken for too large to share once it has this many states, and a run has added one for most events. */
const maxUnsharedStates = 20_000;

/** By model: the number of states before its latest short run, and that run's length. `false` once it is too large. */
const latestRuns = new WeakMap<object, { readonly states: number; readonly events: number } | false>();

/** Each run may get its own copy of a model, under another name. */
const keyOf = (model: Model<Vocabulary>): object => model.onDemand ?? model.space;

const stateCount = (model: Model<Vocabulary>): number =>
  renewalOf((onDemandOf(model) ?? model).space).stateCount();

/** Whether a model's next short run should be validated whole. The first never is, because it may be the only one. */
export function sharesStates(model: Model<Vocabulary>): boolean {
  const latest = latestRuns.get(keyOf(model));
  if (!latest) return false;
  const states = stateCount(model);
  const isTooLarge = states > maxUnsharedStates && states - latest.states > latest.events / 2;
  if (isTooLarge) latestRuns.set(keyOf(model), false);
  return !isTooLarge;
}

/** Call it before a short run is reported. The count starts with the first run that was matched in blocks. */
export function countShortRun(model: Model<Vocabulary>, events: number, isInBlocks: boolean): void {
  if (latestRuns.get(keyOf(model)) ?? isInBlocks)
    latestRuns.set(keyOf(model), { states: stateCount(model), events });
}
