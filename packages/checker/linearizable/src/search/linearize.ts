import type { Operation } from '../history.js';
import type { Model } from '../model.js';
import { MultisetTable } from './multiset-table.js';
import {
  type Candidates,
  type Completion,
  candidatesByDistance,
  completionsOf,
  type PendingOperation,
  type Span,
} from './schedule.js';
import { StateTable } from './state-table.js';

/** The resource limits of a search. */
export interface Budget {
  /** The maximum number of configurations in memory. */
  readonly maxConfigurations: number;
  /** The maximum number of model steps. */
  readonly maxSteps: number;
  /** Whether the deadline has passed. */
  readonly isExpired: () => boolean;
}

export type SearchResult = Outcome & {
  /** The number of steps taken. */
  readonly steps: number;
};

type Outcome =
  | { readonly type: 'linearizable'; readonly chosen: readonly Chosen[] }
  | Stuck
  | { readonly type: 'unknown'; readonly reason: 'time' | 'memory' | 'steps' };

/** An operation of unknown outcome that takes effect in a linearization. */
export interface Chosen {
  readonly span: Span;
  /** It takes effect before the operation that completes at this time. */
  readonly before: number;
}

/** No linearization allows the result of this operation. */
export interface Stuck {
  readonly type: 'stuck';
  readonly operation: Operation;
  /** The states that the object can be in just before it, and all states that the search has reached. */
  readonly states: readonly unknown[];
  readonly reachedStates: readonly unknown[];
}

/** A state of the object, with the operations that have taken effect but not completed. */
interface Configuration {
  readonly state: number;
  /** The slots of those operations, as a multiset id. */
  readonly done: number;
  /** The kinds of the operations of unknown outcome that have taken effect, as a multiset id. */
  readonly used: number;
  /** The same operations, latest first. */
  readonly chosen: Chain | undefined;
  /**
   * The next alternative to try. -1: an operation that is ranked earlier. 0: the completing operation. n > 0: the nth
   * group of candidates.
   */
  readonly nextAlternative: number;
}

type Arrival = Omit<Configuration, 'nextAlternative'>;

interface Chain extends Chosen {
  readonly rest: Chain | undefined;
}

/** The configurations before one completion. */
interface Level {
  readonly completion: Completion;
  /** For each state and `done`, the minimal multisets of used operations: none contains another. */
  readonly seen: Map<number, readonly number[]>;
  /** The operations that can take effect first, computed on demand. */
  candidates: readonly Candidates[] | undefined;
  /**
   * Configurations to expand, bucketed so that those with few used operations and few tried alternatives come first.
   */
  readonly waiting: (Configuration[] | undefined)[];
  size: number;
}

/** Exceeds the number of slot sets of any history that fits in memory. */
const maxSlotSets = 2 ** 26;

/**
 * Lowe's just-in-time linearization: the search proceeds from completion to completion, and linearizes other operations
 * only when one needs them. A configuration that has used a subset of another's unknown outcomes subsumes it, so only
 * the minimal ones are kept, and they are tried first.
 *
 * The search is depth-first with backtracking, because most histories are linearizable in many ways.
 *
 * @param starts the possible initial states
 */
export function linearize(
  spans: readonly Span[],
  model: Model,
  budget: Budget,
  starts: readonly unknown[] = [model.init],
): SearchResult {
  const states = new StateTable(model);
  const levels = new Levels(completionsOf(spans, model, states), states, spans.length + 1);
  return { ...search(levels, budget, starts), steps: levels.steps };
}

function search(levels: Levels, budget: Budget, starts: readonly unknown[]): Outcome {
  for (const start of starts) {
    if (levels.addInitial(start)) return { type: 'linearizable', chosen: [] };
    // Minimization can pass thousands of initial states.
    if (starts.length > 1 && budget.isExpired()) return { type: 'unknown', reason: 'time' };
  }
  let depth = 0;
  for (let turn = 1; ; turn++) {
    if (levels.expand(depth)) return { type: 'linearizable', chosen: levels.chosen };
    if (levels.weight > budget.maxConfigurations) return { type: 'unknown', reason: 'memory' };
    if (levels.steps > budget.maxSteps) return { type: 'unknown', reason: 'steps' };
    if (turn % 16 === 0 && budget.isExpired()) return { type: 'unknown', reason: 'time' };
    if (levels.size(depth + 1) > 0) levels.release(++depth);
    while (depth >= levels.lowest && levels.size(depth) === 0) depth--;
    if (depth < levels.lowest) return levels.stuck();
  }
}

class Levels {
  /** All levels below this one are exhausted. */
  lowest = 0;
  /** The number of configurations in memory. */
  configurationCount = 0;
  steps = 0;
  /** The operations of unknown outcome that the linearization needs, in order. */
  chosen: readonly Chosen[] = [];
  readonly #levels: (Level | undefined)[] = [];
  readonly #completions: Iterator<Completion, unknown>;
  readonly #states: StateTable;
  readonly #slots: MultisetTable;
  readonly #used: MultisetTable;

  constructor(completions: Iterator<Completion, unknown>, states: StateTable, width: number) {
    this.#completions = completions;
    this.#states = states;
    this.#slots = new MultisetTable(width);
    this.#used = new MultisetTable(width);
  }

  /** The memory in use, in units of configurations. */
  get weight(): number {
    return this.configurationCount + this.#states.weight;
  }

  size(depth: number): number {
    return this.#levels[depth]?.size ?? 0;
  }

  /** Adds an initial state. @returns true if the history has no completions */
  addInitial(start: unknown): boolean {
    const state = this.#states.intern(start);
    return this.#arrive(0, { state, done: this.#slots.empty, used: this.#used.empty, chosen: undefined });
  }

  /** Expands one configuration of a level. Returns true if that completes a linearization. */
  expand(depth: number): boolean {
    const level = this.#levels[depth] as Level;
    const { completion } = level;
    const { state, done, used, chosen, nextAlternative } = dequeue(level);
    if (this.#slots.has(done, completion.slot)) {
      return this.#arrive(depth + 1, {
        state,
        done: this.#slots.without(done, completion.slot),
        used,
        chosen,
      });
    }
    const lowerRanked = nextAlternative < 0 ? this.#lowestRanked(completion, state, done) : undefined;
    if (lowerRanked !== undefined) {
      this.#enqueue(level, { state, done, used, chosen, nextAlternative: 0 });
      this.steps++;
      const next = this.#states.step(state, lowerRanked.kind);
      return this.#arrive(depth, {
        state: next,
        done: this.#slots.with(done, lowerRanked.slot),
        used,
        chosen,
      });
    }
    if (nextAlternative <= 0) {
      // Most histories are linearizable, so the alternatives are rarely needed.
      if (completion.pending.length + completion.unknown.length > 0)
        this.#enqueue(level, { state, done, used, chosen, nextAlternative: 1 });
      this.steps++;
      const after = this.#states.step(state, completion.kind);
      return after >= 0 && this.#arrive(depth + 1, { state: after, done, used, chosen });
    }
    level.candidates ??= candidatesByDistance(completion);
    const group = level.candidates[nextAlternative - 1];
    if (group === undefined) return false;
    if (nextAlternative < level.candidates.length)
      this.#enqueue(level, { state, done, used, chosen, nextAlternative: nextAlternative + 1 });
    this.#tryCandidates(group, depth, { state, done, used, chosen, nextAlternative });
    return false;
  }

  /** Linearizes other operations before the completing one. */
  #tryCandidates({ pending, unknown }: Candidates, depth: number, from: Configuration): void {
    const { state, done, used, chosen } = from;
    const { completesAt: before, kind: returning } = (this.#levels[depth] as Level).completion;
    this.steps += pending.length + unknown.length;
    const kinds = new Set<number>();
    const successors: Arrival[] = [];
    for (const { kind, slot } of pending) {
      // Of several equal operations, it suffices to try the one that completes first.
      if (kinds.has(kind) || this.#slots.has(done, slot)) continue;
      kinds.add(kind);
      const next = this.#states.step(state, kind);
      if (next >= 0) successors.push({ state: next, done: this.#slots.with(done, slot), used, chosen });
    }
    // The last one added is expanded first, so add last those that enable the completing operation.
    const isNeeded = this.#states.step(state, returning) < 0;
    const isGoal = (successor: Arrival): boolean =>
      isNeeded && this.#states.step(successor.state, returning) >= 0;
    for (const successor of successors) if (!isGoal(successor)) this.#arrive(depth, successor);
    for (const successor of successors) if (isGoal(successor)) this.#arrive(depth, successor);
    for (const { kind, count, spans } of unknown) {
      const usedCount = this.#used.count(used, kind);
      if (usedCount === count) continue;
      const chain = { span: spans[usedCount] as Span, before, rest: chosen };
      for (const next of this.#states.outcomes(state, kind)) {
        this.#arrive(depth, { state: next, done, used: this.#used.with(used, kind), chosen: chain });
      }
    }
  }

  /** Frees the levels that can no longer be reached. */
  release(below: number): void {
    for (; this.lowest < below && this.size(this.lowest) === 0; this.lowest++) {
      this.configurationCount -= this.#levels[this.lowest]?.seen.size ?? 0;
      this.#levels[this.lowest] = undefined;
    }
  }

  /** The operation that no configuration got past. */
  stuck(): Stuck {
    const { completion, seen } = this.#levels.at(-1) as Level;
    const stateIds = new Set([...seen.keys()].map((key) => Math.floor(key / maxSlotSets)));
    const reachedStates = this.#states.all;
    const states = [...stateIds].map((key) => reachedStates[key]);
    return { type: 'stuck', operation: completion.operation, states, reachedStates };
  }

  /** Adds a configuration to a level. Returns true if there is no such level, because all operations have completed. */
  #arrive(depth: number, { state, done: before, used, chosen }: Arrival): boolean {
    const level = this.#levels[depth] ?? this.#open();
    if (level === undefined) {
      const all: Chosen[] = [];
      for (let link = chosen; link !== undefined; link = link.rest) all.push(link);
      this.chosen = all.toReversed();
      return true;
    }
    const done = this.#withReads(level.completion, state, before);
    const key = state * maxSlotSets + done;
    const known = level.seen.get(key) ?? [];
    if (known.some((usedSet) => this.#used.isSubset(usedSet, used))) return false;
    if (known.length === 0) this.configurationCount++;
    level.seen.set(key, [...known.filter((usedSet) => !this.#used.isSubset(used, usedSet)), used]);
    this.#enqueue(level, { state, done, used, chosen, nextAlternative: -1 });
    return false;
  }

  /** The enabled operation with the lowest rank, unless that is the completing one. */
  #lowestRanked({ rank, pending }: Completion, state: number, done: number): PendingOperation | undefined {
    let first: PendingOperation | undefined;
    for (const candidate of pending) {
      const isLowerRanked = candidate.rank === -Infinity || candidate.rank < (first?.rank ?? rank);
      if (!isLowerRanked || this.#slots.has(done, candidate.slot)) continue;
      if (this.#states.step(state, candidate.kind) >= 0) first = candidate;
      if (first?.rank === -Infinity) return first;
    }
    return first;
  }

  #enqueue(level: Level, configuration: Configuration): void {
    (level.waiting[this.#used.size(configuration.used) + Math.max(0, configuration.nextAlternative - 1)] ??=
      []).push(configuration);
    level.size++;
  }

  /**
   * Linearizes all reads that match the state. That is always safe: they change nothing, and no later state could suit
   * them better.
   */
  #withReads({ kind, slot, pending }: Completion, state: number, before: number): number {
    let done = before;
    for (const candidate of [{ kind, slot }, ...pending]) {
      if (!this.#states.reads(candidate.kind) || this.#slots.has(done, candidate.slot)) continue;
      if (this.#states.step(state, candidate.kind) === state) done = this.#slots.with(done, candidate.slot);
    }
    return done;
  }

  #open(): Level | undefined {
    const { done = false, value } = this.#completions.next();
    if (done) return undefined;
    const completion = value as Completion;
    const level: Level = { completion, candidates: undefined, seen: new Map(), waiting: [], size: 0 };
    this.#levels.push(level);
    return level;
  }
}

/** The next configuration to expand. */
function dequeue(level: Level): Configuration {
  level.size--;
  for (const waiting of level.waiting) {
    const configuration = waiting?.pop();
    if (configuration !== undefined) return configuration;
  }
  throw new Error('cannot dequeue from a level with no configurations');
}
