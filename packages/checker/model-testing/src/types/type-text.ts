import type { Json } from '@synod/tla';

/** The maximum size of a union of literals. Larger unions are widened to primitive types. */
export const maxLiterals = 20;

/** The union type of the given numbers, strings and Booleans. */
export function primitiveType(values: readonly Json[]): string {
  const types = new Set(values.map((value) => typeof value));
  const literals = new Set(
    values.map((value) => (typeof value === 'string' ? literal(value) : JSON.stringify(value))),
  );
  return [...(literals.size <= maxLiterals ? literals : types)].toSorted(compareLiterals).join(' | ');
}

/** Sorts numbers numerically, and everything else lexicographically. */
function compareLiterals(left: string, right: string): number {
  const difference = Number(left) - Number(right);
  return Number.isNaN(difference) ? (left < right ? -1 : 1) : difference;
}

export function propertyName(name: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : literal(name);
}

export function literal(text: string): string {
  return `'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}
