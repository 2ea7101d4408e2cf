import { isArray } from '@synod/state-space/core/internal';
import type { Json, Place } from '@synod/tla';
import { JsonValueScanner, type LogItem, type LogValue, type NonJsonLine } from '../read/json-values.js';
import { encodingError, type Line } from '../read/split-lines.js';
import { bytesOf, decodeBytes } from './characters.js';
import { criFormat, criPart, dockerEnvelope, joinCriLines, withoutInnerTimestamps } from './containers.js';
import { type Continuation, ContinuationJoiner, readContinuation } from './continuation.js';
import { type Envelope, type Fields, isFields } from './envelope.js';
import type { Fail } from './errors.js';
import type { MappingFile } from './file.js';
import { type LineFormat, readFormat, type SystemFormat, systemFormatNames } from './formats.js';
import { journalEnvelope, lossInText } from './journald.js';
import { otlpRecords } from './otlp.js';
import { type Message, PartJoiner, type PartOf } from './partial-lines.js';
import { type FieldPath, parsePath, readPath, updateAt, withField } from './path.js';
import { firstMatchingRule, type Rule } from './rule.js';
import { markRepeat, stored, Unreadable, UnreadableRecord } from './unreadable.js';

/** How the lines of a log become the records that the rules of a log mapping match. */
export interface LogLayout {
  /** Undefined for JSON, whose values may span lines. */
  readonly format: LineFormat | undefined;
  /** The logging system that wrote the file, if the mapping names it. */
  readonly system?: SystemFormat | undefined;
  /** The string fields that contain encoded data, with their formats, in decoding order. */
  readonly decode: readonly { readonly path: FieldPath; readonly format: LineFormat }[];
  /** The nested arrays to split into records. Each path is relative to an element of the previous array. */
  readonly split: readonly FieldPath[];
  readonly continuation?: Continuation | undefined;
}

/**
 * Compiles the fields `format`, `decode`, `continuation` and `split` of a mapping file.
 *
 * @param fail throws an error for an invalid field
 */
export function readLayout(mapping: MappingFile, fail: Fail): LogLayout {
  const { format = 'json', decode = {}, split } = mapping;
  const arrays = split?.replace(/\[\*\]$/, '').split('[*]') ?? [];
  const system = systemFormatNames.find((name) => name === format);
  if (system === 'otlp' && /^\$\.resource(?:Spans|Logs)/.test(split ?? ''))
    fail('split', 'the format "otlp" already splits batches; remove this field.');
  const isJson = format === 'json' || system !== undefined;
  return {
    format: system === 'cri' ? criFormat : isJson ? undefined : readFormat(format, 'format', fail),
    system,
    continuation: readContinuation(mapping, fail),
    decode: Object.entries(decode).map(([text, inner]) => {
      const mappingPath = `decode[${JSON.stringify(text)}]`;
      const path = parsePath(text);
      if (path?.root !== '$') return fail(mappingPath, 'the key must be a path like $.log.');
      return { path, format: readFormat(inner, mappingPath, fail) };
    }),
    split: arrays.map((text, index) => {
      const path = parsePath(index === 0 ? text : `$${text}`);
      return path?.root === '$' ? path : fail('split', 'expected a path like $.batches[*].events[*].');
    }),
  };
}

/** A record, or a line that is not in the log's format. A record that is unreadable as a whole is an `Unreadable`. */
export type LogRecord = LogItem & {
  /** Set if the logging system reports here that it lost records. */
  readonly gap?: string | undefined;
};

/** What `>>` in Windows PowerShell appends. It is valid UTF-8, but no rule would match it. */
const utf16Text = /(?:[^\0]\0){3}/;

/** A parsed line, with the envelope that recognizes it. */
interface Entry {
  readonly item: LogItem;
  readonly envelope: Envelope | undefined;
}

/**
 * Converts the lines of a log to records: it joins partial lines, parses them, unwraps, decodes and splits. One reader
 * serves all files of a rotated log, because a rotation may fall between the parts of a message.
 *
 * CRI, Docker and journald are recognized even if the mapping does not name them. Otherwise a mapping that spells out
 * their syntax would silently lose messages.
 */
export class RecordReader {
  readonly #layout: LogLayout;
  readonly #flattenArrays: boolean;
  readonly #envelopes: readonly Envelope[];
  /** The envelope that every entry must have. */
  readonly #required: Envelope | undefined;
  readonly #lines = new PartJoiner<Line>();
  readonly #entries = new PartJoiner<Entry>();
  readonly #joiner: ContinuationJoiner<LogRecord> | undefined;
  readonly #rules: readonly Rule[];
  #scanner: JsonValueScanner;
  /** The length of the lines that the scanner has consumed since it last returned something. */
  #scannedLength = 0;

  /** @param arraysAreRecords whether a line that is an array is a single record rather than a list of records */
  constructor(layout: LogLayout, arraysAreRecords: boolean, rules: readonly Rule[]) {
    const { system, split } = layout;
    const envelopes = {
      docker: dockerEnvelope(system === 'docker'),
      journald: journalEnvelope(system === 'journald'),
    };
    this.#layout = layout;
    this.#rules = rules;
    this.#joiner = layout.continuation && new ContinuationJoiner(layout.continuation);
    this.#required = system === 'docker' || system === 'journald' ? envelopes[system] : undefined;
    // A pattern for CRI lines yields the same fields as Docker, without the newlines.
    const candidates =
      layout.format === undefined || layout.format.name.includes('JSON') ? Object.values(envelopes) : [];
    this.#envelopes = this.#required === undefined ? candidates : [this.#required];
    this.#flattenArrays = !arraysAreRecords && split[0]?.steps.length !== 0;
    this.#scanner = this.#newScanner();
  }

  /** The number of lines so far that continued a message. */
  get continuations(): number {
    return this.#lines.continuations + this.#entries.continuations + (this.#joiner?.count ?? 0);
  }

  /** @throws InputError if the line is not UTF-8 */
  line(raw: Line): readonly LogRecord[] {
    const lines = splitAtCarriageReturns(raw);
    if (lines !== undefined) return lines.flatMap((line) => this.line(line));
    const part = criPart(raw);
    const line = part === undefined ? withoutInnerTimestamps(raw) : raw;
    if (line.bytes !== undefined && part === undefined) throw encodingError(line.place);
    const records: LogRecord[] = [];
    for (const message of this.#lines.push(line, line.text.length, part)) this.#addLine(message, records);
    return this.#joiner?.release(records, false) ?? records;
  }

  /** Call after the last line of each file. */
  endFile(isLast: boolean): readonly LogRecord[] {
    const records: LogRecord[] = [];
    if (isLast) for (const message of this.#lines.end()) this.#addLine(message, records);
    for (const item of this.#scanner.end()) this.#addItem(item, 0, records);
    this.#scanner = this.#newScanner();
    if (isLast) for (const message of this.#entries.end()) this.#addMessage(message, records);
    return this.#joiner?.release(records, isLast) ?? records;
  }

  #newScanner(): JsonValueScanner {
    return new JsonValueScanner({ flattenArrays: this.#flattenArrays, resolveRepeat: markRepeat });
  }

  #addLine({ parts, problem }: Message<Line>, records: LogRecord[]): void {
    if (problem !== undefined) return this.#addItem(unreadable(problem, parts[0].place), 0, records);
    const { format } = this.#layout;
    const line = joinCriLines(parts);
    const { text, place, isUnterminated } = line;
    if (text.includes('\0') && utf16Text.test(text))
      return this.#addItem(unreadable('it is in UTF-16, but the log begins in UTF-8', place), 0, records);
    const loss = lossInText(text);
    if (loss !== undefined) {
      const envelope = loss instanceof Unreadable ? undefined : journalEnvelope(true);
      return this.#addEntry(
        { item: { json: stored(loss), place }, envelope },
        text.length,
        undefined,
        records,
      );
    }
    const mayContinue = this.#layout.system === undefined && !this.#scanner.isInsideValue;
    if (mayContinue && this.#joiner?.continues(text, records) === true) {
      const items =
        format === undefined ? this.#newScanner().line(line) : [parse(format, text, place, false)];
      return this.#addContinuation(text, items, records);
    }
    if (format !== undefined)
      return this.#addItem(parse(format, text, place, isUnterminated), text.length, records);
    const items = this.#scanner.line(line);
    this.#scannedLength += text.length;
    for (const item of items) this.#addItem(item, this.#scannedLength / items.length, records);
    if (items.length > 0) this.#scannedLength = 0;
  }

  #addItem(item: LogItem, size: number, records: LogRecord[]): void {
    const fields = isFields(item.json) && !(item.json instanceof Unreadable) ? item.json : undefined;
    const envelope = fields && this.#envelopes.find((candidate) => candidate.recognizes(fields));
    const isForeign = this.#required !== undefined && envelope === undefined && item.json !== undefined;
    const entry = {
      item: isForeign ? unreadable(`it is not ${this.#required.name}`, item.place) : item,
      envelope,
    };
    this.#addEntry(entry, size, fields && envelope?.part(fields), records);
  }

  #addEntry(entry: Entry, size: number, part: PartOf | undefined, records: LogRecord[]): void {
    for (const message of this.#entries.push(entry, size, part)) this.#addMessage(message, records);
  }

  #addMessage({ parts, problem }: Message<Entry>, records: LogRecord[]): void {
    const [{ item, envelope }] = parts;
    if (envelope === undefined) return this.#addRecords(item, records);
    const entries = parts.map((part) => part.item.json) as [Fields, ...Fields[]];
    const json = envelope.join({ parts: entries, problem });
    const gap = envelope.gap?.(json);
    if (gap === undefined) this.#addRecords({ json, place: item.place }, records);
    else records.push({ json, place: item.place, gap });
  }

  #addRecords(item: LogItem, records: LogRecord[]): void {
    const { json } = item;
    const message =
      this.#layout.system !== undefined && isFields(json) ? (json['log'] ?? json['MESSAGE']) : undefined;
    if (typeof message === 'string' && this.#joiner?.continues(message, records) === true)
      this.#addContinuation(message, [item], records);
    else this.#unpack(item, records);
  }

  /** @param items the line as read by itself. If that is an event, too broad a pattern would hide it. */
  #addContinuation(text: string, items: readonly LogItem[], records: LogRecord[]): void {
    const alone: LogRecord[] = [];
    for (const item of items) this.#unpack(item, alone);
    const event = alone.find(({ json }) => json !== undefined && mayBeEvent(this.#rules, json));
    if (event === undefined) this.#joiner?.attach(text, records);
    else
      records.push(unreadable('it matches both "continuation" and a rule; narrow one of them', event.place));
  }

  #unpack(item: LogItem, records: LogRecord[]): void {
    const layout = this.#layout;
    const { json, place } = item;
    const isBatch = layout.system === 'otlp' && json !== undefined && !(json instanceof Unreadable);
    for (const outer of isBatch ? otlpRecords(json).map((record) => ({ json: record, place })) : [item]) {
      const line = decodeFields(outer, layout);
      if (line.json === undefined || layout.split.length === 0) records.push(line);
      else
        for (const element of elements(line, layout.split))
          records.push(element.gap === undefined ? decodeFields(element, layout) : element);
    }
  }
}

function mayBeEvent(rules: readonly Rule[], json: Json): boolean {
  try {
    const rule = firstMatchingRule(rules, json)?.rule;
    return rule !== undefined && (!rule.ignore || rule.gap === true);
  } catch (error) {
    if (error instanceof UnreadableRecord) return true;
    throw error;
  }
}

/** Splits a file that has no line feed at all. Elsewhere a carriage return is content, as in a progress bar. */
function splitAtCarriageReturns({ text, place, isUnterminated, bytes }: Line): readonly Line[] | undefined {
  if (!isUnterminated || place.line !== 1 || bytes !== undefined || !text.includes('\r')) return undefined;
  return text
    .split('\r')
    .map((part, i, all) => ({
      text: part,
      place: { ...place, line: i + 1 },
      isUnterminated: i === all.length - 1,
    }))
    .filter((line) => line.text.trim() !== '');
}

function unreadable(reason: string, place: Place): LogValue {
  return { json: stored(new Unreadable(reason)), place };
}

function parse(format: LineFormat, text: string, place: Place, isLast: boolean): LogItem {
  const parsed = format.parse(text);
  if (parsed.json !== undefined) return { json: parsed.json, place };
  const isCorrupt = parsed.corruption !== undefined;
  return { place, text, isCorrupt, isTruncated: isCorrupt && isLast, cause: parsed.corruption };
}

function decodeFields(item: LogItem, { decode }: LogLayout): LogItem {
  if (item.json === undefined || decode.length === 0) return item;
  let { json } = item;
  for (const { path, format } of decode) {
    const value = readPath(json, path);
    if (value instanceof Unreadable) {
      json = updateAt(json, path.steps, (candidate) => decodeCandidate(candidate, format, value.reason));
      continue;
    }
    const text = textOf(value);
    if (text === undefined || text.trim() === '') continue;
    const inner = parse(format, text, item.place, false);
    if (inner.json === undefined) return { ...undecodable(inner, path, format), record: json };
    json = updateAt(json, path.steps, () => inner.json);
  }
  return { json, place: item.place };
}

/** Decodes one of the possible values of an unreadable field. */
function decodeCandidate(candidate: Json, format: LineFormat, reason: string): Json {
  const text = textOf(candidate);
  const parsed = text === undefined ? {} : format.parse(text);
  return 'corruption' in parsed ? stored(new Unreadable(reason)) : (parsed.json ?? candidate);
}

function undecodable(line: NonJsonLine, path: FieldPath, format: LineFormat): NonJsonLine {
  return { ...line, field: path.text, cause: `${path.text} is not ${format.name}` };
}

function textOf(json: Json | undefined): string | undefined {
  if (typeof json === 'string') return json;
  const bytes = bytesOf(json);
  return bytes && decodeBytes(bytes);
}

/** Flattens the nested arrays at the given paths. A value with no array there is kept, so it is not silently lost. */
function elements(
  { json, place }: LogValue,
  [path, ...rest]: readonly FieldPath[],
): readonly (LogValue & LogRecord)[] {
  if (path === undefined) return [{ json, place }];
  const array = readPath(json, path);
  if (array instanceof Unreadable) return [unreadable(array.reason, place)];
  const records =
    array === undefined || !isArray(array)
      ? [{ json, place }]
      : array.flatMap((element) => elements({ json: withField(element, '#parent', json), place }, rest));
  const dropped = path.steps[0] === 'events' && isFields(json) ? Number(json['droppedEventsCount']) : 0;
  // The SDK drops the oldest or the newest events of a span, so the gap may precede all of them.
  return dropped > 0
    ? [{ json: {}, place, gap: `${dropped} events of a span were dropped` }, ...records]
    : records;
}
