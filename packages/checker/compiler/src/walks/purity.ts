import { operations } from '../builtins/table.js';
import type { CompiledModel } from '../compile.js';
import { isNondeterministic } from '../ir/analysis.js';
import type { Formula } from '../ir/formula.js';
import { reachableFormulas, usedBuiltins } from '../ir/used-formulas.js';
import { bodyNamed, isTlcGet } from '../lower/tlc-get.js';

/**
 * An operator that makes the outcome depend on more than the states. Without one, a walk can be restarted, shortened or
 * replayed, and a search checks the same model as the walks. Printing changes no outcome.
 */
export function findImpurity(
  { engine, lowered }: CompiledModel,
  until: string | undefined,
  postconditions: readonly string[],
): Formula<'builtin'> | undefined {
  const builtinsOf = (names: readonly string[]): readonly Formula<'builtin'>[] =>
    reachableFormulas(names.flatMap((name) => bodyNamed(name, lowered) ?? [])).filter(
      (part) => part.op === 'builtin',
    );
  const inGoal = builtinsOf(until === undefined ? [] : [until]);
  const builtins = [...usedBuiltins(lowered), ...inGoal].filter((part) => !readsSystemProperty(part));
  // The effects of a constant or an assumption are the same in every thread, unless it asks about the run.
  const hasEffects = engine.hasEffects === true || inGoal.some(isEffect);
  return (
    builtins.find((part) => isNondeterministic({ ...part, arguments: [] })) ??
    builtins.find(hasEffects ? isEffect : readsRun) ??
    builtinsOf(postconditions).find(readsRun)
  );
}

function isEffect({ name }: Formula<'builtin'>): boolean {
  return operations.get(name)?.hasEffects === true && !name.startsWith('Print');
}

/** A module that uses `\cdot` reads the JVM's property that enables it in TLC. That value is a constant. */
function readsSystemProperty(part: Formula): boolean {
  return isTlcGet(part, ['-Dtlc2.tool.impl.Tool.cdot']);
}

/** Whether it may be a `TLCGet` of something other than a numbered register. */
function readsRun({ name, arguments: [key] }: Formula<'builtin'>): boolean {
  return name === 'TLCGet' && !(key?.op === 'constant' && typeof key.value === 'number');
}
