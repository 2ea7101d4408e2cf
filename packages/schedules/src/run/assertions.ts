// Notices a failed assertion when its error is created, because the code under test may catch it.
import { AssertionError } from 'node:assert';
import { callersOf, originOf } from './location.js';
import { currentSandbox } from './real-work.js';
import { type Callable, define, redefine } from './replace.js';
import { isAssertionError } from './tasks.js';

/**
 * Fails the current schedule of `assertSchedules`, even if the code under test catches the error that this throws.
 *
 * @param cause an error, or its message
 */
export function failSchedule(cause: unknown): never {
  const error = typeof cause === 'string' ? new Error(cause) : cause;
  currentSandbox()?.tasks.fail('failSchedule() was called', error);
  throw error;
}

/** Those that look like any other error. */
const plainFailures = new WeakSet<object>();

export function noteFailure(error: object): void {
  plainFailures.add(error);
  currentSandbox()?.createdErrors.add(error);
}

/** A handler may have renamed the error. */
export function isFailedAssertion(error: object): boolean {
  const isMatcherError =
    error instanceof TypeError && /node_modules.@vitest/.test(originOf(error)?.file ?? '');
  const isByClass = /^(?:AssertionError|JestExtendError)$/.test(Object(error.constructor).name);
  return isAssertionError(error) || isByClass || isMatcherError || plainFailures.has(error);
}

export function watchAssertions(): void {
  // Under Jest, node:assert has another `Error` than this module.
  watchAssignment(AssertionError.prototype, 'operator');
  redefine(Error, Symbol.hasInstance, { value: hasInstance, writable: true });
  // The custom matchers of vitest set the first, and the async matchers of Jest the second.
  watchAssignment(Error.prototype, 'actual');
  watchAssignment(Error.prototype, 'message');
  const original = Reflect.get(Error, 'captureStackTrace') as Callable;
  define(Error, 'captureStackTrace', function captureStackTrace(error: object, above?: unknown): void {
    original(error, typeof above === 'function' ? above : captureStackTrace);
    if (typeof above === 'function' && above.name === 'throwingMatcher') plainFailures.add(error);
    currentSandbox()?.createdErrors.add(error);
  });
  // A matcher of vitest throws a TypeError if it receives `undefined`, as it often does after a race.
  if (!(Symbol.for('expect-global') in globalThis)) return;
  define(globalThis, 'TypeError', new Proxy(TypeError, { construct }));
  define(TypeError.prototype, 'constructor', TypeError);
}

const construct = (type: TypeErrorConstructor, args: unknown[], target: Callable): object => {
  const error: object = Reflect.construct(type, args, target);
  Error.captureStackTrace(error, construct);
  return error;
};

/** After a failure, node:assert asks whether its message is an `Error`, and then throws that instead of its own. */
function hasInstance(this: Callable, value: object): boolean {
  const isInstance = Function.prototype[Symbol.hasInstance].call(this, value);
  const sandbox = isInstance ? currentSandbox() : undefined;
  const caller = sandbox && callersOf(hasInstance)[0];
  const isNodes = caller?.getFileName()?.startsWith('node:') === true;
  if (isNodes && ['innerFail', 'fail', 'internalMatch'].includes(caller.getFunctionName() ?? ''))
    noteFailure(value);
  return isInstance;
}

function watchAssignment(prototype: object, name: string): void {
  const inherited: unknown = Reflect.get(prototype, name);
  redefine(prototype, name, {
    get: () => inherited,
    set(this: object, value: unknown) {
      Object.defineProperty(this, name, { value, enumerable: true, configurable: true, writable: true });
      currentSandbox()?.createdErrors.add(this);
    },
  });
}
