import { type Remark, reasonFor } from '@synod/checklist/internal';
import { counted } from '@synod/tla/internal';
import { type Input, openInput, streamInput } from '@synod/tla/node/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import { tail } from '@synod/trace-validation/node/internal';
import { followInput } from '../../choose/engines.js';
import type { EngineContext, Following } from '../../context.js';
import { classify, peekStart } from '../../find/inputs.js';
import { untilAborted } from '../../find/until-aborted.js';
import type { Settings } from '../../options.js';
import { untilStopped } from './until-stopped.js';

/**
 * Validates a trace while it is being written, until it diverges, the timeout expires or the signal is aborted. A pipe or a
 * compressed file is read to its end.
 *
 * @returns after the signal, the verdict so far
 */
export function followFile(path: string, context: EngineContext): Promise<TraceReport> {
  return untilStopped(context, async (stop) => {
    const following: Following = { hooks: {}, stop };
    const losses = new Set<string>();
    const unread: string[] = [];
    const input = await openGrowing(path, following, {
      rotation: context.mapping && (context.mapping.rotation ?? 'undeclared'),
      onLoss: (message) => void losses.add(message),
      onUnread: (file) => void unread.push(file),
    });
    try {
      const found = await followInput(await classify(input, context.mapping, true), context, following);
      const report = { ...withUnreadFiles(found, unread), warnings: [...losses, ...found.warnings] };
      const timeout = `${input.name}: timed out after ${counted(report.events, 'event')}; increase --timeout`;
      const isLate = stop.signal.reason === 'timeout';
      return withUnreadLines(report, isLate ? timeout : undefined, [...losses], context.options);
    } finally {
      input.close();
    }
  });
}

async function openGrowing(
  path: string,
  { hooks, stop }: Following,
  listener: Parameters<typeof tail>[2],
): Promise<Input> {
  const input = openInput(path);
  if (!input.canReopen) return streamInput(input, untilAborted(input.chunks(), stop.signal));
  await peekStart(input);
  if (input.isGzipFile()) return input;
  return streamInput(input, tail(path, stop.signal, { onIdle: () => hooks.onIdle?.(), ...listener }));
}

function withUnreadFiles(report: TraceReport, files: readonly string[]): TraceReport {
  return files.length === 0 ? report : withWaiver(report, files.join(', '), 'unread-files');
}

/** Accounts for the part of a conforming trace that was not read, because of the timeout or a log rotation. */
function withUnreadLines(
  report: TraceReport,
  timeout: string | undefined,
  [loss]: readonly string[],
  { strict }: Settings,
): TraceReport {
  const reason = timeout ?? loss;
  if (reason === undefined || report.verdict !== 'conforms') return report;
  if (timeout !== undefined || strict === true) return { ...report, verdict: 'could not tell', reason };
  return withWaiver(report, 'the lines lost in a rotation', 'skipped-lines');
}

function withWaiver(report: TraceReport, name: string, waiver: Remark): TraceReport {
  const check = { kind: 'comparison', name, status: 'waived', waiver, reason: reasonFor(waiver) } as const;
  return { ...report, unchecked: [...(report.unchecked ?? []), check] };
}
