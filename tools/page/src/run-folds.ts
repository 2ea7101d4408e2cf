/** Rows that stand as one, from the place of the first to that of the last. */
export interface Fold {
  readonly first: number;
  readonly last: number;
}

/** The rows of a run as they stand below each other. */
export interface FoldedRun {
  /** The places of rows, and the folds. An open fold stands above its rows. */
  readonly items: readonly (number | Fold)[];
  /** For the place of each row, the item that is or hides it. */
  readonly itemOf: Int32Array;
}

/** Fewer rows than this are not worth a fold. */
const fewest = 4;

/** The stretches between the rows that are kept. */
export function foldsBetween(kept: Iterable<number>, count: number): readonly Fold[] {
  const edges = [-1, ...[...kept].filter((place) => place >= 0 && place < count), count];
  edges.sort((one, other) => one - other);
  return edges
    .slice(1)
    .map((next, index) => ({ first: (edges[index] as number) + 1, last: next - 1 }))
    .filter(({ first, last }) => last - first + 1 >= fewest);
}

/** Lays a run out. The current row is seen in a closed fold too, so that one can step through it. */
export function foldedRun(
  count: number,
  folds: readonly Fold[],
  opened: readonly Fold[],
  current: number,
): FoldedRun {
  const items: (number | Fold)[] = [];
  const itemOf = new Int32Array(count);
  let [next, hiddenUpTo] = [0, -1];
  for (let place = 0; place < count; place++) {
    const fold = folds[next];
    if (fold?.first === place) {
      items.push(fold);
      next++;
      if (!opened.includes(fold)) hiddenUpTo = fold.last;
    }
    if (place > hiddenUpTo || place === current) items.push(place);
    itemOf[place] = items.length - 1;
  }
  return { items, itemOf };
}
