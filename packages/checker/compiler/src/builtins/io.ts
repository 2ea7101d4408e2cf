import { InputError, type TlaValue } from '@synod/tla';
import { decodeText, describeFileError, validText } from '@synod/tla/internal';
import { effectful, effectfulPredicate, type Operations, pure } from '../builtins/operation.js';
import { unsupportedAt } from '../parse/errors.js';
import type { Span } from '../parse/syntax.js';
import { nodeProcess } from '../platform.js';
import { evaluationContext } from '../values/context.js';
import { fromTla } from '../values/convert.js';
import { fail, requireString } from '../values/errors.js';
import { formatValue, show } from '../values/format.js';
import { internString, textOf, tupleOf } from '../values/intern-table.js';
import { isNumberName, jsonNumber } from '../values/json-number.js';
import { concrete } from '../values/primitives.js';
import {
  type ConcreteValue,
  isEnumerated,
  isModelValue,
  isString,
  isTuple,
  type Value,
} from '../values/types.js';
import { apply, requireSequence } from './functions.js';

/**
 * The text of `ToJson(value)`. Tuples and sets become arrays, all other functions become objects, and model values
 * become strings.
 */
function jsonOf(value: Value, span: Span): string {
  const item = concrete(value, span);
  if (typeof item !== 'object') return String(item);
  if (isModelValue(item) && isNumberName(textOf(item))) return textOf(item);
  if (isString(item) || isModelValue(item)) return JSON.stringify(textOf(item));
  const texts = item.items.map((element) => jsonOf(element, span));
  if (isEnumerated(item) || isTuple(item)) return `[${texts.join(',')}]`;
  const keys = item.shape.domain.map((element) =>
    JSON.stringify(isString(element) ? textOf(element) : formatValue(element)),
  );
  return `{${texts.map((text, index) => `${keys[index]}:${text}`).join(',')}}`;
}

export const originField = '@origin';

/** Adds their place to the objects that are lines or array elements. Other objects may be maps, whose domain matters. */
function markOrigins(text: string, file: string, firstLine: number | undefined): string {
  let line = firstLine ?? 1;
  const root = firstLine === undefined ? text.search(/\S/) : -1;
  return text.replace(/"(?:[^"\\]|\\.)*"|:\s*\{|\{(?=\s*")|\n/g, (token, offset) => {
    line += token.split('\n').length - 1;
    return token === '{' && offset !== root ? `{"${originField}":${JSON.stringify({ file, line })},` : token;
  });
}

/** @param line present if the text is one line of the file */
function parseJson(text: string, file: Value, span: Span, line?: number): ConcreteValue {
  const place = (): string => (line === undefined ? show(file) : `line ${line} of ${show(file)}`);
  const reviver = (_key: string, json: unknown, context?: { readonly source: string }): unknown => {
    if (json === null) fail(span, `${place()} contains null, which is not a value in TLA+`);
    return typeof json === 'number' ? jsonNumber(context?.source as string) : json;
  };
  try {
    const json =
      evaluationContext.marksOrigins === true
        ? markOrigins(text, requireString('JsonDeserialize', file, span), line)
        : text;
    return fromTla(JSON.parse(json, reviver) as TlaValue, span);
  } catch (error) {
    if (error instanceof SyntaxError) fail(span, `${place()} is not valid JSON: ${error.message}`);
    throw error;
  }
}

type FileSystem = typeof import('node:fs');

function fileSystem(span: Span): FileSystem {
  const fs = nodeProcess?.getBuiltinModule('node:fs');
  if (fs === undefined) throw unsupportedAt('reading and writing files in a browser', span);
  return fs;
}

/** The files that specifications have read in this thread, as they name them. */
export const filesRead: Set<string> = new Set();

function read(operator: string, file: Value, span: Span): string {
  const name = requireString(operator, file, span);
  filesRead.add(name);
  try {
    return validText(decodeText(fileSystem(span).readFileSync(name)), {});
  } catch (error) {
    if (error instanceof InputError && error.code === 'encoding')
      return fail(span, `${operator} cannot read ${name}:${error.place.line}: ${error.message}`);
    return fail(span, `${operator} cannot read ${name}: ${describeFileError(error)}`);
  }
}

function write(operator: string, file: Value, text: string, span: Span, flag = 'w'): true {
  const name = requireString(operator, file, span);
  const { mkdirSync, writeFileSync } = fileSystem(span);
  try {
    const directory = name.slice(0, Math.max(name.lastIndexOf('/'), 0));
    if (directory !== '') mkdirSync(directory, { recursive: true });
    writeFileSync(name, text, { flag });
    return true;
  } catch (error) {
    return fail(span, `${operator} cannot write ${name}: ${describeFileError(error)}`);
  }
}

function jsonLines(operator: string, values: Value, span: Span): string {
  const lines = requireSequence(operator, values, span).map((value) => `${jsonOf(value, span)}\n`);
  return lines.join('');
}

/** Reports success or failure in the record format of IOUtils. */
function ioResult(work: () => string): Value {
  try {
    return fromTla({ exitValue: 0, stdout: work(), stderr: '' });
  } catch (error) {
    return fromTla({ exitValue: 1, stdout: '', stderr: (error as Error).message });
  }
}

export const fileOperations: Operations = {
  ToJson: pure.unary((value, span) => internString(jsonOf(value, span))),
  // Like ToJson, but a tuple becomes an object with the keys 0, 1 and so on.
  ToJsonObject: pure.unary((value, span) => {
    const item = concrete(value, span);
    if (!isTuple(item)) return internString(jsonOf(item, span));
    const fields = item.items.map((field, index) => `"${index}":${jsonOf(field, span)}`);
    return internString(`{${fields.join(',')}}`);
  }),
  IOEnv: pure.nullary(() => fromTla({ ...nodeProcess?.env } as TlaValue)),
  // Input files are assumed not to change during a search.
  JsonDeserialize: pure.unary((file, span) => parseJson(read('JsonDeserialize', file, span), file, span)),
  ndJsonDeserialize: pure.unary((file, span) => {
    const lines = read('ndJsonDeserialize', file, span).split('\n');
    return tupleOf(
      lines.flatMap((line, index) => (line.trim() === '' ? [] : [parseJson(line, file, span, index + 1)])),
    );
  }),
  JsonSerialize: effectfulPredicate.binary((file, value, span) => {
    return write('JsonSerialize', file, jsonOf(value, span), span);
  }),
  ndJsonSerialize: effectfulPredicate.binary((file, values, span) => {
    return write('ndJsonSerialize', file, jsonLines('ndJsonSerialize', values, span), span);
  }),
  // Writes a string (TXT), or one line of JSON for each element of a sequence (NDJSON).
  Serialize: effectful.ternary((value, file, options, span) => {
    const option = (name: string): Value => apply(options, internString(name), span);
    const format = requireString('Serialize', option('format'), span);
    const openOptions = requireSequence('Serialize', option('openOptions'), span);
    const optionNames = new Set(openOptions.map((name) => requireString('Serialize', name, span)));
    const flag = optionNames.has('APPEND') ? 'a' : optionNames.has('CREATE_NEW') ? 'wx' : 'w';
    if (format === 'NDJSON') return write('Serialize', file, jsonLines('Serialize', value, span), span, flag);
    if (format !== 'TXT')
      return fail(span, `Serialize expects the format "TXT" or "NDJSON", got "${format}"`);
    return ioResult(() => {
      write('Serialize', file, requireString('Serialize', value, span), span, flag);
      return '';
    });
  }),
  Deserialize: effectful.binary((file, _options, span) => ioResult(() => read('Deserialize', file, span))),
  // Appends a line formatted from the template: `%1$s` is the first value, and each `%s` is the next value.
  CSVWrite: effectfulPredicate.ternary((template, values, file, span) => {
    const texts = requireSequence('CSVWrite', values, span).map((value) => formatValue(value));
    let next = 0;
    const line = requireString('CSVWrite', template, span).replace(
      /%(?:%|(?:(\d+)\$)?s)/g,
      (placeholder, index) =>
        placeholder === '%%' ? '%' : (texts[index === undefined ? next++ : Number(index) - 1] ?? 'null'),
    );
    return write('CSVWrite', file, `${line}\n`, span, 'a');
  }),
  // One record of strings for each line. Empty if the file does not exist.
  CSVRead: effectful.ternary((columns, delimiter, file, span) => {
    const names = requireSequence('CSVRead', columns, span).map((name) =>
      requireString('CSVRead', name, span),
    );
    const separator = new RegExp(requireString('CSVRead', delimiter, span));
    if (!fileSystem(span).existsSync(requireString('CSVRead', file, span))) return tupleOf([]);
    const lines = read('CSVRead', file, span).split(/\r?\n/);
    if (lines.at(-1) === '') lines.pop();
    const rows = lines.map((line) => line.split(separator));
    return fromTla(
      rows.map((row) => Object.fromEntries(names.map((name, column) => [name, row[column] ?? '']))),
    );
  }),
};
