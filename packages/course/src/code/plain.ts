// The plain JavaScript form of the values of Consensus and Paxos, as the exercises' types.ts declares it.
import { key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';

/** A message of Paxos. */
export interface Message {
  readonly type: string;
  readonly bal: number;
  readonly acc?: string;
  readonly val?: string;
  readonly mbal?: number;
  readonly mval?: string | null;
}

/** Converts sets to arrays, functions to objects, model values to strings, and `None` to null. The result is frozen. */
export function toPlain(value: TlaValue): unknown {
  if (typeof value === 'symbol') return key(value) === 'None' ? null : key(value);
  if (typeof value !== 'object') return value;
  const id = key(value);
  if (!plainValues.has(id)) plainValues.set(id, convert(value));
  return plainValues.get(id);
}

/** Equal values share one object, and so one canonical text. The course's models are small and fixed, which bounds this. */
const plainValues = new Map<string, unknown>();

function convert(value: TlaValue & object): unknown {
  if (value instanceof TlaSet) return Object.freeze(Array.from(value, toPlain));
  const entries: readonly (readonly [string, TlaValue])[] =
    value instanceof TlaFunction
      ? value.domain.map((argument, index) => [key(argument), value.values[index] as TlaValue])
      : Object.entries(value);
  return Object.freeze(Object.fromEntries(entries.map(([name, part]) => [name, toPlain(part)])));
}

/** A text that is equal for equal values, where an array is a set. Frozen values are shared, so their texts are cached. */
export function canonical(value: unknown): string {
  if (typeof value !== 'object' || value === null)
    return typeof value === 'string' ? `'${value}'` : String(value);
  const known = texts.get(value);
  if (known !== undefined) return known;
  const text = Array.isArray(value)
    ? `[${[...new Set(value.map(canonical))].toSorted().join(', ')}]`
    : `{ ${Object.entries(value)
        .map(([name, part]) => `${name}: ${canonical(part)}`)
        .toSorted()
        .join(', ')} }`;
  if (Object.isFrozen(value)) texts.set(value, text);
  return text;
}

const texts = new WeakMap<object, string>();

/** Converts a message to the trace format, in which `None` is a string. */
export const toTraceValue = (message: Message): object =>
  message.mval === null ? { ...message, mval: 'None' } : message;
