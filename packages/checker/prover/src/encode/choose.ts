import { forall, implies, type Variable } from '../smt/term.js';
import { abstractionOf } from './abstraction.js';
import { memberByGenerators, some } from './core.js';
import type { Encoding } from './encoding.js';
import { fitsShapes } from './fits-shapes.js';
import { joinShapes, shapeKey } from './shape.js';
import { symbolic } from './symbolic.js';
import type { SetValue, Shape, Value } from './value.js';

export const isFlat = (shape: Shape): boolean =>
  shape.kind === 'scalar' || (shape.kind === 'record' && [...shape.fields.values()].every(isFlat));

/** CHOOSE: a Skolem function of the set's free variables, with an axiom that its value is in the set unless the set is empty. */
export function choose(encoding: Encoding, set: SetValue, description: string): Value {
  encoding.require(
    some(encoding, set, () => true),
    description,
  );
  const shapes = joinShapes(encoding, set.shapes());
  const { name, isNew, args } = abstractionOf(encoding, 'choose', set, shapeKey(encoding, shapes));
  const value = symbolic(encoding, shapes, name, args);
  if (isNew) {
    // The axiom must be satisfiable even where the set is undefined, so its premise is that the set has an element
    // that `value` can represent.
    const [statement, isDefined] = encoding.isolated(() =>
      implies(
        some(encoding, set, (element, guard) =>
          element.kind === 'scalar' ? guard : fitsShapes(encoding, element, shapes),
        ),
        memberByGenerators(encoding, value, set),
      ),
    );
    const axiom = shapes.every(isFlat) ? statement : implies(isDefined, statement);
    encoding.addAxiom({
      prefixes: [name],
      term: forall(
        args.map(({ term }) => term as Variable),
        axiom,
      ),
    });
  }
  return value;
}
