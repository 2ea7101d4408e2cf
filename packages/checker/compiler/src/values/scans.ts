import type { Span } from '../parse/syntax.js';
import { internTable } from './intern-table.js';
import type { ConcreteValue, InternedValue } from './types.js';

const tooCostly = new Error('a speculative evaluation has exceeded its limit');

/** Adds a pass over a large collection to the tally of the formula that makes it. */
export function recordScan(span: Span, elements: number): void {
  const { large, scans } = internTable;
  if (large === undefined || elements <= large.maxFlatSize) return;
  scans.set(span, (scans.get(span) ?? 0) + elements);
  if ((internTable.scanned += elements) > internTable.maxScanned) throw tooCostly;
}

/** Abandons `evaluate`, by an exception, once it has visited this many elements of large collections. */
export function withScanLimit<Result>(elements: number, evaluate: () => Result): Result {
  const table = internTable;
  const outer = table.maxScanned;
  table.maxScanned = Math.min(outer, table.scanned + elements);
  try {
    return evaluate();
  } finally {
    table.maxScanned = outer;
  }
}

/** The items of a value, for an operation that visits them all. */
export function scanItems(value: InternedValue, span: Span): readonly ConcreteValue[] {
  if (value.tree !== undefined) recordScan(span, value.tree.size);
  return value.items;
}

/** The default is the cost of a recursive call. */
export function recordOperations(count: number = 20): void {
  internTable.operations += count;
}
