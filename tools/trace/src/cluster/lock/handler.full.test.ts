// @module-tag linux
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runUnderLock } from './handler.js';

let dir = '';
let stderr: string[] = [];
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-run-'));
  stderr = [];
  vi.spyOn(console, 'error').mockImplementation((line: string) => void stderr.push(line));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(dir, { recursive: true });
});

/** Waits until the command has written a file, and returns its content. */
async function waitForFile(name: string): Promise<string> {
  const file = join(dir, name);
  await vi.waitFor(() => expect(existsSync(file) && readFileSync(file, 'utf8')).toMatch(/\n$/), 60_000);
  return readFileSync(file, 'utf8').trim();
}

function isRunning(pid: string): boolean {
  try {
    return process.kill(Number(pid), 0);
  } catch {
    return false;
  }
}

const lock = { token: 7, lost: new AbortController().signal };

describe('a command run under a lock', () => {
  it('is named in the error if it does not exist or is not executable', async () => {
    const script = join(dir, 'backup.sh');
    writeFileSync(script, 'true');
    const run = (program: string): Promise<unknown> => runUnderLock(lock, 'job', [program]);
    await expect(run('no-such-program')).rejects.toThrow('cannot run no-such-program: command not found.');
    await expect(run(script)).rejects.toThrow(`cannot run ${script}: not executable`);
  });

  it('is terminated if the lock was lost before it started', async () => {
    const endlessCommand = [process.execPath, '-e', 'setInterval(() => {}, 1000)'];
    expect(await runUnderLock({ token: 7, lost: AbortSignal.abort() }, 'job', endlessCommand)).toBe(2);
    expect(stderr).toEqual([expect.stringContaining('lost lock job')]);
  });

  it('finishes only when all its descendants have exited, and keeps its exit code', async () => {
    const background = 'until [ -e go ]; do sleep 0.02; done; echo > late';
    const script = `cd ${dir}; (sh -c '${background}' &); echo $$ > first; exit 5`;
    const run = runUnderLock(lock, 'job', ['sh', '-c', script]);
    const first = await waitForFile('first');
    await vi.waitFor(() => expect(isRunning(first)).toBe(false), 60_000);
    writeFileSync(join(dir, 'go'), '');
    expect(await run).toBe(5);
    expect(existsSync(join(dir, 'late'))).toBe(true);
  });

  it.runIf(process.platform === 'linux')('does not wait for a daemon in another session', async () => {
    const daemon = `cd ${dir}; setsid sh -c 'echo $$ > daemon; exec sleep 60' & until [ -s daemon ]; do sleep 0.02; done`;
    expect(await runUnderLock(lock, 'job', ['sh', '-c', daemon])).toBe(0);
    const pid = await waitForFile('daemon');
    expect(isRunning(pid)).toBe(true);
    process.kill(Number(pid), 'SIGKILL');
  });

  it.runIf(process.platform === 'linux')(
    'is terminated with all its descendants when the lock is lost',
    async () => {
      const loss = new AbortController();
      // timeout(1) starts a new process group.
      const script = `cd ${dir}; timeout 60 sh -c 'echo $$ > inner; sleep 60'; echo > next`;
      const run = runUnderLock({ token: 7, lost: loss.signal }, 'job', ['sh', '-c', script]);
      const inner = await waitForFile('inner');
      loss.abort();
      expect(await run).toBe(2);
      expect(isRunning(inner)).toBe(false);
      // The script did not continue after its child was terminated.
      expect(existsSync(join(dir, 'next'))).toBe(false);
    },
  );

  it.runIf(process.platform !== 'win32').each([
    ['only', 'SIGTERM', 1],
    ['and its process group', 'SIGINT', -1],
    // timeout(1) starts a new process group and forwards the signals that it receives.
    ['and its process group, when wrapped in timeout(1)', 'SIGINT', -1, 'timeout', '60'],
  ] as const)('receives a signal sent to synod %s: %s', async (_, signal, pidSign, ...wrapper) => {
    // The command waits long enough for a duplicate signal to arrive, then exits with the signal count.
    const count = `let n = 0; process.on('${signal}', () => ++n > 1 || setTimeout(() => process.exit(n), 300));`;
    const command = [
      ...wrapper,
      process.execPath,
      '-e',
      `${count} setInterval(() => {}, 1000); console.log('ready');`,
    ];
    const file = new URL('../../../dist/cluster/lock/handler.js', import.meta.url).href;
    const held = '{ token: 7, lost: new AbortController().signal }';
    const program = `import { runUnderLock } from '${file}';
      process.exitCode = await runUnderLock(${held}, 'job', ${JSON.stringify(command)});`;
    const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
      detached: true,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const exited = once(child, 'exit');
    await once(child.stdout, 'data');
    process.kill(pidSign * (child.pid ?? 0), signal);
    const [signals] = await exited;
    // How often timeout(1) forwards a signal depends on timing, so in that case check only that it arrives.
    expect(wrapper.length === 0 ? signals : Math.min(signals, 1)).toBe(1);
  });
});
