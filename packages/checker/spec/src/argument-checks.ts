// The transcriptions read like TLA+, so they check nothing. Their packages export them through these wrappers.
import { EvaluationError, key, type TlaValue } from '@synod/tla';
import { disabledTexts } from './single.js';
import type { Step } from './specification.js';

interface Module {
  readonly name: string;
  readonly constantNames: readonly string[];
  readonly variables: readonly string[];
}

type Wrapper = <Args extends unknown[], Result>(
  signature: string,
  definition: (...args: Args) => Result,
  guard?: string,
) => (...args: Args) => Result;

/** In a signature such as `Phase2a(k, s, b, v)`, `k` is the constants, `s` a state and `b` a ballot. */
export function argumentChecks(module: Module): Readonly<Record<'operator' | 'mapping' | 'action', Wrapper>> {
  return {
    operator: wrapper(module, (result) => result),
    mapping: wrapper(module, (state) => printable(state as object)),
    action: wrapper(module, actionResult),
  };
}

interface Signature {
  readonly module: Module;
  readonly name: string;
  readonly parameters: readonly string[];
  /** When the action is enabled, in words. */
  readonly guard: string | undefined;
}

/** A partial state may be enough for an operator, and `TypeOK` takes anything, so these are examined only after an error. */
function wrapper(
  module: Module,
  finish: (result: unknown, signature: Signature, args: readonly unknown[]) => unknown,
): Wrapper {
  return (text, definition, guard) => {
    const [name = '', ...parameters] = text.match(/\w+/g) ?? [];
    const signature = { module, name, parameters, guard };
    const checked: typeof definition = (...args) => {
      try {
        if (args.length < parameters.length) throw new TypeError('too few arguments');
        return finish(definition(...args), signature, args) as ReturnType<typeof definition>;
      } catch (error) {
        throw explained(error, signature, args);
      }
    };
    return Object.defineProperties(checked, { name: { value: name }, length: { value: parameters.length } });
  };
}

function actionResult(result: unknown, signature: Signature, args: readonly unknown[]): Iterable<object> {
  const { module, name, parameters, guard } = signature;
  // A wrong state could pass for a disabled action. A partial one may be enough.
  const state: object = Object(args[parameters.indexOf('s')]);
  const lacksState = parameters.includes('s') && !module.variables.some((variable) => variable in state);
  if (lacksState) throw new TypeError('no state');
  function* successors(): Iterable<object> {
    try {
      for (const item of result as Iterable<object>) {
        printable((item as Partial<Step<object>>).state ?? item);
        yield item;
      }
    } catch (error) {
      throw explained(error, signature, args);
    }
  }
  const states = successors();
  disabledTexts.set(states, () => {
    const mistake = explained(undefined, signature, args);
    if (mistake instanceof Error) return `${name} is not enabled: ${mistake.message}`;
    const shown = parameters.map((parameter, i) =>
      'ks'.includes(parameter) ? parameter : key(args[i] as TlaValue),
    );
    return `${name}(${shown.join(', ')}) is not enabled${guard === undefined ? '' : `: it needs ${guard}`}`;
  });
  return states;
}

function explained(
  error: unknown,
  { module, name, parameters }: Signature,
  args: readonly unknown[],
): unknown {
  const [problem] = parameters.flatMap((parameter, i) => problemOf(module, parameter, args[i]) ?? []);
  if (problem === undefined) return error;
  const message = `expected ${name}(${parameters.join(', ')}), but ${problem}`;
  return error instanceof EvaluationError ? new EvaluationError(message) : new TypeError(message);
}

function problemOf(
  { name, constantNames, variables }: Module,
  parameter: string,
  value: unknown,
): string | undefined {
  if (value === undefined) return `${parameter} is missing`;
  const object: Record<string, unknown> = Object(value);
  const isConstants = constantNames.every((field) => field in object && !Array.isArray(object[field]));
  if (parameter === 'k' && !isConstants) return `k is not the result of ${name}.constants()`;
  if (parameter === 'b' && typeof value !== 'number' && typeof value !== 'bigint')
    return 'the ballot b is not a number';
  if (parameter !== 's' || variables.every((variable) => variable in object)) return undefined;
  if (isConstants) return 's is the constants, not a state';
  const isIterable = typeof value === 'object' && Symbol.iterator in object;
  if (isIterable) return 's is not a state. Init and the actions yield states: take one with single()';
  return `s is not a state of ${name}, which has ${variables.join(', ')}`;
}

/** The state stays a plain object, which equals one without this method. */
function printable(state: object): object {
  Reflect.defineProperty(state, 'toString', { value: printer.asTla, writable: true, configurable: true });
  return state;
}

/** Unlike a function, a method has no cyclic `prototype`, which a deep freeze would follow. */
const printer: { readonly asTla: (this: TlaValue) => string } = {
  asTla() {
    return key(this);
  },
};
