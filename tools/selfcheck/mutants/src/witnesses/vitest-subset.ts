import { AssertionError } from 'node:assert';
import { format, isDeepStrictEqual } from 'node:util';

// The subset of vitest used by the unit tests of the TypeScript transcriptions. Vitest takes seconds to start,
// and these tests run hundreds of times, each time against a different mutant.

/** A test in the most recently imported file. */
export interface UnitTest {
  readonly title: string;
  readonly run: () => unknown;
}

type Body = (...row: readonly never[]) => unknown;
type Define = ((title: string, body: Body) => void) & {
  each(rows: readonly unknown[]): (title: string, body: Body) => void;
};

const definedTests: UnitTest[] = [];

/** Returns and clears the tests that have been defined since the last call. */
export function drainTests(): readonly UnitTest[] {
  return definedTests.splice(0);
}

export const it: Define = withEach((title, run) => definedTests.push({ title, run }));

export const describe: Define = withEach((_, body) => body());

function withEach(define: (title: string, body: () => unknown) => unknown): Define {
  const each = (rows: readonly unknown[]) => (title: string, body: Body) => {
    for (const row of rows) {
      const values = (Array.isArray(row) ? row : [row]) as never[];
      const placeholders = title.match(/%[sij]/g)?.length ?? 0;
      define(format(title, ...values.slice(0, placeholders)), () => body(...values));
    }
  };
  return Object.assign((title: string, body: Body) => void define(title, body), { each });
}

interface Matchers {
  readonly toBe: (expected: unknown) => void;
  readonly toEqual: (expected: unknown) => void;
  readonly toHaveLength: (expected: number) => void;
  /** Matches an error's code and a substring of its message. */
  readonly toThrow: (expected: { readonly code: string; readonly message?: string }) => void;
  readonly not: Pick<Matchers, 'toEqual'>;
}

/** @throws AssertionError with the expected and actual values, if the assertion fails */
export const expect: ((actual: unknown) => Matchers) & {
  objectContaining<T>(fields: T): T;
  stringContaining(text: string): string;
} = Object.assign(matchers, {
  objectContaining: <T>(fields: T): T => fields,
  stringContaining: (text: string): string => text,
});

function matchers(actual: unknown): Matchers {
  return {
    toBe: (expected) => check(Object.is(actual, expected), expected, actual),
    toEqual: (expected) => check(isDeepStrictEqual(actual, expected), expected, actual),
    toHaveLength: (expected) => {
      const { length } = actual as { readonly length: number };
      check(length === expected, expected, length);
    },
    toThrow: ({ code, message = '' }) => {
      const error = thrownBy(actual as () => unknown);
      const isExpected = error !== undefined && error.code === code && error.message.includes(message);
      check(
        isExpected,
        `rejected: ${message}`,
        error === undefined ? 'accepted' : `rejected: ${error.message}`,
      );
    },
    not: { toEqual: (expected) => check(!isDeepStrictEqual(actual, expected), 'a different value', actual) },
  };
}

function check(isTrue: boolean, expected: unknown, actual: unknown): void {
  // An explicit message stops AssertionError from computing a diff, which is slow for long arrays.
  if (!isTrue) throw new AssertionError({ message: 'assertion failed', expected, actual });
}

function thrownBy(call: () => unknown): { readonly code?: unknown; readonly message: string } | undefined {
  try {
    call();
    return undefined;
  } catch (error) {
    return error as Error;
  }
}
