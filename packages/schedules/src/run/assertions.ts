// Notices a failed assertion when its error is created, because the code under test may catch it.
import { AssertionError } from 'node:assert';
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

/** Jest's matchers throw a plain error if they receive a value of the wrong type. */
const matcherErrors = new WeakSet<object>();

/** A handler may have renamed the error. */
export function isFailedAssertion(error: object): boolean {
  const isByClass = Object(error.constructor).name === 'AssertionError';
  return isAssertionError(error) || isByClass || matcherErrors.has(error);
}

/** Every error must keep its class, its own and inherited properties, and its stack: the program may branch on them. */
export function watchAssertions(): void {
  // The constructor assigns this property, so every instance shadows the setter.
  redefine(AssertionError.prototype, 'operator', {
    set(this: object, value: unknown) {
      Object.defineProperty(this, 'operator', {
        value,
        enumerable: true,
        configurable: true,
        writable: true,
      });
      currentSandbox()?.createdErrors.add(this);
    },
  });
  // Chai, vitest and Jest call it for each failure.
  const original = Reflect.get(Error, 'captureStackTrace') as Callable;
  define(Error, 'captureStackTrace', new Proxy(original, { apply: captureAndNote }));
}

function captureAndNote(original: Callable, _: unknown, [error, above]: [object, unknown]): void {
  const lastHidden = canHaveFrame(above) ? above : captureAndNote;
  original(error, lastHidden);
  if (lastHidden.name === 'throwingMatcher') matcherErrors.add(error);
  currentSandbox()?.createdErrors.add(error);
}

/** V8 ignores a proxy or a bound function as the top of a stack. */
function canHaveFrame(callee: unknown): callee is Callable {
  return (
    typeof callee === 'function' &&
    Function.prototype.toString.call(callee) !== 'function () { [native code] }'
  );
}
