import { EvaluationError, quote, type TlaValue } from '@synod/tla';
import { placeOf, type Span } from '../parse/syntax.js';
import {
  type InternedValue,
  isEnumerated,
  isModel,
  isString,
  LazyFunction,
  LazySet,
  type Value,
} from './item.js';
import { textOf } from './store.js';

/** Throws an evaluation error at a source location. */
export function fail(span: Span, message: string): never {
  throw new EvaluationError(message, span.file === nowhere.file ? {} : placeOf(span));
}

/** The span of something that has no source text. */
export const nowhere: Span = { file: '', line: 1, column: 1, endLine: 1, endColumn: 1, text: '' };

/** Throws an overflow error: TLC's integers have 32 bits. */
export function overflow(text: string, span: Span): never {
  return fail(span, `${text} is beyond 32 bits, which TLC's integers have`);
}

export function requireInteger(operator: string, value: Value, span: Span): number {
  return typeof value === 'number' ? value : fail(span, `${operator} needs integers, not ${show(value)}`);
}

export function requireString(operator: string, value: Value, span: Span): string {
  return isString(value) ? textOf(value) : fail(span, `${operator} needs a string, not ${show(value)}`);
}

/** The inputs and outputs of an evaluation other than its states and its result. */
export interface EvaluationContext {
  /** Receives the output of `Print` and `PrintT`. */
  readonly print?: ((text: string) => void) | undefined;
  /** Collects the first warning for each source location. */
  readonly warnings?: Map<string, string>;
  /** Returns the value of `TLCGet` for a string key, if it is available. */
  readonly tlcGet?: ((name: string) => TlaValue | undefined) | undefined;
  /** Whether a primed expression is being evaluated, in which `TLCGet("level")` is the level of the next state. */
  readonly isPrimed?: boolean;
  /** The registers of `TLCSet`, by the canonical text of their key. */
  readonly registers: Map<string, TlaValue>;
}

export let evaluationContext: EvaluationContext = { registers: new Map() };

/** Runs a function with some fields of the evaluation context replaced. The context applies to all engines. */
export function withContext<Result>(next: Partial<EvaluationContext>, work: () => Result): Result {
  const before = evaluationContext;
  evaluationContext = { ...before, ...next };
  try {
    return work();
  } finally {
    evaluationContext = before;
  }
}

/** Warns about something that is valid TLA+, but probably unintended. */
export function warn({ file, line, column }: Span, message: () => string): void {
  const location = `${file}:${line}:${column}`;
  const { warnings } = evaluationContext;
  if (warnings?.has(location) === false) warnings.set(location, `${file}, line ${line}: ${message()}`);
}

const maxShownLength = 200;

/** The text of a value, truncated for a message. */
export function show(value: Value | undefined): string {
  const text = formatValue(value, maxShownLength);
  return text.length > maxShownLength ? `${text.slice(0, maxShownLength)}...` : text;
}

/** Matches a string that is a valid record field name. */
const fieldName = /^(?=[0-9_]*[A-Za-z])[A-Za-z0-9_]+$/;

/** Formats a value as TLC prints it. @param maxLength the text may be cut short once it is longer than this */
export function formatValue(value: Value | undefined, maxLength: number = Infinity): string {
  if (value === undefined) return 'a variable that has no value yet';
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  if (typeof value === 'number') return String(value);
  if (value instanceof LazySet) return value.description.name();
  if (isString(value)) return quote(textOf(value));
  if (isModel(value)) return textOf(value);
  return value instanceof LazyFunction ? 'a function' : formatCompound(value, maxLength);
}

function formatCompound(value: InternedValue, maxLength: number): string {
  const { domain, kind } = value.shape;
  const isPlain = isEnumerated(value) || kind === 'tuple';
  const isRecord =
    kind === 'record' && domain.every((argument) => fieldName.test(textOf(argument as InternedValue)));
  let text = '';
  for (const [index, item] of value.items.entries()) {
    if (text.length > maxLength) break;
    if (index > 0) text += isPlain || isRecord ? ', ' : ' @@ ';
    const argument = domain[index];
    if (isRecord) text += `${textOf(argument as InternedValue)} |-> `;
    else if (!isPlain) text += `${formatValue(argument, maxLength - text.length)} :> `;
    text += formatValue(item, maxLength - text.length);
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
