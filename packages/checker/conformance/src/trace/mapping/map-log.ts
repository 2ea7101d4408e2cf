import { InputError, type Json, type Place } from '@synod/tla';
import { printable, shown } from '../read/event-object.js';
import { type Line, rotatingLines } from '../read/lines.js';
import { type Found, LogValues, type OtherLine } from '../read/log-values.js';
import type { TraceSource } from '../read/stream-trace.js';
import type { LeftOut } from '../trace.js';
import { Absent } from './convert-value.js';
import { fieldNames, longestText, oneLine } from './path.js';
import type { Mapping } from './read-mapping.js';
import { eventOf, type Groups, matchRule, type Rule, whyNot } from './rule.js';
import type { Filling } from './template.js';

/** A log, and what it is called in messages. */
export interface LogSource extends TraceSource {
  /** How many events of each process were counted in files read before, of one execution: this goes on with them. */
  readonly counts?: Map<string, number> | undefined;
}

/** An event that a line of a log is, as JSON of the trace format. */
export interface MappedLine {
  readonly json: { readonly [field: string]: Json };
  readonly rule: Rule;
  readonly place: Place;
}

/** A log as a trace in JSON. */
export interface MappedLog {
  readonly header: { readonly [field: string]: Json };
  /** The events, each as soon as its line has ended, by the pieces of the file; to be gone through once. */
  readonly pieces: AsyncIterable<Iterable<MappedLine>>;
  /** The skipped lines. Complete when all lines have been read. */
  readonly warnings: readonly string[];
  /** Which lines were, where they may have been meant as events; known then too. */
  readonly leftOut: readonly LeftOut[];
}

/**
 * Makes the lines of a log into those of a trace: each is the event of the first rule that fits it, or none.
 *
 * @throws InputError, while the lines are gone through, for a line that lacks what its rule takes; at the end, if
 *   no line is an event
 */
export function mapLog(mapping: Mapping, source: LogSource): MappedLog {
  const warnings: string[] = [];
  const leftOut: LeftOut[] = [];
  const pieces = mapPieces(mapping, source, (passed) => {
    warnings.push(...passed.warnings);
    leftOut.push(...passed.leftOut);
  });
  return { header: mapping.headerLine, pieces, warnings, leftOut };
}

/** @param pass hears at the end what was passed over */
async function* mapPieces(
  mapping: Mapping,
  source: LogSource,
  pass: (passed: ReturnType<LogTally['finish']>) => void,
): AsyncGenerator<Iterable<MappedLine>> {
  const { file } = source;
  const counts = source.counts ?? new Map<string, number>();
  const tally = logTally(mapping, file);
  const values = new LogValues({ spread: !mapping.takesArrays });
  const splitter = rotatingLines(file);
  function* mapped(lines: Iterable<Line>): Generator<MappedLine> {
    for (const line of lines) yield* events(values.line(line));
  }
  function* events(found: readonly Found[]): Generator<MappedLine> {
    for (const one of found) {
      if (one.json === undefined) {
        leaveOut(one, mapping, tally);
        continue;
      }
      const { json, place } = one;
      const fitting = firstFitting(mapping.rules, json, place, tally);
      if (fitting === undefined || fitting.rule.ignore) continue;
      const { rule, groups } = fitting;
      const event = eventOf(rule, fillingOf(mapping, json, groups), { file: mapping.file, place });
      yield { json: rule.counted ? counted(event, counts) : event, rule, place };
    }
  }
  let passed: ReturnType<LogTally['finish']> | undefined;
  try {
    for await (const chunk of source.chunks) yield mapped(splitter.push(chunk));
    yield mapped(splitter.end());
    yield events(values.end());
    passed = tally.finish();
  } finally {
    // A reader that stops at a divergence must still learn of a damaged line that may have caused it.
    pass(passed ?? { warnings: [], leftOut: tally.leftOut() });
  }
}

/** A line that is not JSON. Only the end of a file may be cut: its writer was stopped. */
function leaveOut(line: OtherLine, { otherLines, file }: Mapping, tally: LogTally): void {
  if (otherLines === 'refuse' && !line.cut) {
    const why = line.cause === undefined ? '' : ` (${line.cause})`;
    const message = `this line is not JSON${why}, and "otherLines" of ${file} refuses such: take it out of the log, or that out of the mapping.`;
    throw new InputError('json', message, line.place);
  }
  // A damaged line that was meant as an event must not be ignored.
  if (otherLines === 'ignore' && !line.damaged) tally.ignored();
  else tally.other(line);
}

function firstFitting(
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

function fillingOf({ names, file: _ }: Mapping, line: Json, groups: Groups): Filling {
  const filling: Filling = {
    line,
    element: line,
    name(name) {
      const template = names.get(name);
      if (template !== undefined) return template(filling);
      return groups.get(name) ?? new Absent(`the group ${name} has found nothing`);
    },
  };
  return filling;
}

/** The event with the number of those before it of its process. */
function counted(
  event: { readonly [field: string]: Json },
  counts: Map<string, number>,
): { readonly [field: string]: Json } {
  const { process = '' } = event;
  const name = typeof process === 'string' ? process : '';
  const seq = counts.get(name) ?? 0;
  counts.set(name, seq + 1);
  return { ...event, seq };
}

type LogTally = ReturnType<typeof logTally>;

/** Some lines: how many, and the first of them. */
interface Some {
  readonly reason: string;
  count: number;
  readonly lines: number[];
  damaged?: number;
}

/** So many lines are named. */
const mostNamed = 5;

/** Counts what a mapping makes of the lines of a log. */
function logTally(mapping: Mapping, file: string) {
  const others: Some = { reason: 'not JSON', count: 0, lines: [] };
  const unmatched: Some = { reason: `no rule of ${mapping.file} fits`, count: 0, lines: [] };
  const long: Some = { reason: 'taken to match no regular expression', count: 0, lines: [] };
  let ignored = 0;
  /** The first line that is not JSON, or the first of which it is known why. */
  let odd: OtherLine | undefined;
  const used = new Set<Rule>();
  let example: Json | undefined;
  const leftOut = (): readonly LeftOut[] =>
    [others, unmatched, long].filter(({ count }) => count > 0).map((some) => ({ file, ...some }));
  return {
    leftOut,
    /** A line that is not JSON. */
    other(line: OtherLine): void {
      add(others, line.place);
      if (line.damaged && line.place.line !== undefined) others.damaged ??= line.place.line;
      if (odd === undefined || (odd.cause === undefined && line.cause !== undefined)) odd = line;
    },
    /** Such a line, where the mapping says that it means nothing. */
    ignored(): void {
      ignored += 1;
    },
    /** A line that no rule fits. */
    unmatched(json: Json, place: Place): void {
      add(unmatched, place);
      example ??= json;
    },
    /** A line with a text on which no regular expression is run. */
    tooLong: (place: Place): void => add(long, place),
    fits(rule: Rule, json: Json): void {
      if (rule.ignore) example ??= json;
      used.add(rule);
    },
    /**
     * All that was passed over, in sentences for a person, and the lines that may have been meant as events.
     *
     * @throws InputError if no line is an event
     */
    finish(): { readonly warnings: readonly string[]; readonly leftOut: readonly LeftOut[] } {
      const events = mapping.rules.filter((rule) => !rule.ignore);
      if (used.size + unmatched.count + others.count + ignored === 0) {
        throw new InputError('empty', 'the file is empty: expected is a log of JSON lines.', { file });
      }
      if (!events.some((rule) => used.has(rule))) {
        throw new InputError('mapping-fits-nothing', oneLine(nothing(mapping, file, example)), {
          file: mapping.file,
        });
      }
      const idle = events.filter((rule) => !used.has(rule)).map(({ title }) => title);
      const warnings = [
        others.count > 0 &&
          `${file}: ${linesText(others)} not JSON and left out${odd === undefined ? '' : oddText(odd, others.count)}`,
        unmatched.count > 0 &&
          `${file}: ${linesText(unmatched)} left out, as no rule of ${mapping.file} fits: end it with {"ignore": true} if that is meant`,
        long.count > 0 &&
          `${file}: ${linesText(long)} taken to match no regular expression, since a text in it has more than ${longestText} characters`,
        idle.length > 0 && `${file}: no line fits ${idle.join(', ')} of ${mapping.file}`,
      ].filter((warning) => warning !== false);
      return { warnings, leftOut: leftOut() };
    },
  };
}

/** Why no line is an event: what the first one has, and what the first rule asks for. */
function nothing({ rules }: Mapping, file: string, example: Json | undefined): string {
  if (example === undefined) return `no line of ${file} is an event by this mapping: none is JSON.`;
  const has =
    typeof example === 'object' && example !== null ? `has ${fieldNames(example)}` : `is ${shown(example)}`;
  const rule = rules.find(({ ignore }) => !ignore);
  const match = rule && matchRule(rule, example);
  const why =
    rule && match?.type === 'not'
      ? whyNot(rule, match.condition, example)
      : 'a rule that ignores it stands before all others';
  return `no line of ${file} is an event by this mapping: its first line ${has}; ${why}. Check the paths and values of "when".`;
}

function add(to: Some, { line }: Place): void {
  to.count += 1;
  if (to.lines.length < mostNamed && line !== undefined) to.lines.push(line);
}

/** `7 lines (17, 18, 20, 21, 30, …) were`. */
function linesText({ count, lines: named }: Some): string {
  if (count === 1) return `line ${named[0]} was`;
  return `${count} lines (${named.join(', ')}${count > named.length ? ', …' : ''}) were`;
}

/** `; line 17: panic: oh`: why it is not JSON, or else how it begins. The only one is not named again. */
function oddText({ place, cause, text, cut }: OtherLine, count: number): string {
  const reason = cut ? 'it was cut while it was written' : (cause ?? printable(text.trim()));
  return `${count === 1 ? '' : `; line ${place.line}`}: ${reason}`;
}
