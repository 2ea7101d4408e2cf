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
import { type Flows, flowsOf } from './value-flow.js';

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
  /** An operation that is known to be impossible. The search then finds all states in which it can complete. */
  readonly explained?: Operation;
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
  /** Possible states of the object just before `operation`. */
  readonly states: readonly unknown[];
  /** False if a shortcut may have skipped some of them. */
  readonly hasAllStates: boolean;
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
   * Configurations to expand, bucketed by ascending cost: those with a small `used` multiset and few tried alternatives
   * come first.
   */
  readonly waiting: { readonly cost: number; readonly configurations: Configuration[] }[];
  size: number;
}

/** An upper bound on `linearized` ids for any history that fits in memory. It is used to pack the keys of `seen`. */
const maxSlotSets = 2 ** 26;

/** After this many steps without reaching a new level, the search tries to prove that it cannot. */
const stallSteps = 2 ** 12;

/** How far, and for how long, the search backtracks before it spends an operation of unknown outcome. */
const thrift = { levels: 8, steps: 2 ** 9 };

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
  { initialStates = [model.init], keys = new StateKeys(), presumes = false, explained }: SearchOptions = {},
): SearchResult {
  if (presumes) keys.pin(initialStates);
  const flows = shortcutsFor(spans, model, explained);
  const levelsOf = (reusesUnknown: boolean): Levels => {
    const states = new StateTable(model, keys, presumes);
    const completions = completionsOf(spans, model, states, flows);
    return new Levels(completions, states, spans.length + 1, { reusesUnknown, explained });
  };
  const levels = levelsOf(false);
  // A search that is bound to fail tries every way to spend the operations of unknown outcome. If each can take effect
  // any number of times, there is nothing to spend, and every real linearization remains. So an operation at which that
  // relaxed search is stuck is impossible. It is the first one if the exact search has linearized all before it.
  let relaxed: SearchResult | undefined;
  const cutShort = (): Outcome | undefined => {
    if (relaxed === undefined) {
      const reusing = levelsOf(true);
      relaxed = { ...search(reusing, budget, initialStates), steps: reusing.steps };
    }
    if (relaxed.type === 'stuck')
      return relaxed.operation === levels.frontier ? levels.stuck(relaxed) : undefined;
    // Relaxed steps are far cheaper, so a retry with more of them is the better bet.
    const needsSteps = relaxed.type === 'unknown' && relaxed.reason === 'steps';
    return needsSteps && levels.stalledSteps > budget.maxSteps / 16 ? relaxed : undefined;
  };
  const isUnbounded = ({ operation, to }: OperationSpan): boolean =>
    to === Infinity && flows?.byOperation.get(operation)?.accumulates === true;
  const mayRelax = flows !== undefined && !presumes && !spans.some(isUnbounded);
  const outcome = search(levels, budget, initialStates, mayRelax ? cutShort : undefined);
  const steps = levels.steps + (relaxed?.steps ?? 0);
  if (outcome.type !== 'stuck' || flows === undefined) return { ...outcome, steps };
  return { ...outcome, hasAllStates: outcome.hasAllStates && outcome.operation === explained, steps };
}

function shortcutsFor(
  spans: readonly OperationSpan[],
  model: Model,
  explained: Operation | undefined,
): Flows | undefined {
  if (spans.every(({ to }) => to < Infinity)) return undefined;
  const operations = spans.map(({ operation }) => operation);
  const flows = flowsOf(operations, model);
  // Another result might show a value that was written at any earlier time.
  return explained !== undefined && flows?.isOrderObservable === true ? undefined : flows;
}

/** @param cutShort may end a search that has stalled */
function search(
  levels: Levels,
  budget: Budget,
  initialStates: readonly unknown[],
  cutShort?: () => Outcome | undefined,
): Outcome {
  for (const start of initialStates) {
    if (levels.addInitial(start)) return { type: 'linearizable', placed: [] };
    // Counterexample minimization can pass thousands of initial states.
    if (initialStates.length > 1 && budget.isExpired()) return { type: 'unknown', reason: 'time' };
  }
  let depth = 0;
  for (let iteration = 1; ; iteration++) {
    if (levels.expand(levels.thriftiest(depth))) return { type: 'linearizable', placed: levels.placed };
    const early = levels.stalledSteps > stallSteps ? cutShort?.() : undefined;
    if (early !== undefined) return early;
    if (levels.memoryUsage > budget.maxConfigurations) return { type: 'unknown', reason: 'memory' };
    if (levels.steps > budget.maxSteps) return { type: 'unknown', reason: 'steps' };
    if (iteration % 16 === 0 && budget.isExpired()) return { type: 'unknown', reason: 'time' };
    if (levels.size(depth + 1) > 0) levels.release(++depth);
    while (depth >= levels.firstLiveDepth && levels.size(depth) === 0) depth--;
    if (depth < levels.firstLiveDepth) return levels.stuck();
  }
}

interface Mode {
  /** Whether an operation of unknown outcome can take effect more than once. */
  readonly reusesUnknown: boolean;
  readonly explained: Operation | undefined;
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
  readonly #mode: Mode;
  #stepsAtFrontier = 0;
  #hasUsedUnknown = false;

  constructor(completions: Iterator<Completion, unknown>, states: StateTable, width: number, mode: Mode) {
    this.#mode = mode;
    this.#completions = completions;
    this.#states = states;
    this.#slots = new MultisetTable(width);
    this.#used = new MultisetTable(width);
  }

  /** The memory in use, in units of configurations. */
  get memoryUsage(): number {
    return this.configurationCount + this.#states.memoryUsage;
  }

  /** The first operation that no configuration has linearized so far. */
  get frontier(): Operation {
    return (this.#levels.at(-1) as Level).completion.operation;
  }

  /** The steps since the search reached a new level; 0 if no operation of unknown outcome can be to blame. */
  get stalledSteps(): number {
    return this.#hasUsedUnknown ? this.steps - this.#stepsAtFrontier : 0;
  }

  size(depth: number): number {
    return this.#levels[depth]?.size ?? 0;
  }

  /**
   * The level to expand next, at or shortly before `deepest`. An operation of unknown outcome that is spent where another
   * order would do may be missed much later, and backtracking that far takes exponential time.
   */
  thriftiest(deepest: number): number {
    if (this.stalledSteps === 0 || this.stalledSteps > thrift.steps) return deepest;
    const costAt = (depth: number): number =>
      this.#levels[depth]?.waiting.find(({ configurations }) => configurations.length > 0)?.cost ?? Infinity;
    let best = deepest;
    for (let depth = deepest - 1; depth >= Math.max(0, deepest - thrift.levels); depth--)
      if (costAt(depth) < costAt(best)) best = depth;
    return best;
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
      if (completion.pending.length > 0 || completion.pool !== undefined)
        this.#enqueue(level, { state, linearized, used, placed, nextAlternative: 1 });
      this.steps++;
      const after = this.#states.step(state, completion.kind);
      return after >= 0 && this.#add(depth + 1, { state: after, linearized, used, placed });
    }
    level.candidates ??= candidatesByDistance(completion, this.#mode.explained);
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
        this.#hasUsedUnknown = true;
        const spent = this.#mode.reusesUnknown ? used : this.#used.with(used, kind);
        this.#add(depth, { state: next, linearized, used: spent, placed: chain });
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

  /**
   * The result of a failed search: the first operation that no configuration could linearize.
   *
   * @param bound for an unfinished search, the failure of a relaxed one, which has a superset of its states
   */
  stuck(bound?: StuckResult): Outcome {
    const { completion, seen } = this.#levels.at(-1) as Level;
    const stateIds = new Set([...seen.keys()].map((key) => Math.floor(key / maxSlotSets)));
    const table = this.#states;
    const refutes = (id: number): boolean =>
      stateIds.has(table.representative(id)) && table.step(id, completion.kind) >= 0;
    if (table.presumes && table.all.some((_, id) => refutes(id))) return { type: 'refuted' };
    const states = [...stateIds].map((id) => table.all[id]);
    const reachedStates = table.all.filter((_, id) => table.representative(id) === id);
    if (bound !== undefined) return { ...bound, states, hasAllStates: states.length === bound.states.length };
    return { type: 'stuck', operation: completion.operation, states, hasAllStates: true, reachedStates };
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
    const cost = this.#used.size(configuration.used) + Math.max(0, configuration.nextAlternative - 1);
    const index = level.waiting.findLastIndex((bucket) => bucket.cost <= cost);
    const bucket = level.waiting[index];
    if (bucket?.cost === cost) bucket.configurations.push(configuration);
    else level.waiting.splice(index + 1, 0, { cost, configurations: [configuration] });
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
    this.#stepsAtFrontier = this.steps;
    return level;
  }
}

/** The next configuration to expand. */
function dequeue(level: Level): Configuration {
  level.size--;
  for (const { configurations } of level.waiting) {
    const configuration = configurations.pop();
    if (configuration !== undefined) return configuration;
  }
  throw new Error('cannot dequeue from a level with no configurations');
}
