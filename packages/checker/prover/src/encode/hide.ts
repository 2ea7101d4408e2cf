import type { Formula } from '@synod/compiler';
import { keyOf, newVariable, quantifier } from '../smt/term.js';
import { structuralTerm } from './abstraction.js';
import { isFlat } from './choose.js';
import { forEachGenerator, member } from './core.js';
import type { Encoding } from './encoding.js';
import { asSequence } from './functions.js';
import { filter } from './sets.js';
import { ifNoFreeVariables, joinShapes, shapeKey, shapesOf } from './shape.js';
import { symbolic } from './symbolic.js';
import { type Shape, scalar, type Value } from './value.js';

export type Definition = Formula<'call'>['definition'];

/** The operators whose definitions are hidden from the solver, and whether each is used as a sequence. */
export type Hidden = ReadonlyMap<Definition, { readonly isSequence: boolean }>;

/**
 * The value of an operator call as uninterpreted symbols. This is sound, because a proof holds for every interpretation of
 * the symbols, including the actual value. The symbols are named after the structure of that value, so two states share
 * them if they agree on what the operator reads. Only calls with scalar operands are hidden, and only if
 * the value is a scalar, or a set or sequence of flat values.
 *
 * @param evaluate the operator's body for some operands
 */
export function hide(
  encoding: Encoding,
  isSequence: boolean,
  operands: readonly Value[],
  evaluate: (operands: readonly Value[]) => Value,
): Value {
  if (!operands.every((operand) => operand.kind === 'scalar')) return evaluate(operands);
  const parameters = operands.map(({ sort }) => newVariable('x', sort));
  const generic = encoding.unchecked(() => evaluate(parameters.map((item) => scalar(item.sort, item))));
  const shape = encoding.unchecked(() => hiddenShape(encoding, generic, isSequence));
  if (shape === undefined) return evaluate(operands);
  const check = (): void => requireDefined(encoding, evaluate(operands));
  // Every use of an operator without parameters then has the same conditions, which are proved once.
  if (operands.length === 0) encoding.withoutContext(check);
  else check();
  // Other free variables are the witnesses of a step, which are constants in a query. The key tells them apart.
  const structure = encoding.unchecked(() => structuralTerm(encoding, generic));
  const key = shapeKey(encoding, [shape]) + keyOf(quantifier('forall', parameters, structure));
  const value = symbolic(encoding, [shape], encoding.allocateSymbolPrefix('hidden', key).name, operands);
  // `{x \in S : P}` stays a subset of `S`.
  const superset =
    generic.kind === 'set' && generic.superset && ifNoFreeVariables(encoding, generic.superset);
  return superset && value.kind === 'set'
    ? filter(encoding, superset, (element) => member(encoding, element, value))
    : value;
}

function hiddenShape(encoding: Encoding, value: Value, isSequence: boolean): Shape | undefined {
  if (value.kind === 'scalar') return { kind: 'scalar', sort: value.sort };
  if (value.kind === 'set') {
    const elements = joinShapes(encoding, value.shapes());
    return elements.every(isFlat) ? { kind: 'set', elements } : undefined;
  }
  if (value.kind !== 'function' || !isSequence) return undefined;
  const [shape] = shapesOf(encoding, value);
  const range = shape && 'range' in shape ? shape.range : [];
  return range.length > 0 && range.every(isFlat) ? { kind: 'sequence', range } : undefined;
}

/** Sets and functions are lazy, but the symbols represent a value only if all of it is well defined. */
function requireDefined(encoding: Encoding, value: Value): void {
  if (value.kind === 'set') value.generators();
  if (value.kind !== 'function') return;
  asSequence(encoding, value);
  forEachGenerator(encoding, value.domain, value.at);
}
