import { childCpuSeconds, run } from '../measure/process.js';

/** One run of a simulation that looks for a bug. */
export interface Attempt {
  readonly cpuSeconds: number;
  /** Undefined for a miss. */
  readonly finding: string | undefined;
}

/** A violation or an evaluation error on a behaviour, as Synod and TLC report it. */
const findingPattern =
  /"outcome": ?"(?:invariant|property|liveness|error)"|^Error: .*(?=[^]*The behavior up to this point)/m;

/** @throws Error if the run ends before its cap without a finding, which would otherwise count as a cheap miss */
export async function attempt(
  command: readonly string[],
  { cwd, capSeconds, signal }: { cwd: string; capSeconds: number; signal: AbortSignal },
): Promise<Attempt> {
  const before = childCpuSeconds() ?? 0;
  // A cap on CPU time is the same on a busy machine.
  const capped = ['-c', `ulimit -t ${capSeconds} && exec "$@"`, 'sh', ...command];
  const { stdout, stderr } = await run({ command: 'sh', arguments: capped, cwd }, { signal });
  const cpuSeconds = (childCpuSeconds() ?? 0) - before;
  const finding = findingPattern.exec(stdout)?.[0];
  // The kernel enforces the cap by sampling, so it may strike early.
  if (finding === undefined && cpuSeconds < capSeconds / 2)
    throw new Error(`${command.join(' ')} ended early:\n${(stdout + stderr).slice(-1000)}`);
  return { cpuSeconds, finding };
}

/** The CPU seconds of all runs, misses included, per bug found. */
export function costText(attempts: readonly Attempt[]): string {
  const seconds = attempts.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
  const found = attempts.filter(({ finding }) => finding !== undefined).length;
  const cost = found === 0 ? `> ${seconds.toFixed(0)}` : (seconds / found).toFixed(1);
  return `${cost} (${found}/${attempts.length})`;
}
