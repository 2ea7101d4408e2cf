import { randomInt } from 'node:crypto';
import { terminalProgress } from '../../../terminal/progress.js';
import { runInDataDir } from '../data-dir.js';
import type { FaultTestOptions, FaultTestResult } from './report.js';

/** The command-line options that every fault-injection test has. */
export interface FaultTestFlags {
  readonly data?: string;
  readonly seed?: number;
}

/** Runs a fault-injection test, prints its report, and returns its exit code. */
export function runFaultTest(
  { data, seed = randomInt(2 ** 31) }: FaultTestFlags,
  test: (options: FaultTestOptions) => Promise<FaultTestResult>,
): Promise<number> {
  return runInDataDir(data, async (folder, signal) => {
    const progress = terminalProgress();
    const { text, exitCode } = await test({ folder, seed, signal, progress }).finally(() => progress.done());
    console.log(text);
    return exitCode;
  });
}
