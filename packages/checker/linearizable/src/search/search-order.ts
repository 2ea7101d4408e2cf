import type { Operation } from '../client-history.js';
import type { Model } from '../history-model.js';
import { type Going, type Moment, nearest, type Others, type Span, scheduleOf } from './schedule.js';
import { Bags, States } from './states.js';

/** How much a search may take. */
export interface Budget {
  /** The most configurations that are kept at once. */
  readonly configurations: number;
  /** The most steps that are tried. */
  readonly steps: number;
  /** Whether the time is over. */
  readonly isOver: () => boolean;
}

export type Found = Result & {
  /** How much was tried. */
  readonly steps: number;
};

type Result =
  | { readonly type: 'linearizable'; readonly chosen: readonly Chosen[] }
  | Stuck
  | { readonly type: 'unknown'; readonly reason: 'time' | 'memory' | 'steps' };

/** An operation without a known outcome that takes effect in an explanation. */
export interface Chosen {
  readonly span: Span;
  /** It does so before an operation that returns at this time. */
  readonly before: number;
}

/** No order explains the answer of this operation. */
export interface Stuck {
  readonly type: 'stuck';
  readonly operation: Operation;
  /** All states that the object can have been in just before it, and at any time. */
  readonly states: readonly unknown[];
  readonly ever: readonly unknown[];
}

/** A state that the object can be in, with the operations that have taken effect but not returned. */
interface Configuration {
  readonly state: number;
  /** Their slots. */
  readonly done: number;
  /** The operations without a known outcome that have taken effect, by their kinds. */
  readonly used: number;
  /** The same operations, the last first. */
  readonly chosen: Chain | undefined;
  /**
   * -1 at first: an operation that should come sooner is tried. 0: the one that returns is tried. After that, how many groups of
   * others were tried before it, and 1.
   */
  readonly tried: number;
}

type Arrival = Omit<Configuration, 'tried'>;

interface Chain extends Chosen {
  readonly rest: Chain | undefined;
}

/** The configurations before an operation returns. */
interface Level {
  readonly moment: Moment;
  /** For each state and `done` the sets of used operations, none of which contains another. */
  readonly seen: Map<number, readonly number[]>;
  /** The operations that can take effect before, when somebody has asked for them. */
  others: readonly Others[] | undefined;
  /** Configurations to go on from: those first that have used few unknown outcomes, and from which little was tried. */
  readonly waiting: (Configuration[] | undefined)[];
  size: number;
}

/** More than there are sets of slots in any history that fits into the memory. */
const many = 2 ** 26;

/**
 * Lowe's just-in-time linearization: it goes from return to return, and lets other operations take effect only before one
 * that needs them. A configuration that has used fewer of the unknown outcomes can do all that one with more can, so only
 * the fewest are kept, and tried first.
 *
 * It follows one configuration as far as it leads, and comes back for the others after that: most histories are right, and
 * many orders explain them.
 *
 * @param starts the states in which the object can be at first
 */
export function sweep(
  spans: readonly Span[],
  model: Model,
  budget: Budget,
  starts: readonly unknown[] = [model.init],
): Found {
  const states = new States(model);
  const levels = new Levels(scheduleOf(spans, model, states), states, spans.length + 1);
  return { ...search(levels, budget, starts), steps: levels.steps };
}

function search(levels: Levels, budget: Budget, starts: readonly unknown[]): Result {
  for (const start of starts) {
    if (levels.begin(start)) return { type: 'linearizable', chosen: [] };
    // A part of a history can have thousands of them.
    if (starts.length > 1 && budget.isOver()) return { type: 'unknown', reason: 'time' };
  }
  let at = 0;
  for (let turn = 1; ; turn++) {
    if (levels.expand(at)) return { type: 'linearizable', chosen: levels.chosen };
    if (levels.weight > budget.configurations) return { type: 'unknown', reason: 'memory' };
    if (levels.steps > budget.steps) return { type: 'unknown', reason: 'steps' };
    if (turn % 16 === 0 && budget.isOver()) return { type: 'unknown', reason: 'time' };
    if (levels.size(at + 1) > 0) levels.release(++at);
    while (at >= levels.lowest && levels.size(at) === 0) at--;
    if (at < levels.lowest) return levels.last();
  }
}

class Levels {
  /** No level below this one has anything left. */
  lowest = 0;
  /** The number of configurations that are remembered. */
  kept = 0;
  /** The number of steps that were tried. */
  steps = 0;
  /** The operations without a known outcome that the explanation needs, in their order. */
  chosen: readonly Chosen[] = [];
  readonly #levels: (Level | undefined)[] = [];
  readonly #moments: Iterator<Moment, unknown>;
  readonly #states: States;
  readonly #slots: Bags;
  readonly #used: Bags;

  constructor(moments: Iterator<Moment, unknown>, states: States, width: number) {
    this.#moments = moments;
    this.#states = states;
    this.#slots = new Bags(width);
    this.#used = new Bags(width);
  }

  /** The memory that all this needs, in configurations. */
  get weight(): number {
    return this.kept + this.#states.weight;
  }

  size(at: number): number {
    return this.#levels[at]?.size ?? 0;
  }

  /** @returns whether nothing returns at all */
  begin(start: unknown): boolean {
    const state = this.#states.find(start);
    return this.#arrive(0, { state, done: this.#slots.empty, used: this.#used.empty, chosen: undefined });
  }

  /** Goes on from one configuration of a level. Returns true if that explains the whole history. */
  expand(at: number): boolean {
    const level = this.#levels[at] as Level;
    const { moment } = level;
    const { state, done, used, chosen, tried } = take(level);
    if (this.#slots.has(done, moment.slot)) {
      return this.#arrive(at + 1, { state, done: this.#slots.without(done, moment.slot), used, chosen });
    }
    const sooner = tried < 0 ? this.#soonest(moment, state, done) : undefined;
    if (sooner !== undefined) {
      this.#wait(level, { state, done, used, chosen, tried: 0 });
      this.steps++;
      const next = this.#states.step(state, sooner.kind);
      return this.#arrive(at, { state: next, done: this.#slots.with(done, sooner.slot), used, chosen });
    }
    if (tried <= 0) {
      // Most histories are right, and then nothing else need be tried.
      if (moment.pending.length + moment.unknown.length > 0)
        this.#wait(level, { state, done, used, chosen, tried: 1 });
      this.steps++;
      const after = this.#states.step(state, moment.kind);
      return after >= 0 && this.#arrive(at + 1, { state: after, done, used, chosen });
    }
    level.others ??= nearest(moment);
    const others = level.others[tried - 1];
    if (others === undefined) return false;
    if (tried < level.others.length) this.#wait(level, { state, done, used, chosen, tried: tried + 1 });
    this.#tryFirst(others, at, { state, done, used, chosen, tried });
    return false;
  }

  /** Lets others take effect before the operation that returns. */
  #tryFirst({ pending, unknown }: Others, at: number, from: Configuration): void {
    const { state, done, used, chosen } = from;
    const { at: before, kind: returning } = (this.#levels[at] as Level).moment;
    this.steps += pending.length + unknown.length;
    const kinds = new Set<number>();
    const found: Arrival[] = [];
    for (const { kind, slot } of pending) {
      // Of equal ones, the first to return can as well go first.
      if (kinds.has(kind) || this.#slots.has(done, slot)) continue;
      kinds.add(kind);
      const next = this.#states.step(state, kind);
      if (next >= 0) found.push({ state: next, done: this.#slots.with(done, slot), used, chosen });
    }
    // What comes last is gone on from first: best from where the operation can return, if it could not before.
    const isNeeded = this.#states.step(state, returning) < 0;
    const isGoal = (one: Arrival): boolean => isNeeded && this.#states.step(one.state, returning) >= 0;
    for (const one of found) if (!isGoal(one)) this.#arrive(at, one);
    for (const one of found) if (isGoal(one)) this.#arrive(at, one);
    for (const { kind, count, spans } of unknown) {
      const place = this.#used.count(used, kind);
      if (place === count) continue;
      const chain = { span: spans[place] as Span, before, rest: chosen };
      for (const next of this.#states.outcomes(state, kind)) {
        this.#arrive(at, { state: next, done, used: this.#used.with(used, kind), chosen: chain });
      }
    }
  }

  /** Forgets the levels that nothing can come to any more. */
  release(below: number): void {
    for (; this.lowest < below && this.size(this.lowest) === 0; this.lowest++) {
      this.kept -= this.#levels[this.lowest]?.seen.size ?? 0;
      this.#levels[this.lowest] = undefined;
    }
  }

  /** The operation that no configuration came past. */
  last(): Stuck {
    const { moment, seen } = this.#levels.at(-1) as Level;
    const places = new Set([...seen.keys()].map((place) => Math.floor(place / many)));
    const ever = this.#states.all;
    const states = [...places].map((place) => ever[place]);
    return { type: 'stuck', operation: moment.operation, states, ever };
  }

  /** Returns true if there is no such level, for everything has returned. */
  #arrive(at: number, { state, done: before, used, chosen }: Arrival): boolean {
    const level = this.#levels[at] ?? this.#open();
    if (level === undefined) {
      const all: Chosen[] = [];
      for (let one = chosen; one !== undefined; one = one.rest) all.push(one);
      this.chosen = all.toReversed();
      return true;
    }
    const done = this.#withReads(level.moment, state, before);
    const place = state * many + done;
    const known = level.seen.get(place) ?? [];
    if (known.some((one) => this.#used.isWithin(one, used))) return false;
    if (known.length === 0) this.kept++;
    level.seen.set(place, [...known.filter((one) => !this.#used.isWithin(used, one)), used]);
    this.#wait(level, { state, done, used, chosen, tried: -1 });
    return false;
  }

  /** The operation that should come before all others that are possible, if that is not the one that returns. */
  #soonest({ rank, pending }: Moment, state: number, done: number): Going | undefined {
    let first: Going | undefined;
    for (const one of pending) {
      const isSooner = one.rank === -Infinity || one.rank < (first?.rank ?? rank);
      if (!isSooner || this.#slots.has(done, one.slot)) continue;
      if (this.#states.step(state, one.kind) >= 0) first = one;
      if (first?.rank === -Infinity) return first;
    }
    return first;
  }

  #wait(level: Level, one: Configuration): void {
    (level.waiting[this.#used.size(one.used) + Math.max(0, one.tried - 1)] ??= []).push(one);
    level.size++;
  }

  /** Lets all reads take effect that fit the state: that costs nothing, and no later state can suit them better. */
  #withReads({ kind, slot, pending }: Moment, state: number, before: number): number {
    let done = before;
    for (const one of [{ kind, slot }, ...pending]) {
      if (!this.#states.reads(one.kind) || this.#slots.has(done, one.slot)) continue;
      if (this.#states.step(state, one.kind) === state) done = this.#slots.with(done, one.slot);
    }
    return done;
  }

  #open(): Level | undefined {
    const { done = false, value } = this.#moments.next();
    if (done) return undefined;
    const moment = value as Moment;
    const level: Level = { moment, others: undefined, seen: new Map(), waiting: [], size: 0 };
    this.#levels.push(level);
    return level;
  }
}

/** The configuration to go on from next. */
function take(level: Level): Configuration {
  level.size--;
  for (const waiting of level.waiting) {
    const one = waiting?.pop();
    if (one !== undefined) return one;
  }
  throw new Error('a level without a configuration was asked for one');
}
