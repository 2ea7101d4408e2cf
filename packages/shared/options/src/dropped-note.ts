// A line notes the paths of its dropped values in `meta`, the only field in which earlier versions accept new data.
import { encodeLine } from './encode-values.js';

type Fields = Readonly<Record<string, unknown>>;

/** The most paths that one line notes. */
const maxPaths = 20;

/** A path into the fields that the recorder writes for an event. */
const writtenPath = /^(?:(?:action|params|state|derived)(?:$|[.[])|clock[.[])/;

/** Encodes a header or an event, and notes what was dropped from it. It throws as `encodeLine` does. */
export function encodeNotedLine(line: object, omittedFields: readonly string[] = []): Fields {
  const { json, dropped } = encodeLine(line, { listsSymbolKeys: true });
  if (dropped.length + omittedFields.length === 0) return json;
  const { meta } = json;
  // An extra field must neither look like a dropped value nor crowd one out.
  const extra = omittedFields
    .slice(0, maxPaths - 1)
    .map((name) => (writtenPath.test(name) ? `"${name}"` : name));
  const paths = [...extra, ...dropped.map(({ path }) => path), ...droppedPaths(meta)].slice(0, maxPaths);
  const own = isRecord(meta) && Object.keys(meta).length > 0 ? meta : { '#meta': meta };
  return { ...json, meta: { ...own, '#dropped': paths } };
}

const none: readonly string[] = [];

/** The paths that the `meta` of a line notes. */
export function droppedPaths(meta: unknown): readonly string[] {
  const paths = isRecord(meta) ? meta['#dropped'] : undefined;
  return Array.isArray(paths) ? paths.filter((path) => typeof path === 'string') : none;
}

/** Whether a noted path is a field that the recorder never writes, as opposed to a value that it could not encode. */
export function isExtraField(line: object, path: string, index: number): boolean {
  if ('trace' in line) return path === 'order';
  // Version 1.3.0 could fill a note with extra fields, so the last of them may hide a value.
  return 'seq' in line && !writtenPath.test(path) && index < maxPaths - 1;
}

/** A line with the `meta` that the program gave it. */
export function withoutDroppedNote<Line extends { readonly meta?: unknown }>(line: Line): Line {
  if (droppedPaths(line.meta).length === 0) return line;
  const { '#dropped': _, '#meta': wrapped, ...own } = line.meta as Fields;
  const meta = Object.keys(own).length > 0 ? own : wrapped;
  const { meta: _noted, ...rest } = line;
  return meta === undefined ? (rest as Line) : { ...line, meta };
}

function isRecord(json: unknown): json is Fields {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}
