// Finds the conjuncts of a loop's test that an index can answer.
import { type Condition, isInequality, lookUp } from '../loops/indexes.js';
import { attempt } from '../values/budget.js';
import { equal, isIn, same } from '../values/compare.js';
import { apply } from '../values/tables.js';
import { domain, isFunction, isSet, type Operand } from '../values/values.js';
import { conjuncts, less, negate } from './logic.js';
import { call, literal, newName, operands, rewriter, share, type Term, term } from './terms.js';

export type Compile = (parameters: readonly Term[], body: Term) => (...operands: never[]) => never;

interface Conjunct {
  readonly relation: Condition['relation'];
  readonly column?: Term;
  readonly probe?: Term;
}

export interface Lookup {
  /** The function f, if the test reads `f[x]`. The rows are then its entries, provided that the loop is over its domain. */
  readonly table: Term | undefined;
  readonly conditions: Term;
  /** Its value is undefined if a probe fails. They are evaluated even if no row would reach them. */
  readonly probes: Term;
}

export const orUndefined = (value: Term): Term =>
  value.op === 'name' ? value : call(attempt, call('lambda', value));
export const isDomainOf = (set: Operand, f: Operand | undefined): boolean =>
  isSet(set) && isFunction(f) && same(domain(f), set) === true;

/** @param test a lambda */
export function lookupOf(test: Term, compile: Compile): Lookup | undefined {
  const [x, row] = [test.binds[0] as Term, newName()];
  let table: Term | undefined;
  const withRow = rewriter((part) => {
    const [f, argument] = operands(part);
    const isEntry =
      part.op === apply &&
      argument === x &&
      f.free.size > 0 &&
      [...f.free].every((name) => test.free.has(name));
    if (isEntry && f === (table ??= f)) return row;
    return part.free.has(x) ? undefined : part;
  });
  const found: Conjunct[] = [];
  for (const written of conjuncts(operands(test)[0])) {
    const conjunct = classify(written, x, (part) => {
      const column = withRow(part);
      return [...column.free].every((name) => name === x || name === row) ? column : undefined;
    });
    if (conjunct === undefined) break;
    found.push(conjunct);
  }
  const ranked = found.find(({ relation }) => isInequality(relation));
  found.length =
    found.findLastIndex((it) => it === ranked || it.relation === '=' || it.relation === 'filter') + 1;
  if (found.length === 0) return undefined;
  return {
    table: found.some(({ column }) => column?.free.has(row)) ? table && share(table) : undefined,
    conditions: literal(
      found.map(
        ({ relation, column = literal(true) }): Condition => ({
          relation,
          column: compile([x, row], column) as never,
        }),
      ),
    ),
    probes: orUndefined(probesOf(found, [])),
  };
}

/** The list ends at a false guard, as the test does: `m.bal` may fail unless `m.type = "2a"`. */
function probesOf([first, ...rest]: readonly Conjunct[], earlier: readonly Term[]): Term {
  if (first === undefined) return term('array', earlier);
  const { relation, probe = literal(true) } = first;
  if (relation !== 'guard') return probesOf(rest, [...earlier, probe]);
  return call(
    'if',
    probe,
    probesOf(rest, [...earlier, literal(true)]),
    call('array', ...earlier, literal(false)),
  );
}

/** @param columnOf returns a term as a function of the row, unless it depends on more */
function classify(conjunct: Term, x: Term, columnOf: (part: Term) => Term | undefined): Conjunct | undefined {
  if (!conjunct.free.has(x)) return { relation: 'guard', probe: conjunct };
  const whole = columnOf(conjunct);
  if (whole !== undefined) return { relation: 'filter', column: whole };
  const isNegated = conjunct.op === negate;
  const comparison = isNegated ? operands(conjunct)[0] : conjunct;
  if (comparison.op !== equal && comparison.op !== less && comparison.op !== isIn) return undefined;
  const [left, right] = operands(comparison);
  const isLeft = left.free.has(x);
  const [column, probe] = isLeft ? [columnOf(left), right] : [columnOf(right), left];
  if (column === undefined || probe.free.has(x)) return undefined;
  if (comparison.op === isIn) return isLeft ? { relation: 'in', column, probe } : undefined;
  if (comparison.op === equal) return { relation: isNegated ? '#' : '=', column, probe };
  return { relation: `${isLeft === isNegated ? '>' : '<'}${isNegated ? '=' : ''}`, column, probe };
}

/** The elements of a set that may pass a test. */
export function candidatesOf(set: Term, lookup: Lookup | undefined): Term {
  if (lookup === undefined) return set;
  const { table, conditions, probes } = lookup;
  const found = call('??', call(lookUp, table ?? set, conditions, probes), set);
  return table === undefined ? found : call('if', call(isDomainOf, set, orUndefined(table)), found, set);
}
