// Outside a run, each replacement calls the original, so the test runner and concurrent tests are not affected.
import { Sandbox } from './sandbox.js';

export type Callable = (...args: unknown[]) => unknown;
export type Replacement = (
  sandbox: Sandbox,
  args: unknown[],
  callOriginal: () => unknown,
  self: unknown,
) => unknown;

const restorers: (() => void)[] = [];

export function restoreAll(): void {
  for (const restore of restorers.splice(0).toReversed()) restore();
}

export function activeSandbox(): Sandbox | undefined {
  return Sandbox.active?.resources.isUntracked === false ? Sandbox.active : undefined;
}

export function define(owner: object, name: string, value: unknown): void {
  redefine(owner, name, { value, writable: true });
}

export function redefine(owner: object, name: PropertyKey, descriptor: PropertyDescriptor): void {
  const original = Object.getOwnPropertyDescriptor(owner, name);
  const enumerable = original?.enumerable ?? false;
  if (!Reflect.defineProperty(owner, name, { ...descriptor, enumerable, configurable: true })) return;
  restorers.push(() =>
    original ? Reflect.defineProperty(owner, name, original) : Reflect.deleteProperty(owner, name),
  );
}

/**
 * Replaces those of the named functions that this version of Node has.
 *
 * @param onOtherCall precedes a call from outside the sandbox
 */
export function replace(
  owner: object | undefined,
  names: readonly string[],
  replacement: Replacement,
  onOtherCall?: (self: unknown) => void,
): void {
  if (owner === undefined) return;
  const apply = (original: Callable, self: unknown, args: unknown[]): unknown => {
    const sandbox = activeSandbox();
    const callOriginal = (): unknown => Reflect.apply(original, self, args);
    if (sandbox === undefined) onOtherCall?.(self);
    return sandbox === undefined ? callOriginal() : replacement(sandbox, args, callOriginal, self);
  };
  for (const name of names) {
    const original: unknown = Reflect.get(owner, name);
    if (typeof original === 'function') define(owner, name, new Proxy(original as Callable, { apply }));
  }
}
