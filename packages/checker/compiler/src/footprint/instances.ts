// A check such as `\A k \in Key : P(k)` is a conjunction of instances. If no instance reads what both of two steps write,
// then after either step each instance has its value from before both or from after both, so their order cannot matter.

import { mayBeEqual, type PartialValue } from '@synod/tla/internal';
import { builtin, type Formula, type Local, localUse, newLocal } from '../ir/formula.js';
import type { Lowering } from '../lower/environment.js';
import { type Access, isEmpty, readsOf } from './accesses.js';
import { evaluate } from './evaluate.js';
import { conjunctsOf, operandsOf } from './normalize.js';

/** A conjunct of a check, which has an instance for each value of its bound names. */
export interface Family {
  readonly names: readonly Local[];
  readonly reads: readonly Access<Formula>[];
}

/** @param check a normalized state predicate */
export function familiesOf(
  check: Formula,
  lowering: Lowering,
  outer: Family = { names: [], reads: [] },
): readonly Family[] {
  const { span } = check;
  const member = (name: Local, set: Formula): Formula => builtin('\\in', [localUse(name, span), set], span);
  const extended = (names: readonly Local[], parts: readonly Formula[]): Family => ({
    names: [...outer.names, ...names],
    reads: [...outer.reads, ...parts.flatMap((part) => readsOf(part, 0))],
  });
  return conjunctsOf(check).flatMap((formula) => {
    if (formula.op === 'forall' && formula.bounds.every(({ tuple }) => !tuple)) {
      const ranges = formula.bounds.flatMap(({ locals, set }) => locals.map((local) => member(local, set)));
      return familiesOf(
        formula.body,
        lowering,
        extended(
          formula.bounds.flatMap(({ locals }) => locals),
          ranges,
        ),
      );
    }
    const name = newLocal(lowering, 'key');
    const sides = operandsOf(formula, '=');
    const sets = isEmpty(sides?.[1], 'set') ? sides : operandsOf(formula, '\\subseteq');
    if (sets !== undefined)
      return extended(
        [name],
        sets.map((set) => member(name, set)),
      );
    const [f, type] = operandsOf(formula, '\\in') ?? [];
    if (f === undefined || type?.op !== 'functionSet') return extended([], [formula]);
    return extended([name], [{ op: 'apply', function: f, argument: localUse(name, span), span }, type]);
  });
}

/** The instances that a write may change, as the values of the bound names. */
export function changedInstances(
  { names, reads }: Family,
  write: Access,
): readonly (readonly PartialValue[])[] {
  const overlaps = ({ variable, keys }: Access<Formula>): boolean =>
    variable === write.variable &&
    keys.every((key, i) => mayBeEqual(key && evaluate(key, new Map()), write.keys[i]));
  return reads
    .filter(overlaps)
    .map(({ keys }) =>
      names.map((name) => write.keys[keys.findIndex((key) => key?.op === 'local' && key.local === name)]),
    );
}
