// Finds where the steps of a trace specification index a constant sequence of records by a cursor.
import { contains } from '../ir/analysis.js';
import type { Formula } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import { mapChildren, subformulas } from '../ir/traverse.js';
import { isRecordSource } from '../ir/used-formulas.js';
import type { Lowering } from '../lower/environment.js';
import { isTlcGet } from '../lower/tlc-get.js';

/** An index of the form `l + offset`, `pc[node] + offset` or `TLCGet("level") + offset`. */
interface Cursor {
  readonly variable: number | 'level';
  readonly node?: Formula;
  readonly offset: number;
}

export interface LogRead extends Cursor {
  readonly log: Formula;
}

/**
 * The distinct reads, the most frequent first: steps look at neighbouring records too, but mostly at their own. If every
 * step reads a later record, as in `x = Log[l].x /\ x' = Log[l + 1].x`, that is the one that it consumes. If steps
 * consume several records, the first of those is.
 */
export function findLogReads(steps: readonly Formula[], lowering: Lowering): readonly LogRead[] {
  const { facts } = lowering;
  const found = new Map<string, { read: LogRead; uses: number }>();
  const strides: Cursor[] = [];
  const isStateless = (formula: Formula): boolean => facts.isConstant(formula, facts.free(formula));
  const isSilent = (action: Formula): boolean =>
    [...found.values()].some(
      ({ read: { variable } }) =>
        variable !== 'level' &&
        contains(action, (part) => part.op === 'unchanged' && facts.reads(part).next.has(variable)),
    );
  /** @returns the highest offset that every branch of the formula reads, or -Infinity */
  const visit = (part: Formula, offset: number): number => {
    if (isStateless(part)) return -Infinity;
    const formula = unfold(part, lowering);
    strides.push(...stridesOf(formula, lowering));
    if (formula.op === 'apply' && isStateless(formula.function)) {
      const cursor = cursorOf(formula.argument, offset, lowering);
      if (cursor !== undefined && contains(formula.function, isRecordSource)) {
        const read = { ...cursor, log: withoutLets(formula.function, lowering) };
        found.getOrInsertComputed(structureOf(read), () => ({ read, uses: 0 })).uses++;
        // `Log[l']` counts as `Log[l + 1]` whatever the stride, so it needs no correction.
        if (offset > 0 || facts.reads(formula).next.size > 0) strides.push({ ...cursor, offset: 1 });
        return read.offset;
      }
    }
    const offsets = subformulas(formula).map((child) => visit(child, formula.op === 'prime' ? 1 : offset));
    return offsetOfAllBranches(formula, offsets, isSilent);
  };
  const certain = Math.max(...steps.map((step) => visit(step, 0)));
  const rank = ({ variable, offset }: LogRead): number => {
    const stride = Math.min(
      ...strides.filter((item) => item.variable === variable).map((item) => item.offset),
    );
    return stride > 1 && offset === certain - stride + 1 ? -1 : Number(offset < certain);
  };
  return [...found.values()]
    .toSorted((a, b) => rank(a.read) - rank(b.read) || b.uses - a.uses)
    .map(({ read }) => read);
}

/** How far `l' = e` advances a cursor. An unknown distance counts as 1. */
function stridesOf(formula: Formula, lowering: Lowering): readonly Cursor[] {
  if (formula.op !== 'builtin' || formula.name !== '=') return [];
  const [left, right] = formula.arguments as [Formula, Formula];
  const cursor = left.op === 'prime' ? cursorOf(left.of, 0, lowering) : undefined;
  if (cursor === undefined) return [];
  const offset = cursorOf(right, 0, lowering)?.offset ?? 1;
  return offset === 0 ? [] : [{ ...cursor, offset }];
}

/** @param offsets the highest offset that each subformula is certain to read */
function offsetOfAllBranches(
  formula: Formula,
  offsets: readonly number[],
  isSilent: (action: Formula) => boolean,
): number {
  const isImplication = formula.op === 'builtin' && formula.name === '=>';
  if (['if', 'case', 'forall'].includes(formula.op) || isImplication) return offsets[0] ?? -Infinity;
  if (formula.op !== 'or') return Math.max(...offsets);
  // A step that leaves the cursor unchanged need not read a record.
  const reading = offsets.filter(
    (offset, index) => offset > -Infinity || !isSilent(formula.items[index] as Formula),
  );
  return reading.length === 0 ? -Infinity : Math.min(...reading);
}

function cursorOf(index: Formula, offset: number, lowering: Lowering): Cursor | undefined {
  const formula = unfold(index, lowering);
  if (formula.op === 'variable') return { variable: formula.index, offset };
  if (isTlcGet(formula, ['level'])) return { variable: 'level', offset };
  if (formula.op === 'prime') return cursorOf(formula.of, offset + 1, lowering);
  if (formula.op === 'apply') {
    const cursors = cursorOf(formula.function, offset, lowering);
    return cursors && { ...cursors, node: withoutLets(formula.argument, lowering) };
  }
  if (formula.op !== 'builtin' || !['+', '-'].includes(formula.name)) return undefined;
  const [left, right] = formula.arguments as [Formula, Formula?];
  const [base, distance] = formula.name === '+' && left.op === 'constant' ? [right, left] : [left, right];
  if (base === undefined || distance?.op !== 'constant' || typeof distance.value !== 'number')
    return undefined;
  return cursorOf(base, offset + (formula.name === '+' ? distance.value : -distance.value), lowering);
}

/** Expands the outermost definitions of a formula. */
export function unfold(formula: Formula, lowering: Lowering): Formula {
  if (formula.op === 'let') return unfold(formula.body, lowering);
  if (formula.op !== 'call' || lowering.facts.isRecursive(formula.definition)) return formula;
  return unfold(inlineCall(formula.definition, formula.arguments, lowering), lowering);
}

/** Inlines LET definitions, so that a formula can be evaluated outside their scope. */
function withoutLets(formula: Formula, lowering: Lowering): Formula {
  if (formula.op === 'call' && formula.definition.inner && !lowering.facts.isRecursive(formula.definition))
    return withoutLets(inlineCall(formula.definition, formula.arguments, lowering), lowering);
  return mapChildren(formula, (child) => ('op' in child ? withoutLets(child, lowering) : child));
}

/** Equal for formulas that differ only in their locations and bound names. */
export function structureOf(formulas: object): string {
  return JSON.stringify(formulas, (field, value) => {
    if (field === 'span' || field === 'local') return undefined;
    if (typeof value === 'symbol') return value.toString();
    return field === 'definition' ? value.id : value;
  });
}
