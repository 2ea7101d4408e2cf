// A program that ends without `close`, as after an uncaught exception, would lose its last events, and the shorter trace may pass.
import { resolve } from 'node:path';
import type { Recorder } from './recorder.js';

/** By file. A recorder that resumes a file replaces the abandoned one, whose sequence numbers it uses again. */
const open = new Map<string, Recorder>();

function flushAll(): void {
  for (const recorder of open.values()) {
    try {
      recorder.flush();
    } catch (error) {
      console.error(`synod/recorder: ${(error as Error).message}`);
    }
  }
}

export function flushedAtExit(path: string, recorder: Recorder): Recorder {
  const file = resolve(path);
  if (open.size === 0) process.on('exit', flushAll);
  open.set(file, recorder);
  return {
    ...recorder,
    close() {
      if (open.get(file) === recorder) open.delete(file);
      if (open.size === 0) process.off('exit', flushAll);
      recorder.close();
    },
  };
}
