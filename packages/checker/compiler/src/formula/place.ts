import { InputError, type TlaValue } from '@synod/tla';
import { type Expression, placeOf, type Span } from '../parse/syntax.js';
import type { Entity, Scope } from '../resolve/scope.js';
import { boundBy, type Name, rewrite } from '../steps/step-plan.js';
import { Facts } from './facts.js';
import { builtin, type Definition, type Formula, type Local } from './formula.js';

/** Shared by all formulas of one specification. */
export interface Lowering {
  readonly constants: ReadonlyMap<string, TlaValue>;
  /** How the root reaches something: `Send`, `V!SafeAt`. */
  readonly names: ReadonlyMap<Entity, string>;
  /** The definitions of modules, as far as they are used; and by a definition what stands for it, where it has a variable's name. */
  readonly known: Map<Entity | Definition, Definition>;
  /** Found out while code is written, and not kept when that is done. */
  facts: Facts;
  readonly nextId: () => number;
  /** Lowers an expression where it stands: `lowerExpression`, for what it is made of. */
  readonly lower: (expression: Expression, place: Place) => Formula;
  /** @throws InputError `tla-too-large` after many parts */
  readonly count: (part: { readonly span: Span }) => void;
}

/** Definitions that an expression introduces. A definition of a LET is lowered where it is first used. */
type Meaning = Local | (() => Definition);

/** Where an expression stands: what names mean there. */
export interface Place {
  readonly lowering: Lowering;
  readonly scope: Scope;
  /** The names that expressions around it introduce. */
  readonly names: ReadonlyMap<string, Meaning>;
}

/** As many parts as any specification needs that somebody has written; definitions that double each time have more. */
const most = 300_000;

/** @param root the scope from which names are looked at */
export function loweringOf(
  constants: ReadonlyMap<string, TlaValue>,
  root: Scope,
  lower: Lowering['lower'],
): Lowering {
  let last = 0;
  let size = 0;
  const count = ({ span }: { readonly span: Span }): void => {
    size += 1;
    if (size <= most) return;
    const message = `written out, this specification has more than ${most} parts: definitions in it use each other too often`;
    throw new InputError('tla-too-large', message, placeOf(span));
  };
  const names = namesFrom(root);
  return { constants, names, known: new Map(), facts: new Facts(), nextId: () => ++last, lower, count };
}

/** The definitions that a module can use of one that it extends, those in named instances included, each with the name that reaches it. */
function namesFrom(root: Scope): ReadonlyMap<Entity, string> {
  const names = new Map<Entity, string>();
  // Breadth first, so that each thing has the shortest of its names.
  const awaited = [{ scope: root, prefix: '' }];
  for (const { scope, prefix } of awaited) {
    for (const [name, entity] of scope.names) {
      if (scope.local.has(name)) continue;
      if (entity.type !== 'instance') {
        if (!names.has(entity)) names.set(entity, prefix + name);
      } else if (entity.arity === 0) {
        // With arguments, each use is of another instance: what is used is written out.
        awaited.push({ scope: entity.scope, prefix: `${prefix}${name}!` });
      }
    }
  }
  return names;
}

export function topOf(lowering: Lowering, scope: Scope): Place {
  return { lowering, scope, names: new Map() };
}

export function withNames(place: Place, names: Iterable<readonly [string, Meaning]>): Place {
  return { ...place, names: new Map([...place.names, ...names]) };
}

export function withLocals(place: Place, locals: readonly Local[]): Place {
  const names = locals.map((local) => [local.name, local] as const);
  return withNames(place, names);
}

/** Gives new names their numbers, and hears of each part that is copied. */
type Copier = Pick<Lowering, 'nextId' | 'count'>;

/**
 * Writes a formula out once more, with other formulas in the place of some of its locals, and of definitions without parameters. All that
 * it binds is bound anew, so that the copy may stand within another one.
 */
export function copyWith(whole: Formula, values: ReadonlyMap<Name, Formula>, copier: Copier): Formula {
  /** The new names for those that are bound within: each binding is an object of its own. */
  const renewed = new Map<Name, Name>();
  const rename = (name: Name): Name => {
    const value = values.get(name);
    return renewed.get(name) ?? (value?.op === 'local' ? value.local : name);
  };
  const renew = (name: Name): void => {
    const own = { ...name, id: copier.nextId() };
    renewed.set(name, 'body' in own ? { ...own, parameters: own.parameters.map(rename) as Local[] } : own);
  };
  const copy = (formula: Formula): Formula => {
    copier.count(formula);
    const used =
      'local' in formula ? formula.local : 'definition' in formula ? formula.definition : undefined;
    const value = used && values.get(used);
    if (value !== undefined && formula.op !== 'operator') return value;
    if (value?.op === 'lambda' && formula.op === 'operator')
      return bodyOf(value, formula.arguments.map(copy), copier);
    const bound = boundBy(formula);
    bound.forEach(renew);
    for (const name of bound) {
      const own = renewed.get(name);
      if (own !== undefined && 'body' in own) own.body = copy(own.body);
    }
    return rewrite(formula, (inner) =>
      'op' in inner ? copy(inner) : 'step' in inner ? inner : rename(inner),
    );
  };
  return copy(whole);
}

/** The body of a definition or a LAMBDA, with its arguments. */
export function bodyOf(
  { parameters, body }: Pick<Definition, 'parameters' | 'body'>,
  operands: readonly Formula[],
  copier: Copier,
): Formula {
  if (parameters.length === 0) return body;
  const values = parameters.map((local, index) => [local, operands[index] as Formula] as const);
  return copyWith(body, new Map(values), copier);
}

/**
 * The components of a tuple, also of one that is defined, those of its tuples included. What is no tuple is its own component.
 */
export function componentsOf(formula: Formula, lowering: Lowering): readonly Formula[] {
  if (formula.op === 'tuple') return formula.elements.flatMap((element) => componentsOf(element, lowering));
  if (formula.op !== 'call' || lowering.facts.isRecursive(formula.definition)) return [formula];
  const body = bodyOf(formula.definition, formula.arguments, lowering);
  const components = componentsOf(body, lowering);
  return components[0] === body && body.op !== 'variable' && body.op !== 'instanceVariable'
    ? [formula]
    : components;
}

/** `UNCHANGED e` written out: each component has the same value in the next state. */
export function sameComponents(
  { of: whole, span }: Formula<'unchanged'>,
  lowering: Lowering,
): Formula<'and' | 'or'> {
  const items = componentsOf(whole, lowering).map((of) =>
    builtin('=', [{ op: 'prime', of, span: of.span }, of], of.span),
  );
  return { op: 'and', items, span };
}
