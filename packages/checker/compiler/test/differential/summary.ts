import type { Ending } from '../../src/search/types.js';
import { formatResult, resultOfError } from './result.js';
import type { TlcRun } from './tlc/tlc.js';

/** The outcome and the counts of a search. */
export interface RunSummary {
  /** `complete`, `deadlock`, `invariant Safe`, `property`, `error: comparison`, or `rejected (…)`. */
  readonly ending: string;
  /** The counts, for a complete search. */
  readonly generated?: number | undefined;
  readonly distinct?: number | undefined;
  readonly depth?: number | undefined;
  /** The number of states in the counterexample. */
  readonly path?: number | undefined;
  /** Whether a constant formula was found to be FALSE before any state was generated. */
  readonly isConstant?: boolean;
}

const violations: Readonly<Record<number, string>> = { 11: 'deadlock', 12: 'invariant', 13: 'property' };

/** Summarizes a TLC run. Undefined if an error stopped it. */
export function summarizeRun({ outcome, exitCode }: TlcRun): RunSummary | undefined {
  const { counts, depth, errors, trace } = outcome;
  if (exitCode === 0 && counts !== undefined) {
    return { ending: 'complete', generated: counts.generated, distinct: counts.distinct, depth };
  }
  const violated = violations[exitCode];
  // TLC evaluates constant formulas before it generates states.
  const constant = /The (invariant|property) of (\w+) is equal to FALSE/u.exec(errors.join('\n'));
  if (constant !== null) {
    const ending = constant[1] === 'invariant' ? `invariant ${constant[2]}` : 'property';
    return { ending, path: 1, isConstant: true };
  }
  if (violated === undefined) return undefined;
  const invariant = /Invariant (\w+) is violated/u.exec(errors.join('\n'))?.[1];
  return {
    ending: invariant === undefined ? violated : `${violated} ${invariant}`,
    path: Math.max(1, trace.length),
  };
}

/** Summarizes an incomplete search. */
export function summarizeEnding(ending: Exclude<Ending, { readonly type: 'complete' }>): RunSummary {
  switch (ending.type) {
    case 'error': {
      const result = resultOfError(ending.error);
      return { ending: 'error' in result ? `error: ${result.error}` : formatResult(result) };
    }
    case 'deadlock':
    case 'property':
      return { ending: ending.type, path: ending.path.length };
    case 'invariant':
      return { ending: `invariant ${ending.name}`, path: ending.path.length };
    case 'assumption':
    case 'limit':
    case 'memory':
    case 'cancelled':
    default:
      return { ending: ending.type };
  }
}
