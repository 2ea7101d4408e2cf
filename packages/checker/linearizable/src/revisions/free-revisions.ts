import type { Operation } from '../history.js';
import type { Model } from '../model.js';
import type { PlacedOperation } from '../search/linearize.js';
import { inCompletionOrder, type OperationSpan } from '../search/schedule.js';
import { exactKey } from '../values.js';

/**
 * The possible revisions of a write of unknown outcome that takes effect in a linearization. Its revision is greater
 * than `after` and at most `upTo`.
 */
export interface RevisionWindow {
  readonly after: number;
  readonly upTo: number;
}

/**
 * Computes the revision window of each write of unknown outcome. The bounds come from the operations that precede and
 * follow it in the linearization and access the same parts of the state (such as keys).
 *
 * @param placed the writes of unknown outcome, in linearization order
 */
export function revisionWindows(
  spans: readonly OperationSpan[],
  placed: readonly PlacedOperation[],
  model: Model,
): RevisionWindow[] {
  if (placed.length === 0) return [];
  const partsOf = ({ operation }: OperationSpan): readonly string[] => constrainedParts(operation, model);
  const completions = inCompletionOrder(spans);
  /** For each part, the last revision that accessed it (forward pass), and the next one (backward pass). */
  const latest = new Map<string, number>();
  const earliestNext = new Map<string, number>();
  let next = 0;
  const lowerBounds = placed.map(({ span, before }) => {
    for (
      let completed = completions[next];
      completed !== undefined && completed.to < before;
      completed = completions[++next]
    )
      // Span times are logical: revision n is created at time 2n.
      for (const part of partsOf(completed))
        latest.set(part, Math.max(latest.get(part) ?? 0, Math.floor(completed.to / 2)));
    const parts = partsOf(span);
    const after = Math.max(Math.floor(span.from / 2), ...parts.map((part) => latest.get(part) ?? 0));
    for (const part of parts) latest.set(part, after + 1);
    return { parts, after, before };
  });
  next = completions.length - 1;
  const windows = lowerBounds.toReversed().map(({ parts, after, before }): RevisionWindow => {
    for (
      let completed = completions[next];
      completed !== undefined && completed.to >= before;
      completed = completions[--next]
    )
      for (const part of partsOf(completed))
        earliestNext.set(
          part,
          Math.min(earliestNext.get(part) ?? Infinity, Math.floor(completed.to / 2) + 1),
        );
    const upTo = Math.min(...parts.map((part) => earliestNext.get(part) ?? Infinity)) - 1;
    for (const part of parts) earliestNext.set(part, upTo);
    return { after, upTo };
  });
  return windows.toReversed();
}

/** The parts of the state that constrain an operation's linearization point. */
function constrainedParts(
  { f, arguments: args, answer: result }: Operation,
  model: Model,
): readonly string[] {
  const names = model.parts?.(f, args) ?? [''];
  if (result !== undefined || names.length < 2) return names;
  const parts = names.map((name) => ({
    name,
    projections: model.on?.(name, f, args, result).operations ?? [],
  }));
  // If the operation is conditional, its effect on one part depends on the others.
  if (parts.some(({ projections }) => projections.length !== 1)) return names;
  // Its reads are unconstrained, because their results are unknown.
  const isRead = ({ projections }: (typeof parts)[number]): boolean =>
    projections.every((projection) => model.reads?.(projection.f, projection.args, result) === true);
  return parts.filter((part) => !isRead(part)).map(({ name }) => name);
}

/**
 * Assigns each window a distinct free revision, earliest deadline first, which finds an assignment whenever one exists.
 *
 * @param usedRevisions the revisions created by operations of known outcome; all others are free
 * @returns a set of windows that cannot all get a revision; empty if the assignment succeeds
 */
export function findOversubscribed<Item extends RevisionWindow>(
  windows: readonly Item[],
  usedRevisions: ReadonlySet<number>,
): readonly Item[] {
  const sorted = windows.toSorted((a, b) => a.after - b.after);
  const waiting: Item[] = [];
  let assigned: Item[] = [];
  let revision = 0;
  for (let next = 0; next < sorted.length || waiting.length > 0;) {
    if (waiting.length === 0 && (sorted[next] as Item).after >= revision) {
      revision = (sorted[next] as Item).after;
      // Earlier assignments cannot conflict with later ones.
      assigned = [];
    }
    for (revision++; usedRevisions.has(revision);) revision++;
    for (let a = sorted[next]; a !== undefined && a.after < revision; a = sorted[++next]) waiting.push(a);
    const first = waiting.reduce((a, b) => (b.upTo < a.upTo ? b : a));
    if (first.upTo < revision) {
      const lastMovable = assigned.findLastIndex(({ upTo }) => upTo > first.upTo);
      return [...assigned.slice(lastMovable + 1), first];
    }
    waiting.splice(waiting.indexOf(first), 1);
    assigned.push(first);
  }
  return [];
}

/**
 * A model state, and for each part of it (such as a key) the number of free revisions up to that part's last access.
 * A revision is free if no operation of known outcome created it.
 */
export interface StateWithFreeCounts {
  readonly state: unknown;
  readonly freeCounts: ReadonlyMap<string, number>;
}

/**
 * A model in which an operation of unknown outcome needs a revision that no other operation has created. So it cannot
 * take effect between two operations whose revisions leave no gap.
 *
 * @param usedRevisions the revisions created by operations of known outcome
 */
export function withFreeRevisions(
  model: Model,
  usedRevisions: readonly number[],
): Model<StateWithFreeCounts> {
  const sorted = usedRevisions.toSorted((a, b) => a - b);
  /** The number of free revisions up to and including this one. */
  const freeUpTo = (revision: number): number => {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((sorted[middle] as number) <= revision) low = middle + 1;
      else high = middle;
    }
    return revision - low;
  };
  const keyOf = (state: unknown): string => model.key?.(state) ?? exactKey(state);
  const partsOf = (f: string, args: unknown): readonly string[] => model.parts?.(f, args) ?? [''];
  const withFreeCount = (
    freeCounts: StateWithFreeCounts['freeCounts'],
    parts: readonly string[],
    count: number,
  ): StateWithFreeCounts['freeCounts'] => {
    const next = new Map(freeCounts);
    for (const part of parts) next.set(part, count);
    return next;
  };
  const afterUnknownChange = (
    { state, freeCounts }: StateWithFreeCounts,
    next: unknown,
    f: string,
    args: unknown,
  ): StateWithFreeCounts => {
    if (keyOf(next) === keyOf(state)) return { state, freeCounts };
    const parts = partsOf(f, args);
    const count = Math.max(...parts.map((part) => freeCounts.get(part) ?? 0)) + 1;
    return { state: next, freeCounts: withFreeCount(freeCounts, parts, count) };
  };
  return {
    ...model,
    name: model.name,
    init: { state: model.init, freeCounts: new Map() },
    key: ({ state, freeCounts }) => {
      const counts = Array.from(freeCounts, ([part, count]) => `${JSON.stringify(part)}${count}`);
      return `${counts.sort().join('')} ${keyOf(state)}`;
    },
    reads: (f, args, result) => result === undefined && model.reads?.(f, args, result) === true,
    step(before, f, args, result) {
      const next = model.step(before.state, f, args, result);
      if (next === undefined) return undefined;
      const revision = result === undefined ? undefined : model.revision?.(f, args, result);
      if (revision === undefined) return afterUnknownChange(before, next, f, args);
      const parts = partsOf(f, args);
      const count = freeUpTo(revision.number);
      if (parts.some((part) => (before.freeCounts.get(part) ?? 0) > count)) return undefined;
      return { state: next, freeCounts: withFreeCount(before.freeCounts, parts, count) };
    },
    outcomes(before, f, args) {
      const all = model.outcomes?.(before.state, f, args) ?? [model.step(before.state, f, args, undefined)];
      return all
        .filter((next) => next !== undefined)
        .map((next) => afterUnknownChange(before, next, f, args));
    },
    answer: ({ state }, f, args) => model.answer?.(state, f, args),
  };
}
