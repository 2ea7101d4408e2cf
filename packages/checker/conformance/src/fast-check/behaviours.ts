import {
  enabledSteps,
  endOf,
  type SpaceBehaviour,
  shrinkCandidates,
} from '@synod/model-testing/drive/internal';
import type { AnyVocabulary, Model, SpaceStep, StateSpace, Vocabulary } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { spaceName } from '@synod/trace-validation/internal';
import * as fc from 'fast-check';
import { type ModelBehaviour, modelBehaviour, resolveBehaviour } from './model-behaviour.js';
import { checkPropertyOptions } from './options.js';

/** Bounds on the length of generated behaviours, in steps. */
export interface BehaviourConstraints {
  /** Default: 0. */
  readonly minLength?: number;
  /** Default: 40, or `minLength` if that is larger. */
  readonly maxLength?: number;
  /** The typical length within these bounds, as for `fc.array`. Default: `max`, which goes up to `maxLength`. */
  readonly size?: fc.SizeForArbitrary;
}

/**
 * A fast-check arbitrary for behaviours of a specification. Each behaviour starts in an initial state, and each step
 * picks uniformly among the enabled actions, except that stuttering steps have a separate, low probability. As usual
 * in fast-check, generation is biased towards short values. A behaviour ends early if no step is enabled, and may end
 * early if only stuttering steps are.
 *
 * Shrinking removes steps together with the steps that depend on them, until no single step can be removed. Behaviours
 * given as `examples` are shrunk too, as are lists of labels such as `['Phase1a(0)', 'Phase1b(a1)']`.
 *
 * @throws InputError if the lengths are invalid or, on first use, if no behaviour has `minLength` steps
 */
export function behaviours<V extends Vocabulary = AnyVocabulary>(
  model: Model<V>,
  constraints: BehaviourConstraints = {},
): fc.Arbitrary<ModelBehaviour<V>> {
  checkPropertyOptions(constraints, 'behaviours');
  const { minLength = 0, maxLength = Math.max(40, minLength), size = 'max' } = constraints;
  if (!isLength(minLength) || !isLength(maxLength) || minLength > maxLength) {
    const message = `invalid minLength ${minLength} and maxLength ${maxLength}: expected integers with 0 <= minLength <= maxLength`;
    throw new InputError('length', message);
  }
  // Only the lengths of these arrays are used, so that size, bias and global settings work as for `fc.array`.
  const lengths = fc.array(fc.constant(0), { minLength, maxLength, size });
  return new BehaviourArbitrary<V>(model.space, minLength, lengths);
}

function isLength(length: number): boolean {
  return Number.isSafeInteger(length) && length >= 0;
}

/** fast-check requires arbitraries to subclass `Arbitrary`. */
class BehaviourArbitrary<V extends Vocabulary> extends fc.Arbitrary<ModelBehaviour<V>> {
  readonly #space: StateSpace;
  readonly #minLength: number;
  readonly #lengths: fc.Arbitrary<readonly unknown[]>;

  constructor(space: StateSpace, minLength: number, lengths: fc.Arbitrary<readonly unknown[]>) {
    super();
    this.#space = space;
    this.#minLength = minLength;
    this.#lengths = lengths;
  }

  override generate(random: fc.Random, biasFactor: number | undefined): fc.Value<ModelBehaviour<V>> {
    const { length } = this.#lengths.generate(random, biasFactor).value;
    const bounds = { minLength: this.#minLength, length };
    const walk = randomWalk(this.#space, (bound) => random.nextInt(0, bound - 1), bounds);
    if (walk === undefined) {
      const message = `no behaviour of ${spaceName(this.#space)} has ${this.#minLength} steps; reduce minLength`;
      throw new InputError('length', message);
    }
    return this.#value(walk);
  }

  override canShrinkWithoutContext(value: unknown): value is ModelBehaviour<V> {
    return resolveBehaviour(this.#space, value) !== undefined;
  }

  override shrink(value: ModelBehaviour<V>, context: unknown): IteratorObject<fc.Value<ModelBehaviour<V>>> {
    const from = (context as SpaceBehaviour | undefined) ?? resolveBehaviour(this.#space, value);
    return from === undefined ? [].values() : this.#shrinkValues(from);
  }

  *#shrinkValues(from: SpaceBehaviour): Generator<fc.Value<ModelBehaviour<V>>> {
    for (const candidate of shrinkCandidates(this.#space, from)) {
      if (candidate.steps.length >= this.#minLength) yield this.#value(candidate);
    }
  }

  /** The behaviour is stored as the shrink context, so it need not be reconstructed from its labels. */
  #value(behaviour: SpaceBehaviour): fc.Value<ModelBehaviour<V>> {
    return new fc.Value(modelBehaviour<V>(this.#space, behaviour), behaviour);
  }
}

/** Returns a random integer in `[0, bound)`. */
type RandomBelow = (bound: number) => number;

/** If both stuttering and non-stuttering steps are enabled, the walk stutters with probability `1 / stutterOdds`. */
const stutterOdds = 8;

/**
 * Generates a random behaviour of at most `length` steps. After `minLength` steps, it may end early where no step or
 * only a stuttering step is enabled. Returns undefined if no behaviour has `minLength` steps.
 *
 * It picks an action first and then one of its transitions, so an action with many parameter values is no more likely
 * than one with few. The result depends only on `random`, not on earlier queries to the state space.
 */
function randomWalk(
  space: StateSpace,
  random: RandomBelow,
  { minLength, length }: { readonly minLength: number; readonly length: number },
): SpaceBehaviour | undefined {
  // Maps each known dead-end state to the smallest n for which it is known to have no outgoing path of n steps.
  const deadEnds = new Map<number, number>();
  const canContinue = (state: number, remaining: number): boolean =>
    remaining < (deadEnds.get(state) ?? Infinity) || remaining <= 0;
  const pickStart = (): number | undefined =>
    pick(
      space.initial.filter((state) => canContinue(state, minLength)),
      random,
    );
  const steps: SpaceStep[] = [];
  let start = pickStart();
  while (start !== undefined && steps.length < length) {
    const state = endOf({ start, steps });
    const remaining = minLength - steps.length;
    const enabled = enabledSteps(space, state).filter(({ to }) => canContinue(to, remaining - 1));
    if (enabled.length === 0 && remaining > 0) {
      deadEnds.set(state, Math.min(remaining, deadEnds.get(state) ?? remaining));
      if (steps.pop() === undefined) start = pickStart();
      continue;
    }
    const nonStuttering = enabled.filter(({ to }) => to !== state);
    // If only stuttering steps remain, stop with probability 1/2.
    if (nonStuttering.length === 0 && remaining <= 0 && random(2) === 0) break;
    const stuttering = enabled.filter(({ to }) => to === state);
    const hasBoth = nonStuttering.length > 0 && stuttering.length > 0;
    const chosen = hasBoth ? (random(stutterOdds) === 0 ? stuttering : nonStuttering) : enabled;
    const step = pickByAction(chosen, random);
    if (step === undefined) break;
    steps.push(step);
  }
  return start === undefined ? undefined : { start, steps };
}

function pickByAction(steps: readonly SpaceStep[], random: RandomBelow): SpaceStep | undefined {
  const action = pick([...new Set(steps.map(({ label }) => label.action))], random);
  return pick(
    steps.filter(({ label }) => label.action === action),
    random,
  );
}

function pick<T>(choices: readonly T[], random: RandomBelow): T | undefined {
  return choices.length === 0 ? undefined : choices[random(choices.length)];
}
