import type { Operation } from '../history.js';
import type { Model } from '../model.js';
import { MultisetTable } from './multiset-table.js';
import {
  type Candidates,
  type Completion,
  candidatesByDistance,
  completionsOf,
  type OperationSpan,
  type PendingOperation,
} from './schedule.js';
import { StateKeys } from './state-keys.js';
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

export interface SearchOptions {
  readonly initialStates?: readonly unknown[] | undefined;
  readonly keys?: StateKeys;
  /**
   * Whether to skip a configuration if one with a presumed-equal state is known. Every step still starts from the state
   * that its own path has reached, so a linearization is real, and only a failure rests on the presumption.
   */
  readonly presumes?: boolean;
}

export type SearchResult = Outcome & {
  /** The number of steps taken. */
  readonly steps: number;
};

/** `refuted`: the search failed, but the model tells states apart that were presumed equal. */
type Outcome =
  | { readonly type: 'linearizable'; readonly placed: readonly PlacedOperation[] }
  | StuckResult
  | { readonly type: 'unknown'; readonly reason: 'time' | 'memory' | 'steps' }
  | { readonly type: 'refuted' };

/** An operation of unknown outcome, and its position in a linearization. */
export interface PlacedOperation {
  /** The operation and its time interval. */
  readonly span: OperationSpan;
  /** The operation is linearized before the one that completes at this time. */
  readonly before: number;
}

/** A failed search: no linearization allows the result of `operation`. */
export interface StuckResult {
  readonly type: 'stuck';
  readonly operation: Operation;
  /** The possible states of the object just before `operation`. */
  readonly states: readonly unknown[];
  /** All states that the search has reached. */
  readonly reachedStates: readonly unknown[];
}

/** A state of the object, with the operations that have taken effect but not completed. */
interface Configuration {
  readonly state: number;
  /** The linearized pending operations, as the id of a multiset of slots (small, reusable operation indices). */
  readonly linearized: number;
  /** The linearized operations of unknown outcome, as the id of a multiset of `OperationKind` ids. */
  readonly used: number;
  /** The operations in `used` as a linked list, latest first. */
  readonly placed: PlacedList | undefined;
  /**
   * The next alternative to try. -1: a pending operation with a lower rank (the model's ordering hint). 0: the
   * completing operation. n > 0: the nth group of candidates.
   */
  readonly nextAlternative: number;
}

type Successor = Omit<Configuration, 'nextAlternative'>;

interface PlacedList extends PlacedOperation {
  readonly rest: PlacedList | undefined;
}

/** One level of the search: the configurations just before an operation completes. */
interface Level {
  readonly completion: Completion;
  /** For each pair of `state` and `linearized`, the minimal `used` multisets: none contains another. */
  readonly seen: Map<number, readonly number[]>;
  /** The operations that can take effect before the completing one, computed on demand. */
  candidates: readonly Candidates[] | undefined;
  /**
   * Configurations to expand, bucketed so that those with a small `used` multiset and few tried alternatives come
   * first.
   */
  readonly waiting: (Configuration[] | undefined)[];
  size: number;
}

/** An upper bound on `linearized` ids for any history that fits in memory. It is used to pack the keys of `seen`. */
const maxSlotSets = 2 ** 26;

/**
 * Lowe's just-in-time linearization: the search proceeds from completion to completion, and linearizes other operations
 * only when the completing operation needs them. A configuration subsumes an otherwise equal one that has linearized a
 * superset of its operations of unknown outcome, so only minimal configurations are kept, and they are tried first.
 *
 * The search is depth-first with backtracking, because most histories are linearizable in many ways.
 */
export function linearize(
  spans: readonly OperationSpan[],
  model: Model,
  budget: Budget,
  { initialStates = [model.init], keys = new StateKeys(), presumes = false }: SearchOptions = {},
): SearchResult {
  if (presumes) keys.pin(initialStates);
  const states = new StateTable(model, keys, presumes);
  const levels = new Levels(completionsOf(spans, model, states), states, spans.length + 1);
  return { ...search(levels, budget, initialStates), steps: levels.steps };
}

function search(levels: Levels, budget: Budget, initialStates: readonly unknown[]): Outcome {
  for (const start of initialStates) {
    if (levels.addInitial(start)) return { type: 'linearizable', placed: [] };
    // Counterexample minimization can pass thousands of initial states.
    if (initialStates.length > 1 && budget.isExpired()) return { type: 'unknown', reason: 'time' };
  }
  let depth = 0;
  for (let iteration = 1; ; iteration++) {
    if (levels.expand(depth)) return { type: 'linearizable', placed: levels.placed };
    if (levels.memoryUsage > budget.maxConfigurations) return { type: 'unknown', reason: 'memory' };
    if (levels.steps > budget.maxSteps) return { type: 'unknown', reason: 'steps' };
    if (iteration % 16 === 0 && budget.isExpired()) return { type: 'unknown', reason: 'time' };
    if (levels.size(depth + 1) > 0) levels.release(++depth);
    while (depth >= levels.firstLiveDepth && levels.size(depth) === 0) depth--;
    if (depth < levels.firstLiveDepth) return levels.stuck();
  }
}

class Levels {
  /** All levels below this one are exhausted. */
  firstLiveDepth = 0;
  /** The number of configurations in memory. */
  configurationCount = 0;
  steps = 0;
  /** The operations of unknown outcome that the linearization needs, in order. */
  placed: readonly PlacedOperation[] = [];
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
  get memoryUsage(): number {
    return this.configurationCount + this.#states.memoryUsage;
  }

  size(depth: number): number {
    return this.#levels[depth]?.size ?? 0;
  }

  /** Adds an initial state. @returns true if the history has no completions */
  addInitial(start: unknown): boolean {
    const state = this.#states.intern(start);
    return this.#add(0, { state, linearized: this.#slots.empty, used: this.#used.empty, placed: undefined });
  }

  /** Expands one configuration of a level. Returns true if that completes a linearization. */
  expand(depth: number): boolean {
    const level = this.#levels[depth] as Level;
    const { completion } = level;
    const { state, linearized, used, placed, nextAlternative } = dequeue(level);
    if (this.#slots.has(linearized, completion.slot)) {
      return this.#add(depth + 1, {
        state,
        linearized: this.#slots.without(linearized, completion.slot),
        used,
        placed,
      });
    }
    const lowerRanked = nextAlternative < 0 ? this.#lowestRanked(completion, state, linearized) : undefined;
    if (lowerRanked !== undefined) {
      this.#enqueue(level, { state, linearized, used, placed, nextAlternative: 0 });
      this.steps++;
      const next = this.#states.step(state, lowerRanked.kind);
      return this.#add(depth, {
        state: next,
        linearized: this.#slots.with(linearized, lowerRanked.slot),
        used,
        placed,
      });
    }
    if (nextAlternative <= 0) {
      // Most histories are linearizable, so the alternatives are rarely needed.
      if (completion.pending.length + completion.unknown.length > 0)
        this.#enqueue(level, { state, linearized, used, placed, nextAlternative: 1 });
      this.steps++;
      const after = this.#states.step(state, completion.kind);
      return after >= 0 && this.#add(depth + 1, { state: after, linearized, used, placed });
    }
    level.candidates ??= candidatesByDistance(completion);
    const group = level.candidates[nextAlternative - 1];
    if (group === undefined) return false;
    if (nextAlternative < level.candidates.length)
      this.#enqueue(level, { state, linearized, used, placed, nextAlternative: nextAlternative + 1 });
    this.#expandCandidates(group, depth, { state, linearized, used, placed, nextAlternative });
    return false;
  }

  /** Linearizes other operations before the completing one. */
  #expandCandidates({ pending, unknown }: Candidates, depth: number, from: Configuration): void {
    const { state, linearized, used, placed } = from;
    const { completesAt: before, kind: completingKind } = (this.#levels[depth] as Level).completion;
    this.steps += pending.length + unknown.length;
    const kinds = new Set<number>();
    const successors: Successor[] = [];
    for (const { kind, slot } of pending) {
      // Among identical operations, it suffices to try the one that completes first.
      if (kinds.has(kind) || this.#slots.has(linearized, slot)) continue;
      kinds.add(kind);
      const next = this.#states.step(state, kind);
      if (next >= 0)
        successors.push({ state: next, linearized: this.#slots.with(linearized, slot), used, placed });
    }
    // Expansion is LIFO, so successors that enable the completing operation are added last.
    const isCompletionDisabled = this.#states.step(state, completingKind) < 0;
    const enablesCompletion = (successor: Successor): boolean =>
      isCompletionDisabled && this.#states.step(successor.state, completingKind) >= 0;
    for (const successor of successors) if (!enablesCompletion(successor)) this.#add(depth, successor);
    for (const successor of successors) if (enablesCompletion(successor)) this.#add(depth, successor);
    for (const { kind, count, spans } of unknown) {
      const usedCount = this.#used.count(used, kind);
      if (usedCount === count) continue;
      const chain = { span: spans[usedCount] as OperationSpan, before, rest: placed };
      for (const next of this.#states.outcomes(state, kind)) {
        this.#add(depth, { state: next, linearized, used: this.#used.with(used, kind), placed: chain });
      }
    }
  }

  /** Frees the levels that can no longer be reached. */
  release(below: number): void {
    for (; this.firstLiveDepth < below && this.size(this.firstLiveDepth) === 0; this.firstLiveDepth++) {
      this.configurationCount -= this.#levels[this.firstLiveDepth]?.seen.size ?? 0;
      this.#levels[this.firstLiveDepth] = undefined;
    }
  }

  /** The result of a failed search: the first operation that no configuration could linearize. */
  stuck(): Outcome {
    const { completion, seen } = this.#levels.at(-1) as Level;
    const stateIds = new Set([...seen.keys()].map((key) => Math.floor(key / maxSlotSets)));
    const table = this.#states;
    const refutes = (id: number): boolean =>
      stateIds.has(table.representative(id)) && table.step(id, completion.kind) >= 0;
    if (table.presumes && table.all.some((_, id) => refutes(id))) return { type: 'refuted' };
    const states = [...stateIds].map((id) => table.all[id]);
    const reachedStates = table.all.filter((_, id) => table.representative(id) === id);
    return { type: 'stuck', operation: completion.operation, states, reachedStates };
  }

  /** Adds a configuration to a level. Returns true if there is no such level, because all operations have completed. */
  #add(depth: number, { state, linearized: before, used, placed }: Successor): boolean {
    const level = this.#levels[depth] ?? this.#nextLevel();
    if (level === undefined) {
      const all: PlacedOperation[] = [];
      for (let link = placed; link !== undefined; link = link.rest) all.push(link);
      this.placed = all.toReversed();
      return true;
    }
    const linearized = this.#withReads(level.completion, state, before);
    const key = this.#states.representative(state) * maxSlotSets + linearized;
    const known = level.seen.get(key) ?? [];
    if (known.some((usedSet) => this.#used.isSubset(usedSet, used))) return false;
    if (known.length === 0) this.configurationCount++;
    level.seen.set(key, [...known.filter((usedSet) => !this.#used.isSubset(used, usedSet)), used]);
    this.#enqueue(level, { state, linearized, used, placed, nextAlternative: -1 });
    return false;
  }

  /** The enabled operation with the lowest rank, unless that is the completing one. */
  #lowestRanked(
    { rank, pending }: Completion,
    state: number,
    linearized: number,
  ): PendingOperation | undefined {
    let first: PendingOperation | undefined;
    for (const candidate of pending) {
      const isLowerRanked = candidate.rank === -Infinity || candidate.rank < (first?.rank ?? rank);
      if (!isLowerRanked || this.#slots.has(linearized, candidate.slot)) continue;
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
   * Linearizes all reads that match the state. That is always safe: they do not change the state, so deferring them
   * cannot help.
   */
  #withReads({ kind, slot, pending }: Completion, state: number, before: number): number {
    let linearized = before;
    for (const candidate of [{ kind, slot }, ...pending]) {
      if (!this.#states.reads(candidate.kind) || this.#slots.has(linearized, candidate.slot)) continue;
      if (this.#states.step(state, candidate.kind) === state)
        linearized = this.#slots.with(linearized, candidate.slot);
    }
    return linearized;
  }

  #nextLevel(): Level | undefined {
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
