import type { Checklist, Conclusion } from '@synod/checklist/internal';
import type { Policy } from '@synod/compiler/internal';
import type { LivenessRow } from '@synod/liveness';
import type { LivenessModel } from '@synod/models/internal';
import type { StateGraph } from '@synod/spec';
import { graphOnlyPolicy } from '../../checker/open/bundled-checklist.js';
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
  readonly conclusion: Conclusion;
  /** The time that the built-in model checker spent on exploration and lasso search. */
  readonly seconds: number;
}

/** Whether the row has the expected verdict, and TLC agrees if it was run. */
export function isAsExpected({ expected, verdict, tlc }: LiveRow): boolean {
  if (tlc === undefined) return expected;
  // TLC stops at the first lasso, so its state count is complete only if the property holds.
  return expected && tlc.holds === verdict.holds && (!tlc.holds || tlc.states === verdict.states);
}

/** `synod live` decides the property Success. It explores the transcription. */
export const livePolicy: Policy = { ...graphOnlyPolicy, properties: 'check' };

/** Decides a model's checks from its rows: the property Success, and that each conjunct of `LiveSpec` is needed. */
export function concludeRows(checklist: Checklist, rows: readonly LiveRow[]): Conclusion {
  const success = { kind: 'property', name: 'Success' } as const;
  checklist.add(success);
  for (const check of checklist.pending('property'))
    if (check.name !== success.name) checklist.remark(check, 'needs-search');
  for (const row of rows) {
    const { dropped } = row;
    const check =
      dropped === undefined
        ? success
        : ({ kind: 'search', name: `the counterexample without ${dropped.name}` } as const);
    checklist.add(check);
    if (isAsExpected(row)) checklist.pass(check, { unit: 'states', count: row.verdict.states });
    else checklist.fail(check);
  }
  return checklist.conclude();
}
