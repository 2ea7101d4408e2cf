import type { Json, Place } from '@synod/tla';
import type { LogItem, LogValue } from '../read/json-values.js';
import { type Line, rotatingLines } from '../read/split-lines.js';
import type { TraceSource } from '../read/stream.js';
import type { SkippedLines } from '../trace.js';
import type { Mapping } from './compile.js';
import { Absent } from './convert.js';
import type { ClockTally } from './logged-clocks.js';
import { forgetCounts, instanceCounts, keyOfLine } from './partition.js';
import { createRecordReader, withField } from './records.js';
import { buildEvent, type Groups, matchRule, type Rule } from './rule.js';
import { finishLog, LogTally } from './tally.js';
import type { TemplateContext } from './template.js';
import { UnreadableRecord } from './unreadable.js';

/** An application log, and the file name to show in diagnostics. */
export interface LogSource extends TraceSource {
  /** The number of events per process in earlier files of the same execution. Numbering continues from these counts. */
  readonly counts?: Map<string, number> | undefined;
  /**
   * Collects the titles of the rules that match. If this set is given, the caller warns about unused rules, once for all
   * files.
   */
  readonly usedRules?: Set<string> | undefined;
  /** The files that were rotated out before this one, oldest first. */
  readonly archives?: readonly TraceSource[] | undefined;
}

/** The event that a log line maps to, as JSON in the trace format. */
export interface MappedLine {
  readonly json: { readonly [field: string]: Json };
  readonly rule: Rule;
  readonly place: Place;
  /** With `partitionBy`, the key of the event's instance. */
  readonly key?: string | undefined;
}

/** A log converted to trace JSON. */
export interface MappedLog {
  readonly header: { readonly [field: string]: Json };
  /** The events, in one batch per input chunk, each available once its line is complete. Can be iterated only once. */
  readonly batches: AsyncIterable<Iterable<MappedLine>>;
  /** Warnings about skipped lines. Complete once all lines have been read. */
  readonly warnings: readonly string[];
  /** The skipped lines that may have been meant as events. Complete once all lines have been read. */
  readonly skippedLines: readonly SkippedLines[];
}

/**
 * Converts log lines to trace events. Each line is mapped by the first rule that matches it, or skipped.
 *
 * @param clocks collects the vector clocks of all lines
 * @throws InputError during iteration if a line lacks a field that its rule needs, or at the end if no line is an event
 */
export function mapLog(mapping: Mapping, source: LogSource, clocks?: ClockTally): MappedLog {
  const warnings: string[] = [];
  const skippedLines: SkippedLines[] = [];
  const counts = source.counts ?? new Map<string, number>();
  async function* batches(): AsyncGenerator<Iterable<MappedLine>> {
    const tallies: LogTally[] = [];
    try {
      for (const { file, chunks } of [...(source.archives ?? []), source]) {
        const tally = new LogTally(mapping, file);
        tallies.push(tally);
        yield* mapFile(mapping, { file: source.file, chunks }, counts, tally, clocks);
      }
      // A process that only relays messages has no events, but the clocks of the others refer to its lines.
      const mayLackEvents = source.part === true && clocks !== undefined && clocks.entries.size > 0;
      warnings.push(...finishLog(mapping, tallies, source.usedRules, mayLackEvents));
    } finally {
      // A reader that stops at a divergence still needs the corrupt lines, because one may have caused it.
      skippedLines.push(...tallies.flatMap((tally) => tally.skippedLines()));
    }
  }
  return { header: mapping.headerLine, batches: batches(), warnings, skippedLines };
}

/**
 * Converts one file of a log to trace events.
 *
 * @param source has the log's current name even for a rotated file, so that the record field `#file` is stable across
 * rotations
 */
async function* mapFile(
  mapping: Mapping,
  source: TraceSource,
  counts: Map<string, number>,
  tally: LogTally,
  clocks: ClockTally | undefined,
): AsyncGenerator<Iterable<MappedLine>> {
  const {
    layout = { format: undefined, decode: [], split: [] },
    takesArrays: arraysAreRecords,
    usesFileName,
  } = mapping;
  const records = createRecordReader(layout, arraysAreRecords);
  const splitter = rotatingLines(tally.file);
  function* mapped(lines: Iterable<Line>): Generator<MappedLine> {
    for (const line of lines) yield* events(records.line(line), line.text);
  }
  function* events(items: readonly LogItem[], text: string): Generator<MappedLine> {
    for (const item of items) {
      if (item.json === undefined) {
        tally.addUnreadable(isCorruptEvent(mapping.rules, item.record) ? { ...item, isCorrupt: true } : item);
        continue;
      }
      try {
        const line = mapRecord(item, text);
        if (line !== undefined) yield line;
      } catch (error) {
        if (!(error instanceof UnreadableRecord)) throw error;
        tally.addUnreadableRecord(item.place, error.message);
      }
    }
  }
  /** Counts the record last, because any step before that may throw `UnreadableRecord`. */
  function mapRecord(item: LogValue, text: string): MappedLine | undefined {
    const { json, place } = item;
    if (usesFileName === true) withField(json, '#file', source.file);
    const matched = firstMatchingRule(mapping.rules, item, tally);
    if (matched === undefined || matched.rule.ignore) {
      clocks?.addOtherLine(createContext(mapping, json, matched?.groups ?? new Map()), place);
      tally.add(item, text, matched?.rule);
      return undefined;
    }
    const { rule, groups } = matched;
    const context = createContext(mapping, json, groups);
    const key = keyOfLine(rule, context);
    const event = buildEvent(rule, context, { file: mapping.file, place });
    clocks?.addEvent(event, place);
    tally.add(item, text, rule);
    const numbered = rule.counted ? withSeq(event, instanceCounts(counts, key)) : event;
    if (key !== undefined && rule.final === true && mapping.header.order === 'total')
      forgetCounts(counts, key);
    return { json: numbered, rule, place, key };
  }
  for await (const chunk of source.chunks) yield mapped(splitter.push(chunk));
  yield mapped(splitter.end());
  yield events(records.end(), '');
}

/**
 * Whether a record with an undecodable field matches a rule by its other fields, and so is a corrupt event.
 */
function isCorruptEvent(rules: readonly Rule[], record: Json | undefined): boolean {
  if (record === undefined) return false;
  const rule = rules.find((candidate) => matchRule(candidate, record).type === 'match');
  return rule !== undefined && !rule.ignore && rule.conditions.length > 0;
}

function firstMatchingRule(
  rules: readonly Rule[],
  { json, place }: LogValue,
  tally: LogTally,
): { readonly rule: Rule; readonly groups: Groups } | undefined {
  for (const rule of rules) {
    const match = matchRule(rule, json);
    if (match.type === 'match') return { rule, groups: match.groups };
    if (match.tooLong) tally.addTooLong(place);
  }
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
