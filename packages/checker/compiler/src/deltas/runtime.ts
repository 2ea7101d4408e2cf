import { operations } from '../builtins/table.js';
import { runtime } from '../codegen/runtime.js';
import type { Actions } from './actions.js';
import { GiveUp } from './give-up.js';
import { formulaShortcuts, operatorShortcuts, runtimeShortcuts, type Shortcut } from './operations.js';
import { force, type Operand, StandIn } from './stand-in.js';
import type { Subformulas } from './subformulas.js';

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
  if (operand instanceof StandIn) return operand.force();
  return Array.isArray(operand) ? operand.map(force) : operand;
}

/** The functions that generated code calls when it runs on stand-ins. Code that needs any other cannot be loaded. */
export function createRuntime(
  subformulas: Subformulas,
  actions: Actions,
  fuel: Fuel,
): Readonly<Record<string, unknown>> {
  const wrap =
    (plain: unknown, shortcut: Shortcut | undefined): Operation =>
    (a, b, c, d, e) => {
      if (++fuel.used > fuel.limit) throw new GiveUp('an evaluation takes too long');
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
  return failingClosed({
    ...Object.fromEntries(functions),
    ...formulaShortcuts,
    run: failingClosed(Object.fromEntries(operators)),
    subformulas,
    actions,
  });
}

function failingClosed(functions: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  return new Proxy(functions, {
    get(_, name: string) {
      if (!Object.hasOwn(functions, name)) throw new GiveUp(`${name} is not supported`);
      return functions[name];
    },
  });
}
