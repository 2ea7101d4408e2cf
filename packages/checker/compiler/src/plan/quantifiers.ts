import {
  applyToConstant,
  builtin,
  call,
  constant,
  type Definition,
  type Formula,
  type FormulaBound,
  localUse,
  newDefinition,
  newLocal,
  splitBounds,
} from '../ir/formula.js';
import { substitute } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';

/**
 * Splits off the last bound name or tuple pattern of a quantifier. It becomes the outermost loop, because the first
 * bound name varies fastest.
 */
export function outermost(formula: Formula<'forall' | 'exists'>): {
  readonly bound: FormulaBound;
  readonly inner: Formula;
} {
  const single = splitBounds(formula.bounds);
  const bound = single.at(-1) as FormulaBound;
  const bounds = single.slice(0, -1);
  return { bound, inner: bounds.length === 0 ? formula.body : { ...formula, bounds } };
}

/**
 * Rewrites a `\A` that assigns variables to `S = {} \/ A(first) /\ \A x \in S \ {first} : A(x)`. Usually the
 * first element assigns them, and the others only test them.
 *
 * @param remainders receives the `\A` over the remaining elements
 */
export function peelFirstElement(
  formula: Formula<'forall' | 'exists'>,
  lowering: Lowering,
  remainders: Set<Formula>,
): Formula {
  const { span } = formula;
  const { bound, inner } = outermost(formula);
  const { set } = bound;
  const anyElement = { locals: [newLocal(lowering, 'element')], tuple: false, set, span: bound.span };
  const body: Formula = { op: 'choose', bound: anyElement, body: constant(true, span), span };
  const definition = newDefinition(lowering, 'first', body);
  const first = call(definition, span);
  const setLiteral = (elements: readonly Formula[]): Formula => ({ op: 'set', elements, span });
  const rest = { ...bound, set: builtin('\\', [set, setLiteral([first])], span) };
  const remainder = substitute({ ...formula, bounds: [rest], body: inner }, new Map(), lowering);
  remainders.add(remainder);
  const items = [instanceFor(inner, bound, first, lowering), remainder];
  const emptyCase = { condition: builtin('=', [set, setLiteral([])], span), value: constant(true, span) };
  const other: Formula = { op: 'let', definitions: [definition], body: { op: 'and', items, span }, span };
  return { op: 'case', arms: [emptyCase], other, span };
}

/**
 * Rewrites the remainder of a `\A` whose elements assign different variables to a recursion over those elements. TLC
 * takes them in reverse order.
 */
export function forallAsRecursion(formula: Formula<'forall' | 'exists'>, lowering: Lowering): Formula {
  const { span } = formula;
  const { bound, inner } = outermost(formula);
  const elements = newDefinition(lowering, 'elements', builtin('SetToSeq', [bound.set], bound.span));
  const parameter = newLocal(lowering, 'index', 0);
  const index = localUse(parameter, span);
  const element = newDefinition(lowering, 'element', {
    op: 'apply',
    function: call(elements, span),
    argument: index,
    span,
  });
  const all: Definition = {
    ...newDefinition(lowering, '\\A', constant(true, span)),
    parameters: [parameter],
  };
  const items = [
    instanceFor(inner, bound, call(element, span), lowering),
    call(all, span, [builtin('-', [index, constant(1, span)], span)]),
  ];
  all.body = {
    op: 'if',
    condition: builtin('=', [index, constant(0, span)], span),
    consequent: constant(true, span),
    alternative: { op: 'let', definitions: [element], body: { op: 'and', items, span }, span },
    span,
  };
  const body = call(all, span, [builtin('Len', [call(elements, span)], span)]);
  return { op: 'let', definitions: [elements, all], body, span };
}

/** The body of a quantifier, for one element of its set. */
function instanceFor(
  body: Formula,
  { locals, tuple }: FormulaBound,
  element: Formula,
  lowering: Lowering,
): Formula {
  const values = locals.map(
    (local, index) => [local, tuple ? applyToConstant(element, index + 1, element.span) : element] as const,
  );
  return substitute(body, new Map(values), lowering);
}
