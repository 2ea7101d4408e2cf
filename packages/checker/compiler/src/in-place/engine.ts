// Follows a trace while one state is possible. See docs/internals/incremental-evaluation.md.
import { InputError, type TlaValue } from '@synod/tla';
import type { EngineHeap } from '../engine-heap.js';
import type { Lowered } from '../ir/model.js';
import { enterTable, InternTable, stringOrder, wordOf } from '../values/intern-table.js';
import { LoggedValues } from './logged.js';
import { enterSlots, type Slots } from './loops/sites.js';
import { type Names, Program } from './program.js';
import { type JsonEvent, type StepContext, successorOf } from './step.js';
import { attempt, budget, gaveUp, scanWeight } from './values/budget.js';
import { listText } from './values/canonical.js';
import { countParts, importer, intern } from './values/convert.js';
import { enterUniverse, type Universe, type Value } from './values/values.js';

/** A state of an ordinary engine. */
export interface EncodedState {
  readonly heap: EngineHeap;
  readonly words: Int32Array;
}

const maxKeyWork = 500;

/** A state that stays valid, whatever steps are taken from it or from any other. */
export class InPlaceState {
  readonly values: readonly Value[];
  readonly slots: Slots;
  readonly universe: Universe;
  #encoded: EncodedState | undefined;

  constructor(values: readonly Value[], { slots, universe }: Pick<InPlaceState, 'slots' | 'universe'>) {
    this.values = values;
    this.slots = slots;
    this.universe = universe;
  }

  /** About how many values it is made of. */
  get parts(): number {
    budget.credit = Infinity;
    return this.values.reduce<number>((sum, value) => sum + countParts(value), 0);
  }

  /** Equal for equal states. Undefined if it is large. */
  get key(): string | undefined {
    enterUniverse(this.universe);
    budget.credit = maxKeyWork;
    return attempt(() => listText('<', this.values));
  }

  /** @param heap where to put the values, unless another heap has them already */
  encode(heap: EngineHeap): EncodedState {
    enterUniverse(this.universe);
    budget.credit = Infinity;
    return (this.#encoded ??= {
      heap,
      words: heap.enter(() => Int32Array.from(this.values, (value) => wordOf(intern(value)))),
    });
  }
}

export interface InPlaceOptions extends Pick<StepContext, 'labels' | 'maxLabels'> {
  readonly names: Names;
  readonly modelValue: (name: string) => TlaValue | undefined;
  readonly knownValue: LoggedValues['known'];
  readonly maxSmallSize: number;
}

/** What the earlier events of a run have left to be checked. */
export interface InPlaceChecks
  extends Pick<StepContext, 'hasExcluded'>,
    Pick<LoggedValues, 'allowsEmptyObject'> {
  readonly invariants: readonly string[];
}

const maxScratchBytes = 1_000_000;

/** It accepts events only if the ordinary engine would, with the same single state and with nothing to report. */
export class InPlaceEngine {
  /** The elements of long collections that it may still visit. */
  credit = 0;
  /** Why it last gave up. */
  reason = '';
  readonly #lowered: Lowered;
  readonly #options: InPlaceOptions;
  readonly #universe: Universe;
  readonly #logged: LoggedValues;
  #program: Program | undefined;
  /** For the operators that it borrows from the ordinary engine. */
  #scratch: InternTable | undefined;

  /** @param lowered a result of `specializeForQueries` */
  constructor(lowered: Lowered, options: InPlaceOptions) {
    this.#lowered = lowered;
    this.#options = options;
    this.#universe = {
      maxSmallSize: options.maxSmallSize,
      stringOrder: stringOrder(lowered.texts),
      shapes: new Map(),
    };
    this.#logged = new LoggedValues(
      options.modelValue as (name: string) => symbol | undefined,
      options.knownValue,
    );
  }

  decode({ heap, words }: EncodedState): InPlaceState | undefined {
    const convert = importer();
    const values = heap.enter(() =>
      this.#attempt(Infinity, () => Array.from(words, (word) => convert(heap.valueAt(word)))),
    );
    return values && new InPlaceState(values, { slots: new Map(), universe: this.#universe });
  }

  /** The state after some events. Undefined if the ordinary engine must take them. */
  run(from: InPlaceState, events: readonly JsonEvent[], checks: InPlaceChecks): InPlaceState | undefined {
    const { variables, texts } = this.#lowered;
    const { names, labels, maxLabels } = this.#options;
    if (this.#scratch === undefined || this.#scratch.bytes > maxScratchBytes)
      this.#scratch = new InternTable(texts);
    const outer = enterTable(this.#scratch);
    enterSlots(from.slots);
    this.#logged.allowsEmptyObject = checks.allowsEmptyObject;
    const values = this.#attempt(this.credit * scanWeight, () => {
      const program = (this.#program ??= new Program(this.#lowered, names));
      const invariantsHold = program.invariants(checks.invariants);
      const context = {
        program,
        logged: this.#logged,
        variables,
        labels,
        maxLabels,
        invariantsHold,
        hasExcluded: checks.hasExcluded,
      };
      return events.reduce((state, event) => successorOf(state, event, context), from.values);
    });
    enterTable(outer);
    this.credit = budget.credit / scanWeight;
    return values && new InPlaceState(values, from);
  }

  #attempt<T>(credit: number, work: () => T): T | undefined {
    enterUniverse(this.#universe);
    budget.credit = credit;
    budget.depth = 0;
    try {
      return work();
    } catch (error) {
      if (error !== gaveUp && !(error instanceof RangeError || error instanceof InputError)) throw error;
      this.reason = String(error === gaveUp ? gaveUp.cause : error);
      return undefined;
    }
  }
}
