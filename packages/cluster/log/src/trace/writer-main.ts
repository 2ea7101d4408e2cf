// The trace writer process: it does all file operations of one member's trace, and exits at the end of its input.
// Arguments: a name for process listings, the directory, the member's id, the size limit, and the member's process id.
import { readSync, writeSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { clockUpperBounds, segmentFiles } from './segment-files.js';
import { createCommandRunner } from './writer-commands.js';
import { createPacer } from './writer-pacing.js';
import type { Reply } from './writer-protocol.js';

const [directory = '', id = '', maxBytes, memberPid] = process.argv.slice(2);

/** How long the writer may outlive its member. Otherwise each crash would leave a process behind while the disk hangs. */
const maxOrphanSeconds = 5;

// A service manager signals all processes of the member, which still records events while it shuts down.
for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) process.on(signal, () => {});

const watchdog = `let seconds = 0;
setInterval(() => {
  if (process.ppid !== ${Number(memberPid)} && ++seconds > ${maxOrphanSeconds}) process.kill(process.pid, 'SIGKILL');
}, 1000);`;
new Worker(watchdog, { eval: true }).unref();

function reply(message: Reply): void {
  try {
    writeSync(1, `${JSON.stringify(message)}\n`);
  } catch {
    // The member has exited. Its last events are still in the pipe.
  }
}

/** @returns the number of bytes, or 0 at the end of the input */
function read(buffer: Buffer): number {
  for (;;) {
    try {
      return readSync(0, buffer);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EINTR') return 0;
    }
  }
}

reply({ type: 'ready', clocks: clockUpperBounds(directory, id) });
const run = createCommandRunner(
  (configuration) => segmentFiles(directory, id, configuration, Number(maxBytes)),
  reply,
);
const buffer = Buffer.allocUnsafe(262_144);
const pauseAfter = createPacer();
const sleeper = new Int32Array(new SharedArrayBuffer(4));
for (let length = read(buffer); length > 0; length = read(buffer)) {
  run(buffer.subarray(0, length));
  Atomics.wait(sleeper, 0, 0, pauseAfter(length, performance.now()));
}
