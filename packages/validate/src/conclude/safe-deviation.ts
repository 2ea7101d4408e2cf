// Paxos.tla rejects steps that correct programs take, such as a promise after a vote in the same ballot.

import { InputError, toJson } from '@synod/tla';
import type { ModelValidation, Trace, TraceEvent, TraceReport } from '@synod/trace-validation/internal';
import { type ValidationContext, withGrace } from '../context.js';
import { createArchive } from '../run/event-archive.js';

type Constants = Pick<ModelValidation, 'constants'>;

const deviation =
  'the Paxos kit accepts the promises, proposals, votes and decisions of this run, and the logged state agrees with them. If the program is meant to take this step, use "spec": "ObservedPaxos" (docs/check/paxos.md)';

/**
 * Says so if a run that diverges from Paxos.tla or MultiPaxos.tla conforms to ObservedPaxos. The verdict stays.
 *
 * @param result supplies the constants that the header leaves to the model
 */
export async function withSafeDeviation(
  report: TraceReport,
  trace: Trace,
  { host, search }: ValidationContext,
  result?: Constants,
): Promise<TraceReport> {
  const { divergence, spec, files } = report;
  if (divergence === undefined || !isPaxos(spec)) return report;
  // The kit would miss a promise whose prepare was not heard, because it has no prepares.
  if (divergence.causal?.unheard !== undefined) return report;
  if (divergence.prefixes.some(({ next }) => next.some(({ kind }) => kind === 'init'))) return report;
  const defaults = Object.entries(result?.constants ?? {}).map(
    ([name, value]) => [name, toJson(value)] as const,
  );
  // The trace of a followed run is only its failed pass, and the kit must check them all.
  const order = trace.header.observer === undefined ? trace.header.order : 'causal';
  const header = { ...trace.header, order, constants: new Map([...defaults, ...trace.header.constants]) };
  try {
    const { stateFollowsFromLines, stepChecker } = await import('../paxos/from-steps.js');
    // The kit sees no state, so it would miss an acceptor that forgot its vote.
    if (!stateFollowsFromLines({ ...trace, header })) return report;
    const check = await stepChecker(await host.openProject(), host.cacheFor?.('ObservedPaxos'));
    const isAccepted = check({ ...trace, header }, files, withGrace(search))?.verdict === 'conforms';
    return isAccepted ? { ...report, divergence: { ...divergence, deviation } } : report;
  } catch (error) {
    // The directory of --project need not have the kit's modules.
    if (error instanceof InputError) return report;
    throw error;
  }
}

function isPaxos(spec: string | undefined): boolean {
  return spec === 'Paxos' || spec === 'MultiPaxos';
}

/** The second check needs the whole run in memory, which a hint does not justify for a longer one. */
const maxRecheckedEvents = 100_000;

/** {@link withSafeDeviation} for a run that is streamed. */
interface DeviationWatch {
  readonly see: (events: readonly TraceEvent[]) => void;
  readonly amend: (report: TraceReport, result?: Constants) => Promise<TraceReport>;
}

export function watchDeviation(log: Omit<Trace, 'events'>, context: ValidationContext): DeviationWatch {
  let archive = isPaxos(log.header.spec) && log.header.format === 'synod' ? createArchive() : undefined;
  let count = 0;
  return {
    see(events) {
      count += events.length;
      if (count > maxRecheckedEvents) archive = undefined;
      archive?.add(events);
    },
    async amend(report, result) {
      if (archive === undefined || report.divergence === undefined) return report;
      const { header, warnings, leftOut } = log;
      return withSafeDeviation(
        report,
        { header, warnings, leftOut, events: archive.read() },
        context,
        result,
      );
    },
  };
}
