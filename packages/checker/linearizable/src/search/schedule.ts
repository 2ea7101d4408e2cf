import type { Operation } from '../history.js';
import type { Model } from '../model.js';
import type { StateTable } from './state-table.js';
import { type UnknownGroup, UnknownPool } from './unknown-pool.js';
import type { Flows } from './value-flow.js';

/** An operation with the interval in which it takes effect. Span A precedes span B if A ends before B starts. */
export interface OperationSpan {
  readonly operation: Operation;
  readonly from: number;
  /** `Infinity` if it may take effect at any later time, or never. */
  readonly to: number;
}

/** The completion of an operation, by which it must have taken effect. */
export interface Completion extends PendingOperation {
  /** The other pending operations that will complete, in completion order. Each has a distinct slot. */
  readonly pending: readonly PendingOperation[];
  /** The operations of unknown outcome, which may or may not take effect. Undefined if none has been invoked yet. */
  readonly pool: UnknownPool<OperationSpan> | undefined;
}

export interface PendingOperation {
  readonly operation: Operation;
  /** The id of its `OperationKind`: the interned name, arguments and result. */
  readonly kind: number;
  /** A small index that is unique among pending operations, and is reused after the operation completes. */
  readonly slot: number;
  /** The time of its completion. */
  readonly completesAt: number;
  /** Lower ranks are tried first; `Infinity` if the model gives no hint. */
  readonly rank: number;
  /** The parts of the state (such as keys) that it accesses; undefined if it accesses the whole state. */
  readonly parts: readonly string[] | undefined;
}

/** The operations that complete, in completion order. */
export function inCompletionOrder(spans: readonly OperationSpan[]): OperationSpan[] {
  return spans.filter(({ to }) => to < Infinity).sort((a, b) => a.to - b.to);
}

/** The completions of a history, in order. */
export function* completionsOf(
  spans: readonly OperationSpan[],
  model: Model,
  states: StateTable,
  flows: Flows | undefined,
): Generator<Completion> {
  const calls = spans.toSorted((a, b) => a.from - b.from);
  const completions = inCompletionOrder(spans);
  const order = model.order?.(spans.map(({ operation }) => operation));
  const active = new Map<OperationSpan, PendingOperation>();
  const slots: number[] = [];
  const pool = new UnknownPool<OperationSpan>(flows);
  let next = 0;
  for (const span of completions) {
    for (let call = calls[next]; call !== undefined && call.from <= span.to; call = calls[++next]) {
      const { f, arguments: args, answer: result } = call.operation;
      const kind = states.kind(f, args, result);
      const parts = model.parts?.(f, args);
      if (call.to < Infinity) {
        const rank = order?.get(call.operation) ?? Infinity;
        const slot = slots.pop() ?? active.size;
        active.set(call, { operation: call.operation, kind, slot, completesAt: call.to, rank, parts });
      }
      // A read with an unknown result constrains nothing.
      else if (!states.reads(kind)) pool.add(kind, parts, call);
    }
    const { operation, kind, slot, completesAt, rank, parts } = active.get(span) as PendingOperation;
    active.delete(span);
    const pending = [...active.values()].sort((a, b) => a.completesAt - b.completesAt);
    yield { operation, kind, slot, completesAt, rank, parts, pending, pool: pool.isEmpty ? undefined : pool };
    slots.push(slot);
  }
}

/** Operations that can be linearized before the completing operation. */
export interface Candidates {
  readonly pending: readonly PendingOperation[];
  readonly unknown: readonly UnknownGroup<OperationSpan>[];
}

/**
 * Groups the operations that can affect the completing operation by their distance from it in the conflict graph: first
 * those that access the same part of the state (such as a key), then those that share a part with the first group, and
 * so on. The rest commute with the completing operation, so they can take effect after it.
 *
 * @param explained the operation that is offered all operations of unknown outcome, as if it could have any result
 */
export function candidatesByDistance(
  { operation, completesAt, parts, pending, pool }: Completion,
  explained: Operation | undefined,
): readonly Candidates[] {
  const observers = [operation, ...pending.map((other) => other.operation)];
  const unknown =
    (operation === explained ? pool?.all(completesAt) : pool?.neededBy(observers, completesAt)) ?? [];
  if (parts === undefined) return [{ pending, unknown }];
  const touched = new Set(parts);
  const groups: Candidates[] = [];
  let remaining: Candidates = { pending, unknown };
  for (;;) {
    const sharesPart = (candidate: Pick<PendingOperation, 'parts'>): boolean =>
      candidate.parts === undefined || candidate.parts.some((part) => touched.has(part));
    const adjacent = {
      pending: remaining.pending.filter(sharesPart),
      unknown: remaining.unknown.filter(sharesPart),
    };
    const all = [...adjacent.pending, ...adjacent.unknown];
    if (all.length === 0) return groups;
    groups.push(adjacent);
    remaining = {
      pending: remaining.pending.filter((candidate) => !sharesPart(candidate)),
      unknown: remaining.unknown.filter((candidate) => !sharesPart(candidate)),
    };
    if (all.some((candidate) => candidate.parts === undefined)) return [...groups, remaining];
    for (const candidate of all) for (const part of candidate.parts ?? []) touched.add(part);
  }
}
