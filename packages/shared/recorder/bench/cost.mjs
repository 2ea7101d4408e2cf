// Measures the cost of recording a step, compared with the same step without recording.
// Run it after a build: node packages/shared/recorder/bench/cost.mjs [steps]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileSink, memorySink, noRecorder, recorder } from '../dist/index.js';

const steps = Number(process.argv[2] ?? 100_000);
const header = { trace: 1, spec: 'Paxos' };
const dir = mkdtempSync(join(tmpdir(), 'synod-bench-'));
const recorderOn = (sink) => recorder({ process: 'a1', header, sink });

/** Times `count` acceptor steps. In each, a message arrives, the step is recorded, and a message is sent. */
function measure(name, trace, count) {
  const clock = { p0: 1, a2: 3, a3: 4 };
  const run = (times) => {
    for (let i = 0; i < times; i++) {
      trace.receive(clock);
      if (trace.on) trace.record({ action: 'Phase1b', params: { a: 'a1' }, state: { maxBal: { a1: i } } });
      trace.flush();
      trace.stamp();
    }
  };
  run(Math.min(count, 10_000));
  const start = performance.now();
  run(count);
  const nanoseconds = ((performance.now() - start) * 1e6) / count;
  const formatted =
    nanoseconds < 1000 ? `${nanoseconds.toFixed(1)} ns` : `${(nanoseconds / 1000).toFixed(1)} µs`;
  console.log(`${name.padEnd(24)} ${formatted.padStart(10)} per step`);
}

try {
  measure('off', noRecorder, steps * 1000);
  measure('in memory', recorderOn(memorySink()), steps);
  measure('in a file', recorderOn(fileSink(join(dir, 'file'))), steps);
  measure(
    'in a file, synced',
    recorderOn(fileSink(join(dir, 'synced'), { sync: true })),
    Math.ceil(steps / 50),
  );
} finally {
  rmSync(dir, { recursive: true });
}
