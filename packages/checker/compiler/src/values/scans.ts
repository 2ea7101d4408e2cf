import type { Span } from '../parse/syntax.js';
import { internTable } from './intern-table.js';
import type { ConcreteValue, InternedValue } from './types.js';

/** Adds a pass over a large collection to the tally of the formula that makes it. */
export function recordScan(span: Span, elements: number): void {
  const { large, scans } = internTable;
  if (large === undefined || elements <= large.maxFlatSize) return;
  scans.set(span, (scans.get(span) ?? 0) + elements);
  internTable.scanned += elements;
}

/** The items of a value, for an operation that visits them all. */
export function scanItems(value: InternedValue, span: Span): readonly ConcreteValue[] {
  if (value.tree !== undefined) recordScan(span, value.tree.size);
  return value.items;
}
