import { InputError } from '@synod/tla';
import * as fc from 'fast-check';
import { endOf, type SpaceBehaviour } from '../behaviour/reached.js';
import { shrinkCandidates } from '../behaviour/shrink-candidates.js';
import type { Model } from '../model/model.js';
import type { AnyVocabulary, Vocabulary } from '../model/model-vocabulary.js';
import { anyStep } from '../trace/matcher.js';
import type { SpaceStep, StateSpace } from '../trace/space.js';
import { smaller } from './majors.js';
import { follow, type ModelBehaviour, modelBehaviour } from './model-behaviour.js';

/** How long generated behaviours are, in steps. */
export interface BehaviourConstraints {
  /** No behaviour has fewer: 0 unless told. */
  readonly minLength?: number;
  /** No behaviour has more: 40 unless told, or `minLength` if that is more. */
  readonly maxLength?: number;
  /** How long they are within these bounds, as for `fc.array`: `max` unless told, up to `maxLength`. */
  readonly size?: fc.SizeForArbitrary;
}

/**
 * Random behaviours of a specification: each begins in an initial state and takes steps that the specification allows,
 * every action as likely as the others that are possible. They are short now and then, as fast-check does it, and end
 * where no step, or none that changes anything, is possible.
 *
 * A behaviour shrinks to one that leaves out steps of it, and with them those that are not possible without them. In
 * one that is shrunk to the end no single step can be left out. Behaviours among the `examples` shrink too, and so
 * does a list of labels: `['Phase1a(0)', 'Phase1b(a1)']`.
 *
 * @throws InputError if the lengths are none, or, when the first value is generated, no behaviour has `minLength` steps
 */
export function behaviours<V extends Vocabulary = AnyVocabulary>(
  model: Model<V>,
  constraints: BehaviourConstraints = {},
): fc.Arbitrary<ModelBehaviour<V>> {
  const { minLength = 0, maxLength = Math.max(40, minLength), size = 'max' } = constraints;
  if (!isLength(minLength) || !isLength(maxLength) || minLength > maxLength) {
    const message = `minLength ${minLength} and maxLength ${maxLength} are not lengths of behaviours: give whole numbers of steps from 0 on, the smaller one first`;
    throw new InputError('length', message);
  }
  // Its values are thrown away: it knows how long a list is to be, by the size, the bias and what is set globally.
  const lengths = fc.array(fc.constant(0), { minLength, maxLength, size });
  return new BehaviourArbitrary<V>(model.space, minLength, lengths);
}

function isLength(length: number): boolean {
  return Number.isSafeInteger(length) && length >= 0;
}

/** A class because fast-check takes its arbitraries as such. */
class BehaviourArbitrary<V extends Vocabulary> extends fc.Arbitrary<ModelBehaviour<V>> {
  readonly #space: StateSpace;
  readonly #least: number;
  readonly #lengths: fc.Arbitrary<readonly unknown[]>;

  constructor(space: StateSpace, least: number, lengths: fc.Arbitrary<readonly unknown[]>) {
    super();
    this.#space = space;
    this.#least = least;
    this.#lengths = lengths;
  }

  override generate(random: fc.Random, biasFactor: number | undefined): fc.Value<ModelBehaviour<V>> {
    const { length } = this.#lengths.generate(random, biasFactor).value;
    const bounds = { least: this.#least, length };
    const walk = randomWalk(this.#space, (bound) => random.nextInt(0, bound - 1), bounds);
    if (walk === undefined) {
      const message = `no behaviour of ${this.#space.name} has ${this.#least} steps: give a smaller minLength`;
      throw new InputError('length', message);
    }
    return this.#value(walk);
  }

  override canShrinkWithoutContext(value: unknown): value is ModelBehaviour<V> {
    return follow(this.#space, value) !== undefined;
  }

  override shrink(value: ModelBehaviour<V>, context: unknown): fc.Stream<fc.Value<ModelBehaviour<V>>> {
    const from = (context as SpaceBehaviour | undefined) ?? follow(this.#space, value);
    return smaller(from === undefined ? [].values() : this.#smaller(from));
  }

  *#smaller(from: SpaceBehaviour): IterableIterator<fc.Value<ModelBehaviour<V>>> {
    for (const candidate of shrinkCandidates(this.#space, from)) {
      if (candidate.steps.length >= this.#least) yield this.#value(candidate);
    }
  }

  /** The context is the behaviour itself: what is shrunk need not be found again by its labels. */
  #value(behaviour: SpaceBehaviour): fc.Value<ModelBehaviour<V>> {
    return new fc.Value(modelBehaviour<V>(this.#space, behaviour), behaviour);
  }
}

/** A whole number from 0 on, below a bound. */
type RandomBelow = (bound: number) => number;

/** One in so many steps changes nothing, where others are possible. */
const unchanging = 8;

/**
 * A random behaviour of at most `length` steps. It may end earlier, but not before `least` of them, where no step is
 * possible or none that changes anything. Undefined: no behaviour has that many.
 *
 * The action is chosen first, then one of its steps: an action with many parameters is not taken more often than one
 * with few. The same numbers give the same behaviour, whatever the space has been asked before.
 */
function randomWalk(
  space: StateSpace,
  random: RandomBelow,
  { least, length }: { readonly least: number; readonly length: number },
): SpaceBehaviour | undefined {
  // Where a walk came to an end too early: how many more steps a state is known not to be able to take.
  const missing = new Map<number, number>();
  const able = (state: number, need: number): boolean => need < (missing.get(state) ?? Infinity) || need <= 0;
  const begin = (): number | undefined =>
    pick(
      space.initial.filter((state) => able(state, least)),
      random,
    );
  const steps: SpaceStep[] = [];
  let start = begin();
  while (start !== undefined && steps.length < length) {
    const state = endOf({ start, steps });
    const need = least - steps.length;
    const possible = Array.from(space.steps(state, anyStep)).filter(({ to }) => able(to, need - 1));
    if (possible.length === 0 && need > 0) {
      missing.set(state, Math.min(need, missing.get(state) ?? need));
      if (steps.pop() === undefined) start = begin();
      continue;
    }
    const changing = possible.filter(({ to }) => to !== state);
    // Where nothing changes any more, it goes on as often as a coin shows heads.
    if (changing.length === 0 && need <= 0 && random(2) === 0) break;
    const still = possible.filter(({ to }) => to === state);
    const both = changing.length > 0 && still.length > 0;
    const chosen = both ? (random(unchanging) === 0 ? still : changing) : possible;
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
