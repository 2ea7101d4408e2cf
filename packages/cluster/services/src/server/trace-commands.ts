import type { CommandListener } from '../state/machine.js';
import type { TraceRecords } from './trace-records.js';

/** Consecutive commands of a session: the first and last sequence number, and their log indexes. */
type Run = [session: number, first: number, last: number, firstIndex: number, lastIndex: number];

export interface CommandRecorder {
  readonly onCommand: CommandListener;
  /** Call this when a snapshot has replaced the state, and with it commands that this member has not recorded. */
  onRestored(): void;
}

/** Commands are recorded after this delay, or when they form this many runs. */
const delayMs = 100;
const maxRuns = 256;

/** Records every command of every session. The executed ones are run-length encoded, so that few need a line. */
export function recordCommands(trace: TraceRecords): CommandRecorder {
  let runs: Run[] = [];
  const latestRuns = new Map<number, Run>();
  let timer: NodeJS.Timeout | undefined;
  const flush = (): void => {
    clearTimeout(timer);
    timer = undefined;
    if (runs.length > 0) trace.write('Commands', `"runs":${JSON.stringify(runs)}`);
    runs = [];
    latestRuns.clear();
  };
  trace.beforeClose(flush);
  return {
    onCommand(index, session, sequence, isExecuted) {
      if (!isExecuted) {
        // A client can send any number, but only these can belong to an executed command.
        if (!Number.isSafeInteger(sequence) || sequence < 1) return;
        flush();
        return trace.write('Retry', `"session":${session},"sequence":${sequence},"index":${index}`);
      }
      const latest = latestRuns.get(session);
      if (latest?.[2] === sequence - 1) {
        latest[2] = sequence;
        latest[4] = index;
        return;
      }
      const run: Run = [session, sequence, sequence, index, index];
      latestRuns.set(session, run);
      if (runs.push(run) >= maxRuns) flush();
      else timer ??= setTimeout(flush, delayMs).unref();
    },
    onRestored() {
      flush();
      trace.write('SessionsRestored', '');
    },
  };
}
