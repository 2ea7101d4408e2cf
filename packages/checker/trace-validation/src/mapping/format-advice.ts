import type { Json } from '@synod/tla';
import { criFormat } from './containers.js';
import { namedFormats } from './formats.js';

/** The detected format of a log line or string field. */
interface Guess {
  readonly description: string;
  readonly format: keyof typeof namedFormats;
}

function guessFormat(text: string): Guess {
  if (namedFormats.json.parse(text).json !== undefined) return { description: 'JSON', format: 'json' };
  if (/\{\s*"/.test(text) && namedFormats['json-in-text'].parse(text).json !== undefined)
    return { description: 'JSON with text before or after it', format: 'json-in-text' };
  if (/^\s*[\w.@-]+=/.test(text) && namedFormats.logfmt.parse(text).json !== undefined)
    return { description: 'logfmt', format: 'logfmt' };
  return { description: 'plain text', format: 'text' };
}

const patternExample = '{"pattern": "^(?<time>\\\\S+) (?<msg>.*)$"}';

/** Suggests a format for a line, as in `looks like logfmt; set "format": "logfmt" in the mapping`. */
export function formatAdvice(text: string): string {
  if (criFormat.parse(text).json !== undefined)
    return 'looks like a Kubernetes container log; set "format": "cri" in the mapping, which provides the message as $.log';
  const { description, format } = guessFormat(text);
  if (format === 'text')
    return `looks like plain text; set "format" in the mapping to a regular expression with named groups, such as ${patternExample}`;
  const paths =
    format === 'json-in-text' ? ', which provides the surrounding text as $.#before and $.#after' : '';
  return `looks like ${description}; set "format": "${format}" in the mapping${paths}`;
}

/** Whether a line contains JSON or logfmt, as opposed to plain text such as a stack trace or a banner. */
export function isStructured(text: string): boolean {
  return guessFormat(text).format !== 'text';
}

/** Whether a line has text around its JSON, which the default format drops. */
export function hasTextAroundJson(text: string): boolean {
  return guessFormat(text).format === 'json-in-text';
}

/** Returns advice on how to decode a string that contains JSON or logfmt; undefined for plain text. */
export function decodeAdvice(path: string, text: string): string | undefined {
  const { description, format } = guessFormat(text);
  if (format === 'text') return undefined;
  return `${path} is a string that contains ${description}; set "decode": {${JSON.stringify(path)}: "${format}"} in the mapping`;
}

/** The nested arrays that lead to the records of each signal. */
export const otlpBatches = [
  ['resourceSpans', 'scopeSpans', 'spans'],
  ['resourceLogs', 'scopeLogs', 'logRecords'],
] as const;

/** If a line is an OTLP batch, the number of its records and the `split` path that selects them. */
export function otlpBatch(line: Json): { readonly size: number; readonly path: string } | undefined {
  const fields = otlpBatches.find(([first]) => elementsAt(line, first).length > 0);
  if (fields === undefined) return undefined;
  let records: readonly Json[] = [line];
  for (const field of fields) records = records.flatMap((json) => elementsAt(json, field));
  return { size: records.length, path: `$${fields.map((field) => `.${field}[*]`).join('')}` };
}

function elementsAt(json: Json, field: string): readonly Json[] {
  const value = (json as { readonly [name: string]: Json } | null)?.[field];
  return Array.isArray(value) ? (value as readonly Json[]) : [];
}
