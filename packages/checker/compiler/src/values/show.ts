import { EvaluationError, quote, type TlaValue } from '@synod/tla';
import { placeOf, type Span } from '../parse/syntax.js';
import { type Item, isEnumerated, isModel, isString, LazyFunction, LazySet, type Value } from './item.js';
import { textOf } from './store.js';

/** Stops with an error of evaluation at a place. */
export function fail(span: Span, message: string): never {
  throw new EvaluationError(message, span.file === nowhere.file ? {} : placeOf(span));
}

/** The place of what no text stands for. */
export const nowhere: Span = { file: '', line: 1, column: 1, endLine: 1, endColumn: 1, text: '' };

/** An error: TLC's integers have 32 bits. */
export function beyond(text: string, span: Span): never {
  return fail(span, `${text} is beyond 32 bits, which TLC's integers have`);
}

export function needInteger(operator: string, value: Value, span: Span): number {
  return typeof value === 'number' ? value : fail(span, `${operator} needs integers, not ${show(value)}`);
}

export function needText(operator: string, value: Value, span: Span): string {
  return isString(value) ? textOf(value) : fail(span, `${operator} needs a string, not ${show(value)}`);
}

/** All that an evaluation tells, and is told, beside its result. */
export interface Surroundings {
  /** Is given each text that `Print` and `PrintT` print. */
  readonly print?: ((text: string) => void) | undefined;
  /** Takes likely mistakes by their places: the first at each. */
  readonly warnings?: Map<string, string>;
  /** The figures of the search that `TLCGet` is asked for by a name, as far as they are known. */
  readonly figure?: ((name: string) => TlaValue | undefined) | undefined;
  /** Whether a primed expression is being evaluated, in which `TLCGet("level")` is the level of the next state. */
  readonly isPrimed?: boolean;
  /** The values that `TLCSet` has put somewhere, by the text of the register's name. */
  readonly registers: Map<string, TlaValue>;
}

export let surroundings: Surroundings = { registers: new Map() };

/** Evaluates in other surroundings, whatever engine does it. What is not named stays as it is. */
export function surroundedBy<Result>(next: Partial<Surroundings>, act: () => Result): Result {
  const before = surroundings;
  surroundings = { ...before, ...next };
  try {
    return act();
  } finally {
    surroundings = before;
  }
}

/** Warns of something that TLA+ allows, and that nobody is likely to mean. */
export function warn({ file, line, column }: Span, message: () => string): void {
  const place = `${file}:${line}:${column}`;
  const { warnings } = surroundings;
  if (warnings?.has(place) === false) warnings.set(place, `${file}, line ${line}: ${message()}`);
}

const limit = 200;

/** The beginning of a value's text, for a message. */
export function show(value: Value | undefined): string {
  const text = wholeText(value, limit);
  return text.length > limit ? `${text.slice(0, limit)}...` : text;
}

/** A string that a record can have as the name of a field. */
const fieldName = /^(?=[0-9_]*[A-Za-z])[A-Za-z0-9_]+$/;

/** The text of a value, as TLC prints it. @param room what is longer may end after so many characters */
export function wholeText(value: Value | undefined, room: number = Infinity): string {
  if (value === undefined) return 'a variable that has no value yet';
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  if (typeof value === 'number') return String(value);
  if (value instanceof LazySet) return value.known.name();
  if (isString(value)) return quote(textOf(value));
  if (isModel(value)) return textOf(value);
  return value instanceof LazyFunction ? 'a function' : compound(value, room);
}

function compound(value: Item, room: number): string {
  const { domain, kind } = value.shape;
  const isPlain = isEnumerated(value) || kind === 'tuple';
  const isRecord = kind === 'record' && domain.every((argument) => fieldName.test(textOf(argument as Item)));
  let text = '';
  for (const [index, item] of value.items.entries()) {
    if (text.length > room) break;
    if (index > 0) text += isPlain || isRecord ? ', ' : ' @@ ';
    const argument = domain[index];
    if (isRecord) text += `${textOf(argument as Item)} |-> `;
    else if (!isPlain) text += `${wholeText(argument, room - text.length)} :> `;
    text += wholeText(item, room - text.length);
  }
  if (isEnumerated(value)) return `{${text}}`;
  if (isPlain) return `<<${text}>>`;
  return isRecord ? `[${text}]` : `(${text})`;
}

const kinds = ['string', 'model value', 'set', 'function', 'set', 'function'];

export function kindName(value: Value): string {
  if (typeof value === 'object') return kinds[value.kind] as string;
  return typeof value === 'number' ? 'integer' : 'boolean';
}
