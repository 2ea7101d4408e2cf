import type { Span } from '../parse/syntax.js';
import { internTable } from './intern-table.js';
import type { ConcreteValue, InternedValue } from './types.js';

/** Adds a pass over a large collection to the tally of the formula that makes it. */
export function recordScan(span: Span, elements: number): void {
  const { large, scans } = internTable;
  if (large !== undefined && elements > large.maxFlatSize) scans.set(span, (scans.get(span) ?? 0) + elements);
}

/** The items of a value, for an operation that visits them all. */
export function scanItems(value: InternedValue, span: Span): readonly ConcreteValue[] {
  if (value.tree !== undefined) recordScan(span, value.tree.size);
  return value.items;
}

/** The formula that has visited the most elements of large collections, in the life of the current intern table. */
export function slowestScan(): { readonly span: Span; readonly elements: number } | undefined {
  let slowest: ReturnType<typeof slowestScan>;
  for (const [span, elements] of internTable.scans)
    if (span.file !== '' && elements > (slowest?.elements ?? 0)) slowest = { span, elements };
  return slowest;
}
