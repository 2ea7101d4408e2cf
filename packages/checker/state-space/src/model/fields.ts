// Programs build models, and copy them with a spread. Such a copy may replace a field under its standard name or under
// its deprecated one, or replace the state space that `onDemand` stands for. The readers below allow for all three.
/* oxlint-disable typescript/no-deprecated -- this is the only file that knows the deprecated names */
import type { Model } from './model.js';
import type { Vocabulary } from './vocabulary.js';

/** The fields as Synod set them. A spread copies this property too, so a copy shows what was replaced. */
const original: unique symbol = Symbol('original fields');

type Marked = Pick<Model, 'space' | 'checkHeader' | 'admit' | 'onDemand' | 'searched'> & {
  readonly [original]?: Pick<Model, 'checkHeader' | 'onDemand'>;
};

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
 * Adds the deprecated names of a model's fields. Every model that Synod creates passes through here.
 *
 * @param createOnDemand given if each run needs an on-demand state space of its own
 */
export function withDeprecatedFields<V extends Vocabulary>(
  model: Model<V>,
  createOnDemand?: () => Model['onDemand'],
): Model<V> {
  const { space, checkHeader, onDemand } = model;
  if (onDemand !== undefined) equivalentSpaces.set(onDemand, space);
  if (onDemand !== undefined && createOnDemand !== undefined) factories.set(onDemand, createOnDemand);
  const marked: Model<V> & Marked = {
    ...model,
    ...(checkHeader && { admit: checkHeader }),
    ...(onDemand && { searched: onDemand }),
    [original]: { checkHeader, onDemand },
  };
  return marked;
}

export function headerCheckOf(model: Marked): Model['checkHeader'] {
  return current(model.checkHeader, model.admit, model[original]?.checkHeader);
}

/**
 * The on-demand state space for one run, unless the model has none or its `space` has been replaced. The next call may
 * return another, with other state IDs.
 */
export function onDemandOf(model: Marked): Model['onDemand'] {
  const onDemand = current(model.onDemand, model.searched, model[original]?.onDemand);
  const space = onDemand && equivalentSpaces.get(onDemand);
  if (onDemand === undefined || (space !== undefined && space !== model.space)) return undefined;
  return (factories.get(onDemand) ?? replacements.get(onDemand))?.() ?? onDemand;
}

/** A copy whose runs all have the state IDs of the model's own on-demand space, however full it gets. */
export function withStableStateIds<M extends Marked>(model: M): M {
  const onDemand = current(model.onDemand, model.searched, model[original]?.onDemand);
  if (onDemand === undefined || factories.has(onDemand) || equivalentSpaces.get(onDemand) !== model.space)
    return model;
  // A spread would lose the fields that the model inherits.
  return Object.create(model, { onDemand: { value: Object.create(onDemand), enumerable: true } }) as M;
}

/** Whether `onDemandOf` returns a new state space each time. */
export function isolatesRuns({ onDemand }: Marked): boolean {
  return onDemand !== undefined && factories.has(onDemand);
}

/** Only the model of a compiled module has an on-demand state space. */
export function isCompiledModel(model: object): boolean {
  return 'onDemand' in model || 'searched' in model;
}

/** The value under whichever name a program has set. The standard name wins if it has set both. */
function current<T>(standard: T, deprecated: T, initial: T): T {
  return standard === initial ? deprecated : standard;
}
