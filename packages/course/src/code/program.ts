// Runs a learner's TypeScript file. A browser cannot strip types, so Sucrase does, and keeps the line numbers.
import inspect from 'object-inspect';
import { transform } from 'sucrase';
import { type Files, type Grader, Rejection } from '../exercise.js';

/** The number of lines that a failure shows of what the program printed last. */
const maxPrintedLines = 10;

/** Formats a JavaScript value on one line. */
export const show = (value: unknown): string => inspect(value, { depth: 6 });

/** Freezes a value and its parts, so that a change to an argument throws on the line that makes it. */
export function frozen<T>(value: T): T {
  // Freezing a typed array throws.
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value) && !ArrayBuffer.isView(value))
    for (const part of Object.values(Object.freeze(value))) frozen(part);
  return value;
}

/** Unlike `new Function`, this adds no line before the code. */
function evaluate(code: string, filename: string): unknown {
  if ('process' in globalThis)
    return process.getBuiltinModule('node:vm').runInThisContext(code, { filename });
  try {
    // oxlint-disable-next-line no-eval
    return globalThis.eval(`${code}\n//# sourceURL=${filename}`);
  } catch (error) {
    throw Object.assign(error as Error, { loc: { line: reportedLine(error) } });
  }
}

interface BrowserScope {
  addEventListener(
    type: 'error',
    listener: (event: Event & { lineno: number }) => void,
    options: object,
  ): void;
  reportError(error: unknown): void;
}

/** A browser tells the line of a syntax error only to the listeners for uncaught errors. */
function reportedLine(error: unknown): number {
  const scope = globalThis as unknown as BrowserScope;
  let line = Number.NaN;
  const listener = (event: Event & { lineno: number }): void => {
    event.preventDefault();
    line = event.lineno;
  };
  scope.addEventListener('error', listener, { once: true });
  scope.reportError(error);
  return line;
}

/** A learner's module. */
export class Program {
  readonly printed: string[];
  readonly #file: string;
  readonly #files: Files;
  /** The file that is being graded. */
  readonly #answer: string;
  readonly #copies = new Map<string, Program>();
  readonly #evaluate: (exports: object) => void;
  #exports: { [name: string]: unknown } = {};

  /**
   * @param files this file, and the earlier answers that its exercise uses
   * @throws Rejection if the file has a syntax error, or throws
   */
  constructor(file: string, files: Files, parent?: Program) {
    this.#file = file;
    this.#files = files;
    this.#answer = parent === undefined ? file : parent.#answer;
    this.printed = parent?.printed ?? [];
    const print = (...args: readonly unknown[]): void => {
      const text = args.map((arg) => (typeof arg === 'string' ? arg : show(arg))).join(' ');
      if (this.printed.push(text) > maxPrintedLines) this.printed.shift();
    };
    const console = { log: print, info: print, warn: print, error: print, debug: print, dir: print };
    this.#evaluate = this.guard('Loading the file', () => {
      const { code } = transform(files[file] ?? '', {
        transforms: ['typescript', 'imports'],
        disableESTransforms: true,
      });
      const body = evaluate(`(function (exports, require, console) {${code}\n})`, file) as (
        ...args: readonly unknown[]
      ) => void;
      return (exports: object) => body(exports, (name: string) => this.#import(name), console);
    });
    this.restart();
  }

  /** One of the files as it runs on a node, with top-level variables of its own. */
  on(node: string, file: string): Program {
    const copy = this.#copies.get(node + file) ?? new Program(file, this.#files, this);
    this.#copies.set(node + file, copy);
    return copy;
  }

  #import(name: string): object {
    const file = name.replace(/.*\//, '').replace(/(?:\.[jt]s)?$/, '.ts');
    if (this.#file !== this.#answer || file === this.#file || !Object.hasOwn(this.#files, file))
      throw new Error(`an answer can import only types, so it cannot load ${name}`);
    return this.on('', file).#exports;
  }

  /** Evaluates the module afresh, so that its top-level variables are lost, as in a crash. */
  restart(): void {
    this.#exports = {};
    this.guard('Loading the file', () => this.#evaluate(this.#exports));
  }

  /** @throws Rejection if the function is not exported, or throws */
  call(name: string, ...args: readonly unknown[]): unknown {
    const exported = this.#exports[name];
    if (typeof exported !== 'function')
      throw new Rejection(`${this.#file} must export a function named ${name}.`);
    return this.guard(name, () => exported(...args));
  }

  /** Runs the learner's code, and turns an exception into a rejection with its line. */
  guard<T>(subject: string, work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (error instanceof Rejection) throw error;
      const { stack = '', loc } = Object(error) as { stack?: string; loc?: { line: number } };
      const line = loc?.line ?? Number(/^\d+/.exec(stack.split(`${this.#file}:`)[1] ?? '')?.[0]);
      const text = error instanceof Error ? String(error) : show(error);
      const advice = /read.only|not extensible|non-writable/.test(text)
        ? '\nThe arguments are frozen. Build a new value instead of changing one.'
        : '';
      const known = Number.isNaN(line) ? undefined : line;
      if (this.#file === this.#answer)
        throw new Rejection(`${subject} threw ${text}${advice}`, { line: known });
      throw new Rejection(
        `${[this.#file, known].filter(Boolean).join(':')}: ${subject} threw ${text}${advice}`,
      );
    }
  }
}

/** Like a `Grader`, for a program that has been loaded. */
export type ProgramGrader = (program: Program) => Promise<string>;

export function withProgram(grader: ProgramGrader): Grader {
  return async ({ file, files }) => {
    const program = new Program(file, files);
    try {
      return await grader(program);
    } catch (error) {
      if (!(error instanceof Rejection) || program.printed.length === 0) throw error;
      const { message, ...details } = error.grade;
      throw new Rejection(`${message}\nYour code last printed:\n  ${program.printed.join('\n  ')}`, details);
    }
  };
}
