import { didYouMean } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { JsonScanner } from '@synod/tla/internal';
import { describeValue } from '../read/field-errors.js';
import { looksLikeJson, tryParse } from '../read/json-values.js';
import { withoutColours } from './characters.js';
import type { Fail } from './errors.js';
import { parseLogfmt } from './logfmt.js';
import { readRegex } from './regex.js';
import { markRepeat, Unreadable } from './unreadable.js';

/** The result of parsing a log line or one of its string fields. */
type Parsed =
  | { readonly json: Json }
  /** `corruption` is set if the text looks like this format but is malformed, so it may be a corrupt event. */
  | { readonly json?: undefined; readonly corruption?: string };

/** A way to parse text into a record. */
export interface LineFormat {
  /** The name of the format in error messages of the form "this line is not NAME". */
  readonly name: string;
  parse(text: string): Parsed;
}

/** The names of the built-in formats. */
export const formatNames = ['json', 'json-in-text', 'logfmt', 'text'] as const;

/** The logging systems whose files a mapping can name in `format`. They cannot be alternatives, or be decoded. */
export const systemFormatNames = ['docker', 'cri', 'journald', 'otlp'] as const;

export type SystemFormat = (typeof systemFormatNames)[number];

export const namedFormats: { readonly [name in (typeof formatNames)[number]]: LineFormat } = {
  json: {
    name: 'JSON',
    parse(text) {
      const json = tryParse(text, markRepeat);
      if (typeof json === 'object' && json !== null) return { json };
      return looksLikeJson(text) ? { corruption: 'invalid JSON' } : {};
    },
  },
  'json-in-text': { name: 'JSON in text', parse: parseJsonInText },
  logfmt: {
    name: 'logfmt',
    parse(text) {
      const json = parseLogfmt(text);
      if (json === 'unterminated') return { corruption: 'unterminated quoted value' };
      if (json === 'conflict') return { corruption: 'conflicting values for msg or the first key' };
      return json === undefined ? {} : { json };
    },
  },
  text: { name: 'text', parse: (text) => ({ json: { '#text': text } }) },
};

/**
 * Compiles a format: a name, `{"pattern": …}`, or an array of alternatives.
 *
 * @throws InputError (via `fail`) if the format is invalid
 */
export function readFormat(json: unknown, mappingPath: string, fail: Fail): LineFormat {
  const entries: readonly unknown[] = Array.isArray(json) && json.length > 0 ? json : [json];
  const formats = entries.map((entry) => readAlternative(entry, mappingPath, fail));
  return {
    name: [...new Set(formats.map(({ name }) => name))].join(' or '),
    parse(text) {
      // In logs that were concatenated, the byte-order marks of the later ones start lines.
      const plain = withoutColours(text).replace(/^\ufeff|[\r\n]{1,4}$/g, '');
      let failure: Parsed = {};
      let isCorrupt = false;
      for (const format of formats) {
        // A lenient format would hide a corrupt line.
        if (format === namedFormats.text && 'corruption' in failure) continue;
        if (isCorrupt && !validatesJson(format, plain)) continue;
        const parsed = format.parse(plain);
        if (parsed.json !== undefined) return parsed;
        if (!('corruption' in parsed)) continue;
        failure = parsed;
        // A line in another format may merely quote some JSON.
        isCorrupt ||= format !== namedFormats.json || /^\s*(?:\[\s*)?\{/.test(plain);
      }
      return failure;
    },
  };
}

/** Whether a format would reject this text if the JSON in it were malformed. */
function validatesJson(format: LineFormat, text: string): boolean {
  return format === namedFormats.json || (format === namedFormats['json-in-text'] && /\{\s*"/.test(text));
}

function readAlternative(json: unknown, mappingPath: string, fail: Fail): LineFormat {
  const name = formatNames.find((candidate) => candidate === json);
  if (name !== undefined) return namedFormats[name];
  const { pattern, ...extra } = (typeof json === 'object' ? (json ?? {}) : {}) as { pattern?: unknown };
  if (typeof pattern !== 'string' || Object.keys(extra).length > 0) {
    if (systemFormatNames.some((system) => system === json))
      return fail(
        mappingPath,
        `${describeValue(json)} describes a whole file, so it must be the only value of "format".`,
      );
    const advice = typeof json === 'string' ? didYouMean(json, [...formatNames, ...systemFormatNames]) : '';
    const names = mappingPath === 'format' ? [...formatNames, ...systemFormatNames] : formatNames;
    const expected = `${names.map((known) => `"${known}"`).join(', ')} or {"pattern": …}`;
    return fail(mappingPath, `expected ${expected}, got ${describeValue(json)}${advice}.`);
  }
  const regex = readRegex(pattern);
  if (typeof regex === 'string') return fail(mappingPath, `invalid regular expression: ${regex}.`);
  if (regex.names.length === 0)
    return fail(mappingPath, 'the pattern needs a named group for each field, such as (?<msg>.*).');
  return {
    name: 'matched by the pattern',
    parse(text) {
      const match = regex.exec(text);
      if (match instanceof Unreadable) return { corruption: match.reason };
      const groups = match?.groups;
      if (groups === undefined) return {};
      // A group that did not participate is undefined.
      return {
        json: Object.fromEntries(
          Object.entries(groups).filter(([, value]) => typeof value === 'string'),
        ) as Json,
      };
    },
  };
}

/** Parses the first non-empty JSON object in a line, if any, and adds the text around it as `#before` and `#after`. */
function parseJsonInText(text: string): Parsed {
  const start = text.search(/\{\s*"/);
  if (start < 0)
    return looksLikeJson(text) ? { corruption: 'invalid JSON' } : { json: surroundingText(text, '') };
  const scanned = new JsonScanner().scan(text, start);
  const json = scanned.type === 'end' ? tryParse(text.slice(start, scanned.at), markRepeat) : undefined;
  if (scanned.type !== 'end' || json === undefined) return { corruption: 'invalid JSON' };
  const [before, after] = [text.slice(0, start), text.slice(scanned.at)];
  // The object is the value of a field, so the start of the record is lost.
  if (/"\s*:[\s[]*$/.test(before)) return { corruption: 'invalid JSON' };
  if (/\{\s*"/.test(after)) return { corruption: 'more than one JSON object' };
  return { json: { ...(json as object), ...surroundingText(before, after) } };
}

function surroundingText(before: string, after: string): { readonly [field: string]: string } {
  return { '#before': before.trim(), '#after': after.trim() };
}
