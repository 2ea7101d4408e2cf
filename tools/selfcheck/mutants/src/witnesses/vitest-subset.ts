import { AssertionError } from 'node:assert';
import { format, isDeepStrictEqual } from 'node:util';

// The part of vitest that the unit tests of the transcriptions use. Vitest itself starts a process for some seconds, and these tests
// are run hundreds of times, each time with other code.

/** A test of the file that was imported last. */
export interface UnitTest {
  readonly title: string;
  readonly run: () => unknown;
}

type Body = (...row: readonly never[]) => unknown;
type Define = ((title: string, body: Body) => void) & {
  each(rows: readonly unknown[]): (title: string, body: Body) => void;
};

const found: UnitTest[] = [];

/** The tests that were defined since it was called last. */
export function takeTests(): readonly UnitTest[] {
  return found.splice(0);
}

export const it: Define = withEach((title, run) => found.push({ title, run }));

export const describe: Define = withEach((_, body) => body());

function withEach(define: (title: string, body: () => unknown) => unknown): Define {
  const each = (rows: readonly unknown[]) => (title: string, body: Body) => {
    for (const row of rows) {
      const values = (Array.isArray(row) ? row : [row]) as never[];
      const places = title.match(/%[sij]/g)?.length ?? 0;
      define(format(title, ...values.slice(0, places)), () => body(...values));
    }
  };
  return Object.assign((title: string, body: Body) => void define(title, body), { each });
}

interface Matchers {
  readonly toBe: (expected: unknown) => void;
  readonly toEqual: (expected: unknown) => void;
  readonly toHaveLength: (expected: number) => void;
  /** Takes the code of an error, and a part of its message. */
  readonly toThrow: (expected: { readonly code: string; readonly message?: string }) => void;
  readonly not: Pick<Matchers, 'toEqual'>;
}

/** @throws AssertionError with the two values, if the test fails */
export const expect: ((actual: unknown) => Matchers) & {
  objectContaining<T>(fields: T): T;
  stringContaining(text: string): string;
} = Object.assign(matchers, {
  objectContaining: <T>(fields: T): T => fields,
  stringContaining: (text: string): string => text,
});

function matchers(actual: unknown): Matchers {
  return {
    toBe: (expected) => hold(Object.is(actual, expected), expected, actual),
    toEqual: (expected) => hold(isDeepStrictEqual(actual, expected), expected, actual),
    toHaveLength: (expected) => {
      const { length } = actual as { readonly length: number };
      hold(length === expected, expected, length);
    },
    toThrow: ({ code, message = '' }) => {
      const error = errorOf(actual as () => unknown);
      const isExpected = error !== undefined && error.code === code && error.message.includes(message);
      hold(isExpected, `refused: ${message}`, error === undefined ? 'accepted' : `refused: ${error.message}`);
    },
    not: { toEqual: (expected) => hold(!isDeepStrictEqual(actual, expected), 'another value', actual) },
  };
}

function hold(isTrue: boolean, expected: unknown, actual: unknown): void {
  // With a message of its own, it does not look for the difference, which takes long in long lists.
  if (!isTrue) throw new AssertionError({ message: 'the test fails', expected, actual });
}

function errorOf(call: () => unknown): { readonly code?: unknown; readonly message: string } | undefined {
  try {
    call();
    return undefined;
  } catch (error) {
    return error as Error;
  }
}
