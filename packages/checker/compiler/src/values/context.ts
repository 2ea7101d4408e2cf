import type { TlaValue } from '@synod/tla';
import type { Span } from '../parse/syntax.js';
import { internTable } from './intern-table.js';

/** The ambient state for evaluating TLA+ expressions: output, warnings, random numbers, and the values of `TLCGet` and `TLCSet`. */
export interface EvaluationContext {
  /** Receives the output of `Print` and `PrintT`. */
  readonly print?: ((text: string) => void) | undefined;
  /** Collects the first warning for each source location. */
  readonly warnings?: Map<string, string>;
  /** Returns the value of `TLCGet` for a string key, if it is available. */
  readonly tlcGet?: ((name: string) => TlaValue | undefined) | undefined;
  /** Called for `TLCSet("exit", TRUE)`, whose register the next successor may overwrite. */
  readonly onExit?: () => void;
  /** Returns the value of `TLCExt!CounterExample`. Only a postcondition has one. */
  readonly counterexample?: (() => TlaValue) | undefined;
  /** Whether a primed expression is being evaluated, in which `TLCGet("level")` is the level of the next state. */
  readonly isPrimed?: boolean;
  /** Whether an infinite set differs from a finite one. In TLC, comparing them is an error. */
  readonly comparesInfiniteSets?: boolean;
  /** The registers of `TLCSet`, by the canonical text of their key. */
  readonly registers?: Map<string, TlaValue>;
  /** Whether each record that is read from a JSON file gets a field with its file and line. */
  readonly marksOrigins?: boolean;
  /** The generator of `RandomElement` and its relatives. */
  readonly random?: () => number;
}

/** Empty outside a run, so that nothing carries over from one check to the next. */
export let evaluationContext: EvaluationContext = {};

/** The registers of the run or, outside a run, those of the engine. */
export function currentRegisters(): Map<string, TlaValue> {
  return evaluationContext.registers ?? internTable.registers;
}

/** Runs a function with some fields of the evaluation context replaced. The context applies to all engines. */
export function withContext<Result>(overrides: Partial<EvaluationContext>, work: () => Result): Result {
  const previous = evaluationContext;
  evaluationContext = { ...previous, ...overrides };
  try {
    return work();
  } finally {
    evaluationContext = previous;
  }
}

/** Warns about something that is valid TLA+, but probably unintended. */
export function warn({ file, line, column }: Span, message: () => string): void {
  const location = `${file}:${line}:${column}`;
  const { warnings } = evaluationContext;
  if (warnings?.has(location) === false) warnings.set(location, `${file}, line ${line}: ${message()}`);
}

/** Runs a function in the evaluation context of one model-checking run. Other runs may be interleaved between calls. */
export type InContext = <Result>(work: () => Result) => Result;

/**
 * Runs `body`, and adds any evaluation warnings to its result.
 *
 * @param body must run every evaluation inside `inContext`
 */
export async function collectWarnings<T extends object>(
  overrides: Partial<EvaluationContext>,
  body: (inContext: InContext) => Promise<T>,
): Promise<T & { readonly warnings?: readonly string[] }> {
  const warnings = new Map<string, string>();
  const result = await body((work) => withContext({ ...overrides, warnings }, work));
  return warnings.size === 0 ? result : { ...result, warnings: [...warnings.values()] };
}
