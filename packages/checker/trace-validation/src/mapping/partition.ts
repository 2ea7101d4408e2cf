import type { Partition } from '@synod/state-space/internal';
import { describeValue } from '../read/field-errors.js';
import { lostCharacter } from './characters.js';
import { Absent, notAStringReason, toText } from './convert.js';
import type { Fail } from './errors.js';
import type { MappingFile, RuleJson } from './file.js';
import type { Rule } from './rule.js';
import { compileTemplate, type Scope, type TemplateContext } from './template.js';
import { UnreadableRecord } from './unreadable.js';

/** Computes the key of the instance that a line belongs to. */
type KeyTemplate = NonNullable<Rule['key']>;

const defaultMaxOpenInstances = 1_000_000;

/** Reads `partitionBy`, and rejects the fields that require it if it is absent. */
export function readPartition(
  { partitionBy, maxOpenInstances, lines }: MappingFile,
  fail: Fail,
): Partition | undefined {
  for (const [index, { final, ignore }] of lines.entries()) {
    if (final === true && partitionBy === undefined)
      fail(`rule ${index + 1}`, '"final" requires "partitionBy".');
    if (final === true && ignore === true)
      fail(
        `rule ${index + 1}`,
        '"ignore" cannot be combined with "final": only an event can end an instance.',
      );
  }
  if (partitionBy === undefined)
    return maxOpenInstances === undefined ? undefined : fail('maxOpenInstances', 'requires "partitionBy".');
  // Any other text would be a constant, and put every event into one instance.
  const constant = [partitionBy].flat().find((text) => !/^\$(?:[.[]|<\w+>$)/.test(text));
  if (constant !== undefined)
    fail(
      'partitionBy',
      `expected a path like $.order or a name like $<order>, got ${describeValue(constant)}.`,
    );
  return { by: partitionBy, maxOpen: maxOpenInstances ?? defaultMaxOpenInstances };
}

/** Adds the key to a rule that produces events. The key may name the rule's capture groups. */
export function withKey(
  rule: Rule,
  { final }: RuleJson,
  partition: Partition | undefined,
  scope: Scope,
): Rule {
  if (partition === undefined || rule.ignore) return rule;
  const names = new Set([...scope.names, ...rule.conditions.flatMap((condition) => condition.names)]);
  return { ...rule, key: compileKey(partition, rule.title, { ...scope, names }), final };
}

/** @throws UnreadableRecord if the line has no key */
export function keyOfLine({ key: template }: Rule, context: TemplateContext): string | undefined {
  const key = template?.({ ...context, omitsBareKeys: true });
  if (key instanceof Absent)
    throw new UnreadableRecord(`the event has no key for "partitionBy": ${key.reason}`);
  return key;
}

function compileKey({ by }: Partition, ruleName: string, scope: Scope): KeyTemplate {
  if (typeof by === 'string') return compilePart(by, ruleName, scope);
  const parts = by.map((text) => compilePart(text, ruleName, scope));
  return (context) => {
    const texts = parts.map((part) => part(context));
    return texts.find((text) => text instanceof Absent) ?? JSON.stringify(texts);
  };
}

/** A key is compared as text, because services disagree on whether an ID is a number or a string. */
function compilePart(text: string, ruleName: string, scope: Scope): KeyTemplate {
  const template = compileTemplate(
    text,
    text.startsWith('$<') ? `${ruleName}: partitionBy` : 'partitionBy',
    scope,
  );
  return (context) => {
    const value = template(context);
    if (value instanceof Absent) return value;
    // Loggers write these for a field that was never set.
    if (value === null || value === '') return new Absent(`${text} is ${value === null ? 'null' : 'empty'}`);
    const key = toText(value);
    if (key === undefined) return new Absent(`${text} ${notAStringReason(value)}`);
    // Different keys would become one. Loggers write U+FFFD in place of the bytes that they cannot encode.
    return key.includes(lostCharacter) || key.includes('\ufffd')
      ? new Absent(`${text} has a character that was lost or is not valid UTF-8`)
      : key;
  };
}

type Counts = Map<string, number>;

/** The event counts of each instance. The files of one execution share them, as they share their `counts`. */
const countsByInstance = new WeakMap<Counts, Map<string, Counts>>();

/** The counts from which `"seq": "count"` numbers the events of one instance. */
export function instanceCounts(counts: Counts, key: string | undefined): Counts {
  if (key === undefined) return counts;
  return countsByInstance
    .getOrInsertComputed(counts, () => new Map())
    .getOrInsertComputed(key, () => new Map());
}

/** Frees the counts of a finished instance. */
export function forgetCounts(counts: Counts, key: string): void {
  countsByInstance.get(counts)?.delete(key);
}
