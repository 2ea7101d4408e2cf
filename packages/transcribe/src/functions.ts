// Writes the application and the update of functions, records and tuples.
import type { Formula, Local } from '@synod/compiler';
import {
  as,
  asMapping,
  bind,
  type Code,
  callText,
  gap,
  list,
  narrowed,
  operand,
  precedence,
  type Scope,
  typeArguments,
  write,
  writeValue,
} from './code.js';
import { access, property } from './names.js';
import type { Member, Type } from './types.js';
import * as types from './types.js';

/** The position in `parts` that a constant argument selects in a record or a tuple, or -1. */
function positionIn({ kind, fields, parts }: Member, argument: Formula): number {
  if (argument.op !== 'constant') return -1;
  const { value } = argument;
  if (typeof value === 'string') return fields?.indexOf(value) ?? -1;
  return kind === 'tuple' && typeof value === 'number' && value >= 1 && value <= parts.length
    ? value - 1
    : -1;
}

export function application(f: Code, argument: Formula, scope: Scope): Code {
  const hasEntry = (member: Member): boolean => positionIn(member, argument) >= 0;
  const entryOf = (member: Member): Type => member.parts[positionIn(member, argument)] ?? types.never;
  const mappings = f.type.filter(types.isMapping);
  const isFixed = ({ kind }: Member): boolean =>
    argument.op === 'constant' && (kind === 'record' || kind === 'tuple');
  if (argument.op === 'constant' && mappings.some(hasEntry) && mappings.every(isFixed)) {
    const variants = mappings.filter(hasEntry);
    const visible = (f.declared ?? f.type).every(hasEntry)
      ? as(f, f.declared ?? f.type, scope)
      : as(f, variants, scope);
    const { value } = argument;
    const text =
      operand(visible, precedence.call) +
      (typeof value === 'string' ? access(value) : `[${Number(value) - 1}]`);
    const [type, declared] = [variants, visible.type].map((members) =>
      types.join(...members.map(entryOf)),
    ) as [Type, Type];
    const of = typeof value === 'string' ? ([f, value] as const) : undefined;
    return narrowed(
      { text, type, declared: types.isSubtype(declared, type) ? undefined : declared, of },
      scope,
    );
  }
  const mapping = asMapping(f, scope);
  const range = types.rangeOf(mapping.type);
  const isPlain = mapping.type.length === 1 && types.isOnly(mapping.type, 'function', 'sequence');
  const text = callText(`at${isPlain ? '' : typeArguments([range], scope)}`, [
    mapping,
    write(argument, scope),
  ]);
  const type = types.join(
    ...mapping.type.map((member) => (isFixed(member) ? entryOf(member) : types.rangeOf([member]))),
  );
  return narrowed({ text, type, declared: types.isSubtype(range, type) ? undefined : range }, scope);
}

interface Update {
  readonly path: readonly Formula[];
  readonly old: Local;
  readonly value: Formula;
  /** The space before it. */
  readonly gap: string;
}

export function exception({ function: f, updates, span }: Formula<'except'>, scope: Scope): Code {
  const spaced = updates.map((update, index) => ({
    ...update,
    gap: gap(updates[index - 1]?.value.span ?? span, update.value.span, scope),
  }));
  return updated(write(f, scope), spaced, scope);
}

function updated(base: Code, updates: readonly Update[], scope: Scope): Code {
  const [first] = updates;
  if (first === undefined) return base;
  if (first.path.length === 0)
    return updated(writeValue(first.value, bind(scope, first.old, base)), updates.slice(1), scope);
  const argumentOf = ({ path }: Update): Formula => path[0] as Formula;
  const textOf = (update: Update): string | undefined =>
    update.path[0] && write(argumentOf(update), scope).text;
  const entryAfter = (group: readonly Update[]): Code => {
    const inner = group.map((update, index) => ({
      ...update,
      path: update.path.slice(1),
      gap: index === 0 ? '' : update.gap,
    }));
    return updated(application(base, argumentOf(group[0] as Update), scope), inner, scope);
  };
  const record = asMapping(base, scope);
  const isField = (update: Update): boolean =>
    update.path.length > 0 &&
    record.type.every((member) => member.kind === 'record' && positionIn(member, argumentOf(update)) >= 0);
  if (record.type.length > 0 && updates.every(isField)) {
    const groups = Map.groupBy(
      updates,
      (update) => (argumentOf(update) as Formula<'constant'>).value as string,
    );
    const fields = new Map(Array.from(groups, ([name, group]) => [name, entryAfter(group)]));
    const entries = Array.from(
      fields,
      ([name, { text }]) => lineBreak(groups.get(name)?.[0]) + property(name, text),
    );
    const type = record.type.map((member) => ({
      ...member,
      parts: member.parts.map((part, index) => fields.get(member.fields?.[index] ?? '')?.type ?? part),
    }));
    return {
      text: `{ ${list([`...${operand(record, precedence.conditional)}`, ...entries])} }`,
      type,
      isLiteral: true,
    };
  }
  // Other arguments may be equal too, so only neighbours are merged.
  const end = updates.findIndex((update) => textOf(update) !== textOf(first));
  const group = end < 0 ? updates : updates.slice(0, end);
  const value = entryAfter(group);
  const type = types.isAnyValue(base.type)
    ? record.type
    : record.type.map((member) => withEntry(member, argumentOf(first), value.type));
  const argument = write(argumentOf(first), scope);
  const isInferred =
    type.length === 1 &&
    types.isOnly(type, 'function', 'sequence') &&
    types.isSubtype(type, record.type) &&
    types.isSubtype(argument.declared ?? argument.type, types.domainOf(type));
  const name = isInferred ? 'except' : `except${typeArguments([type], scope)}`;
  const text = callText(name, [record, lineBreak(first) + textOf(first), value]);
  return updated({ text, type }, updates.slice(group.length), scope);
}

const lineBreak = (update: Update | undefined): string =>
  update?.gap.startsWith('\n') === true ? update.gap : '';

function withEntry(member: Member, argument: Formula, value: Type): Member {
  const position =
    member.kind === 'function'
      ? 1
      : argument.op === 'constant' && member.kind !== 'sequence'
        ? positionIn(member, argument)
        : undefined;
  return {
    ...member,
    parts: member.parts.map((part, index) =>
      index === (position ?? index) ? types.join(part, value) : part,
    ),
  };
}
