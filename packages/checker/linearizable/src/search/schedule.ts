import type { Operation } from '../client-history.js';
import type { Model } from '../history-model.js';
import type { States } from './states.js';

/** An operation with the time in which it takes effect. One is before another if it ends before the other begins. */
export interface Span {
  readonly operation: Operation;
  readonly from: number;
  /** `Infinity` if it may take effect at any later time, or never. */
  readonly to: number;
}

/** A moment in which an operation returns: by then it has taken effect. */
export interface Moment extends Going {
  readonly operation: Operation;
  /** The others that go on and will return, those first that return first. None of them has the slot of another. */
  readonly pending: readonly Going[];
  /** The operations that may take effect or not. */
  readonly unknown: readonly Unknown[];
}

export interface Going {
  readonly kind: number;
  readonly slot: number;
  /** When it returns. */
  readonly at: number;
  /** Those with lower numbers are tried first; `Infinity` if nothing is known. */
  readonly rank: number;
  /** The parts of the state that it is about; undefined for all. */
  readonly parts: readonly string[] | undefined;
}

export interface Unknown {
  readonly kind: number;
  /** How many there are of this kind. */
  readonly count: number;
  /** All of this kind, those that were called first come first. Later ones are added. */
  readonly spans: readonly Span[];
  readonly parts: readonly string[] | undefined;
}

/** The operations that return, in the order of their moments. */
export function returnsOf(spans: readonly Span[]): Span[] {
  return spans.filter(({ to }) => to < Infinity).sort((one, other) => one.to - other.to);
}

/** The moments of a history in their order. */
export function* scheduleOf(spans: readonly Span[], model: Model, states: States): Generator<Moment> {
  const calls = spans.toSorted((one, other) => one.from - other.from);
  const returns = returnsOf(spans);
  const order = model.order?.(spans.map(({ operation }) => operation));
  const going = new Map<Span, Going>();
  const slots: number[] = [];
  let unknown: readonly Unknown[] = [];
  let next = 0;
  for (const span of returns) {
    for (let call = calls[next]; call !== undefined && call.from <= span.to; call = calls[++next]) {
      const { f, arguments: args, answer } = call.operation;
      const kind = states.kind(f, args, answer);
      const parts = model.parts?.(f, args);
      if (call.to < Infinity) {
        const rank = order?.get(call.operation) ?? Infinity;
        going.set(call, { kind, slot: slots.pop() ?? going.size, at: call.to, rank, parts });
      }
      // An unknown answer to a question says nothing.
      else if (!states.reads(kind)) unknown = including(unknown, { kind, parts, span: call });
    }
    const own = going.get(span) as Going;
    going.delete(span);
    const pending = [...going.values()].sort((one, other) => one.at - other.at);
    yield { operation: span.operation, ...own, pending, unknown };
    slots.push(own.slot);
  }
}

function including(
  unknown: readonly Unknown[],
  { kind, parts, span }: Pick<Unknown, 'kind' | 'parts'> & { readonly span: Span },
): Unknown[] {
  const known = unknown.find((one) => one.kind === kind);
  const spans = (known?.spans ?? []) as Span[];
  // Earlier moments have the same list, and a smaller count.
  spans.push(span);
  return [...unknown.filter((one) => one !== known), { kind, count: spans.length, spans, parts }];
}

/** Operations that can take effect before another. */
export type Others = Pick<Moment, 'pending' | 'unknown'>;

/**
 * The operations that can matter to the one that returns: first those about the same parts, then those about the same parts as
 * these, and so on. All that are left can as well take effect after it.
 */
export function nearest({ parts, pending, unknown }: Moment): readonly Others[] {
  if (parts === undefined) return [{ pending, unknown }];
  const touched = new Set(parts);
  const groups: Others[] = [];
  let far: Others = { pending, unknown };
  for (;;) {
    const isNear = (one: Going | Unknown): boolean =>
      one.parts === undefined || one.parts.some((part) => touched.has(part));
    const near = { pending: far.pending.filter(isNear), unknown: far.unknown.filter(isNear) };
    const all = [...near.pending, ...near.unknown];
    if (all.length === 0) return groups;
    groups.push(near);
    far = {
      pending: far.pending.filter((one) => !isNear(one)),
      unknown: far.unknown.filter((one) => !isNear(one)),
    };
    if (all.some((one) => one.parts === undefined)) return [...groups, far];
    for (const one of all) for (const part of one.parts ?? []) touched.add(part);
  }
}
