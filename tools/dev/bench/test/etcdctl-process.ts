import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, vi } from 'vitest';
import { goProgram } from '../src/log/go-program.js';
import { type Place, patience } from './etcd-members.js';

export interface Running {
  readonly child: ChildProcess;
  /** Waits until it has printed this, and nothing else. */
  expectOutput(wanted: string | RegExp, timeout?: number): Promise<string>;
  /** Resolves with what it has printed; after a failure, with its error, and its exit code in brackets. */
  readonly ended: Promise<string>;
}

export interface Etcdctl {
  /** Runs a command to its end. Spaces part its words. */
  (line: string, input?: string): Promise<string>;
  /** Starts a command that goes on, at most until the test ends. */
  begin(line: string, input?: string): Running;
}

let program: string | undefined;

/** etcdctl, for these members alone. */
export function etcdctlAt(places: readonly Pick<Place, 'etcd'>[], ...options: readonly string[]): Etcdctl {
  const file = (program ??= goProgram('etcdctl'));
  const own = [
    `--endpoints=${places.map(({ etcd }) => etcd).join(',')}`,
    '--dial-timeout=60s',
    '--command-timeout=60s',
    '--keepalive-timeout=60s',
  ];
  const begin = (line: string, input = ''): Running => {
    // It would take options from variables, too.
    const child = spawn(file, [...own, ...options, ...line.split(' ')], {
      env: { PATH: process.env['PATH'] },
    });
    onTestFinished(() => void child.kill('SIGKILL'));
    child.stdin.on('error', () => {}).write(input);
    if (!line.startsWith('watch')) child.stdin.end();
    let [printed, errors] = ['', ''];
    child.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
    return {
      child,
      async expectOutput(wanted, timeout = patience.timeout) {
        const like = typeof wanted === 'string' ? wanted : expect.stringMatching(wanted);
        await vi.waitFor(() => expect(printed.trim(), `${line}\n${errors}`).toEqual(like), { timeout });
        return printed.trim();
      },
      ended: once(child, 'close').then(([status]) =>
        // Its log has lines of JSON.
        `${printed}${errors.replaceAll(/^\{"level.*\n/gm, '')}${status === 0 ? '' : `[${status}]`}`.trim(),
      ),
    };
  };
  return Object.assign((line: string, input?: string) => begin(line, input).ended, { begin });
}

/** Runs commands one after the other: each with what it must print, and with its input if it has one. */
export async function expectPrinted(
  etcdctl: Etcdctl,
  ...steps: readonly (readonly [string, string | RegExp, string?])[]
): Promise<void> {
  for (const [line, wanted, input] of steps)
    expect
      .soft(await etcdctl(line, input), line)
      .toEqual(typeof wanted === 'string' ? wanted : expect.stringMatching(wanted));
}
