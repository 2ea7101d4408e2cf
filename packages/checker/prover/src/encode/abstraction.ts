import { and, anyOf, exists, freeIn, keyOf, quantifier, type Sort, type Term } from '../smt/term.js';
import type { Encoding } from './encoding.js';
import { type Generator, opaqueSort, type Scalar, scalar, type Value } from './value.js';

/**
 * A term that describes the structure of a value: values with the same structural term are equal. The term's symbols are
 * only markers, and it is never sent to the solver.
 */
export function structuralTerm(encoding: Encoding, value: Value): Term {
  const marker = (label: string, terms: readonly Term[]): Term =>
    encoding.apply(
      `marker ${label}`,
      terms.map((term) => ({ sort: 'Bool', term })),
      'Bool',
    );
  const elements = (generators: readonly Generator[], parts: (element: Value) => readonly Value[]): Term =>
    anyOf(
      generators.map(({ variables, guard, value: element }) => {
        const terms = encoding.withGuard(variables, guard, () =>
          parts(element).map((part) => structuralTerm(encoding, part)),
        );
        return exists(variables, and(guard, marker('element', terms)));
      }),
    );
  switch (value.kind) {
    case 'scalar':
      return marker(value.sort, [value.term]);
    case 'record': {
      const label = JSON.stringify([value.isTuple, ...value.fields.keys()]);
      return marker(
        label,
        [...value.fields.values()].map((field) => structuralTerm(encoding, field)),
      );
    }
    case 'set':
      return marker('set', [elements(value.generators(), (element) => [element])]);
    case 'function':
      return marker('function', [elements(value.domain.generators(), (key) => [key, value.at(key)])]);
    case 'union':
      return marker(
        'union',
        value.cases.flatMap(([guard, item]) => [
          guard,
          encoding.withGuard([], guard, () => structuralTerm(encoding, item)),
        ]),
      );
    default:
      return marker('undefined', []);
  }
}

/**
 * Abstracts a value as an uninterpreted function of its free variables, and returns the function's name and arguments.
 * Values that are equal up to renaming of those variables get the same name, unless `variant` differs.
 */
export function abstractionOf(
  encoding: Encoding,
  prefix: string,
  value: Value,
  variant = '',
): { readonly name: string; readonly isNew: boolean; readonly args: readonly Scalar[] } {
  const description = structuralTerm(encoding, value);
  const variables = freeIn(description);
  const symbolPrefix = encoding.allocateSymbolPrefix(
    prefix,
    variant + keyOf(quantifier('forall', variables, description)),
  );
  return { ...symbolPrefix, args: variables.map((variable) => scalar(variable.sort, variable)) };
}

/**
 * Applies an uninterpreted function to arbitrary values. This is sound, because a proof must hold for every interpretation
 * of the function, including the actual operation.
 */
export function uninterpreted(
  encoding: Encoding,
  name: string,
  operands: readonly Value[],
  sort: Sort,
): Term {
  const { layout, leaves } = flatten(encoding, operands);
  return encoding.apply(`${name}#${layout}`, leaves, sort);
}

/** Values flattened to a list of scalars, with a string that encodes their nesting. */
export function flatten(
  encoding: Encoding,
  values: readonly Value[],
): { readonly layout: string; readonly leaves: readonly Scalar[] } {
  const leaves: Scalar[] = [];
  const visit = (value: Value): unknown => {
    if (value.kind === 'record') {
      const names = [...value.fields.keys()].sort();
      return [value.isTuple, ...names.map((name) => [name, visit(value.fields.get(name) as Value)])];
    }
    if (value.kind === 'scalar') leaves.push(value);
    else {
      const { name, args } = abstractionOf(encoding, 'value', value);
      leaves.push(scalar(opaqueSort, encoding.apply(name, args, opaqueSort)));
    }
    return 0;
  };
  return { layout: JSON.stringify(values.map(visit)), leaves };
}

export function opaque(encoding: Encoding, name: string, operands: readonly Value[]): Scalar {
  return scalar(opaqueSort, uninterpreted(encoding, name, operands, opaqueSort));
}
