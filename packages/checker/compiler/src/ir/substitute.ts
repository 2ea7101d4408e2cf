import type { Lowering } from '../lower/environment.js';
import { builtin, call, type Definition, type Formula, type Local, newDefinition } from './formula.js';
import { boundBy, mapChildren, type Name } from './traverse.js';

/** Allocates ids for fresh names, and counts the copied nodes. */
type Copier = Pick<Lowering, 'nextId' | 'count'>;

/**
 * Copies a formula, substituting formulas for some of its locals and parameterless definitions. Every name that the
 * formula binds is renamed, so that copies can be nested.
 */
export function substitute(root: Formula, values: ReadonlyMap<Name, Formula>, copier: Copier): Formula {
  /** The fresh name for each name that the formula binds. */
  const fresh = new Map<Name, Name>();
  const rename = (name: Name): Name => {
    const value = values.get(name);
    return fresh.get(name) ?? (value?.op === 'local' ? value.local : name);
  };
  const addFreshName = (name: Name): void => {
    const copied = { ...name, id: copier.nextId() };
    fresh.set(
      name,
      'body' in copied ? { ...copied, parameters: copied.parameters.map(rename) as Local[] } : copied,
    );
  };
  const copy = (formula: Formula): Formula => {
    copier.count(formula);
    const used =
      'local' in formula ? formula.local : 'definition' in formula ? formula.definition : undefined;
    const value = used && values.get(used);
    if (value !== undefined && formula.op !== 'operator') return value;
    if (value?.op === 'lambda' && formula.op === 'operator')
      return inlineCall(value, formula.arguments.map(copy), copier);
    const bound = boundBy(formula);
    bound.forEach(addFreshName);
    for (const name of bound) {
      const copied = fresh.get(name);
      if (copied !== undefined && 'body' in copied) copied.body = copy(copied.body);
    }
    return mapChildren(formula, (inner) =>
      'op' in inner ? copy(inner) : 'step' in inner ? inner : rename(inner),
    );
  };
  return copy(root);
}

/**
 * Copies a formula and the definitions that it uses, replacing subformulas wherever they occur.
 *
 * @param replacementOf returns undefined to keep a subformula. Only in the `scope` `all` is it applied within constant definitions.
 */
export function replaceThroughCalls(
  root: Formula,
  replacementOf: (formula: Formula, copyParts: (formula: Formula) => Formula) => Formula | undefined,
  { facts: analysis, nextId }: Lowering,
  scope: 'all' | 'state' = 'state',
): Formula {
  const copies = new Map<Definition, Definition>();
  const copyDefinition = (definition: Definition): Definition => {
    const { now, next } = analysis.readsOf(definition);
    const isKept = scope === 'state' && !definition.inner && now.size + next.size === 0;
    const existing = isKept ? definition : copies.get(definition);
    if (existing !== undefined) return existing;
    const copied = { ...definition, id: nextId() };
    copies.set(definition, copied);
    copied.body = copy(definition.body);
    return copied;
  };
  const copyParts = (formula: Formula): Formula =>
    mapChildren(formula, (child) =>
      'op' in child ? copy(child) : 'inner' in child ? copyDefinition(child) : child,
    );
  const copy = (formula: Formula): Formula => replacementOf(formula, copyParts) ?? copyParts(formula);
  return copy(root);
}

/** The body of a definition or a LAMBDA, with the arguments substituted. */
export function inlineCall(
  { parameters, body }: Pick<Definition, 'parameters' | 'body'>,
  operands: readonly Formula[],
  copier: Copier,
): Formula {
  if (parameters.length === 0) return body;
  const values = parameters.map((local, index) => [local, operands[index] as Formula] as const);
  return substitute(body, new Map(values), copier);
}

/**
 * Flattens a tuple into its components, through nested tuples and definitions. Any other formula is returned as a
 * single component.
 */
export function componentsOf(formula: Formula, lowering: Lowering): readonly Formula[] {
  if (formula.op === 'tuple') return formula.elements.flatMap((element) => componentsOf(element, lowering));
  if (formula.op !== 'call' || lowering.facts.isRecursive(formula.definition)) return [formula];
  const body = inlineCall(formula.definition, formula.arguments, lowering);
  const components = componentsOf(body, lowering);
  return components[0] === body && body.op !== 'variable' && body.op !== 'instanceVariable'
    ? [formula]
    : components;
}

/** Expands `UNCHANGED e` to `c' = c` for each component c. */
export function expandUnchanged(
  { of: operand, span }: Formula<'unchanged'>,
  lowering: Lowering,
): Formula<'and' | 'or'> {
  const items = componentsOf(operand, lowering).map((of) =>
    builtin('=', [{ op: 'prime', of, span: of.span }, of], of.span),
  );
  return { op: 'and', items, span };
}

/** The formulas to substitute for parameters. An argument that is not atomic gets a LET definition. */
export function namedArguments(
  parameters: readonly Local[],
  operands: readonly Formula[],
  lowering: Lowering,
): { readonly values: ReadonlyMap<Local, Formula>; readonly definitions: readonly Definition[] } {
  const definitions: Definition[] = [];
  const values = parameters.map((parameter, index) => {
    const operand = operands[index] as Formula;
    if (['constant', 'local', 'variable', 'lambda'].includes(operand.op))
      return [parameter, operand] as const;
    const definition = newDefinition(lowering, parameter.name, operand);
    definitions.push(definition);
    return [parameter, call(definition, operand.span)] as const;
  });
  return { values: new Map(values), definitions };
}
