import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

/** Knows whether a signal that has come to this program has come to others, too. */
export interface SignalProbe {
  hasSeen(): Promise<boolean>;
  end(): void;
}

interface Other {
  readonly process: ChildProcessByStdio<Writable, Readable, null>;
  /** Resolves when it has ended: to true if a signal has ended it. */
  readonly killed: Promise<boolean>;
}

/** Whoever sends a signal to many processes, one after the other, has done it after so many milliseconds. */
const oneByOne = 50;

/** The time after which it is asked no longer, in milliseconds: somebody may have stopped it. */
const longEnough = 1000;

/**
 * Begins a process that ends by any signal. The terminal sends Ctrl-C to a whole process group, and so do `kill %1` and `timeout`;
 * systemd sends a signal to all groups. What such a signal has reached must not get it again from here, for a second one often
 * means "end at once".
 *
 * @param isApart it is in another group than this program
 */
export function signalProbe(isApart: boolean): SignalProbe {
  let other = begin(isApart);
  let isOver = false;
  return {
    async hasSeen() {
      // All programs of a console get its Ctrl-C, and there are no other signals.
      if (process.platform === 'win32') return true;
      await sleep(oneByOne);
      const asked = other;
      const answer = new Promise<boolean>((resolve) => {
        asked.process.stdout.once('data', () => resolve(false));
      });
      asked.process.stdin.write('\n');
      const isKilled = await Promise.race([asked.killed, answer, sleep(longEnough, false, { ref: false })]);
      if (isKilled && other === asked && !isOver) other = begin(isApart);
      return isKilled;
    },
    end() {
      isOver = true;
      other.process.stdin.end();
    },
  };
}

function begin(detached: boolean): Other {
  // It repeats what it is told, and ends with this process.
  const cat = spawn('cat', { stdio: ['pipe', 'pipe', 'ignore'], detached });
  cat.stdin.on('error', () => undefined);
  const killed = new Promise<boolean>((resolve) => {
    cat.once('error', () => resolve(false)).once('exit', (_, signal) => resolve(signal !== null));
  });
  return { process: cat, killed };
}
