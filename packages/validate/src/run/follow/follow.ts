import { remarkOn } from '@synod/checklist/internal';
import { counted } from '@synod/tla/internal';
import { type Input, openInput, streamInput } from '@synod/tla/node/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import { tail } from '@synod/trace-validation/node/internal';
import { followInput } from '../../choose/engines.js';
import type { EngineContext, Following } from '../../context.js';
import { classify, peekStart } from '../../find/inputs.js';
import { untilAborted } from '../../find/until-aborted.js';
import { untilStopped } from './until-stopped.js';

const lostLines = { kind: 'comparison', name: 'the lines lost in a rotation' } as const;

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
      const unchecked = [
        ...(found.unchecked ?? []),
        ...unread.map((name) => remarkOn({ kind: 'comparison', name }, 'unread-files')),
        ...Array.from(losses, (loss) => remarkOn(lostLines, 'skipped-lines', loss)),
      ];
      const report = { ...found, unchecked, warnings: [...losses, ...found.warnings] };
      if (stop.signal.reason !== 'timeout' || report.verdict !== 'conforms') return report;
      const reason = `${input.name}: timed out after ${counted(report.events, 'event')}; increase --timeout`;
      const rest = { kind: 'trace', name: report.files.join(', '), status: 'undecided', reason } as const;
      return { ...report, verdict: 'could not tell', reason, unchecked: [...unchecked, rest] };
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
