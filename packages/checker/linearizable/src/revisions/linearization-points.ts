import type { Operation } from '../history.js';
import type { Model } from '../model.js';
import type { Partition } from '../partition.js';
import { type Budget, type Chosen, linearize } from '../search/linearize.js';
import type { Span } from '../search/schedule.js';

/** A multi-key operation of unknown outcome, and its projection onto each key. */
interface UnplacedOperation {
  readonly span: Span;
  readonly on: ReadonlyMap<string, Operation>;
}

/**
 * The result of checking one key with the operations placed so far. `until` is the time of the first violation, or
 * `Infinity`.
 */
interface KeyResult {
  readonly spans: readonly Span[];
  readonly until: number;
  /** If there is no violation: the single-key operations of unknown outcome that the linearization needs. */
  readonly chosen: readonly Chosen[];
}

/** The number of free revisions that are tried for one operation. */
const maxRevisionsTried = 12;

/**
 * Linearizes a history key by key, although some multi-key operations have unknown outcomes. Each of those is assumed
 * not to have happened until a result requires it. It is then placed at an unused revision at which it fits all of its
 * keys.
 *
 * @returns the operations of unknown outcome that the linearization needs, in order; undefined if this heuristic finds
 * none, which does not prove that there is none
 */
export function findLinearizationPoints(
  { cases, originals }: Partition,
  model: Model,
  budget: Budget,
): Chosen[] | undefined {
  const unplaced = new Map<Operation, { readonly span: Span; readonly on: Map<string, Operation> }>();
  const results = new Map<string, KeyResult>();
  const usedTimes = new Set<number>();
  for (const { key, spans } of cases) {
    const known: Span[] = [];
    for (const span of spans) {
      const operation = originals.get(span.operation);
      if (span.from === span.to) usedTimes.add(span.to);
      if (operation === undefined || span.to < Infinity) known.push(span);
      else {
        const entry = unplaced.get(operation) ?? {
          span: { ...span, operation },
          on: new Map<string, Operation>(),
        };
        unplaced.set(operation, entry);
        // It has conditions on other keys, so its effect on this key cannot be determined here.
        if (entry.on.has(key)) return undefined;
        entry.on.set(key, span.operation);
      }
    }
    results.set(key, checkKey(known, model, budget));
  }
  const remaining = new Set<UnplacedOperation>(unplaced.values());
  const points: Chosen[] = [];
  for (;;) {
    const [key, until] = earliest(results);
    if (until === Infinity) {
      const singleKey = [...results.values()].flatMap(({ chosen }) => chosen);
      return [...singleKey, ...points].sort((a, b) => a.before - b.before);
    }
    const outcome = budget.isExpired()
      ? undefined
      : placeOperation({ key, until, remaining, results, usedTimes }, model, budget);
    if (outcome === undefined) return undefined;
    points.push(outcome);
  }
}

interface Search {
  readonly key: string;
  readonly until: number;
  readonly remaining: Set<UnplacedOperation>;
  readonly results: Map<string, KeyResult>;
  readonly usedTimes: Set<number>;
}

/** Finds an operation and a linearization point for it that moves the first violation later. */
function placeOperation(
  { key, until, remaining, results, usedTimes }: Search,
  model: Model,
  budget: Budget,
): Chosen | undefined {
  for (const candidate of remaining) {
    if (!candidate.on.has(key)) continue;
    let tried = 0;
    // Revision n is created at time 2n.
    for (
      let time = Math.floor(until / 2) * 2;
      time > candidate.span.from && time > 0 && tried < maxRevisionsTried;
      time -= 2
    ) {
      if (usedTimes.has(time)) continue;
      tried++;
      const next = new Map<string, KeyResult>();
      for (const [part, operation] of candidate.on) {
        const spans = [...(results.get(part)?.spans ?? []), { operation, from: time, to: time }];
        const result = checkKey(spans, model, budget);
        if (result.until <= until) break;
        next.set(part, result);
      }
      if (next.size < candidate.on.size) continue;
      for (const [part, better] of next) results.set(part, better);
      usedTimes.add(time);
      remaining.delete(candidate);
      return { span: candidate.span, before: time };
    }
  }
  return undefined;
}

function earliest(results: ReadonlyMap<string, KeyResult>): readonly [key: string, until: number] {
  let first: readonly [string, number] = ['', Infinity];
  for (const [key, { until }] of results) if (until < first[1]) first = [key, until];
  return first;
}

/** A key whose check is inconclusive counts as violated from the start. */
function checkKey(spans: readonly Span[], model: Model, budget: Budget): KeyResult {
  const outcome = linearize(spans, model, budget);
  if (outcome.type === 'linearizable') return { spans, until: Infinity, chosen: outcome.chosen };
  const violating = outcome.type === 'stuck' ? outcome.operation : undefined;
  const until = spans.find(({ operation }) => operation === violating)?.to ?? -Infinity;
  return { spans, until, chosen: [] };
}
