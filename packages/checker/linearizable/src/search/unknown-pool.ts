import type { Operation } from '../history.js';
import type { Flows, ValueFlow } from './value-flow.js';

/** Identical operations of unknown outcome. */
interface Group<Span> {
  readonly kind: number;
  /** All operations of this kind, in invocation order. The array grows as more are invoked. */
  readonly spans: Span[];
  readonly parts: readonly string[] | undefined;
}

export interface UnknownGroup<Span> extends Group<Span> {
  /** The number of operations of this kind that have been invoked. */
  readonly count: number;
}

/**
 * The invoked operations of unknown outcome. Such an operation has no deadline, and need not take effect at all. So by
 * the rules of `ValueFlow`, each linearization of each prefix of the history can be rewritten so that it has the
 * operation only just before one that needs its value. That one is pending, or has an unknown outcome and is needed
 * itself. Offering nothing else therefore changes neither the verdict nor the first impossible operation.
 */
export class UnknownPool<Span extends { readonly operation: Operation; readonly from: number }> {
  readonly #flows: Flows | undefined;
  /** If writes cannot be delayed: the values that some operation of the history needs. */
  readonly #everNeeded: ReadonlySet<string> | undefined;
  readonly #groups = new Map<number, Group<Span>>();
  /** The groups by the value that they give. Those under `undefined` are always offered. */
  readonly #byValue = new Map<string | undefined, Group<Span>[]>();

  constructor(flows: Flows | undefined) {
    if (flows?.isOrderObservable === true)
      this.#everNeeded = new Set(flows.byOperation.values().flatMap(({ needs }) => [needs].flat()));
    this.#flows = flows;
  }

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  add(kind: number, parts: readonly string[] | undefined, span: Span): void {
    const { gives } = this.#flowOf(span.operation);
    if (gives !== undefined && this.#everNeeded?.has(gives) === false) return;
    const group = this.#groups.getOrInsert(kind, { kind, spans: [], parts });
    if (group.spans.push(span) === 1) this.#byValue.getOrInsert(gives, []).push(group);
  }

  /** All operations that had been invoked by this time. */
  all(time: number): UnknownGroup<Span>[] {
    return this.#invoked([...this.#groups.values()], time);
  }

  /** Those that may have to take effect before one of the pending operations. */
  neededBy(pending: readonly Operation[], time: number): UnknownGroup<Span>[] {
    if (this.#everNeeded !== undefined) return this.all(time);
    const needed: UnknownGroup<Span>[] = [];
    const observers = [...pending];
    const values = new Set<string | undefined>();
    const need = (value: string | undefined): void => {
      const groups = this.#byValue.get(value);
      if (groups === undefined || values.has(value)) return;
      values.add(value);
      for (const group of this.#invoked(groups, time)) {
        needed.push(group);
        observers.push((group.spans[0] as Span).operation);
      }
    };
    need(undefined);
    // The list grows while it is read.
    for (const observer of observers) {
      const { needs } = this.#flowOf(observer);
      if (needs === 'any') return this.all(time);
      for (const value of needs) need(value);
    }
    return needed;
  }

  #invoked(groups: readonly Group<Span>[], time: number): UnknownGroup<Span>[] {
    return groups
      .map(({ kind, spans, parts }) => {
        const count = spans.findLastIndex(({ from }) => from <= time) + 1;
        return { kind, spans, parts, count };
      })
      .filter(({ count }) => count > 0);
  }

  #flowOf(operation: Operation): ValueFlow {
    return this.#flows?.byOperation.get(operation) ?? { needs: 'any' };
  }
}
