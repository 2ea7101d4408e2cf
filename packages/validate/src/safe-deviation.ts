// Paxos.tla rejects steps that correct programs take, such as a promise after a vote in the same ballot.

import { InputError, toJson } from '@synod/tla';
import type { ModelValidation, Trace, TraceReport } from '@synod/trace-validation/internal';
import { type ValidationContext, withGrace } from './context.js';

const deviation =
  'the Paxos kit accepts the promises, proposals, votes and decisions of this run; it compares no other state. If the program is meant to take this step, use "spec": "ObservedPaxos" (docs/check/paxos.md)';

/**
 * Says so if a run that diverges from Paxos.tla or MultiPaxos.tla conforms to ObservedPaxos. The verdict stays.
 *
 * @param result supplies the constants that the header leaves to the model
 */
export async function withSafeDeviation(
  report: TraceReport,
  trace: Trace,
  { host, search }: ValidationContext,
  result?: ModelValidation,
): Promise<TraceReport> {
  const { divergence, spec, files } = report;
  if (divergence === undefined || (spec !== 'Paxos' && spec !== 'MultiPaxos')) return report;
  const defaults = Object.entries(result?.constants ?? {}).map(
    ([name, value]) => [name, toJson(value)] as const,
  );
  const header = { ...trace.header, constants: new Map([...defaults, ...trace.header.constants]) };
  try {
    const { stepChecker } = await import('./paxos/from-steps.js');
    const check = await stepChecker(await host.openProject(), host.cacheFor?.('ObservedPaxos'));
    const isAccepted = check({ ...trace, header }, files, withGrace(search))?.verdict === 'conforms';
    return isAccepted ? { ...report, divergence: { ...divergence, deviation } } : report;
  } catch (error) {
    // The directory of --project need not have the kit's modules.
    if (error instanceof InputError) return report;
    throw error;
  }
}
