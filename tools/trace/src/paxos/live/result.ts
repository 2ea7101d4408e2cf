import type { LivenessRow } from '@synod/liveness';
import type { LivenessModel } from '@synod/models/internal';
import type { StateGraph } from '@synod/spec';
import type { TlcVerdict } from './tlc.js';

/** The result of one liveness check of a model: the built-in model checker's verdict, and TLC's verdict if TLC was run. */
export interface LiveRow extends LivenessRow {
  readonly tlc: TlcVerdict | undefined;
}

/** The result for one model. */
export interface LiveResult {
  readonly model: LivenessModel;
  readonly graph: StateGraph;
  readonly rows: readonly LiveRow[];
  /** The time that the built-in model checker spent on exploration and lasso search. */
  readonly seconds: number;
}

/** Whether the row has the expected verdict, and TLC agrees if it was run. */
export function isAsExpected({ expected, verdict, tlc }: LiveRow): boolean {
  if (tlc === undefined) return expected;
  // TLC stops at the first lasso, so its state count is complete only if the property holds.
  return expected && tlc.holds === verdict.holds && (!tlc.holds || tlc.states === verdict.states);
}

/** Returns 0 if every row of every model is as expected, otherwise 1. */
export function liveExitCode(results: readonly LiveResult[]): 0 | 1 {
  return results.every(({ rows }) => rows.every(isAsExpected)) ? 0 : 1;
}
