import { quote } from '@synod/tla';
import { textOf } from './intern-table.js';
import {
  type InternedValue,
  isEnumerated,
  isModelValue,
  isString,
  LazyFunction,
  LazySet,
  type Value,
} from './types.js';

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
  if (value === undefined) return 'an unassigned variable';
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  if (typeof value === 'number') return String(value);
  if (value instanceof LazySet) return value.description.name();
  if (isString(value)) return quote(textOf(value));
  if (isModelValue(value)) return textOf(value);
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
