import { printResult } from '../../terminal/json-result.js';
import { type StoreOptions, withStore } from '../client/connect.js';

export interface VarOptions extends StoreOptions {
  readonly absent?: boolean;
}

// The handlers of the `synod var` subcommands. Each returns its exit code.

export function get(options: StoreOptions, name: string): Promise<0 | 1> {
  return withStore(options, async (store) => printValue(options, await store.variable(name).get()));
}

export function query(options: StoreOptions, name: string): Promise<0 | 1> {
  return withStore(options, async (store) => printValue(options, await store.variable(name).query()));
}

export function propose(options: StoreOptions, name: string, value: string): Promise<0 | 1> {
  return withStore(options, async (store) => printValue(options, await store.variable(name).propose(value)));
}

export function set(options: VarOptions, name: string, value: string): Promise<0 | 1> {
  return withStore(options, async (store) => {
    const variable = store.variable(name);
    if (options.absent === true)
      return printSetResult(options, await variable.compareAndSet(undefined, value));
    await variable.set(value);
    return printSetResult(options, true);
  });
}

export function compareAndSet(
  options: VarOptions,
  name: string,
  expected: string,
  value: string,
): Promise<0 | 1> {
  return withStore(options, async (store) =>
    printSetResult(options, await store.variable(name).compareAndSet(expected, value)),
  );
}

function printSetResult({ json }: VarOptions, isSet: boolean): 0 | 1 {
  if (isSet) return printResult(json, 0, {});
  return printResult(
    json,
    1,
    { verdict: 'other value' },
    'the comparison failed; the variable was not changed',
  );
}

function printValue({ json }: StoreOptions, value: string | undefined): 0 | 1 {
  if (value === undefined) return printResult(json, 1, { verdict: 'no value' }, 'the variable is not set');
  return printResult(json, 0, { value }, value);
}
