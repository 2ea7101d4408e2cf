import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, vi } from 'vitest';
import { buildGoProgram } from '../src/cluster/go-program.js';
import { type MemberInfo, waitOptions } from './cluster.js';

export interface RunningCommand {
  readonly child: ChildProcess;
  /** Waits until the whole output matches. */
  expectOutput(expected: string | RegExp, timeout?: number): Promise<string>;
  /** Resolves with stdout and stderr, followed by the exit code in brackets if the command failed. */
  readonly ended: Promise<string>;
}

export interface Etcdctl {
  /** Runs a command to completion. Arguments are separated by spaces. */
  (line: string, input?: string): Promise<string>;
  /** Starts a long-running command, which is killed when the test ends. */
  start(line: string, input?: string): RunningCommand;
}

let program: string | undefined;

/** Returns an etcdctl that connects only to these members. */
export function etcdctlAt(
  members: readonly Pick<MemberInfo, 'etcd'>[],
  ...options: readonly string[]
): Etcdctl {
  const file = (program ??= buildGoProgram('etcdctl'));
  const defaults = [
    `--endpoints=${members.map(({ etcd }) => etcd).join(',')}`,
    '--dial-timeout=60s',
    '--command-timeout=60s',
    '--keepalive-timeout=60s',
  ];
  const start = (line: string, input = ''): RunningCommand => {
    // Clear the environment, because etcdctl also reads options from it.
    const child = spawn(file, [...defaults, ...options, ...line.split(' ')], {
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
      async expectOutput(expected, timeout = waitOptions.timeout) {
        const matcher = typeof expected === 'string' ? expected : expect.stringMatching(expected);
        await vi.waitFor(() => expect(printed.trim(), `${line}\n${errors}`).toEqual(matcher), { timeout });
        return printed.trim();
      },
      ended: once(child, 'close').then(([status]) =>
        // Drop etcdctl's JSON log lines.
        `${printed}${errors.replaceAll(/^\{"level.*\n/gm, '')}${status === 0 ? '' : `[${status}]`}`.trim(),
      ),
    };
  };
  return Object.assign((line: string, input?: string) => start(line, input).ended, { start });
}

/** Runs commands in order. Each step is a command, its expected output, and optionally its input. */
export async function expectPrinted(
  etcdctl: Etcdctl,
  ...steps: readonly (readonly [string, string | RegExp, string?])[]
): Promise<void> {
  for (const [line, expected, input] of steps)
    expect
      .soft(await etcdctl(line, input), line)
      .toEqual(typeof expected === 'string' ? expected : expect.stringMatching(expected));
}
