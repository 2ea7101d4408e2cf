import type { Operation } from './client-history.js';
import type { Model } from './history-model.js';
import type { Parts } from './objects.js';
import type { Span } from './search/schedule.js';
import { type Budget, type Chosen, sweep } from './search/search-order.js';

/** An operation on many parts that may have taken effect, and what it would have done with each of them. */
interface Lost {
  readonly span: Span;
  readonly on: ReadonlyMap<string, Operation>;
}

/** A part with the operations that have taken effect on it, and when the first of them fits nowhere; `Infinity` if all fit. */
interface Explained {
  readonly spans: readonly Span[];
  readonly until: number;
  /** If all fit: the operations on this part alone that were needed for it, although nobody knows their outcome. */
  readonly chosen: readonly Chosen[];
}

/** The most free revisions that are tried for an operation. */
const most = 12;

/**
 * Explains a history part by part, although nobody knows the outcome of some operations on many parts. It takes these for ones
 * that never happened, until an answer needs one; then it looks for a revision that nobody else has made, at which that operation
 * can have taken effect on all of its parts.
 *
 * @returns the operations of unknown outcome that its explanation needs, in their order; undefined if it has found none. There may
 *   be one all the same.
 */
export function findMoments({ cases, whole }: Parts, model: Model, budget: Budget): Chosen[] | undefined {
  const lost = new Map<Operation, { readonly span: Span; readonly on: Map<string, Operation> }>();
  const explained = new Map<string, Explained>();
  const made = new Set<number>();
  for (const { key, spans } of cases) {
    const known: Span[] = [];
    for (const span of spans) {
      const operation = whole.get(span.operation);
      if (span.from === span.to) made.add(span.to);
      if (operation === undefined || span.to < Infinity) known.push(span);
      else {
        const one = lost.get(operation) ?? { span: { ...span, operation }, on: new Map<string, Operation>() };
        lost.set(operation, one);
        // It has conditions on other parts: nobody can tell here what it did.
        if (one.on.has(key)) return undefined;
        one.on.set(key, span.operation);
      }
    }
    explained.set(key, explain(known, model, budget));
  }
  const left = new Set<Lost>(lost.values());
  const moments: Chosen[] = [];
  for (;;) {
    const [key, until] = earliest(explained);
    if (until === Infinity) {
      const alone = [...explained.values()].flatMap(({ chosen }) => chosen);
      return [...alone, ...moments].sort((one, other) => one.before - other.before);
    }
    const found = budget.isOver()
      ? undefined
      : placeOne({ key, until, left, explained, made }, model, budget);
    if (found === undefined) return undefined;
    moments.push(found);
  }
}

interface Search {
  readonly key: string;
  readonly until: number;
  readonly left: Set<Lost>;
  readonly explained: Map<string, Explained>;
  readonly made: Set<number>;
}

/** Finds an operation, and a moment for it, with which more can be explained. */
function placeOne(
  { key, until, left, explained, made }: Search,
  model: Model,
  budget: Budget,
): Chosen | undefined {
  for (const one of left) {
    if (!one.on.has(key)) continue;
    let tried = 0;
    // A revision is made at twice its number.
    for (let at = Math.floor(until / 2) * 2; at > one.span.from && at > 0 && tried < most; at -= 2) {
      if (made.has(at)) continue;
      tried++;
      const next = new Map<string, Explained>();
      for (const [part, operation] of one.on) {
        const spans = [...(explained.get(part)?.spans ?? []), { operation, from: at, to: at }];
        const then = explain(spans, model, budget);
        if (then.until <= until) break;
        next.set(part, then);
      }
      if (next.size < one.on.size) continue;
      for (const [part, better] of next) explained.set(part, better);
      made.add(at);
      left.delete(one);
      return { span: one.span, before: at };
    }
  }
  return undefined;
}

function earliest(explained: ReadonlyMap<string, Explained>): readonly [key: string, until: number] {
  let first: readonly [string, number] = ['', Infinity];
  for (const [key, { until }] of explained) if (until < first[1]) first = [key, until];
  return first;
}

/** An object that is too hard to judge counts as wrong from the start. */
function explain(spans: readonly Span[], model: Model, budget: Budget): Explained {
  const found = sweep(spans, model, budget);
  if (found.type === 'linearizable') return { spans, until: Infinity, chosen: found.chosen };
  const wrong = found.type === 'stuck' ? found.operation : undefined;
  const until = spans.find(({ operation }) => operation === wrong)?.to ?? -Infinity;
  return { spans, until, chosen: [] };
}
