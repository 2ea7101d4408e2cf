import { operations } from '../builtins/table.js';
import { runtime } from '../codegen/runtime.js';
import type { Actions } from './actions.js';
import { Bailout } from './bailout.js';
import { formulaShortcuts, operatorShortcuts, runtimeShortcuts, type Shortcut } from './operations.js';
import type { Subformulas } from './subformulas.js';
import { force, type Operand, TrackedValue } from './tracked-value.js';

type Operation = (a?: unknown, b?: unknown, c?: unknown, d?: unknown, e?: unknown) => unknown;

/** The functions of `codegen/runtime.ts` that have no shortcut, and depend on nothing but their operands. */
const pureFunctions: readonly string[] = `elementsOf elementsOfTuple fail filterOf functionFrom functionSet
  internFunction interval isBetween lazyFunction pairOf productOf recordSet recordWithLazyFields requireBoolean setOf
  shapeOn sizeOf sortedSet tupleOf unionOfParts`.split(/\s+/);

/** Counts operations. Without the result caches of the memoizing engine, one evaluation can take exponentially longer. */
export interface Fuel {
  used: number;
  limit: number;
}

function forceOperand(operand: unknown): unknown {
  if (typeof operand === 'function')
    return (a: unknown, b: unknown) => force((operand as Operation)(a, b) as Operand);
  if (operand instanceof TrackedValue) return operand.force();
  return Array.isArray(operand) ? operand.map(force) : operand;
}

/** The functions that generated code calls when it runs on tracked values. Code that needs any other cannot be loaded. */
export function createRuntime(
  subformulas: Subformulas,
  actions: Actions,
  fuel: Fuel,
): Readonly<Record<string, unknown>> {
  const wrap =
    (plain: unknown, shortcut: Shortcut | undefined): Operation =>
    (a, b, c, d, e) => {
      if (++fuel.used > fuel.limit) throw new Bailout('an evaluation takes too long');
      return (
        (shortcut as Operation | undefined)?.(a, b, c, d, e) ??
        (plain as Operation)(forceOperand(a), forceOperand(b), forceOperand(c), forceOperand(d), e)
      );
    };
  const functions = [...pureFunctions, ...Object.keys(runtimeShortcuts)].map(
    (name) => [name, wrap(runtime[name], runtimeShortcuts[name])] as const,
  );
  const operators = [...operations]
    .filter(
      ([, { hasEffects, arities }]) => hasEffects !== true && arities.length < 5 && Math.max(...arities) < 3,
    )
    .map(([name, { run }]) => [name, wrap(run, operatorShortcuts[name])] as const);
  return rejectUnknownNames({
    ...Object.fromEntries(functions),
    ...formulaShortcuts,
    run: rejectUnknownNames(Object.fromEntries(operators)),
    subformulas,
    actions,
  });
}

function rejectUnknownNames(functions: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  return new Proxy(functions, {
    get(_, name: string) {
      if (!Object.hasOwn(functions, name)) throw new Bailout(`${name} is not supported`);
      return functions[name];
    },
  });
}
