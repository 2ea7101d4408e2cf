import { type TlaValue, whyUnreadable } from '@synod/tla';
import type { Span } from '../parse/syntax.js';
import { unsupportedAt } from '../parse/syntax.js';
import { apply, sequence } from './functions.js';
import {
  acts,
  actsAndSays,
  gives,
  isEnumerated,
  isModel,
  isString,
  isTuple,
  type Operations,
  type Stored,
  type Value,
} from './item.js';
import { concrete, fromTla } from './set.js';
import { fail, needText, show, warn, wholeText } from './show.js';
import { stringItem, textOf, tupleOf } from './store.js';

/** The text of `ToJson(value)`: tuples and sets are arrays, other functions objects, and model values strings. */
function jsonOf(value: Value, span: Span): string {
  const item = concrete(value, span);
  if (typeof item !== 'object') return String(item);
  if (isString(item) || isModel(item)) return JSON.stringify(textOf(item));
  const texts = item.items.map((one) => jsonOf(one, span));
  if (isEnumerated(item) || isTuple(item)) return `[${texts.join(',')}]`;
  const keys = item.shape.domain.map((one) => JSON.stringify(isString(one) ? textOf(one) : wholeText(one)));
  return `{${texts.map((text, index) => `${keys[index]}:${text}`).join(',')}}`;
}

function parseJson(text: string, file: Value, span: Span): Stored {
  const checked = (_key: string, json: unknown): unknown => {
    if (json === null) fail(span, `${show(file)} has a null, for which TLA+ has no value`);
    if (typeof json !== 'number') return json;
    // TLC cuts off what stands behind the point, and all but the last 32 bits.
    const cut = json | 0;
    if (cut !== json) warn(span, () => `TLA+ has no ${json} here: it is ${cut}, as for TLC`);
    return cut;
  };
  try {
    return fromTla(JSON.parse(text, checked) as TlaValue, span);
  } catch (error) {
    if (error instanceof SyntaxError) fail(span, `${show(file)} is not JSON: ${error.message}`);
    throw error;
  }
}

type FileSystem = typeof import('node:fs');

/** The process of Node; a browser has none. Node's modules are asked of it and not imported, so that a bundler need not find them. */
export const node: NodeJS.Process | undefined =
  typeof process === 'object' && 'getBuiltinModule' in process ? process : undefined;

function files(span: Span): FileSystem {
  const found = node?.getBuiltinModule('node:fs');
  if (found === undefined) throw unsupportedAt('reading and writing files in a browser', span);
  return found;
}

function read(operator: string, file: Value, span: Span): string {
  const name = needText(operator, file, span);
  try {
    return files(span).readFileSync(name, 'utf8');
  } catch (error) {
    return fail(span, `${operator} cannot read ${name}: ${whyUnreadable(error)}`);
  }
}

function write(operator: string, file: Value, text: string, span: Span, flag = 'w'): true {
  const name = needText(operator, file, span);
  const { mkdirSync, writeFileSync } = files(span);
  try {
    const folder = name.slice(0, Math.max(name.lastIndexOf('/'), 0));
    if (folder !== '') mkdirSync(folder, { recursive: true });
    writeFileSync(name, text, { flag });
    return true;
  } catch (error) {
    return fail(span, `${operator} cannot write ${name}: ${whyUnreadable(error)}`);
  }
}

function jsonLines(operator: string, values: Value, span: Span): string {
  const lines = sequence(operator, values, span).map((value) => `${jsonOf(value, span)}\n`);
  return lines.join('');
}

/** The outcome, as of a program that has run. */
function outcome(work: () => string): Value {
  try {
    return fromTla({ exitValue: 0, stdout: work(), stderr: '' });
  } catch (error) {
    return fromTla({ exitValue: 1, stdout: '', stderr: (error as Error).message });
  }
}

export const fileOperations: Operations = {
  ToJson: gives.one((value, span) => stringItem(jsonOf(value, span))),
  // The same, but a tuple is an object too, with the keys 0, 1 and so on.
  ToJsonObject: gives.one((value, span) => {
    const item = concrete(value, span);
    if (!isTuple(item)) return stringItem(jsonOf(item, span));
    const fields = item.items.map((field, index) => `"${index}":${jsonOf(field, span)}`);
    return stringItem(`{${fields.join(',')}}`);
  }),
  IOEnv: gives.none(() => fromTla({ ...node?.env } as TlaValue)),
  // What is read is taken not to change while states are explored.
  JsonDeserialize: gives.one((file, span) => parseJson(read('JsonDeserialize', file, span), file, span)),
  ndJsonDeserialize: gives.one((file, span) => {
    const lines = read('ndJsonDeserialize', file, span).split('\n');
    return tupleOf(lines.filter((line) => line.trim() !== '').map((line) => parseJson(line, file, span)));
  }),
  JsonSerialize: actsAndSays.two((file, value, span) => {
    return write('JsonSerialize', file, jsonOf(value, span), span);
  }),
  ndJsonSerialize: actsAndSays.two((file, values, span) => {
    return write('ndJsonSerialize', file, jsonLines('ndJsonSerialize', values, span), span);
  }),
  // A text, or a line of JSON for each of some values.
  Serialize: acts.three((value, file, options, span) => {
    const option = (name: string): Value => apply(options, stringItem(name), span);
    const format = needText('Serialize', option('format'), span);
    const openOptions = sequence('Serialize', option('openOptions'), span);
    const open = new Set(openOptions.map((name) => needText('Serialize', name, span)));
    const flag = open.has('APPEND') ? 'a' : open.has('CREATE_NEW') ? 'wx' : 'w';
    if (format === 'NDJSON') return write('Serialize', file, jsonLines('Serialize', value, span), span, flag);
    if (format !== 'TXT') return fail(span, `Serialize has the formats "TXT" and "NDJSON", not "${format}"`);
    return outcome(() => {
      write('Serialize', file, needText('Serialize', value, span), span, flag);
      return '';
    });
  }),
  Deserialize: acts.two((file, _options, span) => outcome(() => read('Deserialize', file, span))),
  // Adds a line, in which `%1$s`, or the first `%s`, stands for the first value.
  CSVWrite: actsAndSays.three((template, values, file, span) => {
    const texts = sequence('CSVWrite', values, span).map((value) => wholeText(value));
    let next = 0;
    const line = needText('CSVWrite', template, span).replace(/%(?:%|(?:(\d+)\$)?s)/g, (place, index) =>
      place === '%%' ? '%' : (texts[index === undefined ? next++ : Number(index) - 1] ?? 'null'),
    );
    return write('CSVWrite', file, `${line}\n`, span, 'a');
  }),
  // A record of strings for each line; nothing if there is no such file.
  CSVRead: acts.three((columns, delimiter, file, span) => {
    const names = sequence('CSVRead', columns, span).map((name) => needText('CSVRead', name, span));
    const between = new RegExp(needText('CSVRead', delimiter, span));
    if (!files(span).existsSync(needText('CSVRead', file, span))) return tupleOf([]);
    const lines = read('CSVRead', file, span).split(/\r?\n/);
    if (lines.at(-1) === '') lines.pop();
    const rows = lines.map((line) => line.split(between));
    return fromTla(rows.map((row) => Object.fromEntries(names.map((name, at) => [name, row[at] ?? '']))));
  }),
};
