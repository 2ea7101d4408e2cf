import { InputError, type Json, type Place } from '@synod/tla';
import { describeValue, printable } from '../read/field-errors.js';
import { JsonValueScanner, type LogItem, type NonJsonLine } from '../read/json-values.js';
import { type Line, rotatingLines } from '../read/split-lines.js';
import type { TraceSource } from '../read/stream.js';
import type { LeftOut } from '../trace.js';
import type { Mapping } from './compile.js';
import { Absent } from './convert.js';
import { oneLine } from './errors.js';
import { fieldNames } from './path.js';
import { maxRegexInputLength } from './regex.js';
import { buildEvent, describeNonMatch, type Groups, matchRule, type Rule } from './rule.js';
import type { TemplateContext } from './template.js';

/** An application log and its name in messages. */
export interface LogSource extends TraceSource {
  /** The number of events per process in earlier files of the same execution. Numbering continues from these counts. */
  readonly counts?: Map<string, number> | undefined;
}

/** The event that a log line maps to, as JSON in the trace format. */
export interface MappedLine {
  readonly json: { readonly [field: string]: Json };
  readonly rule: Rule;
  readonly place: Place;
}

/** A log converted to trace JSON. */
export interface MappedLog {
  readonly header: { readonly [field: string]: Json };
  /** The events, in one batch per input chunk, each available once its line is complete. Can be iterated only once. */
  readonly batches: AsyncIterable<Iterable<MappedLine>>;
  /** Warnings about skipped lines. Complete once all lines have been read. */
  readonly warnings: readonly string[];
  /** The skipped lines that may have been meant as events. Also complete only at the end. */
  readonly leftOut: readonly LeftOut[];
}

/**
 * Converts log lines to trace events. Each line is mapped by the first rule that matches it, or skipped.
 *
 * @throws InputError during iteration if a line lacks a field that its rule needs, or at the end if no line is an event
 */
export function mapLog(mapping: Mapping, source: LogSource): MappedLog {
  const warnings: string[] = [];
  const leftOut: LeftOut[] = [];
  const batches = mapBatches(mapping, source, (skipped) => {
    warnings.push(...skipped.warnings);
    leftOut.push(...skipped.leftOut);
  });
  return { header: mapping.headerLine, batches, warnings, leftOut };
}

/** @param onSkipped called at the end with what was skipped */
async function* mapBatches(
  mapping: Mapping,
  source: LogSource,
  onSkipped: (skipped: ReturnType<LogTally['finish']>) => void,
): AsyncGenerator<Iterable<MappedLine>> {
  const { file } = source;
  const counts = source.counts ?? new Map<string, number>();
  const tally = createLogTally(mapping, file);
  const values = new JsonValueScanner({ spread: !mapping.takesArrays });
  const splitter = rotatingLines(file);
  function* mapped(lines: Iterable<Line>): Generator<MappedLine> {
    for (const line of lines) yield* events(values.line(line));
  }
  function* events(found: readonly LogItem[]): Generator<MappedLine> {
    for (const item of found) {
      if (item.json === undefined) {
        skipLine(item, mapping, tally);
        continue;
      }
      const { json, place } = item;
      const matched = firstMatchingRule(mapping.rules, json, place, tally);
      if (matched === undefined || matched.rule.ignore) continue;
      const { rule, groups } = matched;
      const event = buildEvent(rule, createContext(mapping, json, groups), { file: mapping.file, place });
      yield { json: rule.counted ? withSeq(event, counts) : event, rule, place };
    }
  }
  let skipped: ReturnType<LogTally['finish']> | undefined;
  try {
    for await (const chunk of source.chunks) yield mapped(splitter.push(chunk));
    yield mapped(splitter.end());
    yield events(values.end());
    skipped = tally.finish();
  } finally {
    // A reader that stops at a divergence must still learn of a corrupt line that may have caused it.
    onSkipped(skipped ?? { warnings: [], leftOut: tally.leftOut() });
  }
}

/** Handles a line that is not JSON. A truncated last line is tolerated, because its writer may have been stopped. */
function skipLine(line: NonJsonLine, { otherLines, file }: Mapping, tally: LogTally): void {
  if (otherLines === 'refuse' && !line.cut) {
    const reason = line.cause === undefined ? '' : ` (${line.cause})`;
    const message = `this line is not JSON${reason}, and ${file} sets "otherLines" to "refuse". Remove the line from the log, or change that setting.`;
    throw new InputError('json', message, line.place);
  }
  // A corrupt line that was meant as an event must not be ignored.
  if (otherLines === 'ignore' && !line.damaged) tally.ignored();
  else tally.other(line);
}

function firstMatchingRule(
  rules: readonly Rule[],
  json: Json,
  place: Place,
  tally: LogTally,
): { readonly rule: Rule; readonly groups: Groups } | undefined {
  for (const rule of rules) {
    const match = matchRule(rule, json);
    if (match.type === 'fits') {
      tally.fits(rule, json);
      return { rule, groups: match.groups };
    }
    if (match.tooLong) tally.tooLong(place);
  }
  tally.unmatched(json, place);
  return undefined;
}

function createContext({ names, file: _ }: Mapping, line: Json, groups: Groups): TemplateContext {
  const context: TemplateContext = {
    line,
    element: line,
    name(name) {
      const template = names.get(name);
      if (template !== undefined) return template(context);
      return groups.get(name) ?? new Absent(`the capture group ${name} did not match`);
    },
  };
  return context;
}

/** Sets an event's `seq` to the number of earlier events of its process. */
function withSeq(
  event: { readonly [field: string]: Json },
  counts: Map<string, number>,
): { readonly [field: string]: Json } {
  const { process = '' } = event;
  const name = typeof process === 'string' ? process : '';
  const seq = counts.get(name) ?? 0;
  counts.set(name, seq + 1);
  return { ...event, seq };
}

type LogTally = ReturnType<typeof createLogTally>;

/** A group of skipped lines: their count, and the numbers of the first few. */
interface LineGroup {
  readonly reason: string;
  count: number;
  readonly lines: number[];
  damaged?: number;
}

/** The maximum number of line numbers listed per group. */
const maxListedLines = 5;

/** Tracks how a mapping handled the lines of a log. */
function createLogTally(mapping: Mapping, file: string) {
  const others: LineGroup = { reason: 'not JSON', count: 0, lines: [] };
  const unmatched: LineGroup = { reason: `no matching rule in ${mapping.file}`, count: 0, lines: [] };
  const long: LineGroup = { reason: 'too long for regular expressions', count: 0, lines: [] };
  let ignored = 0;
  /** The example of a non-JSON line: the first with a known cause, or else the first. */
  let nonJsonExample: NonJsonLine | undefined;
  const used = new Set<Rule>();
  let example: Json | undefined;
  const leftOut = (): readonly LeftOut[] =>
    [others, unmatched, long].filter(({ count }) => count > 0).map((group) => ({ file, ...group }));
  return {
    leftOut,
    /** Records a line that is not JSON. */
    other(line: NonJsonLine): void {
      add(others, line.place);
      if (line.damaged && line.place.line !== undefined) others.damaged ??= line.place.line;
      if (nonJsonExample === undefined || (nonJsonExample.cause === undefined && line.cause !== undefined))
        nonJsonExample = line;
    },
    /** Records a non-JSON line that the mapping ignores. */
    ignored(): void {
      ignored += 1;
    },
    /** Records a line that no rule matches. */
    unmatched(json: Json, place: Place): void {
      add(unmatched, place);
      example ??= json;
    },
    /** Records a line with a string that is too long for regular expressions. */
    tooLong: (place: Place): void => add(long, place),
    fits(rule: Rule, json: Json): void {
      if (rule.ignore) example ??= json;
      used.add(rule);
    },
    /**
     * Returns the warnings, and the skipped lines that may have been meant as events.
     *
     * @throws InputError if no line is an event
     */
    finish(): { readonly warnings: readonly string[]; readonly leftOut: readonly LeftOut[] } {
      const events = mapping.rules.filter((rule) => !rule.ignore);
      if (used.size + unmatched.count + others.count + ignored === 0) {
        throw new InputError('empty', 'the file is empty; expected a log of JSON lines.', { file });
      }
      if (!events.some((rule) => used.has(rule))) {
        throw new InputError('mapping-fits-nothing', oneLine(noEventsMessage(mapping, file, example)), {
          file: mapping.file,
        });
      }
      const unusedRules = events.filter((rule) => !used.has(rule)).map(({ title }) => title);
      const warnings = [
        others.count > 0 &&
          `${file}: ${linesText(others)} skipped (not JSON)${nonJsonExample === undefined ? '' : describeNonJson(nonJsonExample, others.count)}`,
        unmatched.count > 0 &&
          `${file}: ${linesText(unmatched)} skipped (no matching rule in ${mapping.file}); if this is intended, add a final rule {"ignore": true}`,
        long.count > 0 &&
          `${file}: ${linesText(long)} treated as not matching any regular expression, because of a string longer than ${maxRegexInputLength} characters`,
        unusedRules.length > 0 && `${file}: no line matches ${unusedRules.join(', ')} of ${mapping.file}`,
      ].filter((warning) => warning !== false);
      return { warnings, leftOut: leftOut() };
    },
  };
}

/** Explains why no line is an event, by comparing the first line with the first rule. */
function noEventsMessage({ rules }: Mapping, file: string, example: Json | undefined): string {
  if (example === undefined) return `the mapping produces no events from ${file}: no line is JSON.`;
  const has =
    typeof example === 'object' && example !== null
      ? `has ${fieldNames(example)}`
      : `is ${describeValue(example)}`;
  const rule = rules.find(({ ignore }) => !ignore);
  const match = rule && matchRule(rule, example);
  const reason =
    rule && match?.type === 'not'
      ? describeNonMatch(rule, match.condition, example)
      : 'an earlier "ignore" rule matches it';
  return `the mapping produces no events from ${file}: its first line ${has}; ${reason}. Check the paths and values in "when".`;
}

function add(to: LineGroup, { line }: Place): void {
  to.count += 1;
  if (to.lines.length < maxListedLines && line !== undefined) to.lines.push(line);
}

/** `7 lines (17, 18, 20, 21, 30, …) were`. */
function linesText({ count, lines: named }: LineGroup): string {
  if (count === 1) return `line ${named[0]} was`;
  return `${count} lines (${named.join(', ')}${count > named.length ? ', …' : ''}) were`;
}

/** `; line 17: panic: oh`: why the line is not JSON, or else its start. A single line's number is not repeated. */
function describeNonJson({ place, cause, text, cut }: NonJsonLine, count: number): string {
  const reason = cut ? 'truncated by an incomplete write' : (cause ?? printable(text.trim()));
  return `${count === 1 ? '' : `; line ${place.line}`}: ${reason}`;
}
