import { execFileSync, spawn } from 'node:child_process';
import { join, resolve } from 'node:path';

export const root: string = resolve(import.meta.dirname, '../../../..');

export interface RunResult {
  /** The exit code, or -1 if there is none. */
  readonly status: number;
  readonly output: string;
}

/** A program in node_modules/.bin. */
export const bin = (name: string): string => join(root, 'node_modules', '.bin', name);

/** Several times the duration of the slowest command, an installation from a git URL on two busy cores. */
const defaultTimeoutMs = 400_000;

/**
 * Runs a program without the `npm_*` environment variables, and returns its output. If it times out, its whole process group is
 * killed and listed in the output, to show which process hung.
 */
export async function run(
  program: string,
  args: readonly string[],
  cwd: string = root,
  extraEnv: Readonly<Record<string, string>> = {},
  timeoutMs: number = defaultTimeoutMs,
): Promise<RunResult> {
  const inherited = Object.entries(process.env).filter(([name]) => !name.toLowerCase().startsWith('npm_'));
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1', ...extraEnv };
  // In its own process group, so that all descendants can be listed and killed.
  const child = spawn(program, args, { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  const parts = [child.stdout, child.stderr].map((stream) => {
    const printed: Buffer[] = [];
    stream.on('data', (part: Buffer) => printed.push(part));
    return printed;
  });
  return new Promise((done) => {
    let reason = '';
    const timer = setTimeout(() => {
      reason = `${program} did not exit within ${timeoutMs / 1000} s:\n${killGroup(child.pid)}`;
    }, timeoutMs);
    child.once('error', (error) => {
      reason = error.message;
    });
    child.once('close', (code) => {
      clearTimeout(timer);
      const output = parts.map((printed) => Buffer.concat(printed).toString()).join('');
      done({ status: Math.max(-1, code ?? -1), output: output + reason });
    });
  });
}

/** Kills the processes of a group, and lists them. */
function killGroup(group: number | undefined): string {
  if (group === undefined) return '';
  const all = execFileSync('ps', ['-e', '-o', 'pgid=,pid=,ppid=,etime=,time=,stat=,args='], {
    encoding: 'utf8',
  });
  process.kill(-group, 'SIGKILL');
  return all
    .split('\n')
    .filter((line) => Number.parseInt(line, 10) === group)
    .join('\n');
}
