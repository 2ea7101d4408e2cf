import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runUnder } from './handler.js';

let folder = '';
let told: string[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-run-'));
  told = [];
  vi.spyOn(console, 'error').mockImplementation((line: string) => void told.push(line));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

/** Waits until a command has written a file. */
async function written(name: string): Promise<string> {
  const file = join(folder, name);
  await vi.waitFor(() => expect(existsSync(file) && readFileSync(file, 'utf8')).toMatch(/\n$/), 60_000);
  return readFileSync(file, 'utf8').trim();
}

function isThere(pid: string): boolean {
  try {
    return process.kill(Number(pid), 0);
  } catch {
    return false;
  }
}

const lock = { token: 7, lost: new AbortController().signal };

describe('a command under a lock', () => {
  it('is named if there is none, or it may not be run', async () => {
    const script = join(folder, 'backup.sh');
    writeFileSync(script, 'true');
    const run = (program: string): Promise<unknown> => runUnder(lock, 'job', [program]);
    await expect(run('no-such-program')).rejects.toThrow(
      'no-such-program cannot be run: there is no such program.',
    );
    await expect(run(script)).rejects.toThrow(`${script} cannot be run: it is no program, or may not be run`);
  });

  it('is told to end if the lock was lost before it began', async () => {
    const forever = [process.execPath, '-e', 'setInterval(() => {}, 1000)'];
    expect(await runUnder({ token: 7, lost: AbortSignal.abort() }, 'job', forever)).toBe(2);
    expect(told).toEqual(['synod: the lock job is lost: the command is told to end']);
  });

  it('has ended when all has ended that it has begun, and keeps its exit code', async () => {
    const left = 'until [ -e go ]; do sleep 0.02; done; echo > late';
    const script = `cd ${folder}; (sh -c '${left}' &); echo $$ > first; exit 5`;
    const run = runUnder(lock, 'job', ['sh', '-c', script]);
    const first = await written('first');
    await vi.waitFor(() => expect(isThere(first)).toBe(false), 60_000);
    writeFileSync(join(folder, 'go'), '');
    expect(await run).toBe(5);
    expect(existsSync(join(folder, 'late'))).toBe(true);
  });

  it.runIf(process.platform === 'linux')('does not wait for a daemon, which has left it', async () => {
    const daemon = `cd ${folder}; setsid sh -c 'echo $$ > daemon; exec sleep 60' & until [ -s daemon ]; do sleep 0.02; done`;
    expect(await runUnder(lock, 'job', ['sh', '-c', daemon])).toBe(0);
    const pid = await written('daemon');
    expect(isThere(pid)).toBe(true);
    process.kill(Number(pid), 'SIGKILL');
  });

  it.runIf(process.platform === 'linux')(
    'ends with all that it has begun when the lock is lost',
    async () => {
      const loss = new AbortController();
      // timeout begins a process group of its own.
      const script = `cd ${folder}; timeout 60 sh -c 'echo $$ > inner; sleep 60'; echo > next`;
      const run = runUnder({ token: 7, lost: loss.signal }, 'job', ['sh', '-c', script]);
      const inner = await written('inner');
      loss.abort();
      expect(await run).toBe(2);
      expect(isThere(inner)).toBe(false);
      // The script has not gone on after what was ended.
      expect(existsSync(join(folder, 'next'))).toBe(false);
    },
  );

  it.runIf(process.platform !== 'win32').each([
    ['alone', 'SIGTERM', 1],
    ['with its group', 'SIGINT', -1],
    // timeout begins another group, and passes on what it gets.
    ['with its group, below timeout', 'SIGINT', -1, 'timeout', '60'],
  ] as const)('gets what was sent to this program %s: %s', async (_, signal, whom, ...before) => {
    // It ends when a second signal has had the time to come.
    const count = `let n = 0; process.on('${signal}', () => ++n > 1 || setTimeout(() => process.exit(n), 300));`;
    const command = [
      ...before,
      process.execPath,
      '-e',
      `${count} setInterval(() => {}, 1000); console.log('ready');`,
    ];
    const file = new URL('../../../dist/cluster/lock/handler.js', import.meta.url).href;
    const held = '{ token: 7, lost: new AbortController().signal }';
    const program = `import { runUnder } from '${file}';
      process.exitCode = await runUnder(${held}, 'job', ${JSON.stringify(command)});`;
    const own = spawn(process.execPath, ['--input-type=module', '-e', program], {
      detached: true,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const ended = once(own, 'exit');
    await once(own.stdout, 'data');
    process.kill(whom * (own.pid ?? 0), signal);
    const [signals] = await ended;
    // How often timeout passes it on depends on which of its own it has seen by then: here it is enough that it arrives.
    expect(before.length === 0 ? signals : Math.min(signals, 1)).toBe(1);
  });
});
