import { type Chunks, InputError, type Json, type Place } from '@synod/tla';
import type { LogValue, NonJsonLine } from '../read/json-values.js';
import { type Line, rotatingLines } from '../read/split-lines.js';
import type { TraceSource } from '../read/stream.js';
import { noteDropped } from '../report/dropped-values.js';
import type { RecordCounts } from '../report/record-counts.js';
import type { SkippedLines } from '../trace.js';
import type { Mapping } from './compile.js';
import { Absent } from './convert.js';
import { ignoresNotice } from './journald.js';
import type { ClockTally } from './logged-clocks.js';
import type { TimeTally } from './logged-times.js';
import { assertNoNestedEvent } from './nested-events.js';
import { scopeOf } from './otlp.js';
import { forgetCounts, instanceCounts, keyOfLine } from './partition.js';
import { withField } from './path.js';
import { type LogRecord, RecordReader } from './records.js';
import { buildEvent, firstMatchingRule, type Groups, matchRule, type Rule } from './rule.js';
import { finishLog, LogTally, LogTotals } from './tally.js';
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
  readonly scope?: string | undefined;
}

/** A log converted to trace JSON. */
export interface MappedLog {
  readonly header: { readonly [field: string]: Json };
  /** The events, in one batch per input chunk, each available once its line is complete. Can be iterated only once. */
  readonly batches: AsyncIterable<Iterable<MappedLine>>;
  /** Warnings about skipped lines. Complete once all lines have been read. */
  readonly warnings: readonly string[];
  /** The skipped lines that may have been meant as events. The array grows as lines are read. */
  readonly skippedLines: readonly SkippedLines[];
  /** The dropped values of the events so far, if the recorder wrote the log. */
  readonly dropped: ReadonlyMap<string, Place>;
  /** What became of the records that have been read so far. */
  records(): RecordCounts;
}

/**
 * Converts log lines to trace events. Each line is mapped by the first rule that matches it, or skipped.
 *
 * @param clocks collects the vector clocks of all lines
 * @param times collects the timestamps of the lines that are not events
 * @throws InputError during iteration if a line lacks a field that its rule needs, or at the end if no line is an event
 */
export function mapLog(
  mapping: Mapping,
  source: LogSource,
  clocks?: ClockTally,
  times?: TimeTally,
): MappedLog {
  const warnings: string[] = [];
  const { layout = { format: undefined, decode: [], split: [] }, takesArrays: arraysAreRecords } = mapping;
  const reader = new RecordReader(layout, arraysAreRecords, mapping.rules);
  const totals = new LogTotals();
  const dropped = new Map<string, Place>();
  const files = [...(source.archives ?? []), source];
  const tallies = files.map(({ file }) => new LogTally(mapping, file, totals));
  const log = {
    mapping,
    file: source.file,
    counts: source.counts ?? new Map<string, number>(),
    clocks,
    times,
  };
  function* events(records: readonly LogRecord[], text: string): Generator<MappedLine> {
    for (const record of records) {
      let tally = tallies.findLast(({ file }) => file === record.place.file);
      if (tally === undefined) {
        // A followed log has continued under another name.
        tally = new LogTally(mapping, record.place.file as string, totals);
        tallies.push(tally);
      }
      const line = account(record, text, log, tally);
      if (line === undefined) continue;
      noteDropped(dropped, record.json, record.place);
      yield line;
    }
  }
  function* mapped(lines: Iterable<Line>): Generator<MappedLine> {
    for (const line of lines) yield* events(reader.line(line), line.text);
  }
  async function* batches(): AsyncGenerator<Iterable<MappedLine>> {
    for (const [index, { file, chunks }] of files.entries()) {
      const splitter = rotatingLines(file, true);
      for await (const chunk of files.length > 1 ? allowingEmpty(chunks) : chunks)
        yield mapped(splitter.push(chunk));
      yield mapped(splitter.end());
      yield events(reader.endFile(index === files.length - 1), '');
    }
    // A process that only relays messages has no events, but the clocks of the others refer to its lines.
    const mayLackEvents = source.part === true && clocks !== undefined && clocks.entries.size > 0;
    warnings.push(...finishLog(mapping, tallies, source.usedRules, mayLackEvents));
  }
  const records = (): RecordCounts => totals.summary(mapping, reader.continuations);
  return {
    header: mapping.headerLine,
    batches: batches(),
    warnings,
    skippedLines: totals.skippedLines,
    dropped,
    records,
  };
}

/** Right after a rotation, the current file is empty. */
async function* allowingEmpty(chunks: Chunks): AsyncGenerator<Uint8Array | string> {
  try {
    yield* chunks;
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'empty') throw error;
  }
}

/** What the records of a log share. */
interface LogContext {
  readonly mapping: Mapping;
  /** The log's current name, even for a rotated file, so that the record field `#file` is stable across rotations. */
  readonly file: string;
  readonly counts: Map<string, number>;
  readonly clocks: ClockTally | undefined;
  readonly times: TimeTally | undefined;
}

/** Counts a record, exactly once, and returns its event if it is one. */
function account(record: LogRecord, text: string, log: LogContext, tally: LogTally): MappedLine | undefined {
  const { rules } = log.mapping;
  try {
    if (record.json === undefined) addOtherLine(record, rules, tally);
    else if (record.gap === undefined) return mapRecord(record, text, log, tally);
    else {
      const rule = rules.find(
        (other) => ignoresNotice(other) && matchRule(other, record.json).type === 'match',
      );
      if (rule === undefined) tally.addGap(record.place, record.gap);
      else tally.add(record, text, rule);
    }
  } catch (error) {
    if (!(error instanceof UnreadableRecord)) throw error;
    tally.addUnreadableRecord(record.place, error.message);
  }
  return undefined;
}

/** Counts the record last, because any step before that may throw `UnreadableRecord`. */
function mapRecord(item: LogValue, text: string, log: LogContext, tally: LogTally): MappedLine | undefined {
  const { mapping, counts, clocks } = log;
  const { json, place } = item;
  if (mapping.usesFileName === true) withField(json, '#file', log.file);
  const matched = firstMatchingRule(mapping.rules, json);
  if (matched === undefined || matched.rule.ignore) {
    if (matched?.rule.conditions.length === 0) assertNoNestedEvent(mapping.rules, json);
    (clocks ?? log.times)?.addOtherLine(createContext(mapping, json, matched?.groups ?? new Map()), place);
    if (matched?.rule.gap === true) tally.addGap(place, declaredLoss(matched.rule));
    else tally.add(item, text, matched?.rule);
    return undefined;
  }
  const { rule, groups } = matched;
  const context = createContext(mapping, json, groups, tally.totals.usedPaths);
  const key = keyOfLine(rule, context);
  const event = buildEvent(rule, context, { file: mapping.file, place });
  clocks?.addEvent(event, place);
  tally.add(item, text, rule);
  const numbered = rule.counted ? withSeq(event, instanceCounts(counts, key)) : event;
  if (key !== undefined && rule.final === true && mapping.header.order === 'total') forgetCounts(counts, key);
  return { json: numbered, rule, place, key, scope: mapping.timeOrder && scopeOf(json) };
}

/**
 * Counts a line that is not in the format. If only one of its fields cannot be decoded, a rule may still select it by
 * the others, as a corrupt event or as a gap.
 */
function addOtherLine(line: NonJsonLine, rules: readonly Rule[], tally: LogTally): void {
  const rule = line.record === undefined ? undefined : firstMatchingRule(rules, line.record)?.rule;
  if (rule?.gap === true) return tally.addGap(line.place, declaredLoss(rule));
  const isEvent = rule !== undefined && !rule.ignore && rule.conditions.length > 0;
  tally.addOtherLine(isEvent ? { ...line, isCorrupt: true } : line);
}

function declaredLoss({ title }: Rule): string {
  return `records are missing, according to ${title}`;
}

function createContext(
  { names }: Mapping,
  line: Json,
  groups: Groups,
  usedPaths?: Set<string>,
): TemplateContext {
  return {
    line,
    element: line,
    usedPaths,
    name(name) {
      const template = names.get(name);
      if (template !== undefined) return template(this);
      return groups.get(name) ?? new Absent(`the capture group ${name} did not match`);
    },
  };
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
