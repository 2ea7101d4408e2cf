import type { Engine } from '../engine.js';
import type { EngineHeap } from '../engine-heap.js';
import { heapOf, type WalkSupport, walkSupportOf } from '../engine-internals.js';
import { type CheckOptions, selectChecks } from '../search/checks.js';
import { createExpander, type Expander } from '../search/expand.js';
import type { SearchFailure } from '../search/failure.js';
import { batchEntry } from '../search/insert.js';
import type { Rows } from '../search/seen-set.js';
import { stateKeys } from '../search/state-keys.js';
import type { TlcRuntime } from '../search/tlc-runtime.js';

/** Most disjuncts fail at their first guard, so building and checking a successor costs as much as several of them. */
const checkCost = 8;

export interface Successor {
  readonly state: Int32Array;
  readonly label: number;
}

interface StepperOptions {
  readonly check: CheckOptions | undefined;
  readonly random: () => number;
  readonly runtime?: TlcRuntime;
}

/** Generates and checks the successors of one state at a time, with the code of the exhaustive search. */
export class Stepper {
  readonly engine: Engine;
  /** After `start`: the initial states that the constraints allow. */
  readonly initial: Int32Array[] = [];
  /** After `step`: a random one of the successors that the constraints allow, other than the state itself unless the model reads the level. */
  chosen: Int32Array | undefined;
  /** The stuttering steps that were generated so far. */
  stutters = 0;
  readonly #expander: Expander;
  #from: Int32Array | undefined;
  #only: readonly Successor[] | undefined;
  #disjuncts: ReturnType<WalkSupport['disjuncts']> | undefined;
  readonly #heap: EngineHeap | undefined;
  #evaluations = 0;
  #expansions = 0;
  #choices = 0;
  #generated = 0;

  /** @param previous a stepper whose counts this one continues */
  constructor(engine: Engine, { check, random, runtime }: StepperOptions, previous?: Stepper) {
    const next: Engine['next'] = (states, at, emit) => {
      if (this.#only === undefined) return engine.next(states, at, emit);
      return this.#only.forEach(({ state, label }) => {
        engine.successor.set(state);
        emit(label);
      });
    };
    // A walk continues from the actual state, not from its representative under VIEW or SYMMETRY.
    const unreduced: Engine = { ...engine, next, view: undefined, representative: undefined };
    const rows: Rows = {
      layout: stateKeys(unreduced).layout,
      rows: 0,
      segment: () => this.#from as Int32Array,
      start: () => 0,
      prefetch: () => undefined,
    };
    const add = (entries: Int32Array, at: number): number => {
      const start = at + batchEntry.row;
      if (this.#from === undefined) this.initial.push(entries.slice(start, start + engine.width));
      // Reservoir sampling: each successor is equally likely to be chosen.
      else if (random() * ++this.#choices < 1) this.chosen = entries.slice(start, start + engine.width);
      return 0;
    };
    this.engine = engine;
    const checks = selectChecks(runtime?.engineFor(engine) ?? engine, check);
    this.#expander = createExpander(unreduced, rows, undefined, checks, {
      add,
      limit: Number.POSITIVE_INFINITY,
      reserve: () => undefined,
      exclude: () => undefined,
      stutter: () => {
        this.stutters++;
        // The same state can behave differently at the next level.
        return runtime?.hasReadLevel === true;
      },
    });
    this.#heap = heapOf(engine);
    this.#generated = previous?.generated ?? 0;
    this.actionSteps.set(previous?.actionSteps ?? []);
  }

  get generated(): number {
    return this.#generated + this.#expander.generated;
  }

  get actionSteps(): Float64Array {
    return this.#expander.actionSteps;
  }

  /** The disjuncts of Next. Only an engine straight from the compiler has them. */
  get disjuncts(): ReturnType<WalkSupport['disjuncts']> {
    return (this.#disjuncts ??= (walkSupportOf(this.engine) as WalkSupport).disjuncts());
  }

  /** A repeatable stand-in for a clock: only differences have a meaning. */
  get work(): number {
    return this.#evaluations + this.#expansions * this.disjuncts.length + checkCost * this.generated;
  }

  /** Appends the successors of one disjunct, unchecked. @throws EvaluationError */
  generate(disjunct: number, from: Int32Array, successors: Successor[]): void {
    const run = this.disjuncts[disjunct]?.run as Engine['next'];
    const emit = (label: number): void =>
      void successors.push({ state: this.engine.successor.slice(), label });
    (this.#heap as EngineHeap).enter(() => run(from, 0, emit));
    this.#evaluations += 1 + successors.length;
  }

  start(): SearchFailure | undefined {
    return this.#expander.expand(-1, 0);
  }

  /** @param only the successors to consider, from `generate` */
  step(from: Int32Array, only?: readonly Successor[]): SearchFailure | undefined {
    if (only === undefined) this.#expansions++;
    this.#only = only;
    this.#from = from;
    this.chosen = undefined;
    this.#choices = 0;
    this.#generated = this.generated;
    return this.#expander.expand(0, 1);
  }
}
