import { InputError, type Json, type Place } from '@synod/tla';
import type { LogValue, NonJsonLine } from '../read/json-values.js';
import { SilentLogError } from '../read/silent-log.js';
import { type RecordCounts, unusedWarnings } from '../report/record-counts.js';
import type { SkippedLines } from '../trace.js';
import type { Mapping } from './compile.js';
import { oneLine } from './errors.js';
import { decodeAdvice, formatAdvice, hasTextAroundJson, isStructured, otlpBatch } from './format-advice.js';
import { describeContents, undecodedAdvice } from './path.js';
import { describeNonMatch, matchRule, type Rule } from './rule.js';

/** The lines of one file that were skipped for one reason. It grows while the file is read. */
interface LineGroup extends SkippedLines {
  count: number;
  readonly lines: number[];
  damaged?: number;
}

/** The maximum number of line numbers listed per group. */
const maxListedLines = 5;

/** The maximum number of groups per file. Reasons quote the log, so their number is not bounded otherwise. */
const maxGroups = 12;

const continuationAdvice = String.raw`. If indented lines belong to the record before them, set "continuation": "^\\s" in the mapping`;

/** What a mapping made of a log so far, over all of its files. Each record is counted exactly once. */
export class LogTotals {
  readonly counts: Record<'events' | 'ignored' | 'skipped' | 'unreadable' | 'gaps', number> = {
    events: 0,
    ignored: 0,
    skipped: 0,
    unreadable: 0,
    gaps: 0,
  };
  readonly usedRules: Set<Rule> = new Set();
  readonly usedPaths: Set<string> = new Set();
  /** The skipped lines that may have been meant as events. */
  readonly skippedLines: SkippedLines[] = [];

  summary({ rules, optionalPaths = [], refusesUnused }: Mapping, continuations: number): RecordCounts {
    return {
      total: Object.values(this.counts).reduce((sum, count) => sum + count),
      ...this.counts,
      continuations,
      unusedRules: rules
        .filter((rule) => !rule.ignore && !this.usedRules.has(rule))
        .map(({ title }) => title),
      unusedPaths: optionalPaths.filter((path) => !this.usedPaths.has(path)),
      ...(refusesUnused === true && { refusesUnused }),
    };
  }
}

/** Tracks which lines of one log file a mapping (the rules that turn log lines into trace events) matched or skipped. */
export class LogTally {
  readonly file: string;
  readonly totals: LogTotals;
  /** The first record that produced no event, and the text of its line. */
  firstUnmapped: { readonly json: Json; readonly text: string } | undefined;
  /** The most informative line that is not in the log's format. */
  otherLine: NonJsonLine | undefined;
  hasUnreadableRecords = false;
  readonly #mapping: Mapping;
  /** The skipped lines by reason, with the rest of their warning. */
  readonly #groups = new Map<string, { readonly lines: LineGroup; readonly warning: () => string }>();
  /** The line that the warning describes. Unlike `otherLine`, it is never an ignored line. */
  #warningExample: NonJsonLine | undefined;

  constructor(mapping: Mapping, file: string, totals: LogTotals) {
    this.file = file;
    this.totals = totals;
    this.#mapping = mapping;
  }

  /**
   * Counts a line that is not in the log's format. A truncated last line is tolerated, because its writer may have been
   * stopped.
   *
   * @throws InputError if the mapping rejects such lines
   */
  addOtherLine(line: NonJsonLine): void {
    const { otherLines, file } = this.#mapping;
    const reason = `not ${formatName(this.#mapping)}`;
    if (otherLines === 'refuse' && !line.isTruncated) {
      const cause = line.cause === undefined ? '' : ` (${line.cause})`;
      const message = `this line is ${reason}${cause}, and ${file} sets "otherLines" to "refuse". Remove the line from the log, or change that setting${structureAdvice(line)}.`;
      throw new InputError('json', message, line.place);
    }
    this.otherLine = betterExample(this.otherLine, line);
    // A corrupt line that was meant as an event must not be ignored.
    const kind = line.isCorrupt ? 'unreadable' : otherLines === 'ignore' ? 'ignored' : 'skipped';
    this.totals.counts[kind] += 1;
    if (kind === 'ignored') return;
    this.#warningExample = betterExample(this.#warningExample, line);
    const lines = this.#skip(
      line.place,
      reason,
      () => `skipped (${reason})${describeOtherLine(this.#warningExample as NonJsonLine, lines.count)}`,
    );
    if (line.isCorrupt) markDamaged(Object.assign(lines, { isCorrupt: true }), line.place);
  }

  /**
   * Counts a record that may be an event, but cannot be read.
   *
   * @throws InputError if the mapping rejects such lines
   */
  addUnreadableRecord(place: Place, cause: string): void {
    const { otherLines, file } = this.#mapping;
    if (otherLines === 'refuse') {
      const message = `this record is unreadable, and ${file} sets "otherLines" to "refuse": ${cause}.`;
      throw new InputError('mapped-line', oneLine(message), place);
    }
    this.hasUnreadableRecords = true;
    this.totals.counts.unreadable += 1;
    const reason = this.#boundedReason(`unreadable: ${oneLine(cause)}`, 'unreadable');
    markDamaged(
      this.#skip(place, reason, () => `skipped (${reason})`),
      place,
    );
  }

  /** Counts a record which reports that others were lost. */
  addGap(place: Place, loss: string): void {
    this.totals.counts.gaps += 1;
    const reason = this.#boundedReason(oneLine(loss), 'records are missing');
    const lines = this.#skip(place, reason, () => `a gap in the log: ${reason}`);
    markDamaged(Object.assign(lines, { isGap: true }), place);
  }

  /** Counts a record that is an event, is ignored or matches no rule. */
  add({ json, place }: LogValue, text: string, rule: Rule | undefined): void {
    if (rule?.ignore !== false) this.firstUnmapped ??= { json, text };
    const batch = otlpBatch(json);
    // A rule produces one event at most, so the other records of a batch would go unchecked.
    const isUnsplit = batch !== undefined && batch.size > 1;
    if (rule === undefined) {
      const reason = `no matching rule in ${this.#mapping.file}`;
      this.#skip(
        place,
        reason,
        () => `skipped (${reason}); if this is intended, add a final rule {"ignore": true}`,
      );
    } else this.totals.usedRules.add(rule);
    const kind = rule === undefined ? 'skipped' : rule.ignore ? 'ignored' : 'events';
    this.totals.counts[isUnsplit && kind === 'ignored' ? 'unreadable' : kind] += 1;
    if (!isUnsplit) return;
    const warning = `not read in full (an OTLP batch of several records); set "split": "${batch.path}" in the mapping`;
    markDamaged(
      this.#skip(place, 'OTLP batch that is not split', () => warning),
      place,
    );
  }

  warnings(): readonly string[] {
    return Array.from(
      this.#groups.values(),
      ({ lines, warning }) => `${this.file}: ${linesText(lines)} ${warning()}`,
    );
  }

  #boundedReason(reason: string, fallback: string): string {
    return this.#groups.size < maxGroups || this.#groups.has(reason) ? reason : fallback;
  }

  #skip({ line }: Place, reason: string, warning: () => string): LineGroup {
    const { lines } = this.#groups.getOrInsertComputed(reason, () => {
      const group: LineGroup = { file: this.file, reason, count: 0, lines: [] };
      this.totals.skippedLines.push(group);
      return { lines: group, warning };
    });
    lines.count += 1;
    if (lines.lines.length < maxListedLines && line !== undefined) lines.lines.push(line);
    return lines;
  }
}

function markDamaged(lines: LineGroup, { line = 0 }: Place): void {
  lines.damaged ??= line;
}

/**
 * Returns the warnings for a log that has been read to its end.
 *
 * @param tallies one for each file of the log; the last is the current file
 * @param usedRules if given, collects the titles of the rules that matched, and suppresses the warnings about unused
 * rules and paths
 * @throws InputError if no line is an event
 */
export function finishLog(
  mapping: Mapping,
  tallies: readonly LogTally[],
  usedRules?: Set<string>,
  mayLackEvents = false,
): readonly string[] {
  const { file, totals } = tallies.at(-1) as LogTally;
  const warnings = tallies.flatMap((tally) => tally.warnings());
  if (totals.counts.events === 0 && !mayLackEvents) {
    if (totals.counts.gaps > 0 || tallies.some((tally) => tally.hasUnreadableRecords))
      throw new InputError('mapped-line', `no event could be read. ${warnings.join('; ')}.`, { file });
    const first = tallies.find(({ firstUnmapped, otherLine }) => (firstUnmapped ?? otherLine) !== undefined);
    if (first === undefined) {
      const expected = mapping.layout?.format === undefined ? 'JSON lines' : 'events';
      throw new InputError('empty', `the file is empty; expected a log of ${expected}.`, { file });
    }
    const message = `the mapping produces no events from ${first.file}: ${noEventsReason(mapping, first)}.`;
    const error = new InputError('mapping-fits-nothing', oneLine(message), { file: mapping.file });
    const records = totals.summary(mapping, 0);
    if (records.ignored < records.total) throw error;
    throw new SilentLogError(error, { header: mapping.header, warnings, records });
  }
  for (const rule of totals.usedRules) if (!rule.ignore) usedRules?.add(rule.title);
  if (usedRules !== undefined) return warnings;
  const unused = unusedWarnings(totals.summary(mapping, 0));
  return [...warnings, ...unused.map((warning) => `${file}: ${warning} of ${mapping.file}`)];
}

/** Explains why no line is an event, by comparing the first line with the first rule. */
function noEventsReason(mapping: Mapping, { firstUnmapped, otherLine }: LogTally): string {
  if (firstUnmapped === undefined) return otherLineReason(mapping, otherLine as NonJsonLine);
  const { json, text } = firstUnmapped;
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
  return `its first line ${describeContents(json)}; ${reason}. ${advice}`;
}

/** Returns advice on how to decode the first string field that contains structured data. */
function nestedAdvice(json: Json): string | undefined {
  const strings = Object.entries(json ?? {}).filter(
    ([name, value]) => /^\w+$/.test(name) && typeof value === 'string',
  );
  return strings.map(([name, value]) => decodeAdvice(`$.${name}`, value as string)).find(Boolean);
}

function otherLineReason(mapping: Mapping, line: NonJsonLine): string {
  const { text, field, cause, place } = line;
  if (field !== undefined) return `${cause} in line ${place.line}${structureAdvice(line)}`;
  const isDefault = mapping.layout?.format === undefined;
  const detail =
    isStructured(text) || (isDefault && !line.isCorrupt)
      ? ` ${formatAdvice(text)}`
      : `: ${cause ?? 'it has another format'}`;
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

/** The start of a warning, such as `7 lines (17, 18, 20, 21, 30, …) were`. */
function linesText({ count, lines: listed }: LineGroup): string {
  if (count === 1) return `line ${listed[0]} was`;
  return `${count} lines (${listed.join(', ')}${count > listed.length ? ', …' : ''}) were`;
}

/** Says why a line is not in the format. It never quotes the line, which may hold secrets that the mapping does not read. */
function describeOtherLine(line: NonJsonLine, count: number): string {
  const { place, cause, text, isTruncated } = line;
  const reason = isTruncated ? 'truncated by an incomplete write' : cause;
  const advice = line.isCorrupt && /^\s/.test(text) ? continuationAdvice : structureAdvice(line);
  const details = reason === undefined ? advice : `: ${reason}${advice}`;
  return count === 1 || details === '' ? details : `; line ${place.line}${details}`;
}
