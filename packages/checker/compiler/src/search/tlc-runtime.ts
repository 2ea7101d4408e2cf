import { InputError, type TlaRecord, type TlaValue } from '@synod/tla';
import type { Engine, StatePredicate, Temporal } from '../engine.js';
import { type EvaluationContext, withContext } from '../values/context.js';
import { seededGenerator } from '../values/random.js';
import type { CheckViolation } from './checks.js';
import type { EngineExploration } from './types.js';

interface SearchCounters {
  readonly depth: number;
  readonly generated: number;
  readonly queue: number;
  readonly seen: { readonly rows: number };
}

/** What `TLCGet` reports on in a simulation. */
interface WalkCounters {
  /** The fields of `TLCGet("config")` that differ from those of a search. */
  readonly config: TlaRecord;
  readonly counts: () => { readonly level: number; readonly traces: number; readonly generated: number };
}

/** A temporal property that reads the queue size, `TLCGet("queue")`. */
interface QueueProperty {
  readonly name: string;
  readonly check: (states: Int32Array, at: number) => 'holds' | 'violated' | 'undecided';
}

/** Implements `TLCGet` and `TLCSet` during a search or a simulation, as TLC does with one worker. */
export class TlcRuntime {
  /** The context in which the search evaluates everything. */
  readonly context: EvaluationContext & { readonly registers: Map<string, TlaValue> } = {
    tlcGet: (name) => this.#get(name),
    registers: new Map(),
    random: seededGenerator(),
  };
  /** The search that `TLCGet` reports on. */
  search: SearchCounters | undefined;
  /** Whether the specification has read a value that depends on the search depth, such as `TLCGet("level")`. */
  hasReadLevel = false;
  readonly #engine: Engine;
  readonly #walks: WalkCounters | undefined;
  /** The properties that are checked state by state, because they read the queue size. */
  readonly #queueProperties: readonly QueueProperty[];
  /** The queue properties that cannot be decided from a single state. They are left to the liveness check. */
  readonly #undecided = new Set<string>();
  readonly #startedAt = performance.now();
  /** 0 while evaluating in the state that is being expanded, and 1 in its successors. */
  #levelOffset = 0;

  constructor(engine: Engine, walks?: WalkCounters) {
    this.#engine = engine;
    this.#walks = walks;
    const hasQueue = engine.hasEffects === true && walks === undefined;
    this.#queueProperties = hasQueue ? withContext(this.context, () => findQueueProperties(engine)) : [];
  }

  /** Whether `TLCSet("exit", TRUE)` was evaluated. The search then stops after the current state. */
  get exitRequested(): boolean {
    return this.context.registers.get('"exit"') === true;
  }

  /** The fields that this runtime contributes to the search's result. */
  get resultFields(): Pick<EngineExploration, 'judged' | 'registers'> {
    const decided = this.#queueProperties
      .map(({ name }) => name)
      .filter((name) => !this.#undecided.has(name));
    return { judged: decided, registers: this.context.registers };
  }

  /** Wraps an engine so that `TLCGet("level")` returns the successor's level while a successor is checked. */
  engineFor(engine: Engine): Engine {
    if (engine.hasEffects !== true) return engine;
    const atNextLevel =
      <Args extends readonly unknown[], T>(work: (...args: Args) => T) =>
      (...args: Args): T => {
        this.#levelOffset = 1;
        try {
          return work(...args);
        } finally {
          this.#levelOffset = 0;
        }
      };
    const inSuccessor = ({ name, holds }: StatePredicate): StatePredicate => ({
      name,
      holds: atNextLevel(holds),
    });
    return {
      ...engine,
      invariants: engine.invariants.map(inSuccessor),
      constraints: engine.constraints.map(inSuccessor),
      properties: engine.properties.map(({ initial, always, ...rest }) => ({
        ...rest,
        initial: atNextLevel(initial),
        always: always && atNextLevel(always),
      })),
      view: engine.view && atNextLevel(engine.view),
      viewWord: engine.viewWord && atNextLevel(engine.viewWord),
    };
  }

  /** Checks the queue properties in a state, after it has been expanded. */
  checkExpanded(states: Int32Array, at: number): CheckViolation | undefined {
    for (const { name, check } of this.#queueProperties) {
      const verdict = check(states, at);
      if (verdict === 'violated') return { type: 'property', name, part: 'always' };
      if (verdict === 'undecided') this.#undecided.add(name);
    }
    return undefined;
  }

  #get(name: string): TlaValue | undefined {
    const duration = Math.floor((performance.now() - this.#startedAt) / 1000);
    if (this.#walks !== undefined) {
      this.hasReadLevel ||= name === 'level';
      const { level, traces, generated } = this.#walks.counts();
      // In TLC's simulation, the diameter is the number of walks.
      if (name === 'diameter') return traces;
      if (name === 'traces') return undefined;
      const stats = { traces, duration, generated: Math.min(generated, 2 ** 31 - 1) };
      return tlcGetValues(
        stats,
        level + this.#levelOffset,
        this.#engine.checkDeadlock,
        this.#walks.config,
      )(name);
    }
    this.hasReadLevel ||= name === 'level' || name === 'diameter' || name === 'stats';
    const { depth = 0, generated = 0, queue = 0, seen } = this.search ?? {};
    const stats = { distinct: seen?.rows ?? 0, generated, diameter: depth, queue, duration };
    return tlcGetValues(stats, depth + this.#levelOffset, this.#engine.checkDeadlock)(name);
  }
}

/** The values of `TLCGet`. A specification always sees a single worker. */
export function tlcGetValues(
  stats: TlaRecord,
  level: number,
  deadlock: boolean,
  settings?: TlaRecord,
): (name: string) => TlaValue | undefined {
  const config = { mode: 'bfs', worker: 1, deadlock, seed: '0', fingerprint: '0', install: '', ...settings };
  const values: TlaRecord = { ...stats, level, stats, config };
  return (name) => (Object.hasOwn(values, name) ? values[name] : undefined);
}

/**
 * The properties of the form `[](A => []B)` in which B reads the queue size. TLC reports a violation as soon as it
 * has expanded a state that satisfies A and finds B false. Trace specifications use such a property to assert that the
 * whole trace was matched.
 *
 * A state in which both A and B are false is undecided: it violates the property only if it follows one in which A
 * holds.
 */
function findQueueProperties({ behaviour, queueProperties }: Engine): readonly QueueProperty[] {
  try {
    const formulas = behaviour?.();
    const check = (formula: Temporal, states: Int32Array, at: number): ReturnType<QueueProperty['check']> => {
      const underAlways: boolean[] = [];
      // No short-circuiting: `[]B` can be replaced by B only if B holds in every state.
      const holds = (node: Temporal): boolean => {
        if (node.type === 'state') return formulas?.atoms.state(node.atom, states, at) === true;
        if (node.type === 'and') return node.items.map(holds).every(Boolean);
        if (node.type === 'or') return node.items.map(holds).some(Boolean);
        const operand = 'of' in node && holds(node.of);
        if (node.type === 'not') return !operand;
        underAlways.push(operand);
        return operand;
      };
      if (!holds(formula)) return 'violated';
      return underAlways.every(Boolean) ? 'holds' : 'undecided';
    };
    return (formulas?.liveness ?? [])
      .filter(
        ({ name, formula }) => queueProperties?.includes(name) ?? /TLCGet\("queue"\)/.test(formula.span.text),
      )
      .filter(({ formula }) => formula.type === 'always' && isStateOnly(formula))
      .map(({ name, formula }) => ({ name, check: (...state) => check(formula, ...state) }));
  } catch (error) {
    // The properties are later reported as unchecked.
    if (error instanceof InputError) return [];
    throw error;
  }
}

function isStateOnly(formula: Temporal): boolean {
  if ('items' in formula) return formula.items.every(isStateOnly);
  if (formula.type === 'always' || formula.type === 'not') return isStateOnly(formula.of);
  return formula.type === 'state';
}
