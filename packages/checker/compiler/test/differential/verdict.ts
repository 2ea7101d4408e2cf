import type { EvalResult } from './result.js';
import type { RunSummary } from './summary.js';

/** The full behaviour of a specification, as strings that can be compared. Duplicates are significant. */
export interface Behaviour {
  readonly initial: readonly string[];
  /** For each step: both states, whether it satisfies `Step`, and its action with parameters. */
  readonly steps: readonly string[];
  /** Each state with the values of the invariants in it, sorted and without duplicates. */
  readonly states: readonly string[];
  /** The distinct states. Where VIEW or SYMMETRY merges several, the first one found is listed. */
  readonly distinctStates: readonly string[];
  /** The steps between distinct states that satisfy the constraints, with their action names. */
  readonly edges: readonly Edge[];
  /** `complete` with the counts, or the first violation with the length of its shortest counterexample. */
  readonly ending: string;
  /** The counts and the depth of a search without checks. */
  readonly counts: string;
}

export interface Edge {
  /** The source state and the target state. */
  readonly endpoints: string;
  readonly action: string;
}

/** The behaviour of a specification, its error, or only its outcome. */
export type Verdict = Behaviour | Exclude<EvalResult, { readonly value: string }> | StandaloneOutcome;

/** The outcome of a specification that was run by itself. `isConstant` means that TLC found a constant formula FALSE. */
export interface StandaloneOutcome {
  readonly ending: string;
  readonly isConstant?: boolean;
}

/** @param generated undefined if it is unknown */
export function formatCounts(generated: number | undefined, distinct: number, depth: number): string {
  return `${generated ?? '?'} generated, ${distinct} distinct, depth ${depth}`;
}

/** Formats an outcome on one line, without the numeric suffix of definitions. */
export function endingText({ ending, path, generated, distinct, depth }: RunSummary): string {
  if (ending !== 'complete') return `${ending.replace(/_\d+$/u, '')}, ${path} states`;
  return `${ending}, ${formatCounts(generated, distinct ?? -1, depth ?? -1)}`;
}
