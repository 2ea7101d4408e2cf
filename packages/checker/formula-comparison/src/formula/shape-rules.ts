// The shape of an operator's result, from those of its operands.
import {
  arrayOf,
  boolean,
  either,
  forms,
  functionOf,
  integer,
  mayBe,
  none,
  partOf,
  recordOf,
  type Shape,
  scalar,
  setOf,
  string,
  tupleOf,
  unknown,
  withPart,
} from './shape.js';

type Shapes = readonly [Shape, Shape, Shape];

/** @param names for each operand, its value if it is a literal, or its name if it is a field */
type Rule = (shapes: Shapes, names: readonly unknown[]) => Shape;

const all = (shapes: readonly Shape[]): Shape => shapes.reduce(either, none);
const elementsOf = (sets: readonly Shape[]): readonly Shape[] => sets.map(({ element }) => element);
const fields: Rule = (shapes, names) => recordOf(shapes.map((shape, index) => [names[index], shape]));

/** The operators on sequences also take strings. */
const orString = (shapes: readonly Shape[], result: Shape): Shape =>
  shapes.every((shape) => mayBe(shape, forms.string)) ? either(result, string) : result;

/** Only the code decides whether a function is an array. */
const anyFunction = forms.function | forms.array;

const rules: Readonly<Record<string, Rule>> = {
  '/\\ \\/ ~ => = # < <= > >= \\A \\E \\in \\notin \\subseteq IsFiniteSet IsABag Assert hasDomain truth step':
    () => boolean,
  '+ - * \\div % ^ & Cardinality Len': () => integer,
  'Nat Int ..': () => setOf(integer),
  BOOLEAN: () => setOf(boolean),
  STRING: () => setOf(string),
  ToString: () => string,
  model: () => scalar,
  fail: () => none,
  'use field': ([only]) => only,
  'lambda fix': ([, body]) => body,
  'filter \\ \\cap DOMAIN': ([first]) => setOf(first.element),
  '\\cup': (sets) => setOf(all(elementsOf(sets))),
  if: ([, yes, no]) => either(yes, no),
  CHOOSE: ([set]) => set.element,
  UNION: ([sets]) => setOf(sets.element.element),
  'SUBSET kSubset': (sets) => setOf(setOf((sets.at(-1) as Shape).element)),
  set: (elements) => setOf(all(elements)),
  map: ([, image]) => setOf(image),
  tuple: tupleOf,
  product: (sets) => setOf(tupleOf(elementsOf(sets))),
  record: fields,
  recordSet: (sets, names) => setOf(fields(elementsOf(sets) as Shapes, names)),
  function: ([domain, value]) => functionOf(anyFunction, domain.element, value),
  functionSet: ([domain, range]) => setOf(functionOf(anyFunction, domain.element, range.element)),
  Permutations: ([{ element }]) => setOf(functionOf(forms.function, element, element)),
  ':>': ([argument, value]) => functionOf(forms.function, argument, value),
  '@@': (shapes) => functionOf(forms.function, all(shapes).element, partOf(all(shapes))),
  apply: ([f], [, argument]) => partOf(f, argument),
  except: ([f, , value], [, argument]) => withPart(f, argument, value),
  Seq: ([set]) => setOf(arrayOf(set.element)),
  SetToSeq: ([set]) => arrayOf(set.element),
  Head: ([q]) => orString([q], partOf(q)),
  'Tail SubSeq SelectSeq SortSeq': ([q]) => orString([q], arrayOf(partOf(q))),
  Append: ([q, last]) => arrayOf(either(partOf(q), last)),
  '\\o': (shapes) =>
    orString(
      shapes,
      shapes.every((shape) => mayBe(shape, ~forms.scalar)) ? arrayOf(partOf(all(shapes))) : none,
    ),
  'FoldSet FoldFunctionOnSet': ([step, base]) => either(step, base),
};

const byOperator = new Map(
  Object.entries(rules).flatMap(([names, rule]) => names.split(' ').map((name) => [name, rule] as const)),
);

/** Whether terms can have this operator. */
export const isOperator = (op: string): boolean => byOperator.has(op);

export function shapeOf(op: string, shapes: readonly Shape[], names: readonly unknown[]): Shape {
  return byOperator.get(op)?.(shapes as Shapes, names) ?? unknown;
}
