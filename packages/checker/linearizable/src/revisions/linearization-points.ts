import type { Operation } from '../history.js';
import type { Model } from '../model.js';
import type { Partition } from '../partition.js';
import { type Budget, linearize, type PlacedOperation } from '../search/linearize.js';
import type { OperationSpan } from '../search/schedule.js';

/** A multi-key operation of unknown outcome, and its projection onto each key. */
interface UnplacedOperation {
  readonly span: OperationSpan;
  readonly projections: ReadonlyMap<string, Operation>;
}

/**
 * The result of checking one key with the operations placed so far. `violationTime` is the time of the first violation, or
 * `Infinity`.
 */
interface KeyResult {
  readonly spans: readonly OperationSpan[];
  readonly violationTime: number;
  /** If there is no violation: the single-key operations of unknown outcome that the linearization needs. */
  readonly placed: readonly PlacedOperation[];
}

/** The maximum number of unused revisions that are tried for one operation. */
const maxAttempts = 12;

/**
 * Linearizes a history key by key, although some multi-key operations have unknown outcomes. Each of those is assumed
 * not to have happened until another operation's result requires it. It is then placed (given a linearization point) at a revision that
 * no other operation created, and that is consistent with the histories of all its keys.
 *
 * @returns the operations of unknown outcome that the linearization needs, in order; undefined if this heuristic fails,
 * which does not prove that the history is non-linearizable
 */
export function findLinearizationPoints(
  { subhistories, originals }: Partition,
  model: Model,
  budget: Budget,
): PlacedOperation[] | undefined {
  const unplaced = new Map<
    Operation,
    { readonly span: OperationSpan; readonly projections: Map<string, Operation> }
  >();
  const results = new Map<string, KeyResult>();
  const usedTimes = new Set<number>();
  for (const { key, spans } of subhistories) {
    const fixedSpans: OperationSpan[] = [];
    for (const span of spans) {
      const operation = originals.get(span.operation);
      if (span.from === span.to) usedTimes.add(span.to);
      if (operation === undefined || span.to < Infinity) fixedSpans.push(span);
      else {
        const entry = unplaced.get(operation) ?? {
          span: { ...span, operation },
          projections: new Map<string, Operation>(),
        };
        unplaced.set(operation, entry);
        // The operation has conditions on other keys, so it has several projections onto this key, and its effect is ambiguous.
        if (entry.projections.has(key)) return undefined;
        entry.projections.set(key, span.operation);
      }
    }
    results.set(key, checkKey(fixedSpans, model, budget));
  }
  const remaining = new Set<UnplacedOperation>(unplaced.values());
  const points: PlacedOperation[] = [];
  for (;;) {
    const [key, violationTime] = earliestViolation(results);
    if (violationTime === Infinity) {
      const singleKey = [...results.values()].flatMap(({ placed }) => placed);
      return [...singleKey, ...points].sort((a, b) => a.before - b.before);
    }
    const outcome = budget.isExpired()
      ? undefined
      : placeOperation({ key, violationTime, remaining, results, usedTimes }, model, budget);
    if (outcome === undefined) return undefined;
    points.push(outcome);
  }
}

interface PlacementSearch {
  readonly key: string;
  readonly violationTime: number;
  readonly remaining: Set<UnplacedOperation>;
  readonly results: Map<string, KeyResult>;
  readonly usedTimes: Set<number>;
}

/** Finds an operation and a linearization point for it that moves the first violation later. */
function placeOperation(
  { key, violationTime, remaining, results, usedTimes }: PlacementSearch,
  model: Model,
  budget: Budget,
): PlacedOperation | undefined {
  for (const candidate of remaining) {
    if (!candidate.projections.has(key)) continue;
    let attempts = 0;
    // Revision n is created at time 2n.
    for (
      let time = Math.floor(violationTime / 2) * 2;
      time > candidate.span.from && time > 0 && attempts < maxAttempts;
      time -= 2
    ) {
      if (usedTimes.has(time)) continue;
      attempts++;
      const next = new Map<string, KeyResult>();
      for (const [projectedKey, operation] of candidate.projections) {
        const spans = [...(results.get(projectedKey)?.spans ?? []), { operation, from: time, to: time }];
        const result = checkKey(spans, model, budget);
        if (result.violationTime <= violationTime) break;
        next.set(projectedKey, result);
      }
      if (next.size < candidate.projections.size) continue;
      for (const [projectedKey, improved] of next) results.set(projectedKey, improved);
      usedTimes.add(time);
      remaining.delete(candidate);
      return { span: candidate.span, before: time };
    }
  }
  return undefined;
}

function earliestViolation(
  results: ReadonlyMap<string, KeyResult>,
): readonly [key: string, violationTime: number] {
  let first: readonly [string, number] = ['', Infinity];
  for (const [key, { violationTime }] of results) if (violationTime < first[1]) first = [key, violationTime];
  return first;
}

/** Checks one key's history. An inconclusive check counts as a violation at time `-Infinity`. */
function checkKey(spans: readonly OperationSpan[], model: Model, budget: Budget): KeyResult {
  const outcome = linearize(spans, model, budget);
  if (outcome.type === 'linearizable') return { spans, violationTime: Infinity, placed: outcome.placed };
  const violating = outcome.type === 'stuck' ? outcome.operation : undefined;
  const violationTime = spans.find(({ operation }) => operation === violating)?.to ?? -Infinity;
  return { spans, violationTime, placed: [] };
}
