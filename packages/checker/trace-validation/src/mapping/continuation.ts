// The `continuation` field of a mapping, for records that span several lines, such as a message with a stack trace.
import type { LogItem } from '../read/json-values.js';
import { maxLineBytes } from '../read/split-lines.js';
import { withoutColours } from './characters.js';
import type { Fail } from './errors.js';
import type { MappingFile } from './file.js';
import { withField } from './path.js';
import { type Regex, readRegex } from './regex.js';
import { stored, Unreadable } from './unreadable.js';

export interface Continuation {
  /** Matches the lines that belong to the record before them. */
  readonly pattern: Regex;
  /** Whether the mapping reads their text. Only then must a record wait for the start of the next. */
  readonly isRead: boolean;
}

export function readContinuation(mapping: MappingFile, fail: Fail): Continuation | undefined {
  if (mapping.continuation === undefined) return undefined;
  if (mapping.format === 'otlp')
    return fail('continuation', 'an OTLP record never spans lines; remove this field.');
  if (JSON.stringify(mapping.decode ?? {}).includes('#continuation'))
    return fail('decode', '#continuation cannot be decoded; use "match" to read it.');
  const pattern = readRegex(mapping.continuation);
  if (typeof pattern === 'string') return fail('continuation', `invalid regular expression: ${pattern}.`);
  return { pattern, isRead: JSON.stringify(mapping).includes('#continuation') };
}

function plainText(line: string): string {
  return withoutColours(line).replace(/\r?\n?$/, '');
}

/** Attaches continuation lines to the preceding record, as its field `#continuation`. */
export class ContinuationJoiner<T extends LogItem> {
  count = 0;
  readonly #options: Continuation;
  #last: T | undefined;
  #continued: T | undefined;
  #text = '';

  constructor(options: Continuation) {
    this.#options = options;
  }

  /**
   * Returns whether the line continues a record.
   *
   * @param unreleased the records since the last call of `release`
   */
  continues(line: string, unreleased: readonly T[]): boolean {
    const match = this.#options.pattern.exec(plainText(line));
    return (
      (unreleased.at(-1) ?? this.#last) !== undefined && match !== null && !(match instanceof Unreadable)
    );
  }

  /** Adds a line to the record that it continues. */
  attach(line: string, unreleased: readonly T[]): void {
    const record = unreleased.at(-1) ?? this.#last;
    this.count += 1;
    if (!this.#options.isRead || record?.json === undefined) return;
    const text = plainText(line);
    if (record !== this.#continued) this.#text = text;
    else if (this.#text.length <= maxLineBytes) this.#text += `\n${text}`;
    this.#continued = record;
    const value = this.#text.length > maxLineBytes ? new Unreadable('the record is too long') : this.#text;
    withField(record.json, '#continuation', stored(value));
  }

  /** Takes new records, and returns those that can be mapped now. */
  release(records: readonly T[], isEndOfLog: boolean): readonly T[] {
    const all = this.#last === undefined ? records : [this.#last, ...records];
    this.#last = all.at(-1);
    if (!this.#options.isRead) return records;
    return isEndOfLog ? all : all.slice(0, -1);
  }
}
