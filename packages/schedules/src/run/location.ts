import { isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const ownDirectories = ['src', 'dist'].map((name) =>
  fileURLToPath(new URL(`../../${name}/`, import.meta.url)),
);

/** Captures the stack, deep enough to reach through Node's own frames. Formatting it costs more, and is left for later. */
export function captureStack(): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 40;
  const error = new Error('stack');
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/** The frames outside this package, innermost first. */
export function framesOf(error: unknown): readonly { readonly file: string; readonly line: string }[] {
  const stack = String((error as Partial<Error> | undefined)?.stack);
  return [...stack.matchAll(/^ +at (?:async )?(?:.*? \()?(.+?):(\d+):\d+\)?$/gm)]
    .map(([, source = '', line = '']) => ({
      file: source.startsWith('file:') ? fileURLToPath(source) : source,
      line,
    }))
    .filter(({ file }) => !ownDirectories.some((directory) => file.startsWith(directory)));
}

/** ` at FILE:LINE` for the innermost frame of the program under test; empty if the stack has none. */
export function locationText(error: unknown): string {
  const frame = framesOf(error).find(({ file }) => isAbsolute(file));
  return frame === undefined ? '' : ` at ${relative('.', frame.file)}:${frame.line}`;
}
