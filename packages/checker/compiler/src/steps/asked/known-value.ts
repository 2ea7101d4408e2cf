import {
  EvaluationError,
  InputError,
  isTuple,
  product,
  TlaFunction,
  TlaSet,
  type TlaValue,
} from '@synod/tla';
import type { Span } from '../../parse/syntax.js';
import { type Item, LazySet, type Value } from '../../values/item.js';
import { elementsOf, fromTla, isIn, setOf, sizeOf, toTla } from '../../values/set.js';
import { show } from '../../values/show.js';
import { sortedSet, textOf } from '../../values/store.js';

/** The knowledge of a value before a step is looked for. */
export interface KnownValue {
  /** It is one of these. */
  readonly values: readonly TlaValue[];
  /** Whether that is so only if it has no more arguments or fields than are known. */
  readonly partial: boolean;
  /** The same of its value for an argument; missing where `values` tell. */
  readonly at?: (argument: TlaValue) => KnownValue | undefined;
  /** Hears the elements of the set that it is taken from, if these are few. */
  readonly range?: (elements: readonly TlaValue[]) => void;
}

/** A question for the engine of {@link askable}: steps that may be left out are those that do not fit what is told. */
export interface AskedSteps {
  /** The index of the action among those of the engine; undefined for the steps of all. */
  readonly action: number | undefined;
  /** The knowledge of the action's parameters, in their order. */
  readonly parameters: readonly (KnownValue | undefined)[];
  /** The knowledge of the variables after the step, in their order. */
  readonly after: readonly (KnownValue | undefined)[];
  /** Some of the steps are enough: so many elements of sets are gone through, and of sets without an end none. */
  readonly some?: number | undefined;
  /** Takes down why there are not more steps. */
  readonly notes?: StepNotes | undefined;
}

/** Why steps that were asked for were not found. */
export interface StepNotes {
  /** Whether there are sets that were not gone through. */
  leftOut: boolean;
  /**
   * Values that were told, by where the specification takes them from a set; undefined where that set has one. A set may be gone through in
   * several parts.
   */
  readonly taken: Map<
    string,
    { readonly name: string; readonly value: TlaValue; readonly span: Span } | undefined
  >;
}

interface Asking extends AskedSteps {
  left: number;
}

let asking: Asking = { action: undefined, parameters: [], after: [], left: 0 };

/** Has an engine of {@link askable} find only the steps that are asked for, as long as `find` runs. */
export function askFor<T>(steps: AskedSteps, find: () => T): T {
  const outer = asking;
  asking = { ...steps, left: steps.some ?? 0 };
  try {
    return find();
  } finally {
    asking = outer;
  }
}

type Known = KnownValue | undefined;

/** The operators with which {@link askable} has a plan ask what is told. */
export type LogOperator = 'isAsked' | 'among' | 'parameter' | 'after' | 'tuple' | PartOperator;
/** Those that give the knowledge of something that a value is made of. */
type PartOperator = 'element' | 'negative' | 'at' | 'entry' | 'less';

const operators: Readonly<Record<LogOperator, (...operands: never[]) => unknown>> = {
  isAsked: (action: number) => action === (asking.action ?? -1),
  among,
  parameter: (index: number) => asking.parameters[index],
  after: (index: number) => asking.after[index],
  tuple: tupleOf,
  element: (told: Known) => of(told, (value) => (value instanceof TlaSet ? value.elements : [])),
  negative: (told: Known) => of(told, (value) => difference(0, value)),
  at: tried((told, argument) => partOf(told, toTla(argument))),
  /** The same, but nothing if there is no such argument. */
  entry: tried((told, argument) => {
    const found = partOf(told, toTla(argument));
    return found?.values.length === 0 && !found.partial ? undefined : found;
  }),
  less: tried((told, other) => of(told, (value) => difference(value, other))),
};

/** The name that an operator has in formulas, where nothing of a module can have it. */
export function logName(name: LogOperator): string {
  return `log:${name}`;
}

export const logOperations: readonly (readonly [name: string, run: (...operands: never[]) => unknown])[] =
  Object.entries(operators).map(([name, run]) => [logName(name as LogOperator), run]);

/** The knowledge of an element with which there is no step, as what the step is made of has no value. */
const stepless: KnownValue = { values: [], partial: true };

/** An operator whose second operand may have no value: a guard may stand before it. */
function tried(know: (told: KnownValue, operand: Value) => Known) {
  return (told: Known, operand: () => Value): Known => {
    try {
      return told && know(told, operand());
    } catch (error) {
      if (error instanceof EvaluationError) return stepless;
      throw error;
    }
  };
}

/** The same knowledge of something that the value is made of; nothing if only a part of that value is known. */
function of(told: Known, change: (value: TlaValue) => readonly TlaValue[]): Known {
  if (told === undefined || told.partial) return told === stepless ? told : undefined;
  return { values: told.values.flatMap(change), partial: false };
}

/** @param parts what is known of each element, and a place */
function tupleOf(...parts: readonly unknown[]): Known {
  const known = (parts.slice(0, -1) as readonly Known[]).map((told) =>
    told?.partial === false ? told.values : undefined,
  );
  return known.includes(undefined)
    ? undefined
    : { values: [...product(known as TlaValue[][])], partial: false };
}

function difference(left: TlaValue | Value, right: TlaValue | Value): readonly TlaValue[] {
  return typeof left === 'number' && typeof right === 'number' ? [left - right] : [];
}

function partOf(told: KnownValue, argument: TlaValue): Known {
  return told.at === undefined ? of(told, (value) => valueAt(value, argument)) : told.at(argument);
}

function valueAt(value: TlaValue, argument: TlaValue): readonly TlaValue[] {
  if (typeof value !== 'object' || value instanceof TlaSet) return [];
  const found = isTuple(value)
    ? value[Number(argument) - 1]
    : value instanceof TlaFunction
      ? value.values[value.indexOf(argument)]
      : typeof argument === 'string' && Object.hasOwn(value, argument)
        ? value[argument]
        : undefined;
  return found === undefined ? [] : [found];
}

/** More elements than this are not gone through where it is known what is looked for. */
const many = 10_000;

/**
 * The elements of a set that a step may be taken with.
 *
 * @param name what the element is called in the specification
 * @param rest what is known of it, from several sources, and the place of the set
 * @throws InputError `limit` if the set is too large to go through it, and nothing tells the element
 */
function among(name: Value, set: Value, ...rest: readonly unknown[]): Value {
  const span = rest.at(-1) as Span;
  const told = (rest.slice(0, -1) as readonly Known[]).filter((one) => one !== undefined);
  const whole = told.find(({ partial }) => !partial);
  if (whole !== undefined) return membersIn(whole.values, name, set, span);
  const size = set instanceof LazySet ? set.known.size() : elementsOf(set, span).length;
  const [part] = told;
  if (size <= many) part?.range?.(elementsOf(set, span).map((element) => toTla(element)));
  if (part !== undefined && part.range === undefined && size > many) {
    const found = membersIn(part.values, name, set, span);
    const isWhole = part.values.length > 0 && !part.values.some((value) => mayHaveMore(value, set, span));
    // Of a set that cannot be gone through, an element that is as the log says is the one that it means.
    if (isWhole || (found.items.length > 0 && size > mostListed)) return found;
  }
  if (asking.some !== undefined) return few(set, size);
  if (size <= mostListed) return set;
  if (told.includes(stepless)) return sortedSet([]);
  const length = Number.isNaN(size)
    ? 'may have no end'
    : size < Infinity
      ? `has ${size} elements`
      : 'has no end';
  const whose = `${textOf(name as Item)} is one of ${show(set)}, which ${length}`;
  const advice =
    part === undefined
      ? 'log it with the parameters, or the state that it leads to'
      : 'log all of it, not a part';
  throw new InputError('limit', `${whose}: ${advice}.`);
}

/** Whether a value may be a part of an element of a set that has more arguments or fields, here or further within. */
function mayHaveMore(value: TlaValue, set: Value, span: Span): boolean {
  if (!(value instanceof TlaFunction)) return false;
  const { parts, ranges: rangesOf } = set instanceof LazySet ? set.known : {};
  if (parts !== undefined) return parts.some((part) => mayHaveMore(value, part, span));
  if (rangesOf === undefined) return true;
  const ranges = rangesOf();
  const isPart = value.domain.every((argument, index) => {
    const range = ranges.get(fromTla(argument, span));
    const inner = value.values[index] as TlaValue;
    return range !== undefined && (isMember(inner, range, span) || mayHaveMore(inner, range, span));
  });
  return isPart && !isMember(value, set, span);
}

/** As many elements as TLC lists. */
const mostListed = 1_000_000;

/** All of a set, as long as there is room for it; then nothing, so that a search of nested sets comes to an end. */
function few(set: Value, size: number): Value {
  const isRoom = size <= asking.left;
  if (isRoom) asking.left -= size;
  else if (asking.notes !== undefined) asking.notes.leftOut = true;
  return isRoom ? set : sortedSet([]);
}

/** Those of the values that are in a set. */
function membersIn(values: readonly TlaValue[], name: Value, set: Value, span: Span): Item {
  const found = values.filter((value) => isMember(value, set, span)).map((value) => fromTla(value, span));
  const [value] = values;
  if (value !== undefined && asking.notes !== undefined) {
    const { taken } = asking.notes;
    const text = textOf(name as Item);
    const place = `${text} ${span.line}:${span.column}`;
    if (found.length > 0) taken.set(place, undefined);
    else if (!taken.has(place)) taken.set(place, { name: text, value, span });
  }
  return setOf(found, span);
}

/**
 * Whether a value is in a set. One that cannot be compared with its elements is not.
 *
 * @throws InputError `limit` if it has an integer that is larger than those of TLC, which are held here too
 */
function isMember(value: TlaValue, set: Value, span: Span): boolean {
  try {
    return isIn(fromTla(value, span), set, span);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    if (sizeOf(set) === Infinity && error.message.includes('32 bits'))
      throw new InputError('limit', `${error.message}: log a smaller one, such as seconds for milliseconds.`);
    return false;
  }
}
