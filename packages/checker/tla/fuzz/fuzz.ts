/**
 * A mutation fuzzer for the parsers. Each input must promptly produce a value or an InputError.
 *
 *   npx tsx packages/checker/tla/fuzz/fuzz.ts --runs 1000000 [--seed 1] [--only RUN]
 *
 * Exit codes: 0 no failure; 1 a failure (its seed and run number are printed, and the input is saved in fuzz/finds/);
 * 2 usage error.
 */
import { fork } from 'node:child_process';
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { fuzz, inputs, type Outcome } from './run.js';

/** An input that takes longer counts as a hang. The slowest legitimate inputs take a few percent of this. */
const hangTimeoutMs = 20_000;

const failuresDir = fileURLToPath(new URL('finds/', import.meta.url));

interface Job {
  readonly seed: number;
  readonly from: number;
  readonly to: number;
  /** The file in which the child process records the current run number. */
  readonly progress: string;
}

/** Runs in the child process. */
async function runJob({ seed, from, to, progress }: Job): Promise<void> {
  const file = openSync(progress, 'r+');
  const runBuffer = new Uint32Array(1);
  const outcome = await fuzz(seed, from, to, (run) => {
    runBuffer[0] = run;
    writeSync(file, runBuffer, 0, 4, 0);
  });
  closeSync(file);
  const { failure } = outcome;
  const error = failure?.error instanceof Error ? failure.error.stack : String(failure?.error);
  process.send?.({ ...outcome, failure: failure && { ...failure, input: undefined, error } });
}

/** Runs a job in a child process under a watchdog. Returns its outcome, or the number of the run that hung or crashed. */
function runWithWatchdog(job: Job): Promise<Outcome | { readonly hungRun: number }> {
  return new Promise((resolve, reject) => {
    const child = fork(fileURLToPath(import.meta.url), ['--job', JSON.stringify(job)], {
      execArgv: process.execArgv,
    });
    let last = -1;
    let lastProgressAt = Date.now();
    const timer = setInterval(() => {
      const run = readFileSync(job.progress).readUInt32LE(0);
      if (run !== last) {
        last = run;
        lastProgressAt = Date.now();
        if (process.stderr.isTTY) process.stderr.write(`\r${run} of ${job.to}`);
      } else if (Date.now() - lastProgressAt > hangTimeoutMs) {
        finish();
        child.kill('SIGKILL');
        resolve({ hungRun: run });
      }
    }, 500);
    let hasEnded = false;
    const finish = (): void => {
      hasEnded = true;
      clearInterval(timer);
    };
    child.on('message', (outcome) => {
      finish();
      resolve(outcome as Outcome);
    });
    child.on('error', reject);
    child.on('exit', () => {
      if (hasEnded) return;
      finish();
      // A crash of the process, such as running out of memory, is a failure of the current run.
      resolve({ hungRun: readFileSync(job.progress).readUInt32LE(0) });
    });
  });
}

function save(seed: number, run: number): string {
  mkdirSync(failuresDir, { recursive: true });
  const { target, input } = inputs(seed)(run);
  const file = join(failuresDir, `${target.name}-${seed}-${run}`);
  writeFileSync(file, input);
  return file;
}

async function main(runs: number, seed: number, only: number | undefined): Promise<number> {
  const dir = mkdtempSync(join(tmpdir(), 'synod-fuzz-'));
  const progress = join(dir, 'progress');
  writeFileSync(progress, new Uint8Array(4));
  const [from, to] = only === undefined ? [0, runs] : [only, only + 1];
  const start = Date.now();
  const outcome = await runWithWatchdog({ seed, from, to, progress });
  const seconds = (Date.now() - start) / 1000;
  rmSync(dir, { recursive: true });
  if ('hungRun' in outcome) {
    console.log(
      `seed ${seed}, run ${outcome.hungRun}: hung or crashed the process; saved as ${save(seed, outcome.hungRun)}`,
    );
    return 1;
  }
  const { failure, accepted, rejected, slowest } = outcome;
  console.log(
    `${outcome.runs} inputs in ${seconds.toFixed(1)} s (${Math.round(outcome.runs / seconds)}/s), seed ${seed}: ${accepted} accepted, ${rejected} rejected, ` +
      `slowest ${Math.round(slowest.milliseconds)} ms (run ${slowest.run})`,
  );
  if (failure === undefined) return 0;
  console.log(
    `seed ${seed}, run ${failure.run} (${failure.target}): saved as ${save(seed, failure.run)}\n${String(failure.error)}`,
  );
  return 1;
}

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '100000' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string' },
    job: { type: 'string' },
  },
});
const [runs, seed, only] = [
  Number(values.runs),
  Number(values.seed),
  values.only === undefined ? undefined : Number(values.only),
];
if (values.job !== undefined) {
  await runJob(JSON.parse(values.job) as Job);
  process.disconnect?.();
} else if (![runs, seed, only ?? 0].every((number) => Number.isSafeInteger(number) && number >= 0)) {
  console.error('--runs, --seed and --only must be non-negative integers.');
  process.exitCode = 2;
} else {
  process.exitCode = await main(runs, seed, only);
}
