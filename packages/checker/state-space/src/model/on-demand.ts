// A copy such as `{ ...model, space }` keeps the `searched` of the original, which then describes another state space.
import type { StateSpace } from '../space/state-space.js';
import type { Model } from './model.js';

type Searchable = Pick<Model, 'space' | 'guards'>;

const originals = new WeakMap<Searchable, StateSpace>();

/** Records that a state space that is explored on demand has the same behaviours as `space`. */
export function equivalentTo(space: StateSpace, onDemand: Searchable): Searchable {
  originals.set(onDemand, space);
  return onDemand;
}

/** The model's on-demand state space, unless it has none or its `space` has been replaced. */
export function onDemandOf(model: Pick<Model, 'space' | 'searched'>): Searchable | undefined {
  const original = model.searched && originals.get(model.searched);
  return original === undefined || original === model.space ? model.searched : undefined;
}
