import type { Operation } from './client-history.js';
import { canonical, type Model } from './history-model.js';
import { returnsOf, type Span } from './search/schedule.js';
import type { Chosen } from './search/search-order.js';

/** A change that an explanation needs, and nobody knows the revision of: one after `after`, and up to `upTo`. */
export interface Need {
  readonly after: number;
  readonly upTo: number;
}

/**
 * Says when changes of unknown outcome can have been made: between the operations on the same parts that come before and after
 * them in an explanation.
 *
 * @param chosen the changes, in their order
 */
export function needsOf(spans: readonly Span[], chosen: readonly Chosen[], model: Model): Need[] {
  if (chosen.length === 0) return [];
  const partsOf = ({ operation }: Span): readonly string[] => partsIn(operation, model);
  const returns = returnsOf(spans);
  /** The last revision at which something was done with a part, and then the first one. */
  const latest = new Map<string, number>();
  const soonest = new Map<string, number>();
  let next = 0;
  const begun = chosen.map(({ span, before }) => {
    for (let done = returns[next]; done !== undefined && done.to < before; done = returns[++next])
      // A revision is made at twice its number.
      for (const part of partsOf(done))
        latest.set(part, Math.max(latest.get(part) ?? 0, Math.floor(done.to / 2)));
    const parts = partsOf(span);
    const after = Math.max(Math.floor(span.from / 2), ...parts.map((part) => latest.get(part) ?? 0));
    for (const part of parts) latest.set(part, after + 1);
    return { parts, after, before };
  });
  next = returns.length - 1;
  const needs = begun.toReversed().map(({ parts, after, before }): Need => {
    for (let done = returns[next]; done !== undefined && done.to >= before; done = returns[--next])
      for (const part of partsOf(done))
        soonest.set(part, Math.min(soonest.get(part) ?? Infinity, Math.floor(done.to / 2) + 1));
    const upTo = Math.min(...parts.map((part) => soonest.get(part) ?? Infinity)) - 1;
    for (const part of parts) soonest.set(part, upTo);
    return { after, upTo };
  });
  return needs.toReversed();
}

/** The parts for which it matters when an operation takes effect. */
function partsIn({ f, arguments: args, answer }: Operation, model: Model): readonly string[] {
  const names = model.parts?.(f, args) ?? [''];
  if (answer !== undefined || names.length < 2) return names;
  const parts = names.map((name) => ({ name, on: model.on?.(name, f, args, answer).operations ?? [] }));
  // If it has conditions, what it does with one part depends on others.
  if (parts.some(({ on }) => on.length !== 1)) return names;
  // Nobody knows what it has read, so that can be anything.
  const isRead = ({ on }: (typeof parts)[number]): boolean =>
    on.every((one) => model.reads?.(one.f, one.args, answer) === true);
  return parts.filter((part) => !isRead(part)).map(({ name }) => name);
}

/**
 * Gives each change a revision of its own: of those that wait, the one that must come soonest gets the next free revision. If any
 * way is possible, this one is.
 *
 * @param taken the revisions that are not free
 * @returns those that cannot all have one, and none if all can
 */
export function tooMany<Own extends Need>(needs: readonly Own[], taken: ReadonlySet<number>): readonly Own[] {
  const sorted = needs.toSorted((one, other) => one.after - other.after);
  const waiting: Own[] = [];
  let given: Own[] = [];
  let revision = 0;
  for (let next = 0; next < sorted.length || waiting.length > 0; ) {
    if (waiting.length === 0 && (sorted[next] as Own).after >= revision) {
      revision = (sorted[next] as Own).after;
      // What came before is no longer in anybody's way.
      given = [];
    }
    for (revision++; taken.has(revision); ) revision++;
    for (let one = sorted[next]; one !== undefined && one.after < revision; one = sorted[++next])
      waiting.push(one);
    const first = waiting.reduce((one, other) => (other.upTo < one.upTo ? other : one));
    if (first.upTo < revision) {
      const free = given.findLastIndex(({ upTo }) => upTo > first.upTo);
      return [...given.slice(free + 1), first];
    }
    waiting.splice(waiting.indexOf(first), 1);
    given.push(first);
  }
  return [];
}

/** A state, and for each part of it how many free revisions there had been when an operation was last about it. */
export interface Numbered {
  readonly state: unknown;
  readonly free: ReadonlyMap<string, number>;
}

/**
 * A model in which an operation without a known outcome needs a revision that no other operation has made. So it cannot take
 * effect between two others if there is no number left for it.
 *
 * @param made the revisions that operations have made
 */
export function withFreeRevisions(model: Model, made: readonly number[]): Model<Numbered> {
  const sorted = made.toSorted((one, other) => one - other);
  /** How many revisions up to this one no known operation has made. */
  const freeUpTo = (revision: number): number => {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((sorted[middle] as number) <= revision) low = middle + 1;
      else high = middle;
    }
    return revision - low;
  };
  const textOf = (state: unknown): string => model.key?.(state) ?? canonical(state);
  const partsOf = (f: string, args: unknown): readonly string[] => model.parts?.(f, args) ?? [''];
  const touched = (free: Numbered['free'], parts: readonly string[], count: number): Numbered['free'] => {
    const next = new Map(free);
    for (const part of parts) next.set(part, count);
    return next;
  };
  const after = ({ state, free }: Numbered, next: unknown, f: string, args: unknown): Numbered => {
    if (textOf(next) === textOf(state)) return { state, free };
    const parts = partsOf(f, args);
    const count = Math.max(...parts.map((part) => free.get(part) ?? 0)) + 1;
    return { state: next, free: touched(free, parts, count) };
  };
  return {
    ...model,
    name: model.name,
    init: { state: model.init, free: new Map() },
    key: ({ state, free }) => {
      const counts = Array.from(free, ([part, count]) => `${JSON.stringify(part)}${count}`);
      return `${counts.sort().join('')} ${textOf(state)}`;
    },
    reads: (f, args, answer) => answer === undefined && model.reads?.(f, args, answer) === true,
    step(before, f, args, answer) {
      const next = model.step(before.state, f, args, answer);
      if (next === undefined) return undefined;
      const revision = answer === undefined ? undefined : model.revision?.(f, args, answer);
      if (revision === undefined) return after(before, next, f, args);
      const parts = partsOf(f, args);
      const count = freeUpTo(revision.number);
      if (parts.some((part) => (before.free.get(part) ?? 0) > count)) return undefined;
      return { state: next, free: touched(before.free, parts, count) };
    },
    outcomes(before, f, args) {
      const all = model.outcomes?.(before.state, f, args) ?? [model.step(before.state, f, args, undefined)];
      return all.filter((next) => next !== undefined).map((next) => after(before, next, f, args));
    },
    answer: ({ state }, f, args) => model.answer?.(state, f, args),
  };
}
