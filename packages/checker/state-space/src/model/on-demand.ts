// Programs build models, and copy them with a spread. Such a copy may replace the state space that `onDemand` stands for.
import type { Model } from './model.js';
import type { Vocabulary } from './vocabulary.js';

type Spaces = Pick<Model, 'space' | 'onDemand'>;

/** For each on-demand state space, the `space` that has the same behaviours. */
const equivalentSpaces = new WeakMap<object, Model['space']>();

/** For an on-demand state space that runs must not share, a function that creates another. */
const factories = new WeakMap<object, () => Model['onDemand']>();

/** For an on-demand state space that runs share, a function that returns it or, once it is full, its replacement. */
const replacements = new WeakMap<object, () => Model['onDemand']>();

/** Lets validation move on from a state space. Programs may hold its state IDs, so the model's field stays as it is. */
export function withReplacement(
  onDemand: NonNullable<Model['onDemand']>,
  latest: () => Model['onDemand'],
): Model['onDemand'] {
  replacements.set(onDemand, latest);
  return onDemand;
}

/**
 * Records that a model's `onDemand` has the behaviours of its `space`.
 *
 * @param createOnDemand given if each run needs an on-demand state space of its own
 */
export function withOnDemand<V extends Vocabulary>(
  model: Model<V>,
  createOnDemand?: () => Model['onDemand'],
): Model<V> {
  const { space, onDemand } = model;
  if (onDemand !== undefined) equivalentSpaces.set(onDemand, space);
  if (onDemand !== undefined && createOnDemand !== undefined) factories.set(onDemand, createOnDemand);
  return model;
}

/**
 * The on-demand state space for one run, unless the model has none or its `space` has been replaced. The next call may
 * return another, with other state IDs.
 */
export function onDemandOf(model: Spaces): Model['onDemand'] {
  const { onDemand } = model;
  const space = onDemand && equivalentSpaces.get(onDemand);
  if (onDemand === undefined || (space !== undefined && space !== model.space)) return undefined;
  return (factories.get(onDemand) ?? replacements.get(onDemand))?.() ?? onDemand;
}

/** A copy whose runs all have the state IDs of the model's own on-demand space, however full it gets. */
export function withStableStateIds<M extends Spaces>(model: M): M {
  const { onDemand } = model;
  if (onDemand === undefined || factories.has(onDemand) || equivalentSpaces.get(onDemand) !== model.space)
    return model;
  // A spread would lose the fields that the model inherits.
  return Object.create(model, { onDemand: { value: Object.create(onDemand), enumerable: true } }) as M;
}

/** Whether `onDemandOf` returns a new state space each time. */
export function isolatesRuns({ onDemand }: Spaces): boolean {
  return onDemand !== undefined && factories.has(onDemand);
}

/** Only the model of a compiled module has an on-demand state space. */
export function isCompiledModel(model: object): boolean {
  return 'onDemand' in model;
}
