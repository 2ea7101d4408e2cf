import { ScheduleError } from '../errors.js';

/** Reads and validates the fields of a JSON object in a schedule. `end` rejects any field that was not read. */
export interface FieldReader {
  string(name: string): string;
  integer(name: string, min: number): number;
  nonNegative(name: string): number;
  oneOf<T extends string>(name: string, choices: readonly T[]): T;
  strings(name: string): readonly string[];
  /** Reads a nested object. `read` must read all of its fields. */
  object<T>(name: string, read: (fields: FieldReader) => T): T;
  list<T>(name: string, readItem: (value: unknown, path: string) => T): readonly T[];
  has(name: string): boolean;
  value(name: string): unknown;
  names(): readonly string[];
  /** Throws if any field has not been read. */
  end(): void;
}

/** @param prefix the object's path for error messages, with a trailing dot; empty at the top level */
export function fieldReader(value: unknown, line: number, prefix = ''): FieldReader {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    const subject = prefix === '' ? 'each line' : prefix.slice(0, -1);
    throw new ScheduleError('field', `${subject} must be a JSON object.`, line);
  }
  const all = new Map<string, unknown>(Object.entries(value));
  const consumed = new Set<string>();
  const get = (name: string): unknown => {
    consumed.add(name);
    return all.get(name);
  };
  const invalid = (name: string, expected: string): ScheduleError =>
    new ScheduleError(
      'field',
      `${prefix}${name} must be ${expected}, ${describeValue(all.get(name))}.`,
      line,
    );
  const fields: FieldReader = {
    has: (name) => all.has(name),
    value: get,
    names: () => [...all.keys()],
    string(name) {
      const result = get(name);
      if (typeof result !== 'string') throw invalid(name, 'a string');
      return result;
    },
    integer(name, min) {
      const result = get(name);
      if (!Number.isSafeInteger(result) || (result as number) < min) {
        throw invalid(name, `an integer >= ${min}`);
      }
      return result as number;
    },
    nonNegative(name) {
      const result = get(name);
      if (typeof result !== 'number' || !(result >= 0)) throw invalid(name, 'a non-negative number');
      return result;
    },
    oneOf(name, choices) {
      const result = choices.find((item) => item === get(name));
      if (result === undefined) throw invalid(name, `one of ${choices.join(', ')}`);
      return result;
    },
    strings: (name) => fields.list(name, (item, path) => expectString(item, path, line)),
    object(name, read) {
      const inner = fieldReader(get(name), line, `${prefix}${name}.`);
      const result = read(inner);
      inner.end();
      return result;
    },
    list(name, readItem) {
      const result = get(name);
      if (!Array.isArray(result)) throw invalid(name, 'an array');
      return result.map((item, index) => readItem(item, `${prefix}${name}[${index}]`));
    },
    end() {
      const unknown = [...all.keys()].find((name) => !consumed.has(name));
      if (unknown === undefined) return;
      throw new ScheduleError('field', `unknown field ${prefix}${unknown}.`, line);
    },
  };
  return fields;
}

export function expectString(value: unknown, path: string, line: number): string {
  if (typeof value === 'string') return value;
  throw new ScheduleError('field', `${path} must be a string, ${describeValue(value)}.`, line);
}

function describeValue(value: unknown): string {
  if (value === undefined) return 'but is missing';
  const text = JSON.stringify(value);
  return `got ${text.length > 40 ? `${text.slice(0, 40)}…` : text}`;
}
