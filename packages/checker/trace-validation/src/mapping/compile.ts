import { didYouMean } from '@synod/state-space/core/internal';
import type { TraceHeader } from '@synod/state-space/internal';
import type { Json } from '@synod/tla';
import { decodeText, parseJson } from '@synod/tla/internal';
import { zod } from '#libraries';
import { createPatternReader } from '../pattern/read.js';
import { parseExactly } from '../read/exact-numbers.js';
import { describeValue, firstViolation, formatFieldPath } from '../read/field-errors.js';
import { stepWithAction } from '../read/line-schema.js';
import { readHeader } from '../read/parse-line.js';
import type { ResolveRepeat } from '../read/repeated-keys.js';
import { createFail, type Fail } from './errors.js';
import { type CommonFields, commonFieldNames, type MappingFile, type RuleJson } from './file.js';
import { readTimeOrder, type TimeOrder, withTimes } from './order-by.js';
import { readPartition, withKey } from './partition.js';
import { type LogLayout, readLayout } from './records.js';
import type { Condition, Rule } from './rule.js';
import { readCondition } from './rule.js';
import { mappingSchema, type PartSchemas } from './schema.js';
import type { Scope, Template } from './template.js';
import { compileTemplate, readTable } from './template.js';
import { readTimeZone, type TimeZone } from './timestamp.js';

/** A compiled mapping file, which defines how the lines of an application log become trace events. */
export interface Mapping {
  /** The file name, for messages. */
  readonly file: string;
  readonly rules: readonly Rule[];
  /** The definitions in the file's `let` field, in order. */
  readonly names: ReadonlyMap<string, Template>;
  /** The header of the resulting trace, as raw JSON (`headerLine`) and in parsed form (`header`). */
  readonly headerLine: { readonly [field: string]: Json };
  readonly header: TraceHeader;
  /** Whether a line that is not in the log's format is skipped with a warning, is an error, or is skipped silently. */
  readonly otherLines: 'count' | 'refuse' | 'ignore';
  /** Whether a JSON array on a line is one record rather than a list of records. True if a rule indexes into it. */
  readonly takesArrays: boolean;
  /** How lines are parsed into records. By default, each JSON value is one record. */
  readonly layout?: LogLayout;
  /** Whether the mapping refers to `#file`, the name of the log file. */
  readonly usesFileName?: boolean;
  /** The order of files such as `app1.log` and `app2.log`, if the mapping declares it. */
  readonly rotation?: 'ascending' | 'descending' | 'none' | undefined;
  /** The paths that have `optional` or `else`. */
  readonly optionalPaths?: readonly string[];
  /** Whether a log cannot pass if a rule or an optional path never applies. */
  readonly refusesUnused?: boolean;
  /** Set if timestamps determine the order of the events. */
  readonly timeOrder?: TimeOrder | undefined;
}

/**
 * Parses and compiles a mapping file, version 1.
 *
 * @param file the file name, for messages
 * @throws InputError that names the invalid rule and field
 */
export function readMapping(text: string, file: string): Mapping {
  const content = decodeText(text);
  const fail = createFail(content, file);
  parseJson(content, { file });
  const mapping = checkMapping(parseExactly(content, refuseRepeats(fail)), fail);
  const { tables = {}, let: values = {}, every: defaults = {}, lines, otherLines = 'count' } = mapping;
  const { spec, constants, model, init, hidden, repeatable, order } = mapping;
  const headerEntries = Object.entries({ spec, constants, model, init, hidden, repeatable, order });
  const headerLine = {
    trace: 1,
    ...Object.fromEntries(headerEntries.filter(([, value]) => value !== undefined)),
  } as {
    readonly [field: string]: Json;
  };
  const partition = readPartition(mapping, fail);
  const header = {
    ...readHeader(headerLine, createPatternReader(), { file }),
    ...(partition && { partition }),
  };
  const definedNames = new Set<string>();
  const allTables = Object.entries(tables).map(
    ([name, table]) => [name, readTable(table, formatFieldPath(['tables', name]), fail)] as const,
  );
  const timeZone = readTimeZoneField(mapping.timeZone, fail);
  const optionalPaths = new Set<string>();
  const scope: Scope = {
    allowsNull: mapping.spec === 'ObservedPaxos',
    names: definedNames,
    tables: new Map(allTables),
    inEach: false,
    timeZone,
    optionalPaths,
    fail,
  };
  const names = new Map<string, Template>();
  for (const [name, value] of Object.entries(values)) {
    if (!/^[A-Za-z_]\w*$/.test(name))
      fail(
        `let[${JSON.stringify(name)}]`,
        'a name may contain only letters, digits and _, and must not start with a digit.',
      );
    names.set(name, compileTemplate(value, `let.${name}`, scope));
    definedNames.add(name);
  }
  const timeOrder = readTimeOrder(mapping, scope);
  const rules = lines.map((rule, index) =>
    withTimes(withKey(compileRule(rule, defaults, index + 1, scope), rule, partition, scope), timeOrder),
  );
  checkRules(rules, fail);
  // A line that is an array is one record if any rule indexes into it, and otherwise a list of records.
  const arraysAreRecords = /"\$(?:"|\[\d)/.test(text);
  const layout = readLayout(mapping, fail);
  const usesFileName = text.includes('#file');
  return {
    file,
    rules,
    names,
    headerLine,
    header: timeOrder?.times === undefined ? header : { ...header, order: 'interval', byTime: true },
    timeOrder,
    otherLines,
    takesArrays: arraysAreRecords,
    layout,
    usesFileName,
    rotation: mapping.rotation,
    optionalPaths: [...optionalPaths],
    refusesUnused: mapping.unused === 'refuse',
  };
}

function checkRules(rules: readonly Rule[], fail: Fail): void {
  if (rules.every(({ ignore }) => ignore))
    fail('lines', 'every rule has "ignore"; at least one must produce an event.');
  const catchAll = rules.findIndex(({ conditions }) => conditions.length === 0) + 1;
  if (catchAll > 0 && catchAll < rules.length) {
    fail(
      `rule ${catchAll}`,
      'has no "when", so it matches every line and the rules after it are unreachable. Move it to the end.',
    );
  }
}

function refuseRepeats(fail: Fail): ResolveRepeat {
  return (values, path) =>
    path.includes('comment')
      ? (values[0] as Json)
      : fail(formatPath(path), 'the key is repeated with different values.');
}

function readTimeZoneField(name: string | undefined, fail: Fail): TimeZone | undefined {
  if (name === undefined) return undefined;
  const expected = 'expected "UTC", an offset like "+02:00" or a name like "Europe/Paris"';
  return readTimeZone(name) ?? fail('timeZone', `${expected}, got ${describeValue(name)}.`);
}

/** The fields of an event, in the order in which a trace line lists them. */
const eventFields = ['action', 'params', 'step', ...commonFieldNames] as const;

/**
 * Compiles a rule.
 *
 * @param defaults the defaults for fields that the rule omits
 * @param number the rule's number, from 1
 * @throws InputError (via `scope.fail`) if the rule is invalid
 */
function compileRule(rule: RuleJson, defaults: CommonFields, number: number, scope: Scope): Rule {
  const ruleName = `rule ${number}`;
  const conditions = Object.entries(rule.when ?? {}).map(([field, expected]) =>
    readCondition(field, expected, (message) =>
      scope.fail(`${ruleName}: when[${JSON.stringify(field)}]`, message),
    ),
  );
  const groups = conditions.flatMap(({ names }) => names);
  const duplicate = groups.find((name, index) => groups.indexOf(name) < index || scope.names.has(name));
  if (duplicate !== undefined) {
    scope.fail(
      ruleName,
      `the name ${duplicate} is defined twice, by two capture groups or by "let" and a group.`,
    );
  }
  if ((rule.ignore ?? rule.gap) === true) return ruleWithoutEvent(rule, ruleName, conditions, scope.fail);
  const merged: RuleJson = { ...defaults, ...rule };
  if (merged.action === undefined && merged.state === undefined && merged.derived === undefined) {
    scope.fail(ruleName, 'needs at least one of "action", "state", "derived" and "ignore".');
  }
  if (rule.step === false && rule.action !== undefined) scope.fail(ruleName, stepWithAction);
  const inner = { ...scope, names: new Set([...scope.names, ...groups]) };
  const isSeqCounted = merged.seq === 'count';
  const fields = new Map<string, Template>();
  for (const field of eventFields) {
    if (merged[field] === undefined || (isSeqCounted && field === 'seq')) continue;
    fields.set(field, compileTemplate(merged[field], `${ruleName}: ${field}`, inner));
  }
  const name = typeof merged.action === 'string' && /^\w+$/.test(merged.action) ? ` (${merged.action})` : '';
  const inheritsClock = rule.process === undefined && rule.clock === undefined;
  return {
    title: `${ruleName}${name}`,
    conditions,
    ignore: false,
    fields,
    counted: isSeqCounted,
    inheritsClock,
  };
}

function ruleWithoutEvent(rule: RuleJson, name: string, conditions: readonly Condition[], fail: Fail): Rule {
  const kind = rule.ignore === true ? 'ignore' : 'gap';
  const others = (['gap', ...eventFields] as const).filter(
    (field) => field !== kind && rule[field] !== undefined,
  );
  const subject = kind === 'gap' ? 'a line that marks a gap' : 'an ignored line';
  if (others.length > 0)
    fail(name, `"${kind}" cannot be combined with ${others.join(', ')}: ${subject} produces no event.`);
  const title = `${name} (${kind})`;
  return {
    title,
    conditions,
    ignore: true,
    ...(kind === 'gap' && { gap: true }),
    fields: new Map(),
    counted: false,
  };
}

/** Templates and conditions are validated when they are compiled. */
function uncheckedSchemas(): PartSchemas {
  const any = zod().unknown();
  return { name: zod().string(), template: any, condition: any, format: any, value: any, observed: any };
}

const maxDepth = 200;

/**
 * Validates a mapping file against its schema.
 *
 * @throws InputError (via `fail`) for the first invalid field
 */
function checkMapping(json: Json, fail: Fail): MappingFile {
  if (typeof json !== 'object' || json === null || Array.isArray(json) || !Object.hasOwn(json, 'map')) {
    return fail('the mapping', 'expected an object with "map": 1, "spec" and "lines".');
  }
  if (exceedsDepth(json, maxDepth)) return fail('the mapping', `nested more than ${maxDepth} levels deep.`);
  const violation = firstViolation(json, mappingSchema(uncheckedSchemas()));
  // Return the original, because zod returns a copy.
  if (violation === undefined) return json as unknown as MappingFile;
  const { issue, actual } = violation;
  if (issue.code !== 'unrecognized_keys')
    return fail(formatPath(issue.path), `${issue.message}, but is ${actual}.`);
  const [key = ''] = issue.keys;
  const knownFields =
    issue.path.length === 0 ? mappingFields : issue.path[0] === 'every' ? commonFieldNames : ruleFields;
  const advice = didYouMean(key, knownFields) || `; expected one of ${knownFields.join(', ')}`;
  return fail(formatPath([...issue.path, key]), `unknown field${advice}.`);
}

function exceedsDepth(json: Json, levels: number): boolean {
  if (typeof json !== 'object' || json === null) return false;
  return levels === 0 || Object.values(json).some((part: Json) => exceedsDepth(part, levels - 1));
}

const ruleFields = ['when', 'ignore', 'gap', ...eventFields, 'final', 'comment'];
const headerFields = ['spec', 'constants', 'model', 'init', 'hidden', 'repeatable', 'order'];
const conversionFields = [
  'orderBy',
  'partitionBy',
  'maxOpenInstances',
  'format',
  'decode',
  'continuation',
  'rotation',
  'split',
  'timeZone',
  'tables',
  'let',
  'every',
  'lines',
  'otherLines',
  'unused',
];
const mappingFields = ['map', ...headerFields, ...conversionFields, 'comment', '$schema'];

/** Formats a path as `rule 3: action`, with rules counted from 1. */
function formatPath([first, second, ...rest]: readonly PropertyKey[]): string {
  if (first === undefined) return 'the mapping';
  if (first !== 'lines' || typeof second !== 'number') {
    return formatFieldPath(second === undefined ? [first] : [first, second, ...rest]);
  }
  return rest.length === 0 ? `rule ${second + 1}` : `rule ${second + 1}: ${formatFieldPath(rest)}`;
}
