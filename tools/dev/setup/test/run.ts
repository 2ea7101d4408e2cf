import { execFileSync, spawn } from 'node:child_process';
import { join, resolve } from 'node:path';

export const root: string = resolve(import.meta.dirname, '../../../..');

export interface Ran {
  /** The exit code, or -1 if there was none. */
  readonly status: number;
  readonly output: string;
}

/** A program in node_modules/.bin. */
export const bin = (name: string): string => join(root, 'node_modules', '.bin', name);

/** Some times as long as the slowest of them takes, an installation from a git URL on two busy processors. */
const patience = 400_000;

/**
 * Runs a program to its end, and answers with what it printed. What npm adds for its scripts is left out. If the program does not end,
 * it is killed with all that it has started, and the output names these processes: one of them was waiting.
 */
export async function run(
  program: string,
  args: readonly string[],
  cwd: string = root,
  more: Readonly<Record<string, string>> = {},
  limit: number = patience,
): Promise<Ran> {
  const kept = Object.entries(process.env).filter(([name]) => !name.toLowerCase().startsWith('npm_'));
  const env = { ...Object.fromEntries(kept), NO_COLOR: '1', ...more };
  // In a group of its own, of which all can be listed and killed.
  const child = spawn(program, args, { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  const parts = [child.stdout, child.stderr].map((stream) => {
    const printed: Buffer[] = [];
    stream.on('data', (part: Buffer) => printed.push(part));
    return printed;
  });
  return new Promise((done) => {
    let reason = '';
    const timer = setTimeout(() => {
      reason = `${program} did not end within ${limit / 1000} s:\n${endGroup(child.pid)}`;
    }, limit);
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
function endGroup(group: number | undefined): string {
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
