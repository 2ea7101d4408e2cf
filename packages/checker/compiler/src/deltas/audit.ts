import { EvaluationError, key } from '@synod/tla';
import type { Engine, StepPredicate } from '../engine.js';
import type { EngineHeap } from '../engine-heap.js';
import { encoderOf, heapOf } from '../engine-internals.js';
import { forEachSuccessor } from '../search/successors.js';
import type { Ending, PathState } from '../search/types.js';
import type { InternTable } from '../values/intern-table.js';
import { Bailout } from './bailout.js';
import { stepField } from './cursor.js';
import type { Tables } from './source.js';
import { Translator } from './translator.js';

/** Finds a check in an engine of the model. */
export type SelectCheck = (engine: Engine) => StepPredicate['holds'] | undefined;

/** The plain engine never frees a value, so it is replaced. */
const maxHeapBytes = 16 * 2 ** 20;

/** Evaluates states of a search again, with the plain engine: on whole values, and without trees. */
export class Audit {
  /** The last error of the plain engine. No other may end a search, so that every error has its usual message. */
  error: EvaluationError | undefined;
  readonly #tables: Tables;
  readonly #translator: Translator;
  #plain: Engine;
  #heapLimit: number | undefined;

  constructor(plain: Engine, tables: Tables, table: InternTable) {
    this.#plain = plain;
    this.#tables = tables;
    this.#translator = new Translator(tables, table);
  }

  /** The plain engine's result for a check on side 1, or on the cursor's step. */
  holds(select: SelectCheck, isStep: boolean): boolean {
    const { step } = this.#tables.cursor;
    const plain = this.#renewed();
    const from = isStep ? this.#encode(0) : undefined;
    const to = this.#encode(step);
    try {
      return select(plain)?.(from ?? to, 0, to, 0) ?? true;
    } catch (error) {
      if (error instanceof EvaluationError) this.error = error;
      throw error;
    }
  }

  /** If Next cannot be evaluated in the cursor's state, sets {@link error} and returns the steps before it. */
  stepsBeforeError(): readonly { readonly label: number; readonly state: PathState }[] | undefined {
    const plain = this.#renewed();
    const steps: { label: number; words: Int32Array }[] = [];
    try {
      plain.next(this.#encode(0), 0, (label) => steps.push({ label, words: plain.successor.slice() }));
      return undefined;
    } catch (error) {
      if (!(error instanceof EvaluationError)) return undefined;
      this.error = error;
      return steps.map(({ label, words }) => ({ label, state: plain.decode(words, 0) }));
    }
  }

  /** @throws Bailout unless the plain engine has the same result */
  confirmCheck(select: SelectCheck, isStep: boolean, result: boolean): void {
    confirm('the value of a check', () => this.holds(select, isStep) === result);
  }

  /** @throws Bailout unless the plain engine takes exactly these steps from the cursor's state, in this order */
  confirmSteps(steps: Int32Array): void {
    const { cursor } = this.#tables;
    const plain = this.#renewed();
    const actual = Array.from(
      steps,
      (step) => `${cursor.steps[step + stepField.label]} ${this.#encode(step).join()}`,
    );
    confirm('the successors of a state', () => {
      const expected: string[] = [];
      plain.next(this.#encode(0), 0, (label) => expected.push(`${label} ${plain.successor.join()}`));
      return expected.join(';') === actual.join(';');
    });
  }

  /** Replays the path of a counterexample. Its violation was confirmed when it was found. @throws Bailout */
  confirmEnding(ending: Ending): void {
    if (!('path' in ending)) return;
    const plain = this.#plain;
    let from: Int32Array | undefined;
    for (const [index, state] of ending.path.entries()) {
      const mayBeExcluded = index === ending.path.length - 1 && ending.type !== 'deadlock';
      const wanted = key(state);
      // The error may be that of a constraint.
      const engine = mayBeExcluded ? { ...plain, constraints: [], actionConstraints: [] } : plain;
      const next = findSuccessor(
        engine,
        from,
        (isExcluded) => !isExcluded && key(plain.decode(plain.successor, 0)) === wanted,
      );
      confirm('a step of the counterexample', () => next !== undefined);
      from = next;
    }
    if (ending.type === 'deadlock')
      confirm('a deadlock', () => findSuccessor(plain, from, () => true) === undefined);
  }

  #renewed(): Engine {
    const heap = heapOf(this.#plain) as EngineHeap;
    this.#heapLimit ??= heap.bytes + maxHeapBytes;
    if (heap.bytes <= this.#heapLimit) return this.#plain;
    this.#heapLimit = undefined;
    return (this.#plain = heap.createEngine());
  }

  #encode(step: number): Int32Array {
    this.#translator.encode(this.#tables.cursor.address, step, encoderOf(this.#plain));
    return this.#plain.successor.slice();
  }
}

/** The search stopped at the successor, so an error after it does not count. */
function findSuccessor(
  plain: Engine,
  from: Int32Array | undefined,
  test: (isExcluded: boolean) => boolean,
): Int32Array | undefined {
  let found: Int32Array | undefined;
  try {
    forEachSuccessor(plain, from, (_, exclusion) => {
      if (found === undefined && test(exclusion !== undefined)) found = plain.successor.slice();
    });
  } catch (error) {
    if (found === undefined) throw new Bailout(String(error), 'drop');
  }
  return found;
}

function confirm(subject: string, agrees: () => boolean): void {
  let cause = '';
  try {
    if (agrees()) return;
  } catch (error) {
    if (error instanceof RangeError) throw new Bailout(String(error), 'drop');
    cause = ` (${String(error)})`;
  }
  throw new Bailout(`the plain evaluator disagrees on ${subject}${cause}`, 'defect');
}
