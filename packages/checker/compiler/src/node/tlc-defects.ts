// Finds the formulas that TLC can evaluate wrongly without saying so.
import { type Config, InputError } from '@synod/tla';
import { bindInternTable } from '../codegen/run.js';
import type { Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { evaluatedFormulas, usedBuiltins } from '../ir/used-formulas.js';
import { lower } from '../lower/model.js';
import { placeOf } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';
import { evaluate } from '../vacuity/evaluate.js';
import { InternTable } from '../values/intern-table.js';
import { type InternedValue, isModelValue, type Value } from '../values/types.js';

const changesNumbers = 'TLC may change a JSON number that is no 32-bit integer';

/** Why a pass of this version of TLC cannot stand without Synod's own search, if there is a known reason. */
export function findTlcDefect(lowered: Lowered, version: string): string | undefined {
  if (findWideNumbers(lowered) !== undefined) return changesNumbers;
  const updates = evaluatedFormulas(lowered).flatMap((part) => (part.op === 'except' ? part.updates : []));
  if (updates.some(({ isOldPrimed }) => isOldPrimed)) return 'TLC ignores the prime on `@`';
  // Later versions are named by the date of their build, which sorts after "2.19".
  const isAffected = version < '2026.12.04' && updates.length > 0 && mayApplyLazyUpdate(lowered);
  return isAffected ? 'this TLC can ignore an EXCEPT on a function that it has not enumerated' : undefined;
}

/** For a front end that has no search of its own to confirm TLC's. @throws InputError `tla-unsupported` */
export function rejectWideNumbers(modules: Modules, root: string, config: Config): void {
  if (!modules.values().some(({ name }) => name === 'Json')) return;
  const use = findWideNumbers(lower(modules, root, config));
  const message = `${changesNumbers}: remove such numbers from this file, or use the default engine`;
  if (use !== undefined) throw new InputError('tla-unsupported', message, placeOf(use.span));
}

/** A file that is not known before the search may have any number. */
function findWideNumbers(lowered: Lowered): Formula | undefined {
  const { facts } = lowered.lowering;
  // JSON has no other model values.
  const isWide = (value: Value): boolean =>
    isModelValue(value) || (typeof value === 'object' && (value as InternedValue).items.some(isWide));
  return usedBuiltins(lowered).find((use) => {
    if (!use.name.endsWith('JsonDeserialize')) return false;
    const { now, next } = facts.reads(use);
    return bindInternTable(new InternTable(lowered.texts))(() => {
      const value = now.size + next.size + facts.free(use).size === 0 ? evaluate(use, lowered) : undefined;
      return value === undefined || isWide(value);
    });
  });
}

/** TLC enumerates a function when it stores it in a state, unless a VIEW hides the variable. */
function mayApplyLazyUpdate(lowered: Lowered): boolean {
  const { facts } = lowered.lowering;
  const isUpdatedLambda = (part: Formula, isUpdated: boolean): boolean => {
    if (part.op === 'function') return isUpdated;
    if (part.op === 'apply' || part.op === 'except')
      return isUpdatedLambda(part.function, isUpdated || part.op === 'except');
    if (part.op === 'let') return isUpdatedLambda(part.body, isUpdated);
    if (part.op !== 'call' || facts.isRecursive(part.definition)) return false;
    return (
      isUpdatedLambda(part.definition.body, isUpdated) ||
      part.arguments.some((inner) => isUpdatedLambda(inner, true))
    );
  };
  return (
    lowered.view !== undefined ||
    evaluatedFormulas(lowered).some((part) => part.op === 'apply' && isUpdatedLambda(part.function, false))
  );
}
