import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

/** Detects whether a signal that this process received was also sent to other processes. */
export interface SignalProbe {
  wasSignalled(): Promise<boolean>;
  close(): void;
}

interface ProbeProcess {
  readonly process: ChildProcessByStdio<Writable, Readable, null>;
  /** Resolves when the process exits: to true if it was killed by a signal. */
  readonly killed: Promise<boolean>;
}

/** How long to wait for the signal to reach the probe, because the sender may signal processes one at a time. */
const deliveryDelayMs = 50;

/** How long to wait for the probe's echo. The probe may have been suspended. */
const echoTimeoutMs = 1000;

/**
 * Starts a probe process that has no signal handlers, so any terminating signal kills it. The terminal sends Ctrl-C to a
 * whole process group, as do `kill %1` and `timeout`, and systemd signals every process of a service. Such a signal must
 * not be forwarded to the processes that already received it, because a second signal often means "exit immediately".
 *
 * @param inOtherGroup whether the probe runs in a separate process group
 */
export function startSignalProbe(inOtherGroup: boolean): SignalProbe {
  let current = spawnProbe(inOtherGroup);
  let isClosed = false;
  return {
    async wasSignalled() {
      // On Windows, Ctrl-C reaches every process of the console, and there are no other signals.
      if (process.platform === 'win32') return true;
      await sleep(deliveryDelayMs);
      const probe = current;
      const echo = new Promise<boolean>((resolve) => {
        probe.process.stdout.once('data', () => resolve(false));
      });
      probe.process.stdin.write('\n');
      const isKilled = await Promise.race([probe.killed, echo, sleep(echoTimeoutMs, false, { ref: false })]);
      if (isKilled && current === probe && !isClosed) current = spawnProbe(inOtherGroup);
      return isKilled;
    },
    close() {
      isClosed = true;
      current.process.stdin.end();
    },
  };
}

function spawnProbe(detached: boolean): ProbeProcess {
  // cat echoes its input, and exits when this process does.
  const cat = spawn('cat', { stdio: ['pipe', 'pipe', 'ignore'], detached });
  cat.stdin.on('error', () => undefined);
  const killed = new Promise<boolean>((resolve) => {
    cat.once('error', () => resolve(false)).once('exit', (_, signal) => resolve(signal !== null));
  });
  return { process: cat, killed };
}
