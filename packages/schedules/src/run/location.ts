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

export interface Frame {
  readonly file: string;
  readonly line: string;
}

/** The frames outside this package, innermost first. */
export function framesOf(error: unknown): readonly Frame[] {
  const stack = String((error as Partial<Error> | undefined)?.stack);
  return [...stack.matchAll(/^ +at (?:async )?(?:.*? \()?(.+?):(\d+):\d+\)?$/gm)]
    .map(([, source = '', line = '']) => ({ file: pathOf(source), line }))
    .filter(({ file }) => !isOwn(file));
}

/** The innermost frame of the program under test. */
export function originOf(error: unknown): Frame | undefined {
  return framesOf(error).find(({ file }) => isAbsolute(file));
}

/** ` at FILE:LINE` for that frame; empty if the stack has none. */
export function locationText(error: unknown): string {
  return frameText(originOf(error));
}

/** The same, but it prefers a frame outside the dependencies. */
export function userLocationText(error: unknown): string {
  const own = framesOf(error).find(({ file }) => isAbsolute(file) && !file.includes('node_modules'));
  return frameText(own ?? originOf(error));
}

function frameText(frame: Frame | undefined): string {
  return frame === undefined ? '' : ` at ${relative('.', frame.file)}:${frame.line}`;
}

/** The innermost callers of a function. This is quick, because it formats nothing and applies no source maps. */
export function callersOf(callee: (...args: never[]) => unknown, depth = 6): readonly NodeJS.CallSite[] {
  const saved = {
    stackTraceLimit: Error.stackTraceLimit,
    prepareStackTrace: Reflect.get(Error, 'prepareStackTrace'),
  };
  const hasFormatter = 'prepareStackTrace' in Error;
  const holder: { stack?: readonly NodeJS.CallSite[] | string } = {};
  Error.stackTraceLimit = depth;
  Error.prepareStackTrace = (_, sites) => sites;
  Error.captureStackTrace(holder, callee);
  const { stack = [] } = holder;
  Object.assign(Error, saved);
  if (!hasFormatter) Reflect.deleteProperty(Error, 'prepareStackTrace');
  // While a stack is being formatted, V8 gives only text.
  if (typeof stack === 'string') return [];
  return stack.filter((site) => site.getFileName() !== 'node:internal/promise_hooks');
}

type Owner = 'user' | 'mock' | 'dependency' | undefined;

/** Whose code a call site is. Undefined for Node and for this package. */
export function ownerOf(site: NodeJS.CallSite | undefined): Owner {
  const file = pathOf(site?.getFileName() ?? '');
  if (!isAbsolute(file) || isOwn(file)) return undefined;
  if (/node_modules.(?:vitest.dist.chunks.spy|@vitest.spy|tinyspy|jest-mock|sinon)\b/.test(file))
    return 'mock';
  return file.includes('node_modules') ? 'dependency' : 'user';
}

export function isUsersCode(site: NodeJS.CallSite): boolean {
  return hasFile(site) && ownerOf(site) === 'user';
}

export function placeOf(site: NodeJS.CallSite | undefined): string {
  return `${site?.getFileName()}:${site?.getLineNumber()}:${site?.getColumnNumber()}`;
}

function pathOf(source: string): string {
  return source.startsWith('file:') ? fileURLToPath(source) : source;
}

function isOwn(file: string): boolean {
  return ownDirectories.some((directory) => file.startsWith(directory));
}

/** Built-in functions such as `then` have none. */
export function hasFile(site: NodeJS.CallSite): boolean {
  return typeof site.getFileName() === 'string' && !site.isAsync();
}
