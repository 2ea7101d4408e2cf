import {
  builtin,
  call,
  type Formula,
  isLibrary,
  type Local,
  localUse,
  newDefinition,
  newLocal,
} from '../ir/formula.js';
import { expandUnchanged, inlineCall } from '../ir/substitute.js';
import { boundBy, mapChildren, type Name } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';

/** Inlining can grow a formula exponentially. */
const maxNodes = 2000;

/** These hide what they read, can warn (EXCEPT), or depend on the syntax of their operand (ToString). */
const opaqueKinds: ReadonlySet<string> = new Set([
  'operator',
  'enabled',
  'compose',
  'instanceVariable',
  'except',
  'ToString',
]);

/**
 * Rewrites the body of a loop so that the parts that depend on its variables contain no definitions and no primes, and all
 * their reads are visible. Undefined if that is impossible.
 *
 * @returns the new body, and a test for whether a part of it is loop-invariant
 */
export function inlineBody(
  root: Formula,
  locals: readonly Local[],
  lowering: Lowering,
): { readonly body: Formula; readonly isInvariant: (formula: Formula) => boolean } | undefined {
  const { facts: analysis, nextId } = lowering;
  const innerNames = new Set<Name>(locals);
  const isInvariant = (formula: Formula): boolean =>
    formula.op !== 'lambda' && ![...analysis.free(formula)].some((name) => innerNames.has(name));
  let nodes = 0;
  const copier = { nextId, count: (): void => void nodes++ };
  const visit = (formula: Formula, isPrimed: boolean): Formula => {
    if (++nodes > maxNodes) return formula;
    if (isInvariant(formula)) return isPrimed ? { op: 'prime', of: formula, span: formula.span } : formula;
    for (const name of boundBy(formula)) innerNames.add(name);
    if (formula.op === 'let') return visit(formula.body, isPrimed);
    if (formula.op === 'prime') return visit(formula.of, true);
    if (formula.op === 'unchanged') return visit(expandUnchanged(formula, lowering), isPrimed);
    if (formula.op === 'call') {
      const { definition, arguments: operands } = formula;
      if (!analysis.isRecursive(definition))
        return visit(asValue(inlineCall(definition, operands.map(asValue), copier)), isPrimed);
      const isClosed =
        !definition.inner && analysis.isConstant(definition.body, new Set(definition.parameters));
      if (!isClosed || definition.parameters.some((local) => analysis.isPrimed(local))) nodes = Infinity;
    }
    if (opaqueKinds.has(formula.op === 'builtin' ? formula.name : formula.op)) nodes = Infinity;
    return mapChildren(formula, (child) => ('op' in child ? visit(child, isPrimed) : child));
  };
  const body = visit(root, false);
  return nodes > maxNodes ? undefined : { body, isInvariant };
}

/** `x \in {a, b}` does not build the set, and so skips its errors. Inlining must not create that form. */
function asValue(formula: Formula): Formula {
  return formula.op === 'set'
    ? builtin('\\cup', [formula, { ...formula, elements: [] }], formula.span)
    : formula;
}

/** Specializes a call such as `Unique(users, LAMBDA u : u.mail)`, so that a view can see what the LAMBDA reads. */
export function withoutOperatorArguments(
  { definition, arguments: operands, span }: Formula<'call'>,
  { facts, nextId }: Lowering,
): Formula | undefined {
  const values = operands.filter(({ op }) => op !== 'lambda');
  if (values.length === operands.length || isLibrary(definition) || facts.isRecursive(definition))
    return undefined;
  const parameters = values.map(() => newLocal({ nextId }, 'argument', 0));
  const uses = parameters.map((local) => localUse(local, span));
  const actuals = operands.map((operand) => uses[values.indexOf(operand)] ?? operand);
  const body = inlineCall(definition, actuals, { nextId, count: () => undefined });
  const copy = { ...newDefinition({ nextId }, definition.name, body), parameters };
  const specialized: Formula = { op: 'let', definitions: [copy], body: call(copy, span, values), span };
  // An inlined LAMBDA evaluates its argument once for each use.
  return facts.hasEffects(specialized) ? undefined : specialized;
}
