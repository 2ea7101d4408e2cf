import { builtin, constant, type Formula, localUse } from '../ir/formula.js';
import { inlineCall, substitute } from '../ir/substitute.js';
import { mapChildren } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';

/** Thrown for a formula or a plan that is not analysed. It then counts as reading and writing every variable. */
export class Unrecognized extends Error {}

/** Inlining can grow a formula exponentially. */
const maxNodes = 50_000;

/** The kinds of formulas whose value is a function of their subformulas. */
const transparentKinds: ReadonlySet<string> = new Set(
  `constant variable local lambda builtin and or forall exists choose filter map function set tuple product
   functionSet record recordSet apply except if case unchanged`.split(/\s+/),
);

export function negation(formula: Formula): Formula {
  return operandsOf(formula, '~')?.[0] ?? builtin('~', [formula], formula.span);
}

/** The operands of a built-in operator, if the formula applies it. */
export function operandsOf(formula: Formula, name: string): readonly [Formula, Formula] | undefined {
  const applies = formula.op === 'builtin' && formula.name === name;
  return applies ? (formula.arguments as readonly [Formula, Formula]) : undefined;
}

export function conjunctsOf(formula: Formula): readonly Formula[] {
  if (formula.op === 'and') return formula.items.flatMap(conjunctsOf);
  const [negated] = operandsOf(formula, '~') ?? [];
  return negated?.op === 'or' ? negated.items.map(negation).flatMap(conjunctsOf) : [formula];
}

const rewrites = new Map<string, (a: Formula, b: Formula) => Formula>([
  ['#', (a, b) => negation(builtin('=', [a, b], a.span))],
  ['\\notin', (a, b) => negation(builtin('\\in', [a, b], a.span))],
  ['>', (a, b) => builtin('<', [b, a], a.span)],
  ['>=', (a, b) => negation(builtin('<', [a, b], a.span))],
  ['<=', (a, b) => negation(builtin('<', [b, a], a.span))],
  ['=>', (a, b) => ({ op: 'or', items: [negation(a), b], span: a.span })],
  ['-.', (a) => builtin('-', [constant(0, a.span), a], a.span)],
]);

/**
 * Inlines definitions, drops primes, gives each bound name a local of its own, and reduces the number of operators.
 *
 * @throws Unrecognized
 */
export function normalize(root: Formula, { facts: analysis, nextId }: Lowering): Formula {
  if (analysis.hasEffects(root)) throw new Unrecognized();
  let nodes = 0;
  const count = (): void => {
    if (++nodes > maxNodes) throw new Unrecognized();
  };
  const copier = { nextId, count };
  const visitCopy = (formula: Formula): Formula => visit(substitute(formula, new Map(), copier));
  const visit = (formula: Formula): Formula => {
    const { span } = formula;
    if (formula.op === 'let') return visit(formula.body);
    if (formula.op === 'prime') return visit(formula.of);
    if (formula.op === 'call') {
      if (!analysis.isRecursive(formula.definition))
        return visitCopy(inlineCall(formula.definition, formula.arguments, copier));
      const { now, next } = analysis.reads(formula);
      const variables = [...now, ...next].map((index): Formula => ({ op: 'variable', index, span }));
      const locals = [...analysis.free(formula)].flatMap((name) =>
        'body' in name ? [] : localUse(name, span),
      );
      return builtin('recursion', [...variables, ...locals], span);
    }
    if (!transparentKinds.has(formula.op)) throw new Unrecognized();
    const copy = mapChildren(formula, (child) => ('op' in child ? visit(child) : child));
    if (copy.op !== 'builtin') return copy;
    return rewrites.get(copy.name)?.(...(copy.arguments as [Formula, Formula])) ?? copy;
  };
  return visitCopy(root);
}
