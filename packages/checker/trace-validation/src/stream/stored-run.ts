// Lets the search of concurrent events work on a run that stays in its archive.
import { inStoredOrder, partialOrderOf } from '../order.js';
import { usesWildcard } from '../pattern/empty-objects.js';
import type { StoredRun } from '../run/run.js';
import { type Binder, type EventKind, repeatDetector } from '../search/bind.js';
import type { Matcher } from '../search/matcher.js';
import { AccessIndex } from '../search/partial/access-index.js';
import type { PartiallyOrderedEvents } from '../search/partial/partial-order-successors.js';
import type { MaximalCut } from '../search/search.js';
import type { Trace, TraceEvent } from '../trace.js';
import { anyFailure } from './checkpoint.js';
import { contextEvents, maxKeptEvents } from './sizes.js';

/** Reads the archive once. Beyond the first kinds, the event at position `i` has the kind `~i`, which is bound on demand. */
export function bindStoredRun(
  { header }: Trace,
  stored: StoredRun,
  binder: Binder,
  original: Matcher,
): PartiallyOrderedEvents {
  const { events, processes, checkpoint } = stored;
  const isRepeat = repeatDetector(binder, original.space, header);
  const asRepeat = binder.markRepeats(header, { has: () => true, add: () => new Set() });
  const repeats = new Set<number>();
  const resolve = (position: number): EventKind => {
    const kind = binder.resolve(events.at(position) as TraceEvent);
    return repeats.has(position) ? { ...kind, repeats: true } : kind;
  };
  const matcher = original.restricted(original.space, {
    at: (id) => (id < 0 ? resolve(~id) : binder.kinds[id]),
  });
  const accesses = AccessIndex.of(matcher);
  const ranks = new Map(processes.map((name, process) => [name, process]));
  const kinds = processes.map((): number[] => []);
  const schedule = new Int32Array(checkpoint.position);
  let hasWildcard = false;
  const order = partialOrderOf(header, events, true, (event, position) => {
    const process = ranks.get(event.process as string) as number;
    const resolved = binder.resolve(event);
    // The binder's kinds tell whether the run has a `{}`.
    if (!hasWildcard && usesWildcard(resolved)) {
      binder.kinds.push(resolved);
      hasWildcard = true;
    }
    if (isRepeat(resolved, () => event)) repeats.add(position);
    const plain = binder.kinds.length < maxKeptEvents ? binder.kind(event) : ~position;
    const kind = plain >= 0 && repeats.has(position) ? asRepeat(plain, () => event) : plain;
    kinds[process]?.push(kind);
    accesses?.add(process, kind);
    if (position < checkpoint.position) schedule[position] = process;
  });
  const cut = processes.map(() => 0);
  for (const process of schedule) {
    // A later line may precede events that were matched without it.
    const isPremature = order
      .needs(process, cut[process] as number)
      .some((count, other) => count > (cut[other] as number));
    if (isPremature) return { matcher, order, kinds, accesses };
    cut[process] = (cut[process] as number) + 1;
  }
  // States on whose paths no check has failed also serve the searches that enforce one.
  const states = checkpoint.restricted.get(anyFailure.key) ?? checkpoint.states;
  return {
    matcher,
    order,
    kinds,
    accesses,
    checkpoint: 'event' in states ? undefined : { cut, states, schedule },
  };
}

/** Decodes and binds the events that a report lists, because explanations look up their kinds in the binder. */
export function bindNear(
  maximal: readonly MaximalCut[],
  { order, matcher, kinds }: PartiallyOrderedEvents,
  binder: Binder,
): PartiallyOrderedEvents['kinds'] {
  const near = kinds.map((lane, process) => {
    const ends = [...new Set(maximal.map(({ cut }) => cut[process] as number))];
    return [...lane.keys()].filter((index) => ends.some((end) => Math.abs(index - end) <= contextEvents));
  });
  const bound = kinds.map((lane) => [...lane]);
  for (const { process, index } of inStoredOrder(order, near)) {
    const lane = bound[process] as number[];
    order.event(process, index);
    if ((lane[index] as number) < 0) lane[index] = binder.kinds.push(matcher.kind(lane[index] as number)) - 1;
  }
  return bound;
}
