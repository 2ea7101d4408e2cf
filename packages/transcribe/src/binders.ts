// Writes the formulas that bind names to the elements of sets.
import type { Formula, FormulaBound } from '@synod/compiler';
import { constant, contains, splitBounds } from '@synod/compiler/internal';
import {
  as,
  bind,
  type Code,
  callText,
  declare,
  type Scope,
  typeArguments,
  write,
  writeCondition,
  writeNumber,
  writeSet,
  writeValue,
} from './code.js';
import { arrow } from './definitions.js';
import { application } from './functions.js';
import type { Type } from './types.js';
import * as types from './types.js';

/** A set that is only iterated over. */
export function iterable(set: Formula, scope: Scope): Code {
  if (set.op !== 'builtin' || set.name !== '..') return writeSet(set, scope);
  return {
    text: callText(
      'range',
      set.arguments.map((end) => writeNumber(end, scope)),
    ),
    type: types.setOf(types.number),
  };
}

/** Binds the names of a bound to an element. @returns the pattern */
export function pattern<S extends Scope>(
  { locals, tuple, span }: FormulaBound,
  element: Type,
  outer: S,
): readonly [string, S] {
  const [only, another] = element;
  if (tuple && (only?.kind !== 'tuple' || only.parts.length !== locals.length || another !== undefined)) {
    const [text, scope] = declare(outer, 'tuple');
    const entry = (index: number): Code =>
      application({ text, type: element }, constant(index + 1, span), scope);
    return [text, locals.reduce((inner, local, index) => bind(inner, local, entry(index)), scope)];
  }
  let scope = outer;
  const names = locals.map((local, index) => {
    const [text, inner] = declare(scope, local.name);
    scope = bind(inner, local, { text, type: tuple ? (only?.parts[index] as Type) : element });
    return text;
  });
  return [tuple ? `[${names.join(', ')}]` : names.join(), scope];
}

/** Several bounds are one over their product. */
function product(
  all: readonly FormulaBound[],
  outer: Scope,
): { readonly set: Code; readonly pattern: string; readonly scope: Scope } {
  const bounds = splitBounds(all);
  const sets = bounds.map(({ set }) => writeSet(set, outer));
  let scope = outer;
  const patterns = bounds.map((bound, index) => {
    const [text, inner] = pattern(bound, types.elementOf((sets[index] as Code).type), scope);
    scope = inner;
    return text;
  });
  if (sets.length === 1) return { set: sets[0] as Code, pattern: patterns.join(), scope };
  const type = types.setOf(types.tupleOf(sets.map((set) => types.elementOf(set.type))));
  return { set: { text: callText('tuples', sets), type }, pattern: `[${patterns.join(', ')}]`, scope };
}

export function quantifier(formula: Formula<'forall' | 'exists'>, outer: Scope): Code {
  const [bound, ...others] = splitBounds(formula.bounds) as [FormulaBound, ...FormulaBound[]];
  const set = iterable(bound.set, outer);
  const [names, scope] = pattern(bound, types.elementOf(set.type), outer);
  const body = others.length === 0 ? formula.body : { ...formula, bounds: others };
  const test = arrow(names, { body, span: formula.span }, scope, writeCondition, () => undefined);
  return { text: callText(formula.op === 'forall' ? 'forAll' : 'exists', [set, test]), type: types.boolean };
}

/** `{x \in S : P}` and `CHOOSE x \in S : P`. The condition may rule out some variants. */
export function selection({ op, bound, body, span }: Formula<'filter' | 'choose'>, outer: Scope): Code {
  const set = writeSet(bound.set, outer);
  const element = types.elementOf(set.type);
  const [name, scope] = pattern(bound, element, outer);
  const selected = ({ facts }: Code): Type => {
    const { type = element } = facts?.[1].findLast(([text]) => text === name)?.[1] ?? {};
    const kept = element.filter((member) => types.restrict([member], type).length > 0);
    return types.isOnly(element, 'string') ? element : kept;
  };
  const isNarrower = (test: Code): boolean =>
    selected(test).length > 0 && !types.isSubtype(element, selected(test));
  const test = arrow(name, { body, span }, scope, writeCondition, (code) =>
    op === 'filter' && isNarrower(code) ? `${name} is ${outer.file.nameOf(selected(code))}` : undefined,
  );
  if (op === 'choose')
    return { text: callText('CHOOSE', [set, test]), type: selected(test), declared: element };
  const type = types.setOf(selected(test));
  return { text: callText('filter', [set, test]), type, declared: isNarrower(test) ? undefined : set.type };
}

export function image({ bounds, body, span }: Formula<'map'>, outer: Scope): Code {
  const { set, pattern: names, scope } = product(bounds, outer);
  const value = arrow(names, { body, span }, scope, writeValue);
  return { text: callText('map', [set, value]), type: types.setOf(value.type) };
}

/** Whether a set is known to be `1..n`, so that a function on it is written as an array. */
export function isPositions(set: Formula, scope: Scope): boolean {
  if (set.op !== 'builtin') return false;
  const [first] = set.arguments as [Formula];
  if (set.name === 'DOMAIN')
    return write(first, scope).type.every(({ kind }) => kind === 'sequence' || kind === 'tuple');
  return set.name === '..' && first.op === 'constant' && first.value === 1;
}

const isHuge = (set: Formula): boolean =>
  contains(set, (part) => part.op === 'builtin' && ['Nat', 'Int', 'STRING', 'Seq'].includes(part.name));

export function functionConstructor(formula: Formula<'function'>, outer: Scope): Code {
  const { bounds, body, self, span } = formula;
  const { file } = outer;
  const { set, pattern: names, scope } = product(bounds, outer);
  const domain = types.elementOf(set.type);
  const isRecursive = self !== undefined && file.module.lowering.facts.free(body).has(self);
  if (isRecursive || bounds.some((bound) => isHuge(bound.set))) {
    const [text, inner] = declare(scope, self?.name ?? 'f');
    const known = types.functionOf(domain, file.flow(body, 'result'));
    const value = arrow(
      isRecursive ? `${names}, ${text}` : names,
      formula,
      isRecursive ? bind(inner, self, { text, type: known }) : scope,
      writeValue,
      () => undefined,
    );
    const range = file.flow(body, 'result', value.type);
    return {
      text: callText(`recursive${typeArguments([domain, range], outer)}`, [set, value]),
      type: types.functionOf(domain, range),
    };
  }
  const value = arrow(names, { body, span }, scope, writeValue);
  const [{ set: positions, locals }] = bounds as [FormulaBound];
  if (bounds.length > 1 || locals.length > 1 || !isPositions(positions, outer))
    return { text: callText('functionOn', [set, value]), type: types.functionOf(domain, value.type) };
  const type = domain.length === 0 && value.type.length === 0 ? types.never : types.sequenceOf(value.type);
  return { text: callText('sequenceOn', [as(set, types.setOf(types.number), outer), value]), type };
}
