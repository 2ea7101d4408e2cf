// A process that ends without `close`, by an exception or a signal, would lose its last events, and the shorter trace may pass.
import { resolve } from 'node:path';
import type { Recorder } from './recorder.js';

/** The next flush of each file. A recorder that resumes a file cancels that of the abandoned one, whose sequence numbers it uses again. */
const due = new Map<string, Recorder>();
const failed = new WeakSet<Recorder>();
let isScheduled = false;

function flushDue(): void {
  isScheduled = false;
  process.off('exit', flushDue);
  for (const [file, recorder] of due) {
    due.delete(file);
    try {
      recorder.flush();
    } catch (error) {
      // No caller can catch this.
      failed.add(recorder);
      console.error(`synod/recorder: ${(error as Error).message}`);
      process.exitCode ||= 1;
    }
  }
}

/** Also flushes before the next turn of the event loop, and before the process exits. */
export function autoFlushed(path: string, recorder: Recorder): Recorder {
  const file = resolve(path);
  due.delete(file);
  return {
    ...recorder,
    record(event) {
      recorder.record(event);
      if (failed.has(recorder)) return;
      due.set(file, recorder);
      if (!isScheduled) process.on('exit', flushDue).nextTick(flushDue);
      isScheduled = true;
    },
    flush() {
      if (due.get(file) === recorder) due.delete(file);
      recorder.flush();
    },
  };
}
