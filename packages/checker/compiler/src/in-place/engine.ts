// Follows a trace while one state is possible. See docs/internals/incremental-evaluation.md.

import type { Label } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { InputError, type TlaValue } from '@synod/tla';
import { lazily } from '../cache.js';
import { bindInternTable } from '../codegen/run.js';
import type { EngineHeap } from '../engine-heap.js';
import type { Lowered } from '../ir/model.js';
import { enterTable, InternTable, stringOrder, wordOf } from '../values/intern-table.js';
import { LoggedValues } from './logged.js';
import { type Slots, withSlots } from './loops/sites.js';
import { InPlaceProgram, type Names } from './program.js';
import { type JsonEvent, type StepContext, successorOf } from './step.js';
import { attempt, Budget, gaveUp, scanWeight } from './values/budget.js';
import { keyOf } from './values/canonical.js';
import { countParts, importer, intern, toTla } from './values/convert.js';
import { inUniverse, SmallSet, type Universe, type Value } from './values/values.js';

/** A state of an ordinary engine. */
export interface EncodedState {
  readonly heap: EngineHeap;
  readonly words: Int32Array;
}

/** The credit for the key of one variable. */
const maxKeyWork = 300;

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
    const count = (): number => this.values.reduce<number>((sum, value) => sum + countParts(value), 0);
    return inUniverse(this.universe, new Budget(Infinity), count);
  }

  /** Equal keys mean equal states. A large value has the same key only while it is identical. */
  get key(): string {
    const { universe } = this;
    const keys = this.values.map((value) => {
      if (typeof value !== 'object') return String(value);
      const key = inUniverse(universe, new Budget(maxKeyWork), () => attempt(() => keyOf(value)));
      return key ?? universe.identities.getOrInsertComputed(value, () => ++universe.lastId);
    });
    return JSON.stringify(keys);
  }

  /** @param heap where to put the values, unless another heap has them already */
  encode(heap: EngineHeap): EncodedState {
    const words = (): Int32Array =>
      heap.enter(() => Int32Array.from(this.values, (value) => wordOf(intern(value))));
    return (this.#encoded ??= { heap, words: inUniverse(this.universe, new Budget(Infinity), words) });
  }
}

export interface InPlaceOptions {
  /** Receives the labels of the first steps, from which explanations take the values of omitted parameters. */
  readonly labels: Label[];
  readonly maxLabels: number;
  readonly names: Names;
  readonly modelValue: (name: string) => TlaValue | undefined;
  readonly knownValue: LoggedValues['known'];
  readonly maxSmallSize: number;
}

/** What the earlier events of a run have left to be checked. */
export interface InPlaceChecks
  extends Pick<StepContext, 'hasExcluded'>,
    Pick<LoggedValues, 'allowsEmptyObject'> {
  /** Also the properties of the forms `[]P` and `[][A]_v`. */
  readonly invariants: readonly string[];
}

/** A parameter can be as large as the state, and few labels are ever read. */
class DeferredLabel implements Label {
  readonly action: string;
  readonly #parameters: () => readonly TlaValue[];

  constructor(action: string, parameters: () => readonly TlaValue[]) {
    this.action = action;
    this.#parameters = parameters;
  }

  get parameters(): readonly TlaValue[] {
    return this.#parameters();
  }

  get key(): string {
    return labelKey(this.action, this.parameters);
  }
}

const maxScratchBytes = 1_000_000;

/** It accepts events only if the ordinary engine would, with the same single state and with nothing to report. */
export class InPlaceEngine {
  /** The elements of long collections that it may still visit. */
  credit = 0;
  /** The most that one call has used. The ordinary engine would need as much to start afresh. */
  peakCost = 0;
  /** Why it last gave up. */
  reason = '';
  readonly #lowered: Lowered;
  readonly #options: InPlaceOptions;
  readonly #universe: Universe;
  readonly #logged: LoggedValues;
  #program: InPlaceProgram | undefined;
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
      sortsSteps: false,
      emptySet: new SmallSet([]),
      lastId: 0,
      identities: new WeakMap(),
    };
    this.#logged = new LoggedValues(
      options.modelValue as (name: string) => symbol | undefined,
      options.knownValue,
    );
  }

  decode({ heap, words }: EncodedState): InPlaceState | undefined {
    const convert = importer();
    const values = heap.enter(() =>
      this.#attempt(new Budget(Infinity), () => Array.from(words, (word) => convert(heap.valueAt(word)))),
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
    this.#universe.sortsSteps = labels.length < maxLabels;
    this.#logged.allowsEmptyObject = checks.allowsEmptyObject;
    const budget = new Budget(this.credit * scanWeight);
    const values = this.#attempt(budget, () => {
      const program = (this.#program ??= new InPlaceProgram(this.#lowered, names));
      const context = {
        program,
        logged: this.#logged,
        variables,
        onLabel: this.#universe.sortsSteps ? this.#addLabel : undefined,
        checks: program.checks(checks.invariants),
        hasExcluded: checks.hasExcluded,
      };
      return withSlots(from.slots, () =>
        events.reduce((state, event) => successorOf(state, event, context), from.values),
      );
    });
    enterTable(outer);
    this.peakCost = Math.max(this.peakCost, this.credit + (budget.granted - budget.credit) / scanWeight);
    this.credit = budget.credit / scanWeight;
    return values && new InPlaceState(values, from);
  }

  readonly #addLabel = (action: string, values: readonly Value[]): void => {
    const { labels, maxLabels } = this.#options;
    const convert = (): readonly TlaValue[] =>
      bindInternTable(this.#scratch as InternTable)(
        () => this.#attempt(new Budget(Infinity), () => values.map(toTla)) ?? [],
      );
    if (labels.length < maxLabels) labels.push(new DeferredLabel(action, lazily(convert)));
  };

  #attempt<T>(budget: Budget, work: () => T): T | undefined {
    try {
      return inUniverse(this.#universe, budget, work);
    } catch (error) {
      if (error !== gaveUp && !(error instanceof RangeError || error instanceof InputError)) throw error;
      this.reason = error === gaveUp ? budget.reason : (error as Error).message;
      return undefined;
    }
  }
}
