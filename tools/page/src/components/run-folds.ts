/** A collapsible range of rows, with inclusive indexes. */
export interface Fold {
  readonly first: number;
  readonly last: number;
}

/** The layout of a `RunList`, which has one row per step. */
export interface RunLayout {
  /** Row indexes and folds, from top to bottom. An open fold precedes its rows. */
  readonly items: readonly (number | Fold)[];
  /** Maps each row index to an index in `items`: that of the row itself, or of the last visible item before it. */
  readonly itemIndexByRow: Int32Array;
}

/** A shorter range is not worth folding. */
const minFoldRows = 4;

/** Returns the collapsible ranges between the rows that must stay visible. */
export function foldsBetween(visible: Iterable<number>, count: number): readonly Fold[] {
  const edges = [-1, ...[...visible].filter((row) => row >= 0 && row < count), count];
  edges.sort((a, b) => a - b);
  return edges
    .slice(1)
    .map((next, index) => ({ first: (edges[index] as number) + 1, last: next - 1 }))
    .filter(({ first, last }) => last - first + 1 >= minFoldRows);
}

/** Lays out `count` rows. The current row is visible even in a closed fold, so that the user can step through it. */
export function layOutRun(
  count: number,
  folds: readonly Fold[],
  openFolds: readonly Fold[],
  current: number,
): RunLayout {
  const items: (number | Fold)[] = [];
  const itemIndexByRow = new Int32Array(count);
  let [next, hiddenUpTo] = [0, -1];
  for (let row = 0; row < count; row++) {
    const fold = folds[next];
    if (fold?.first === row) {
      items.push(fold);
      next++;
      if (!isOpen(openFolds, fold)) hiddenUpTo = fold.last;
    }
    if (row > hiddenUpTo || row === current) items.push(row);
    itemIndexByRow[row] = items.length - 1;
  }
  return { items, itemIndexByRow };
}

/** Folds are compared by position, because they are rebuilt when a report is updated. */
export function isOpen(openFolds: readonly Fold[], { first }: Fold): boolean {
  return openFolds.some((fold) => fold.first === first);
}
