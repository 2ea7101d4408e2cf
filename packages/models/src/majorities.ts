/** The smallest majorities of a set, in lexicographic order. */
export function majorities<T>(members: readonly T[]): readonly (readonly T[])[] {
  return subsets(members, Math.floor(members.length / 2) + 1);
}

export function subsets<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
}
