import {
  EvaluationError,
  InputError,
  isTuple,
  product,
  TlaFunction,
  TlaSet,
  type TlaValue,
} from '@synod/tla';
import { limitOf, withLimit } from '@synod/tla/internal';
import type { Span } from '../../parse/syntax.js';
import { fromTla, toTla } from '../../values/convert.js';
import { show } from '../../values/format.js';
import { noShape, sortedSet, textOf } from '../../values/intern-table.js';
import { elementsOf, isIn, setOf, sizeOf } from '../../values/primitives.js';
import {
  type ConcreteValue,
  InternedValue,
  isEnumerated,
  LazySet,
  SET,
  type Value,
} from '../../values/types.js';

/** What is known about a parameter or a next-state value before the step is generated: its candidate values. */
export interface KnownValue {
  /** The candidate values. */
  readonly values: readonly TlaValue[];
  /** Whether the candidates may be incomplete: the actual function or record may have a larger domain. */
  readonly partial: boolean;
  /** Returns the candidates for `value[argument]`. If absent, they are derived from `values`. */
  readonly at?: (argument: TlaValue) => KnownValue | undefined;
  /** Receives the elements of the set that the value is drawn from, if that set is small. */
  readonly range?: (elements: readonly TlaValue[]) => void;
}

/**
 * A filter on successor states, for a goal-directed engine (compile option `asked`). The engine may omit steps that do
 * not match.
 */
export interface SuccessorQuery {
  /** The index of the action in `Engine.actions`, or undefined for all actions. */
  readonly action: number | undefined;
  /** The candidates for each parameter of the action. */
  readonly parameters: readonly (KnownValue | undefined)[];
  /** The candidates for each variable in the next state. */
  readonly after: readonly (KnownValue | undefined)[];
  /**
   * The enumeration budget, if a sample of the steps is enough: the maximum total number of set elements to enumerate.
   * Infinite sets are skipped.
   */
  readonly some?: number | undefined;
  /** Collects diagnostics that explain why there are no further steps. */
  readonly notes?: QueryDiagnostics | undefined;
}

/** Diagnostics that explain why a query did not find more steps. */
export interface QueryDiagnostics {
  /** Whether the enumeration budget ran out, so that some sets were skipped. */
  leftOut: boolean;
  /**
   * The results of membership tests. For each location at which the specification draws from a set: a candidate value that is not
   * in that set, or undefined if at least one candidate is in it. A location may be evaluated several times, with different sets.
   */
  readonly taken: Map<
    string,
    { readonly name: string; readonly value: TlaValue; readonly span: Span } | undefined
  >;
}

interface ActiveQuery extends SuccessorQuery {
  budget: number;
}

let activeQuery: ActiveQuery = { action: undefined, parameters: [], after: [], budget: 0 };

/** While `generate` runs, restricts goal-directed engines to the steps that match a query. */
export function withSuccessorQuery<T>(query: SuccessorQuery, generate: () => T): T {
  const outer = activeQuery;
  const { action, parameters, after, some, notes } = query;
  activeQuery = { action, parameters, after, some, notes, budget: some ?? 0 };
  try {
    return generate();
  } finally {
    activeQuery = outer;
  }
}

/** Like `withSuccessorQuery`, but keeps the current query. It restores that query if `work` is terminated inside another. */
export function preservingSuccessorQuery<T>(work: () => T): T {
  const outer = activeQuery;
  try {
    return work();
  } finally {
    activeQuery = outer;
  }
}

export type Known = KnownValue | undefined;

/** The operators through which a specialized plan reads the query. */
export type QueryOperator = 'isQueriedAction' | 'restrict' | 'parameter' | 'after' | 'tuple' | PartOperator;
/** The operators that derive the candidates for a component of a value. */
type PartOperator = 'element' | 'negative' | 'at' | 'entry' | 'minus';

const operators: Readonly<Record<QueryOperator, (...operands: never[]) => unknown>> = {
  isQueriedAction: (action: number) => action === (activeQuery.action ?? -1),
  restrict,
  parameter: (index: number) => activeQuery.parameters[index],
  after: (index: number) => activeQuery.after[index],
  tuple: knownTuple,
  element: (known: Known) => mapKnown(known, (value) => (value instanceof TlaSet ? value.elements : [])),
  negative: (known: Known) => mapKnown(known, (value) => difference(0, value)),
  at: withFallibleOperand((known, argument) => knownEntry(known, toTla(argument))),
  /** Like `at`, but returns undefined (unknown) if the argument is outside the domain. */
  entry: withFallibleOperand((known, argument) => {
    const entry = knownEntry(known, toTla(argument));
    return entry?.values.length === 0 && !entry.partial ? undefined : entry;
  }),
  minus: withFallibleOperand((known, other) => mapKnown(known, (value) => difference(value, other))),
};

/** The name of a query operator in the IR. It cannot clash with a TLA+ name. */
export function queryOperatorName(name: QueryOperator): string {
  return `log:${name}`;
}

export const queryOperations: readonly (readonly [name: string, run: (...operands: never[]) => unknown])[] =
  Object.entries(operators).map(([name, run]) => [queryOperatorName(name as QueryOperator), run]);

/** The result if an operand fails to evaluate, in which case no element leads to a step. */
const noStep: KnownValue = { values: [], partial: true };

/** Wraps an operator whose second operand may fail to evaluate, because it is evaluated ahead of its guard. */
function withFallibleOperand(derive: (known: KnownValue, operand: Value) => Known) {
  return (known: Known, operand: () => Value): Known => {
    try {
      return known && derive(known, operand());
    } catch (error) {
      if (error instanceof EvaluationError) return noStep;
      throw error;
    }
  };
}

/** Maps the candidate values. Returns undefined (unknown) if they are partial. */
function mapKnown(known: Known, change: (value: TlaValue) => readonly TlaValue[]): Known {
  if (known === undefined || known.partial) return known === noStep ? known : undefined;
  return { values: known.values.flatMap(change), partial: false };
}

/** @param parts the candidates for each component, followed by a span */
function knownTuple(...parts: readonly unknown[]): Known {
  const candidates = (parts.slice(0, -1) as readonly Known[]).map((known) =>
    known?.partial === false ? known.values : undefined,
  );
  return candidates.includes(undefined)
    ? undefined
    : { values: [...product(candidates as TlaValue[][])], partial: false };
}

function difference(left: TlaValue | Value, right: TlaValue | Value): readonly TlaValue[] {
  return typeof left === 'number' && typeof right === 'number' ? [left - right] : [];
}

export function knownEntry(known: KnownValue, argument: TlaValue): Known {
  return known.at === undefined ? mapKnown(known, (value) => valueAt(value, argument)) : known.at(argument);
}

function valueAt(value: TlaValue, argument: TlaValue): readonly TlaValue[] {
  if (typeof value !== 'object' || value instanceof TlaSet) return [];
  const entry = isTuple(value)
    ? value[Number(argument) - 1]
    : value instanceof TlaFunction
      ? value.values[value.indexOf(argument)]
      : typeof argument === 'string' && Object.hasOwn(value, argument)
        ? value[argument]
        : undefined;
  return entry === undefined ? [] : [entry];
}

/** Above this size, `restrict` tries the candidates of a partially known element instead of enumerating the set. */
const maxScannedElements = 10_000;

/**
 * The elements of a set that may lead to a matching step.
 *
 * @param name the name of the bound variable
 * @param rest the variable's candidates from each inference (a parameter or a next-state value), followed by the span of the set
 * @throws InputError `limit` if the set is too large to enumerate and the element cannot be inferred
 */
function restrict(name: Value, set: Value, ...rest: readonly unknown[]): Value {
  const span = rest.at(-1) as Span;
  // The common case: the event has the parameter.
  const first = rest.length > 1 ? (rest[0] as Known) : undefined;
  if (first?.partial === false) return filterMembers(first.values, name, set, span);
  const known = (rest.slice(0, -1) as readonly Known[]).filter((source) => source !== undefined);
  const exact = known.find(({ partial }) => !partial);
  if (exact !== undefined) return filterMembers(exact.values, name, set, span);
  const size = set instanceof LazySet || isEnumerated(set) ? sizeOf(set) : elementsOf(set, span).length;
  const [partiallyKnown] = known;
  if (size <= maxScannedElements)
    partiallyKnown?.range?.(elementsOf(set, span).map((element) => toTla(element)));
  if (partiallyKnown !== undefined && partiallyKnown.range === undefined && size > maxScannedElements) {
    const members = filterMembers(partiallyKnown.values, name, set, span);
    const isExact =
      partiallyKnown.values.length > 0 &&
      !partiallyKnown.values.some((value) => mayBePartial(value, set, span));
    // If the set cannot be enumerated, assume that an element equal to the value in the trace is the intended one.
    if (isExact || (members.items.length > 0 && size > maxEnumeratedElements)) return members;
  }
  if (activeQuery.some !== undefined) return withinBudget(set, size);
  if (size <= maxEnumeratedElements) return set;
  if (known.includes(noStep)) return sortedSet([]);
  const sizeText = Number.isNaN(size)
    ? 'may be infinite'
    : size < Infinity
      ? `has ${size} elements`
      : 'is infinite';
  const description = `${textOf(name as InternedValue)} ranges over ${show(set)}, which ${sizeText}`;
  const advice =
    partiallyKnown === undefined
      ? 'record it as a parameter, or record the resulting state'
      : 'record its complete value, not just a part';
  throw withLimit(new InputError('limit', `${description}: ${advice}.`), 'enumeration', description);
}

/** Whether a value may be an incomplete version of an element of the set, with arguments or fields missing at any depth. */
function mayBePartial(value: TlaValue, set: Value, span: Span): boolean {
  if (!(value instanceof TlaFunction)) return false;
  const { parts, ranges: rangesOf } = set instanceof LazySet ? set.description : {};
  if (parts !== undefined) return parts.some((part) => mayBePartial(value, part, span));
  if (rangesOf === undefined) return true;
  const ranges = rangesOf();
  const isPart = value.domain.every((argument, index) => {
    const range = ranges.get(fromTla(argument, span));
    const inner = value.values[index] as TlaValue;
    return range !== undefined && (isMember(inner, range, span) || mayBePartial(inner, range, span));
  });
  return isPart && !isMember(value, set, span);
}

/** TLC's limit on enumerated sets. */
const maxEnumeratedElements = 1_000_000;

/** The whole set while the budget lasts, and the empty set after that, so that nested enumeration terminates. */
function withinBudget(set: Value, size: number): Value {
  const fits = size <= activeQuery.budget;
  if (fits) activeQuery.budget -= size;
  else if (activeQuery.notes !== undefined) activeQuery.notes.leftOut = true;
  return fits ? set : sortedSet([]);
}

/** Returns the subset of `values` that are members of `set`. */
function filterMembers(values: readonly TlaValue[], name: Value, set: Value, span: Span): InternedValue {
  let members: ConcreteValue[] = [];
  for (const candidate of values) {
    const member = memberOf(candidate, set, span);
    if (member === undefined) continue;
    // The first push would reserve room for many.
    if (members.length === 0) members = [member];
    else members.push(member);
  }
  const value = values[0];
  if (value !== undefined && activeQuery.notes !== undefined) {
    const { taken: locations } = activeQuery.notes;
    const text = textOf(name as InternedValue);
    const location = `${text} ${span.line}:${span.column}`;
    if (members.length > 0) locations.set(location, undefined);
    else if (!locations.has(location)) locations.set(location, { name: text, value, span });
  }
  // Only a loop reads the set, so it needs no identity, and the intern table need not keep one for each event.
  return members.length === 1 ? new InternedValue(SET, -1, 0, members, noShape) : setOf(members, span);
}

function isMember(value: TlaValue, set: Value, span: Span): boolean {
  return memberOf(value, set, span) !== undefined;
}

/**
 * Interns a value if it is in a set. It is not if it cannot be compared with the set's elements.
 *
 * @throws InputError `limit` if the value has an integer beyond 32 bits, which neither TLC nor this checker supports
 */
function memberOf(value: TlaValue, set: Value, span: Span): ConcreteValue | undefined {
  try {
    const interned = fromTla(value, span);
    return isIn(interned, set, span) ? interned : undefined;
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    if (sizeOf(set) !== Infinity || limitOf(error)?.kind !== 'integer') return undefined;
    const message = `${error.message}: record a smaller value, such as seconds instead of milliseconds.`;
    throw new InputError('limit', message, {}, { cause: error });
  }
}
