// Runs a learner's TypeScript file. Node 20 cannot strip types, so Sucrase does, and keeps the line numbers.
import { format, inspect } from 'node:util';
import { compileFunction } from 'node:vm';
import { transform } from 'sucrase';
import { type Grader, Rejection } from '../exercise.js';

/** The number of lines that a failure shows of what the program printed last. */
const maxPrintedLines = 10;

/** Formats a JavaScript value on one line. */
export const show = (value: unknown): string =>
  inspect(value, { depth: 4, breakLength: Number.POSITIVE_INFINITY, compact: true });

/** Freezes a value and its parts, so that a change to an argument throws on the line that makes it. */
export function frozen<T>(value: T): T {
  // Freezing a typed array throws.
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value) && !ArrayBuffer.isView(value))
    for (const part of Object.values(Object.freeze(value))) frozen(part);
  return value;
}

function refuseImport(name: string): never {
  throw new Error(`an answer can import only types, so it cannot load ${name}`);
}

/** A learner's module. */
export class Program {
  readonly printed: string[] = [];
  readonly #file: string;
  readonly #evaluate: (exports: object) => void;
  #exports: { [name: string]: unknown } = {};

  /** @throws Rejection if the file has a syntax error, or throws */
  constructor(file: string, text: string) {
    this.#file = file;
    const print = (...args: readonly unknown[]): void => {
      if (this.printed.push(format(...args)) > maxPrintedLines) this.printed.shift();
    };
    const console = { log: print, info: print, warn: print, error: print, debug: print, dir: print };
    this.#evaluate = this.guard('Loading the file', () => {
      const { code } = transform(text, { transforms: ['typescript', 'imports'], disableESTransforms: true });
      const body = compileFunction(code, ['exports', 'require', 'console'], { filename: file });
      return (exports: object) => void body(exports, refuseImport, console);
    });
    this.restart();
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
      const advice = /read.only|not extensible/.test(text)
        ? '\nThe arguments are frozen. Build a new value instead of changing one.'
        : '';
      throw new Rejection(`${subject} threw ${text}${advice}`, {
        line: Number.isNaN(line) ? undefined : line,
      });
    }
  }
}

/** Like a `Grader`, for a program that has been loaded. */
export type ProgramGrader = (program: Program) => Promise<string>;

export function withProgram(grader: ProgramGrader): Grader {
  return async ({ file, text }) => {
    const program = new Program(file, text);
    try {
      return await grader(program);
    } catch (error) {
      if (!(error instanceof Rejection) || program.printed.length === 0) throw error;
      const { message, ...details } = error.grade;
      throw new Rejection(`${message}\nYour code last printed:\n  ${program.printed.join('\n  ')}`, details);
    }
  };
}
