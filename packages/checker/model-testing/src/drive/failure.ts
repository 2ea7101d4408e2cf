import { eventsOptionText, type Model, otherEventsText } from '@synod/state-space/internal';
import {
  checkTrace,
  divergenceText,
  readTrace,
  type Trace,
  type TraceReport,
} from '@synod/trace-validation/internal';
import type { DriveFailure } from './report.js';
import type { FailedRun, ShrunkFailure } from './shrink.js';

/** The cause of a failure, and the point at which the run diverges from the specification. */
export function formatDriveFailure({ message, report, thrown, suggestedEvents }: DriveFailure): string {
  const divergence = report === undefined ? undefined : divergenceText(report);
  const hint = suggestedEvents && `${otherEventsText} ${eventsOptionText(suggestedEvents)}`;
  return [message, divergence, thrown, hint].filter((text) => text !== undefined).join('\n\n');
}

export async function failureReport(
  model: Model,
  failedRun: FailedRun,
  { run, remark, labels: requested }: ShrunkFailure,
  originalLength: number,
): Promise<DriveFailure> {
  const { kind, message, label, thrown, plan } = run.failed;
  const labels = plan.behaviour.steps.map((step) => step.label.key);
  const endsInDisabledStep = plan.disabledStep !== undefined && label !== undefined;
  // The failure is established, so an explanation that fails is just left out.
  const report = await traceReport(model, run.trace, kind === 'violation').catch(() => undefined);
  return {
    kind,
    message: remark === undefined ? message : `${message}. ${remark}`,
    labels: requested?.map(({ key }) => key) ?? (endsInDisabledStep ? [...labels, label.key] : labels),
    foundIn: Math.max(originalLength, failedRun.failed.plan.behaviour.steps.length),
    trace: run.trace,
    ...(report === undefined ? {} : { report }),
    ...(thrown === undefined ? {} : { thrown }),
  };
}

/** Validates the trace of a run. Returns undefined if the trace conforms or has no events. */
async function traceReport(
  model: Model,
  lines: readonly string[],
  invariants: boolean,
): Promise<TraceReport | undefined> {
  if (lines.length < 2) return undefined;
  const trace = await readTrace({ chunks: lines.map((line) => `${line}\n`), file: 'run' });
  const { report } = checkTrace(withoutLocations(trace), model, [], { invariants });
  return report.verdict === 'diverges' ? report : undefined;
}

/** Removes source locations, because the trace is not in any file. */
function withoutLocations({ header, events, warnings }: Trace): Trace {
  return {
    header: { ...header, place: {} },
    events: events.map((event) => ({ ...event, place: {} })),
    warnings,
  };
}
