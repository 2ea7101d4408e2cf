import { InputError, type TlaRecord, type TlaValue } from '@synod/tla';
import { type Surroundings, surroundedBy } from '../../values/show.js';
import type { Engine, StatePredicate, Temporal } from '../engine.js';
import type { Complaint } from './checks.js';
import type { EngineExploration } from './exploration.js';

interface Figures {
  readonly depth: number;
  readonly generated: number;
  readonly queue: number;
  readonly table: { readonly rows: number };
}

interface QueueProperty {
  readonly name: string;
  readonly judge: (states: Int32Array, at: number) => 'holds' | 'violated' | 'undecided';
}

/** Answers `TLCGet` and `TLCSet` while a model is explored, as TLC does with one worker. */
export class Moment {
  /** In these, everything is evaluated. */
  readonly surroundings: Surroundings = {
    figure: (name) => this.#figure(name),
    registers: new Map(),
  };
  /** The search that `TLCGet` tells of. */
  search: Figures | undefined;
  readonly #engine: Engine;
  /** The properties that are judged state by state, as they ask how many states wait. */
  readonly #matched: readonly QueueProperty[];
  /** Those of them that one state at a time cannot decide: they are left to the liveness check. */
  readonly #undecided = new Set<string>();
  readonly #began = performance.now();
  /** 0 for what is evaluated in the state that is expanded, 1 for what is evaluated in a state that it leads to. */
  #ahead = 0;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#matched = engine.hasEffects === true ? surroundedBy(this.surroundings, () => queueing(engine)) : [];
  }

  /** Whether `TLCSet("exit", TRUE)` was evaluated: the search ends after the state that is expanded. */
  get isOver(): boolean {
    return this.surroundings.registers.get('"exit"') === true;
  }

  /** The part of a search's result that tells of it. */
  get told(): Pick<EngineExploration, 'judged' | 'registers'> {
    const judged = this.#matched.map(({ name }) => name).filter((name) => !this.#undecided.has(name));
    return { judged, registers: this.surroundings.registers };
  }

  /** The engine for a search: what is asked of a new state is evaluated one level further on. */
  engineFor(engine: Engine): Engine {
    if (engine.hasEffects !== true) return engine;
    const ahead =
      <Given extends readonly unknown[], T>(act: (...given: Given) => T) =>
      (...given: Given): T => {
        this.#ahead = 1;
        try {
          return act(...given);
        } finally {
          this.#ahead = 0;
        }
      };
    const there = ({ name, holds }: StatePredicate): StatePredicate => ({ name, holds: ahead(holds) });
    return {
      ...engine,
      invariants: engine.invariants.map(there),
      constraints: engine.constraints.map(there),
      properties: engine.properties.map(({ initial, always, ...one }) => ({
        ...one,
        initial: ahead(initial),
        always: always && ahead(always),
      })),
      view: engine.view && ahead(engine.view),
    };
  }

  /** Judges a state when its successors have been found. */
  after(states: Int32Array, at: number): Complaint | undefined {
    for (const { name, judge } of this.#matched) {
      const verdict = judge(states, at);
      if (verdict === 'violated') return { type: 'property', name, part: 'always' };
      if (verdict === 'undecided') this.#undecided.add(name);
    }
    return undefined;
  }

  #figure(name: string): TlaValue | undefined {
    const { depth = 0, generated = 0, queue = 0, table } = this.search ?? {};
    const duration = Math.floor((performance.now() - this.#began) / 1000);
    const figures = { distinct: table?.rows ?? 0, generated, diameter: depth, queue, duration };
    return answersOf(figures, depth + this.#ahead, this.#engine.checkDeadlock)(name);
  }
}

/** The answers of `TLCGet` about a search. There is one worker, as far as a specification can tell. */
export function answersOf(
  stats: TlaRecord,
  level: number,
  deadlock: boolean,
): (name: string) => TlaValue | undefined {
  const config = { mode: 'bfs', worker: 1, deadlock, seed: '0', fingerprint: '0', install: '' };
  const answers: TlaRecord = { ...stats, level, stats, config };
  return (name) => (Object.hasOwn(answers, name) ? answers[name] : undefined);
}

/**
 * The properties of the form `[](A => []B)`, where B asks how many states wait: TLC finds them violated as soon as B is false
 * when a state in which A holds has been expanded. Specifications that read a log say so that the log is matched.
 *
 * A state in which both A and B are false is undecided: it violates the property only if it follows one in which A holds.
 */
function queueing({ behaviour, queueProperties }: Engine): readonly QueueProperty[] {
  try {
    const found = behaviour?.();
    const judge = (formula: Temporal, states: Int32Array, at: number): ReturnType<QueueProperty['judge']> => {
      const underAlways: boolean[] = [];
      // No short-circuiting: `[]B` can be replaced by B only if B holds in every state.
      const holds = (one: Temporal): boolean => {
        if (one.type === 'state') return found?.atoms.state(one.atom, states, at) === true;
        if (one.type === 'and') return one.items.map(holds).every(Boolean);
        if (one.type === 'or') return one.items.map(holds).some(Boolean);
        const operand = 'of' in one && holds(one.of);
        if (one.type === 'not') return !operand;
        underAlways.push(operand);
        return operand;
      };
      if (!holds(formula)) return 'violated';
      return underAlways.every(Boolean) ? 'holds' : 'undecided';
    };
    return (found?.liveness ?? [])
      .filter(
        ({ name, formula }) => queueProperties?.includes(name) ?? /TLCGet\("queue"\)/.test(formula.span.text),
      )
      .filter(({ formula }) => formula.type === 'always' && isOfStates(formula))
      .map(({ name, formula }) => ({ name, judge: (...state) => judge(formula, ...state) }));
  } catch (error) {
    // It is said later that they were not checked.
    if (error instanceof InputError) return [];
    throw error;
  }
}

function isOfStates(formula: Temporal): boolean {
  if ('items' in formula) return formula.items.every(isOfStates);
  if (formula.type === 'always' || formula.type === 'not') return isOfStates(formula.of);
  return formula.type === 'state';
}
