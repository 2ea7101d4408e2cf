// Notices a failed assertion when its error is created, because the code under test may catch it.
import { AssertionError } from 'node:assert';
import { currentSandbox } from './real-work.js';
import { type Callable, define, redefine } from './replace.js';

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

export function watchAssertions(): void {
  // Under Jest, node:assert has another `Error` than this module.
  watchAssignment(AssertionError.prototype, 'operator');
  // The custom matchers of vitest set the first, and the async matchers of Jest the second.
  watchAssignment(Error.prototype, 'expected');
  watchAssignment(Error.prototype, 'message');
  const original = Reflect.get(Error, 'captureStackTrace') as Callable;
  define(Error, 'captureStackTrace', function captureStackTrace(error: object, above?: unknown): void {
    original(error, typeof above === 'function' ? above : captureStackTrace);
    currentSandbox()?.createdErrors.add(error);
  });
}

function watchAssignment(prototype: object, name: string): void {
  const inherited: unknown = Reflect.get(prototype, name);
  redefine(prototype, name, {
    get: () => inherited,
    set(this: object, value: unknown) {
      Reflect.defineProperty(this, name, { value, enumerable: true, configurable: true, writable: true });
      currentSandbox()?.createdErrors.add(this);
    },
  });
}
