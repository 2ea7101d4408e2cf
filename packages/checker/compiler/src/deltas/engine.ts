import type { Emit, Engine, EngineProperty } from '../engine.js';
import type { Lowered, Property } from '../ir/model.js';
import type { KeyedEngine } from '../search/state-keys.js';
import { toTla } from '../values/convert.js';
import { Audit, type SelectCheck } from './audit.js';
import { Bailout, orBailout } from './bailout.js';
import { stepField } from './cursor.js';
import { WrongKind } from './facts.js';
import { rowField } from './keys.js';
import { type DeltaModel, Learner, type SharedDeltas } from './learner.js';
import { emitProperty, type Predicate, type PropertyCode } from './program.js';
import type { CachedQuery } from './trees.js';

/** A check on a state, or on a step. */
type Holds = (states: Int32Array, at: number, to?: Int32Array, toAt?: number) => boolean;

/** Most probes have a witness among the first states, and are not worth compiling. */
const plainProbeCalls = 50;

/** Beyond this, a probe adds no more trees. */
const maxProbeBytes = 64 * 2 ** 20;

function mayBeEvaluationError(error: unknown): boolean {
  return error instanceof Bailout && error.consequence === 'continue' && !(error instanceof WrongKind);
}

/**
 * Presents a learner as an engine, so that the ordinary search counts, checks and reports its states. A state is two
 * words: an address, and a step from the state at that address.
 * During the search, the learner's intern table must be the current one.
 */
export class DeltaEngine {
  readonly learner: Learner;
  readonly audit: Audit;
  readonly engine: KeyedEngine;
  readonly #model: DeltaModel;
  readonly #successor = new Int32Array(2);
  readonly #ignoresHidden: boolean;
  #threads = 1;
  #untilAudit = 1;
  #isAudited = false;
  #isSearchOver = false;

  constructor(model: DeltaModel) {
    this.#model = model;
    this.learner = new Learner(model);
    this.audit = new Audit(model.plain, this.learner.tables, this.learner.table);
    this.#ignoresHidden = model.ignoresHidden;
    this.engine = this.#createEngine();
  }

  /** Lets workers join the search. */
  share(threads: number): SharedDeltas {
    const { code, texts, ignoresHidden } = this.#model;
    this.#threads = threads;
    return { code, texts, ignoresHidden, ...this.learner.share() };
  }

  #createEngine(): KeyedEngine {
    const { learner } = this;
    const { code, keys, tables, enter } = learner;
    const { plain } = this.#model;
    const checks = (
      list: 'invariants' | 'constraints' | 'actionConstraints',
    ): { name: string; holds: Holds }[] =>
      plain[list].map(({ name }, i) => ({
        name,
        holds: this.#check(code[list][i], (engine) => engine[list][i]?.holds, {
          isStep: list === 'actionConstraints',
          isConstraint: list !== 'invariants',
        }),
      }));
    const engine: KeyedEngine = {
      ...plain,
      width: 2,
      successor: this.#successor,
      keys: {
        layout: { keyWidth: 1, stateAt: rowField.address, stride: rowField.size, external: keys },
        write: (_states, _at, row, start) => keys.writeKey(row, start),
      },
      memory: {
        valueBytes: () => 0,
        memoBytes: () => 0,
        // Each thread learns about the same.
        sharedBytes: () => this.#threads * learner.bytes + keys.bytes + (learner.shared?.values.bytes ?? 0),
        withEmptyCaches: () => engine,
      },
      catchUp: () => learner.catchUp(),
      init: (emit) => this.#init(emit),
      next: (states, at, emit) =>
        this.#isSearchOver
          ? enter(() => this.#next(states[at] as number, emit))
          : this.#next(states[at] as number, emit),
      invariants: checks('invariants'),
      constraints: checks('constraints'),
      actionConstraints: checks('actionConstraints'),
      properties: plain.properties.map(({ name, always, step }, i) => ({
        name,
        initial: this.#plainCheck((other) => other.properties[i]?.initial, false),
        always: always && this.#check(code.properties[i]?.always, (other) => other.properties[i]?.always, {}),
        step:
          step &&
          this.#check(code.properties[i]?.step, (other) => other.properties[i]?.step, { isStep: true }),
      })),
      probes: plain.probes && (() => this.#probes()),
      decode(states, at) {
        tables.cursor.moveTo(states[at] as number, states[at + 1] as number);
        return enter(() => tables.facts.variables.map((variable) => toTla(tables.cursor.value(variable))));
      },
    };
    return engine;
  }

  #init(emit: Emit): void {
    const { learner } = this;
    const { plain } = this.#model;
    const steps: number[] = [];
    orBailout(() =>
      plain.init(() => steps.push(learner.enter(() => learner.stepTo(plain.decode(plain.successor, 0))))),
    );
    for (const step of steps) {
      learner.refuel();
      this.#successor.set([0, step]);
      emit(-1);
    }
  }

  #next(address: number, emit: Emit): void {
    const { actions, keys, tables } = this.learner;
    const { cursor } = tables;
    const successor = this.#successor;
    cursor.moveTo(address, 0);
    this.learner.refuel();
    let count: number;
    try {
      count = actions.expand();
    } catch (error) {
      throw this.#repeatFailure(error, address, emit);
    }
    const { enabled } = actions;
    this.#isAudited = !this.#isSearchOver && --this.#untilAudit === 0;
    if (this.#isAudited) {
      this.#untilAudit = this.#model.auditInterval;
      this.audit.confirmSteps(enabled.subarray(0, count));
    }
    successor[0] = address;
    for (let i = 0; i < count; i++) {
      const step = enabled[i] as number;
      successor[1] = keys.changes(step, this.#ignoresHidden) ? step : 0;
      emit(cursor.steps[step + stepField.label] as number);
    }
  }

  /**
   * Emits the steps that precede an error, as the plain engine would: one of them may violate a check first.
   *
   * @returns the plain engine's error, or the given one if the specification is not at fault
   */
  #repeatFailure(error: unknown, address: number, emit: Emit): unknown {
    const { learner, audit } = this;
    const { cursor } = learner.tables;
    const earlier = mayBeEvaluationError(error) ? audit.stepsBeforeError() : undefined;
    if (earlier === undefined) return error;
    const failure = audit.error;
    for (const { label, state } of earlier) {
      cursor.moveTo(address, 0);
      const step = learner.stepTo(state);
      this.#successor.set([address, learner.keys.changes(step, this.#ignoresHidden) ? step : 0]);
      emit(label);
    }
    return failure;
  }

  #check(
    predicate: Predicate | undefined,
    select: SelectCheck,
    { isStep = false, isConstraint = false },
  ): Holds {
    const { cursor, trees } = this.learner.tables;
    const query = this.learner.query(predicate as Predicate, isStep);
    return (states, at, to = states, toAt = at) => {
      cursor.moveTo(to[toAt] as number, to[toAt + 1] as number);
      let holds: boolean;
      try {
        holds = trees.ask(query) === 1;
      } catch (error) {
        // This throws if the specification is at fault.
        if (mayBeEvaluationError(error)) this.audit.holds(select, isStep);
        throw error;
      }
      if (this.#isAudited || !(holds || isConstraint)) this.audit.confirmCheck(select, isStep, holds);
      return holds;
    };
  }

  #plainCheck(select: SelectCheck, isStep: boolean): Holds {
    return (states, at, to = states, toAt = at) => {
      this.learner.tables.cursor.moveTo(to[toAt] as number, to[toAt + 1] as number);
      return this.audit.holds(select, isStep);
    };
  }

  #probes(): readonly EngineProperty[] {
    const { lowered, plain } = this.#model;
    const formulas = lowered?.probes?.filter(({ temporal }) => temporal.length === 0) ?? [];
    const loaded = new WeakMap<Engine, readonly EngineProperty[]>();
    const probesOf = (engine: Engine): readonly EngineProperty[] =>
      loaded.getOrInsertComputed(engine, () => engine.probes?.() ?? []);
    this.#isSearchOver = true;
    return probesOf(plain).map(({ name, always, step }, i) => ({
      name,
      initial: this.#plainCheck((engine) => probesOf(engine)[i]?.initial, false),
      always:
        always && this.#probe(formulas[i] as Property, 'always', (engine) => probesOf(engine)[i]?.always),
      step: step && this.#probe(formulas[i] as Property, 'step', (engine) => probesOf(engine)[i]?.step),
    }));
  }

  /** An error in a probe is an answer, and no reason to bail out. So the plain engine decides all but TRUE. */
  #probe(formula: Property, part: keyof PropertyCode, select: SelectCheck): Holds {
    const { learner } = this;
    const { cursor, trees } = learner.tables;
    const isStep = part === 'step';
    const maxBytes = learner.bytes + maxProbeBytes;
    let calls = 0;
    let query: CachedQuery | undefined;
    return (states, at, to = states, toAt = at) => {
      cursor.moveTo(to[toAt] as number, to[toAt + 1] as number);
      try {
        if (++calls === plainProbeCalls)
          query = learner.query(
            (learner.load(emitProperty(this.#model.lowered as Lowered, formula)) as PropertyCode)[part],
            isStep,
          );
        if (calls % 1024 === 0 && learner.bytes > maxBytes) query = undefined;
        learner.refuel();
        if (query !== undefined && learner.enter(() => trees.ask(query as CachedQuery)) === 1) return true;
      } catch {
        query = undefined;
      }
      return this.audit.holds(select, isStep);
    };
  }
}
