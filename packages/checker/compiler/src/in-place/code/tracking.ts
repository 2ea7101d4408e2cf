// Rewrites the body of a loop for a view. Its loop-invariant parts become inputs, and it can reach them only through
// watches, so no read goes unrecorded: one that has no rule here counts as a read of the whole value.
import { type Condition, isInequality, lookUp } from '../loops/indexes.js';
import { outputs } from '../loops/sites.js';
import {
  hasLargeValue,
  inputAt,
  readCompared,
  readEntry,
  readImage,
  readMember,
  readRows,
  readSliced,
  readWhole,
} from '../loops/watches.js';
import { attempt } from '../values/budget.js';
import { equal, has, isIn } from '../values/compare.js';
import { length, subsequence } from '../values/functions.js';
import { integers } from '../values/lazy-sets.js';
import { apply } from '../values/tables.js';
import { asFunction, asSet, domain, isLazy, Lazy, type SetValue } from '../values/values.js';
import { less } from './logic.js';
import { type Compile, isDomainOf, type Lookup, lookupOf, orUndefined } from './lookups.js';
import { cardinality } from './operators.js';
import { bind, call, literal, newName, operands, rewriter, share, type Term, term } from './terms.js';

const images = new Set<unknown>([domain, length, cardinality]);

/** A filter of a lazy interval fails on a value of another type, even if nothing is left. */
const asLazy = (found: SetValue, isInterval: boolean): SetValue | Lazy =>
  isInterval
    ? new Lazy(
        found.size,
        (value) => has(integers, value) && has(found, value),
        () => found,
      )
    : found;

/** @param at a lambda. The new body takes its element, and then the `instance` */
export function track(
  at: Term,
  compile: Compile,
): { readonly instance: Term; readonly body: Term; readonly inputs: Term } {
  const instance = newName('instance');
  const inputs = new Map<Term, number>();
  const isInput = ({ op, free }: Term): boolean =>
    op !== 'lambda' &&
    op !== 'array' &&
    op !== attempt &&
    free.size > 0 &&
    [...free].every((name) => at.free.has(name));
  const isPath = (part: Term): boolean =>
    isInput(part) || ((part.op === apply || images.has(part.op)) && isPath(operands(part)[0]));
  /** The watch of a path, which has not been read yet. */
  const watch = (path: Term): Term => {
    if (isInput(path))
      return call(inputAt, instance, literal(inputs.getOrInsertComputed(path, () => inputs.size)));
    const [from, argument] = operands(path);
    return path.op === apply
      ? call(readEntry, instance, watch(from), read(argument))
      : call(readImage, watch(from), literal(path.op));
  };
  const compared = ({ op, args }: Term, side: number): Term =>
    bind(read(args[1 - side] as Term), (other) => {
      const value = call(readCompared, instance, watch(args[side] as Term), other, literal(op === less));
      return term(op, side === 0 ? [value, other] : [other, value]);
    });
  const joined = (set: Term, { table, conditions, probes }: Lookup): Term => {
    const found = bind(read(probes), (values) =>
      bind(
        call(table ? asFunction : asSet, call(readRows, instance, watch(table ?? set), conditions, values)),
        (rows) => call('??', call(lookUp, rows, conditions, values), table ? call(domain, rows) : rows),
      ),
    );
    if (table === undefined || set === call(domain, table)) return found;
    return call(
      'if',
      read(call(isDomainOf, set, orUndefined(table))),
      call(asLazy, found, read(call(isLazy, set))),
      read(set),
    );
  };
  /** Without a key, any change of a table affects all of a join's readers. A scan watches each entry for itself. */
  const candidates = (set: Term, lookup: Lookup): Term => {
    const conditions = lookup.conditions.datum as readonly Condition[];
    if (lookup.table === undefined || !conditions.every(({ relation }) => isInequality(relation)))
      return joined(set, lookup);
    return call('if', call(hasLargeValue, watch(lookup.table)), joined(set, lookup), read(set));
  };
  const read = rewriter((part): Term | undefined => {
    const [first, second] = operands(part);
    if (part.free.size === 0) return part;
    if (isPath(part)) return call(readWhole, instance, watch(part));
    if (part.op === isIn && isPath(second)) return call(readMember, instance, watch(second), read(first));
    if (part.op === subsequence && isPath(first))
      return call(subsequence, call(readSliced, instance, watch(first)), ...part.args.slice(1).map(read));
    if ((part.op === equal || part.op === less) && part.args.some(isPath))
      return compared(part, part.args.findIndex(part.args.some(isInput) ? isInput : isPath));
    const lookup = outputs.get(part.op) === 'selection' ? lookupOf(second, compile) : undefined;
    return lookup && isPath(lookup.table ?? first)
      ? call(part.op, candidates(first, lookup), read(second))
      : undefined;
  });
  const body = read(operands(at)[0]);
  return { instance, body, inputs: term('array', [...inputs.keys()].map(share).map(orUndefined)) };
}
