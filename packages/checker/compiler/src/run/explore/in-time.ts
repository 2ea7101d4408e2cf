import type { Context, Script } from 'node:vm';
import { node } from '../../values/files.js';
import { type Surroundings, surroundedBy } from '../../values/show.js';

/** When something is to end, though it is in the middle of an evaluation. */
export interface TimeLimit {
  /** As `performance.now()` counts, in milliseconds. */
  readonly deadline?: number | undefined;
  /** Is told that SIGINT has ended it. Without this, SIGINT does what it does elsewhere. */
  readonly onInterrupt?: (() => void) | undefined;
}

/** The result of something; undefined if it was ended. */
export type InTime = <T>(act: () => T) => { readonly value: T } | undefined;

let call: Script | undefined;
let context: (Context & { act?: (() => unknown) | undefined }) | undefined;

/**
 * Does things as long as there is time. To evaluate a formula may take minutes, and to look at a clock meanwhile would slow all
 * evaluation down. V8 can end what runs, from another thread: no `finally` is run then, so what was at work must not be asked to go
 * on, only for what it has found. A browser cannot do that: there the time is looked at only before something begins.
 */
export function inTime({ deadline = Number.POSITIVE_INFINITY, onInterrupt }: TimeLimit): InTime {
  if (deadline === Number.POSITIVE_INFINITY && onInterrupt === undefined) return (act) => ({ value: act() });
  return (act) => {
    const left = deadline - performance.now();
    if (left <= 0) return undefined;
    const vm = node?.getBuiltinModule('node:vm');
    if (vm === undefined) return { value: act() };
    call ??= new vm.Script('act()');
    context ??= vm.createContext({});
    const outer = context.act;
    context.act = act;
    try {
      const value = call.runInContext(context, {
        breakOnSigint: onInterrupt !== undefined,
        displayErrors: false,
        // More than this is not a time limit, and more than a timer takes.
        ...(left < 2 ** 31 ? { timeout: Math.ceil(left) } : {}),
      }) as ReturnType<typeof act>;
      return { value };
    } catch (error) {
      // It may be an error of the other context, which is not an Error here.
      const { code } = error as { readonly code?: unknown };
      if (code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED') onInterrupt?.();
      else if (code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
      return undefined;
    } finally {
      context.act = outer;
    }
  };
}

/** Evaluates in the surroundings of a search: others may have their turn in between, with models of their own. */
export type During = <Result>(act: () => Result) => Result;

/** Adds the warnings that were met to a result. @param act is given a function in which all is to be evaluated */
export async function warned<T extends object>(
  surroundings: Partial<Surroundings>,
  act: (during: During) => Promise<T>,
): Promise<T & { readonly warnings?: readonly string[] }> {
  const warnings = new Map<string, string>();
  const done = await act((work) => surroundedBy({ ...surroundings, warnings }, work));
  return warnings.size === 0 ? done : { ...done, warnings: [...warnings.values()] };
}

/** How long this thread works before others have their turn: signals, timers, messages of other threads. Milliseconds. */
const slice = 40;

/** Takes steps until one has a result, or something ends it. @param before is done before each slice */
export async function inSlices<Result>(
  options: TimeLimit & { readonly signal?: { readonly aborted: boolean } },
  during: During,
  step: () => Result | undefined,
  before: () => Promise<void> | void,
): Promise<Result | 'cancelled'> {
  const work = (): Result | undefined => {
    const end = performance.now() + slice;
    let result = step();
    while (result === undefined && performance.now() < end) result = step();
    return result;
  };
  for (;;) {
    await before();
    if (options.signal?.aborted === true) return 'cancelled';
    const done = during(() => inTime(options)(work));
    if (done === undefined) return 'cancelled';
    if (done.value !== undefined) return done.value;
    await new Promise((resolve) => {
      (node === undefined ? setTimeout : setImmediate)(resolve);
    });
  }
}
