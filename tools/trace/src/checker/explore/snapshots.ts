import { heapLimit, machineMemory } from '@synod/compiler/internal';
import type { MemoryLimit } from '@synod/explorer';
import type { CheckRun, runCheck } from '@synod/explorer/internal';
import type { FinalOutput, SupervisorMessage } from '../../terminal/supervisor.js';
import type { ExploreFlags } from './flags.js';
import { outputOf } from './output.js';
import { toReport } from './report.js';

type OnSnapshot = NonNullable<Parameters<typeof runCheck>[4]>;

/** A snapshot takes about a millisecond. The interval is a share of the time so far, because a short run can die too. */
const intervalShare = 0.25;
const maxIntervalMs = 1000;

const staleCounts = 'the run ended abruptly, so this is the last progress that it reported';

/** Keeps the supervisor supplied with the output for the case that this process dies. */
export function snapshotSender(flags: ExploreFlags, send: (message: SupervisorMessage) => void): OnSnapshot {
  const format = (run: CheckRun): Promise<FinalOutput> => {
    const unwritten = flags.saveTrace === undefined ? [] : [`${flags.saveTrace} was not written`];
    const warnings = [...run.result.warnings, staleCounts, ...unwritten];
    return outputOf(toReport({ ...run, result: { ...run.result, warnings } }, flags, undefined));
  };
  const start = performance.now();
  let nextAt = start;
  return async (snapshot, canSkip) => {
    const now = performance.now();
    if (canSkip && now < nextAt) return;
    const run = await snapshot('memory');
    const atLimit = (memoryLimit: MemoryLimit): Promise<FinalOutput> =>
      format({ ...run, result: { ...run.result, memoryLimit } });
    const memory = {
      heap: await atLimit({ kind: 'heap', bytes: heapLimit() }),
      machine: await atLimit({ kind: 'machine', bytes: machineMemory() }),
      allocation: await atLimit({ kind: 'allocation' }),
    };
    const interrupt = await format(await snapshot('interrupt'));
    send({ type: 'snapshot', memory, interrupt });
    if (canSkip) nextAt = performance.now() + Math.min((now - start) * intervalShare, maxIntervalMs);
  };
}
