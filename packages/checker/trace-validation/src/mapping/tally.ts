import { InputError, type Json, type Place } from '@synod/tla';
import { describeValue, printable } from '../read/field-errors.js';
import type { LogValue, NonJsonLine } from '../read/json-values.js';
import type { SkippedLines } from '../trace.js';
import type { Mapping } from './compile.js';
import { oneLine } from './errors.js';
import { decodeAdvice, formatAdvice, hasTextAroundJson, isStructured, otlpBatch } from './format-advice.js';
import { fieldNames, undecodedAdvice } from './path.js';
import { maxRegexInputLength } from './regex.js';
import { describeNonMatch, matchRule, type Rule } from './rule.js';

/** A group of skipped lines: their count, and the first few line numbers. */
interface LineGroup {
  readonly reason: string;
  count: number;
  readonly lines: number[];
  /** The line number of the first line that looks corrupt. */
  damaged?: number;
}

/** The maximum number of line numbers listed per group. */
const maxListedLines = 5;

/** Tracks which lines of one log file a mapping (the rules that turn log lines into trace events) matched or skipped. */
export class LogTally {
  readonly file: string;
  readonly usedRules: Set<Rule> = new Set();
  /** The first record that produced no event, and the text of its line. */
  firstUnmapped: { readonly json: Json; readonly text: string } | undefined;
  /** The most informative line that could not be read. */
  unreadable: NonJsonLine | undefined;
  readonly #mapping: Mapping;
  readonly #unreadableLines: LineGroup;
  readonly #unmatched: LineGroup;
  readonly #tooLongLines = group('too long for regular expressions');
  readonly #batches = group('OTLP batch that is not split');
  readonly #unreadableRecords = group('unreadable');
  #batchPath = '';
  /** Why the first unreadable record cannot be read. */
  firstUnreadableRecord: string | undefined;
  /** The unreadable line that the warning quotes. Unlike `unreadable`, it is never an ignored line. */
  #warningExample: NonJsonLine | undefined;

  constructor(mapping: Mapping, file: string) {
    this.file = file;
    this.#mapping = mapping;
    this.#unreadableLines = group(`not ${formatName(mapping)}`);
    this.#unmatched = group(`no matching rule in ${mapping.file}`);
  }

  /**
   * Records a line that cannot be read. A truncated last line is tolerated, because its writer may have been stopped.
   *
   * @throws InputError if the mapping rejects such lines
   */
  addUnreadable(line: NonJsonLine): void {
    const { otherLines, file } = this.#mapping;
    if (otherLines === 'refuse' && !line.isTruncated) {
      const reason = line.cause === undefined ? '' : ` (${line.cause})`;
      const message = `this line is ${this.#unreadableLines.reason}${reason}, and ${file} sets "otherLines" to "refuse". Remove the line from the log, or change that setting${structureAdvice(line)}.`;
      throw new InputError('json', message, line.place);
    }
    this.unreadable = betterExample(this.unreadable, line);
    // A corrupt line that was meant as an event must not be ignored.
    if (otherLines === 'ignore' && !line.isCorrupt) return;
    addLine(this.#unreadableLines, line.place);
    if (line.isCorrupt && line.place.line !== undefined) this.#unreadableLines.damaged ??= line.place.line;
    this.#warningExample = betterExample(this.#warningExample, line);
  }

  /**
   * Counts a record that may be an event, but cannot be read.
   *
   * @throws InputError if the mapping rejects such lines
   */
  addUnreadableRecord(place: Place, reason: string): void {
    const { otherLines, file } = this.#mapping;
    if (otherLines === 'refuse') {
      const message = `this record is unreadable, and ${file} sets "otherLines" to "refuse": ${reason}.`;
      throw new InputError('mapped-line', oneLine(message), place);
    }
    addDamagedLine(this.#unreadableRecords, place);
    this.firstUnreadableRecord ??= oneLine(reason);
  }

  /** Counts a record and its matching rule, if any. */
  add({ json, place }: LogValue, text: string, rule: Rule | undefined): void {
    if (rule === undefined) addLine(this.#unmatched, place);
    else this.usedRules.add(rule);
    if (rule?.ignore !== false) this.firstUnmapped ??= { json, text };
    // A rule produces one event at most, so the other records of a batch would go unchecked.
    const batch = otlpBatch(json);
    if (batch === undefined || batch.size < 2) return;
    addLine(this.#batches, place);
    this.#batchPath = batch.path;
  }

  /** Records a line with a string that is too long for regular expressions. */
  addTooLong(place: Place): void {
    addLine(this.#tooLongLines, place);
  }

  /** The skipped lines that may have been meant as events. */
  skippedLines(): readonly SkippedLines[] {
    return [
      this.#unreadableLines,
      this.#unreadableRecords,
      this.#unmatched,
      this.#tooLongLines,
      this.#batches,
    ]
      .filter(({ count }) => count > 0)
      .map((lines) => ({ file: this.file, ...lines }));
  }

  warnings(): readonly string[] {
    const example =
      this.#warningExample === undefined
        ? ''
        : describeUnreadable(this.#warningExample, this.#unreadableLines.count);
    const texts: readonly (readonly [LineGroup, string])[] = [
      [this.#unreadableLines, `skipped (${this.#unreadableLines.reason})${example}`],
      [this.#unreadableRecords, `skipped (unreadable): ${this.firstUnreadableRecord}`],
      [
        this.#unmatched,
        `skipped (${this.#unmatched.reason}); if this is intended, add a final rule {"ignore": true}`,
      ],
      [
        this.#tooLongLines,
        `treated as not matching any regular expression, because of a string longer than ${maxRegexInputLength} characters`,
      ],
      [
        this.#batches,
        `not read in full (an OTLP batch of several records); set "split": "${this.#batchPath}" in the mapping`,
      ],
    ];
    return texts
      .filter(([{ count }]) => count > 0)
      .map(([lines, text]) => `${this.file}: ${linesText(lines)} ${text}`);
  }
}

/**
 * Returns the warnings for a log that has been read to its end.
 *
 * @param tallies one for each file of the log; the last is the current file
 * @param usedRules if given, collects the titles of the rules that matched, and suppresses the warning about unused
 * rules
 * @throws InputError if no line is an event
 */
export function finishLog(
  mapping: Mapping,
  tallies: readonly LogTally[],
  usedRules?: Set<string>,
  mayLackEvents = false,
): readonly string[] {
  const { file } = tallies.at(-1) as LogTally;
  const rules = mapping.rules.filter((rule) => !rule.ignore);
  const unused = rules.filter((rule) => !tallies.some((tally) => tally.usedRules.has(rule)));
  if (unused.length === rules.length && !mayLackEvents) {
    const damaged = tallies.find(({ firstUnreadableRecord }) => firstUnreadableRecord !== undefined);
    if (damaged !== undefined) {
      const message = `no event could be read: ${damaged.warnings().join('; ')}.`;
      throw new InputError('mapped-line', message, { file: damaged.file });
    }
    const first = tallies.find(
      ({ firstUnmapped, unreadable }) => (firstUnmapped ?? unreadable) !== undefined,
    );
    if (first === undefined) {
      const expected = mapping.layout?.format === undefined ? 'JSON lines' : 'events';
      throw new InputError('empty', `the file is empty; expected a log of ${expected}.`, { file });
    }
    const message = `the mapping produces no events from ${first.file}: ${noEventsReason(mapping, first)}.`;
    throw new InputError('mapping-fits-nothing', oneLine(message), { file: mapping.file });
  }
  const warnings = tallies.flatMap((tally) => tally.warnings());
  for (const rule of rules) if (!unused.includes(rule)) usedRules?.add(rule.title);
  if (unused.length === 0 || usedRules !== undefined) return warnings;
  return [
    ...warnings,
    `${file}: no line matches ${unused.map(({ title }) => title).join(', ')} of ${mapping.file}`,
  ];
}

/** Explains why no line is an event, by comparing the first line with the first rule. */
function noEventsReason(mapping: Mapping, { firstUnmapped, unreadable }: LogTally): string {
  if (firstUnmapped === undefined) return unreadableReason(mapping, unreadable as NonJsonLine);
  const { json, text } = firstUnmapped;
  const description =
    typeof json === 'object' && json !== null ? `has ${fieldNames(json)}` : `is ${describeValue(json)}`;
  const rule = mapping.rules.find(({ ignore }) => !ignore);
  const match = rule && matchRule(rule, json);
  const failed = match?.type === 'mismatch' ? match.condition : undefined;
  const reason =
    rule && failed ? describeNonMatch(rule, failed, json) : 'an earlier "ignore" rule matches it';
  const batch = otlpBatch(json);
  const dropsText = mapping.layout?.format === undefined && hasTextAroundJson(text);
  const hint = dropsText ? `The line ${formatAdvice(text)}` : nestedAdvice(json);
  const advice =
    (failed && undecodedAdvice(json, failed.path)) ??
    (batch && `The line looks like an OTLP batch; set "split": "${batch.path}" in the mapping`) ??
    `Check the paths and values in "when"${hint === undefined ? '' : `. ${hint}`}`;
  return `its first line ${description}; ${reason}. ${advice}`;
}

/** Returns advice on how to decode the first string field that contains structured data. */
function nestedAdvice(json: Json): string | undefined {
  const strings = Object.entries(json ?? {}).filter(
    ([name, value]) => /^\w+$/.test(name) && typeof value === 'string',
  );
  return strings.map(([name, value]) => decodeAdvice(`$.${name}`, value as string)).find(Boolean);
}

function unreadableReason(mapping: Mapping, line: NonJsonLine): string {
  const { text, field, cause, place } = line;
  if (field !== undefined)
    return `${cause} in line ${place.line}: ${decodeAdvice(field, text) ?? printable(text)}`;
  const isDefault = mapping.layout?.format === undefined;
  const detail =
    isStructured(text) || (isDefault && !line.isCorrupt)
      ? ` ${formatAdvice(text)}`
      : `: ${cause ?? printable(text.trim())}`;
  return `no line is ${formatName(mapping)}. Line ${place.line}${detail}`;
}

function formatName({ layout }: Mapping): string {
  return layout?.format?.name ?? 'JSON';
}

/** Prefers the first line that has a known cause or a known format. */
function betterExample(current: NonJsonLine | undefined, line: NonJsonLine): NonJsonLine {
  return current === undefined || (!isInformative(current) && isInformative(line)) ? line : current;
}

function isInformative({ cause, text }: NonJsonLine): boolean {
  return cause !== undefined || isStructured(text);
}

function structureAdvice({ text, field }: NonJsonLine): string {
  if (!isStructured(text)) return '';
  return field === undefined ? `. It ${formatAdvice(text)}` : `. ${decodeAdvice(field, text)}`;
}

function group(reason: string): LineGroup {
  return { reason, count: 0, lines: [] };
}

function addLine(lineGroup: LineGroup, { line }: Place): void {
  lineGroup.count += 1;
  if (lineGroup.lines.length < maxListedLines && line !== undefined) lineGroup.lines.push(line);
}

function addDamagedLine(lineGroup: LineGroup, place: Place): void {
  addLine(lineGroup, place);
  lineGroup.damaged ??= place.line ?? 0;
}

/** The start of a warning, such as `7 lines (17, 18, 20, 21, 30, …) were`. */
function linesText({ count, lines: listed }: LineGroup): string {
  if (count === 1) return `line ${listed[0]} was`;
  return `${count} lines (${listed.join(', ')}${count > listed.length ? ', …' : ''}) were`;
}

/**
 * Describes an unreadable line by its cause or its first characters, as in `; line 17: panic: oh`. Omits the line
 * number if no other line is unreadable.
 */
function describeUnreadable(line: NonJsonLine, count: number): string {
  const { place, cause, text, isTruncated } = line;
  const reason = isTruncated ? 'truncated by an incomplete write' : (cause ?? printable(text.trim()));
  return `${count === 1 ? '' : `; line ${place.line}`}: ${reason}${structureAdvice(line)}`;
}
