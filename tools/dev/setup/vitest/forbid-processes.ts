// A process or a worker thread would load `dist`, which nothing brings up to date for a test that runs on the source.
import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import workerThreads from 'node:worker_threads';
import { afterAll } from 'vitest';

let violation: Error | undefined;

function forbid(): never {
  violation = new Error('A test on the source cannot start a process or worker. Name it NAME.dist.test.ts.');
  throw violation;
}

for (const name of ['exec', 'execFile', 'execFileSync', 'execSync', 'fork', 'spawn', 'spawnSync'])
  Object.assign(childProcess, { [name]: forbid });
Object.assign(workerThreads, { Worker: forbid });
syncBuiltinESMExports();

// The code under test may have caught the error.
afterAll(() => {
  if (violation !== undefined) throw violation;
});
