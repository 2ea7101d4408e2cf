import { EvaluationError, InputError } from '@synod/tla';
import type { Engine, EngineProperty, StepPredicate } from '../engine.js';
import type { Checks } from './checks.js';
import type { Rows } from './seen-set.js';

/** The size of the first pass. A witness is seldom rare, so most searches end within it. */
const sampleStates = 500;
const batchStates = 32;

/**
 * Looks for a violation of each of `Engine.probes` among the states of a finished search. Doing so afterwards keeps it
 * out of the hot loop, and makes the result independent of the threads.
 */
export class WitnessSearch {
  readonly #witnessed = new Set<string>();
  readonly #engine: Engine;
  readonly #seen: Rows;
  #open: readonly EngineProperty[] | undefined;
  readonly #rows: Iterator<number, undefined>;
  readonly #isInitial: (row: number) => boolean;

  constructor(engine: Engine, seen: Rows, isInitial: (row: number) => boolean) {
    this.#isInitial = isInitial;
    this.#engine = engine;
    this.#seen = seen;
    this.#rows = sampleThenAll(seen);
  }

  get #probes(): readonly EngineProperty[] {
    return (this.#open ??= this.#engine.probes?.() ?? []);
  }

  /** If Next has side effects, it cannot be evaluated again, so the steps are observed as the search checks them. */
  observing(checks: Checks): Checks {
    const [first] = checks.step;
    if (this.#engine.hasEffects !== true || first === undefined) return checks;
    const holds: StepPredicate['holds'] = (...states) => {
      this.#observeStep(...states);
      return first.holds(...states);
    };
    return { ...checks, step: checks.step.with(0, { ...first, holds }) };
  }

  #observeStep(from: Int32Array, fromAt: number, to: Int32Array, toAt: number): void {
    for (const probe of this.#probes)
      if (probe.step !== undefined) this.#test(probe, probe.step, from, fromAt, to, toAt);
  }

  /** Examines some states. @returns the names of the violated probes, once it has finished */
  step(): ReadonlySet<string> | undefined {
    const engine = this.#engine;
    engine.catchUp?.();
    for (let i = 0; i < batchStates; i++) {
      const { value: row } = this.#rows.next();
      if (row === undefined || this.#probes.length === 0) return this.#witnessed;
      const states = this.#seen.segment(row);
      const at = this.#seen.start(row) + this.#seen.layout.stateAt;
      // An action is also evaluated on the stuttering step.
      for (const probe of this.#probes) {
        const holds = probe.step ?? probe.always ?? (this.#isInitial(row) ? probe.initial : undefined);
        if (holds !== undefined) this.#test(probe, holds, states, at, states, at);
      }
      if (engine.hasEffects === true || this.#probes.every(({ step }) => step === undefined)) continue;
      const successors: Int32Array[] = [];
      engine.next(states, at, () => successors.push(engine.successor.slice()));
      for (const successor of successors) this.#observeStep(states, at, successor, 0);
    }
    return undefined;
  }

  #test(
    { name }: EngineProperty,
    holds: StepPredicate['holds'],
    ...states: Parameters<StepPredicate['holds']>
  ): void {
    try {
      if (holds(...states)) return;
    } catch (error) {
      // The check passed, so it does not depend on this value, and the premise cannot be called false here.
      // A set that is too large to enumerate is an InputError.
      if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
    }
    this.#witnessed.add(name);
    this.#open = this.#probes.filter((probe) => probe.name !== name);
  }
}

/** Premises tend to be about the first or the last states of a behaviour, so the sample has both. */
function* sampleThenAll(seen: Rows): Generator<number, undefined> {
  const stride = Math.floor(seen.rows / sampleStates);
  const count = stride > 1 ? sampleStates : 0;
  for (let i = 0; i < count; i++) {
    yield seen.rows - 1 - i * stride;
    yield i;
  }
  for (let row = seen.rows - 1; row >= 0; row--) yield row;
  return undefined;
}
