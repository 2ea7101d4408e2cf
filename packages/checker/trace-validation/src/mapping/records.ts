import { isArray } from '@synod/state-space/core/internal';
import type { Json, Place } from '@synod/tla';
import { JsonValueScanner, type LogItem, type NonJsonLine } from '../read/json-values.js';
import type { Line } from '../read/split-lines.js';
import type { Fail } from './errors.js';
import type { MappingFile } from './file.js';
import { type LineFormat, readFormat } from './formats.js';
import { type FieldPath, parsePath, replaceAt, valueAt } from './path.js';

/** How the lines of a log become the records that the rules of a log mapping match. */
export interface LogLayout {
  /** Undefined for JSON, whose values may span lines. */
  readonly format: LineFormat | undefined;
  /** The string fields that contain encoded data, with their formats, in decoding order. */
  readonly decode: readonly { readonly path: FieldPath; readonly format: LineFormat }[];
  /** The nested arrays to split into records. Each path is relative to an element of the previous array. */
  readonly split: readonly FieldPath[];
}

/**
 * Compiles the fields `format`, `decode` and `split` of a mapping file.
 *
 * @param fail throws an error for an invalid field
 */
export function readLayout({ format = 'json', decode = {}, split }: MappingFile, fail: Fail): LogLayout {
  const arrays = split?.replace(/\[\*\]$/, '').split('[*]') ?? [];
  return {
    format: format === 'json' ? undefined : readFormat(format, 'format', fail),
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

/** Converts lines to records. Lines that cannot be read are returned too, so that the caller can report them. */
export interface RecordReader {
  line(line: Line): readonly LogItem[];
  end(): readonly LogItem[];
}

/** @param arraysAreRecords whether a line that is an array is a single record rather than a list of records */
export function createRecordReader(layout: LogLayout, arraysAreRecords: boolean): RecordReader {
  const { format, decode, split } = layout;
  const outer: RecordReader =
    format === undefined
      ? new JsonValueScanner({ flattenArrays: !arraysAreRecords && split[0]?.steps.length !== 0 })
      : {
          line: ({ text, place, isUnterminated }) => [parse(format, text, place, isUnterminated)],
          end: () => [],
        };
  if (decode.length + split.length === 0) return outer;
  const records = (item: LogItem): readonly LogItem[] => {
    const line = decodeFields(item, layout);
    if (line.json === undefined || split.length === 0) return [line];
    return elements(line.json, split).map((json) => decodeFields({ json, place: line.place }, layout));
  };
  return { line: (line) => outer.line(line).flatMap(records), end: () => outer.end().flatMap(records) };
}

function parse(format: LineFormat, text: string, place: Place, isLast: boolean): LogItem {
  const parsed = format.parse(text);
  if (parsed.json !== undefined) return { json: parsed.json, place };
  const isCorrupt = parsed.corruption !== undefined;
  return { place, text, isCorrupt, isTruncated: isCorrupt && isLast, cause: parsed.corruption };
}

function decodeFields(item: LogItem, { decode }: LogLayout): LogItem {
  if (item.json === undefined) return item;
  let { json } = item;
  for (const { path, format } of decode) {
    const text = textOf(valueAt(json, path));
    if (text === undefined || text.trim() === '') continue;
    const inner = parse(format, text, item.place, false);
    if (inner.json === undefined) return { ...undecodable(inner, path, format), record: json };
    json = replaceAt(json, path.steps, inner.json);
  }
  return { json, place: item.place };
}

function undecodable(line: NonJsonLine, path: FieldPath, format: LineFormat): NonJsonLine {
  return { ...line, field: path.text, cause: `${path.text} is not ${format.name}` };
}

/** journalctl writes a message that contains control characters as an array of bytes. */
function textOf(json: Json | undefined): string | undefined {
  if (typeof json === 'string') return json;
  const isBytes = json !== undefined && isArray(json) && json.every((byte) => typeof byte === 'number');
  return isBytes ? new TextDecoder().decode(Uint8Array.from(json)) : undefined;
}

/** Flattens the nested arrays at the given paths. A value with no array there is kept, so it is not silently lost. */
function elements(json: Json, [path, ...rest]: readonly FieldPath[]): readonly Json[] {
  const array = path && valueAt(json, path);
  if (array === undefined || !isArray(array)) return [json];
  return array.flatMap((element) => elements(withField(element, '#parent', json), rest));
}

/** Adds a field that paths can select, but that is not part of the record's own data. */
export function withField(json: Json, name: string, value: Json): Json {
  if (typeof json !== 'object' || json === null) return json;
  return Object.defineProperty(json, name, { value, enumerable: false, configurable: true });
}
