import { failureFromError, type SearchFailure } from '../search/failure.js';
import { drawCount } from '../values/random.js';
import type { Stepper, Successor } from './stepper.js';

/** An action that draws more random numbers than this is tried less often, in proportion to its cost. */
const cheapDraws = 1000;

/** Building more successors than this is most of a step's cost, so they are all checked. */
const maxUnchecked = 64;

interface Action {
  /** Indices in `Stepper.disjuncts`. */
  readonly instances: number[];
  weight: number;
}

/** Takes a step by evaluating the disjuncts of Next in random order, and only until one of them has a step. */
export class ActionSampler {
  readonly #actions: Action[];
  readonly #random: () => number;

  constructor({ disjuncts }: Stepper, random: () => number) {
    const byAction = new Map<string | undefined, number[]>();
    for (const [index, { action }] of disjuncts.entries())
      byAction.getOrInsertComputed(action, () => []).push(index);
    this.#actions = Array.from(byAction.values(), (instances) => ({ instances, weight: 1 }));
    this.#random = random;
  }

  /** Draws weights that differ by a factor of up to 2 ** `span`. Many bugs need some action to be rare for a while. */
  drawWeights(span: number): void {
    for (const action of this.#actions) action.weight = 2 ** (-span * this.#random());
  }

  /** Like `Stepper.step`, but checks only the successors that it tries. */
  step(stepper: Stepper, from: Int32Array): SearchFailure | undefined {
    let isEnabled = false;
    for (let actionsLeft = this.#actions.length; actionsLeft > 0; actionsLeft--) {
      const action = this.#drawAction(actionsLeft);
      const { instances } = action;
      const drawsBefore = drawCount;
      for (let left = instances.length; left > 0; left--) {
        const successors: Successor[] = [];
        try {
          stepper.generate(this.#draw(instances, left), from, successors);
        } catch (error) {
          return failureFromError(error, { row: 0, generated: 0 });
        }
        if (drawCount > drawsBefore) action.weight = Math.min(1, cheapDraws / (drawCount - drawsBefore));
        isEnabled ||= successors.length > 0;
        const groups = successors.length > maxUnchecked ? [successors] : successors.map((one) => [one]);
        for (let untried = groups.length; untried > 0; untried--) {
          const failure = stepper.step(from, this.#draw(groups, untried));
          if (failure !== undefined || stepper.chosen !== undefined) return failure;
        }
      }
    }
    // Only the ordinary step decides whether this is a deadlock.
    return isEnabled ? undefined : stepper.step(from);
  }

  #drawAction(count: number): Action {
    const actions = this.#actions;
    let total = 0;
    for (let i = 0; i < count; i++) total += (actions[i] as Action).weight;
    let rest = this.#random() * total;
    let index = 0;
    while (index < count - 1 && (rest -= (actions[index] as Action).weight) > 0) index++;
    return setAside(actions, index, count);
  }

  #draw<Item>(items: Item[], count: number): Item {
    return setAside(items, Math.floor(this.#random() * count), count);
  }
}

/** Moves an item behind the others of the first `count`, so that it is not drawn again. */
function setAside<Item>(items: Item[], index: number, count: number): Item {
  const item = items[index] as Item;
  items[index] = items[count - 1] as Item;
  items[count - 1] = item;
  return item;
}
