import { type Json, parseJson } from '@synod/tla';
import * as z from 'zod';
import { didYouMean } from '../../nearest.js';
import { fieldText, firstFault } from '../read/event-object.js';
import { parseExactly } from '../read/scan-json.js';
import { readHeader } from '../read/trace-line.js';
import { patternReader } from '../read-pattern.js';
import type { TraceHeader } from '../trace.js';
import {
  type CommonFields,
  commonNames,
  type MappingFile,
  mappingSchema,
  type RuleFile,
} from './mapping-format.js';
import { type Refuse, refuse } from './path.js';
import type { Rule } from './rule.js';
import { readCondition } from './rule.js';
import type { Scope, Template } from './template.js';
import { compileTemplate, readTable } from './template.js';

/** Which lines of a log are which events: a mapping file that has been read. */
export interface Mapping {
  /** Its name, for messages. */
  readonly file: string;
  readonly rules: readonly Rule[];
  /** Values with names, in their order. */
  readonly names: ReadonlyMap<string, Template>;
  /** The first line of the trace that a log is, as JSON, and read. */
  readonly headerLine: { readonly [field: string]: Json };
  readonly header: TraceHeader;
  /** The treatment of lines that are not JSON. */
  readonly otherLines: 'count' | 'refuse' | 'ignore';
  /** Whether rules take elements from lines that are arrays. */
  readonly takesArrays: boolean;
}

/**
 * Reads a mapping file, version 1.
 *
 * @param file its name, for messages
 * @throws InputError that names the rule and the field which is wrong
 */
export function readMapping(text: string, file: string): Mapping {
  const content = text.replace(/^\ufeff/, '');
  const fail = refuse(content, file);
  parseJson(content, { file });
  const mapping = checkMapping(parseExactly(content), fail);
  const { tables = {}, let: values = {}, every = {}, lines, otherLines = 'count' } = mapping;
  const { spec, constants, model, init, hidden, order } = mapping;
  const said = Object.entries({ spec, constants, model, init, hidden, order });
  const headerLine = { trace: 1, ...Object.fromEntries(said.filter(([, value]) => value !== undefined)) } as {
    readonly [field: string]: Json;
  };
  const header = readHeader(headerLine, patternReader(), { file });
  const known = new Set<string>();
  const allTables = Object.entries(tables).map(
    ([name, table]) => [name, readTable(table, fieldText(['tables', name]), fail)] as const,
  );
  const scope: Scope = { names: known, tables: new Map(allTables), inEach: false, fail };
  const names = new Map<string, Template>();
  for (const [name, value] of Object.entries(values)) {
    if (!/^[A-Za-z_]\w*$/.test(name))
      fail(`let[${JSON.stringify(name)}]`, 'a name has letters, digits and _ only.');
    names.set(name, compileTemplate(value, `let.${name}`, scope));
    known.add(name);
  }
  const rules = lines.map((rule, index) => compileRule(rule, every, index + 1, scope));
  if (rules.every(({ ignore }) => ignore))
    fail('lines', 'all rules ignore their lines: one must say what is an event.');
  const any = rules.findIndex(({ conditions }) => conditions.length === 0) + 1;
  if (any > 0 && any < rules.length) {
    fail(
      `rule ${any}`,
      'it has no "when" and so fits every line, which leaves none to the rules behind it: make it the last.',
    );
  }
  // An array that fills a line is that line, if rules look into it; else it is a log in one line.
  const takesArrays = /"\$(?:"|\[\d)/.test(content);
  return { file, rules, names, headerLine, header, otherLines, takesArrays };
}

/** The fields of an event, in the order in which a trace has them. */
const eventFields = ['action', 'params', ...commonNames] as const;

/**
 * Reads a rule of a mapping.
 *
 * @param every what rules say that do not say it themselves
 * @param number counted from 1
 * @throws what `scope.fail` throws
 */
function compileRule(rule: RuleFile, every: CommonFields, number: number, scope: Scope): Rule {
  const where = `rule ${number}`;
  const conditions = Object.entries(rule.when ?? {}).map(([field, asked]) =>
    readCondition(field, asked, (message) => scope.fail(`${where}: when[${JSON.stringify(field)}]`, message)),
  );
  const groups = conditions.flatMap(({ names }) => names);
  const twice = groups.find((name, index) => groups.indexOf(name) < index || scope.names.has(name));
  if (twice !== undefined) {
    scope.fail(where, `the name ${twice} is given twice: by two groups, or by "let" and a group.`);
  }
  const own = eventFields.filter((field) => rule[field] !== undefined);
  if (rule.ignore === true) {
    if (own.length > 0) scope.fail(where, `"ignore" excludes ${own.join(', ')}: such a line says nothing.`);
    return { title: `${where} (ignore)`, conditions, ignore: true, fields: new Map(), counted: false };
  }
  const said: RuleFile = { ...every, ...rule };
  if (said.action === undefined && said.state === undefined && said.derived === undefined) {
    scope.fail(
      where,
      'it says nothing of a step: it needs at least one of "action", "state", "derived" and "ignore".',
    );
  }
  const inner = { ...scope, names: new Set([...scope.names, ...groups]) };
  const counted = said.seq === 'count';
  const fields = new Map<string, Template>();
  for (const field of eventFields) {
    if (said[field] === undefined || (counted && field === 'seq')) continue;
    fields.set(field, compileTemplate(said[field], `${where}: ${field}`, inner));
  }
  const name = typeof said.action === 'string' && /^\w+$/.test(said.action) ? ` (${said.action})` : '';
  return { title: `${where}${name}`, conditions, ignore: false, fields, counted };
}

/** Templates and conditions are read, and refused, by functions of their own. */
const unread = z.unknown();
const parts = { template: unread, condition: unread, value: unread, observed: unread };

/** As deep as a mapping may be nested. */
const deepest = 200;

/**
 * Holds a mapping file to its schema.
 *
 * @throws what `fail` throws, for the first field which is wrong
 */
function checkMapping(json: Json, fail: Refuse): MappingFile {
  if (typeof json !== 'object' || json === null || Array.isArray(json) || !Object.hasOwn(json, 'map')) {
    return fail('the mapping', 'expected is an object with "map": 1, "spec" and "lines", and this is none.');
  }
  if (isDeeper(json, deepest)) return fail('the mapping', `it is nested deeper than ${deepest} levels.`);
  const fault = firstFault(json, mappingSchema(parts));
  // As it stands in the file: what zod gives is a copy.
  if (fault === undefined) return json as unknown as MappingFile;
  const { issue, found } = fault;
  if (issue.code !== 'unrecognized_keys')
    return fail(placeText(issue.path), `${issue.message}; it is ${found}.`);
  const [key = ''] = issue.keys;
  const known =
    issue.path.length === 0 ? mappingFields : issue.path[0] === 'every' ? commonNames : ruleFields;
  const advice = didYouMean(key, known) || `; known are ${known.join(', ')}`;
  return fail(placeText([...issue.path, key]), `there is no such field${advice}.`);
}

function isDeeper(json: Json, levels: number): boolean {
  if (typeof json !== 'object' || json === null) return false;
  return levels === 0 || Object.values(json).some((part: Json) => isDeeper(part, levels - 1));
}

const ruleFields = ['when', 'ignore', ...eventFields, 'comment'];
const headerFields = ['spec', 'constants', 'model', 'init', 'hidden', 'order'];
const shapeFields = ['tables', 'let', 'every', 'lines', 'otherLines'];
const mappingFields = ['map', ...headerFields, ...shapeFields, 'comment', '$schema'];

/** `rule 3: action`, with rules counted from 1. */
function placeText([first, second, ...rest]: readonly PropertyKey[]): string {
  if (first === undefined) return 'the mapping';
  if (first !== 'lines' || typeof second !== 'number') {
    return fieldText(second === undefined ? [first] : [first, second, ...rest]);
  }
  return rest.length === 0 ? `rule ${second + 1}` : `rule ${second + 1}: ${fieldText(rest)}`;
}
