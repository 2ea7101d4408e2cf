// @module-tag unshare
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { LedgerEntry } from '../../src/storage/ledger.js';
import { lockDataDirectory, thisProcess } from '../../src/storage/lock.js';
import { openLedger } from '../../src/storage/open-ledger.js';

const owner = { cluster: 'synod', node: 'a1' };
const vote = (bal: number): LedgerEntry => ({ instance: 'law', record: { type: 'vote', bal, val: 'K' } });

let parent: string;
let dir: string;
const started: ChildProcess[] = [];
beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'synod-lock-'));
  dir = join(parent, 'a1');
  mkdirSync(dir);
});
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL');
  rmSync(parent, { recursive: true });
});

interface StartOptions {
  /** A command that wraps the process, such as `unshare`. */
  readonly wrapper?: readonly string[];
  /** Whether the process uses the lock of an older release. */
  readonly old?: boolean;
}

/** Opens the WAL in another process, which prints the result and waits. */
function start(bal: number, { wrapper = [], old = false }: StartOptions = {}): ChildProcess {
  const load = (path: string): string =>
    `await import(${JSON.stringify(new URL(path, import.meta.url).href)})`;
  const program = `
    const { openLedger } = ${load('../../dist/index.js')};
    const { nodeDisk } = ${load('../../dist/storage/node-disk.js')};
    const { lockByProcess } = ${load('lock-by-process.mjs')};
    const disk = ${old} ? { ...nodeDisk, lock: lockByProcess } : nodeDisk;
    try {
      const ledger = await openLedger(${JSON.stringify(dir)}, { ...${JSON.stringify(owner)}, disk });
      ledger.append(${JSON.stringify(vote(bal))});
      await ledger.sync();
      console.log(JSON.stringify({ pid: process.pid, found: ledger.entries.length }));
      setInterval(() => {}, 1000);
    } catch ({ code, message }) {
      console.log(JSON.stringify({ code, message }));
    }`;
  const [command, ...args] = [...wrapper, process.execPath, '--input-type=module', '-e', program];
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  started.push(child);
  return child;
}

async function outputOf(child: ChildProcess): Promise<unknown> {
  const [line] = (await once(child.stdout as NonNullable<typeof child.stdout>, 'data')) as [Buffer];
  return JSON.parse(line.toString());
}

async function kill(child: ChildProcess): Promise<void> {
  child.kill('SIGKILL');
  await once(child, 'exit');
}

test('a lock is held by another process until that process is killed', async () => {
  const child = start(1);
  expect(await outputOf(child)).toMatchObject({ found: 0 });
  const rejected = openLedger(dir, owner);
  await expect(rejected).rejects.toMatchObject({ code: 'locked' });
  await expect(rejected).rejects.toThrow(`${dir} is in use by process ${child.pid ?? 0}:`);
  await kill(child);
  const ledger = await openLedger(dir, owner);
  expect(ledger.entries).toEqual([vote(1)]);
  await expect(openLedger(dir, owner)).rejects.toMatchObject({ code: 'locked' });
  await ledger.close();
  expect(readdirSync(dir)).toEqual(['ledger']);
});

describe('across containers with separate PID namespaces', () => {
  const wrapper = ['unshare', '--pid', '--fork', '--mount-proc', '--kill-child'];
  const mayUnshare = spawnSync('unshare', [...wrapper.slice(1), 'true']).status === 0;
  const reason = mayUnshare ? '' : ' (skipped: unshare is not permitted here)';

  test.skipIf(!mayUnshare)(
    `one process holds the lock, and another acquires it once the first is killed${reason}`,
    async () => {
      const first = start(1, { wrapper });
      // Each of them has PID 1.
      expect(await outputOf(first)).toEqual({ pid: 1, found: 0 });
      expect(await outputOf(start(2, { wrapper }))).toEqual({
        code: 'locked',
        message: `${dir} is in use by process 1 in another container: two nodes must not share a data directory. Stop that process, or use another directory.`,
      });
      await kill(first);
      expect(await outputOf(start(3, { wrapper }))).toEqual({ pid: 1, found: 1 });
    },
  );

  test.skipIf(!mayUnshare)(`a PID-based lock would admit both processes${reason}`, async () => {
    expect(await outputOf(start(1, { wrapper, old: true }))).toEqual({ pid: 1, found: 0 });
    expect(await outputOf(start(2, { wrapper, old: true }))).toEqual({ pid: 1, found: 1 });
  });
});

describe('through other paths', () => {
  test('a long path and a symbolic link lock the same directory', async () => {
    const long = join(parent, 'x'.repeat(120), 'y'.repeat(120));
    const ledger = await openLedger(long, owner);
    symlinkSync(long, join(parent, 'link'));
    await expect(openLedger(long, owner)).rejects.toMatchObject({ code: 'locked' });
    await expect(openLedger(join(parent, 'link'), owner)).rejects.toMatchObject({ code: 'locked' });
    await ledger.close();
    expect(readdirSync(long)).toEqual(['ledger']);
    expect(readdirSync(parent).toSorted()).toEqual(['a1', 'link', 'x'.repeat(120)]);
  });
});

describe('a plain-file lock, from an older release or a file system without sockets', () => {
  const withoutSockets = (): Promise<never> => Promise.reject(new Error('EPERM'));

  test('is held while its process runs, and older releases honour a socket lock by its file name', async () => {
    const { pid, startTime } = await thisProcess();
    const name = `lock.${pid}.${startTime}.1`;
    writeFileSync(join(dir, name), '');
    await expect(lockDataDirectory(dir)).rejects.toThrow(
      `${dir} is in use by process ${pid}: two nodes must not share a data directory. Stop that process (if it has exited or is not a node, remove ${name} from`,
    );
    rmSync(join(dir, name));
    const release = await lockDataDirectory(dir);
    expect(readdirSync(dir)).toEqual([expect.stringMatching(`^lock\\.${pid}\\.${startTime}\\.\\d+$`)]);
    expect(await outputOf(start(1, { old: true }))).toMatchObject({
      message: expect.stringContaining(`could not be locked (in use by process ${pid})`),
    });
    await release();
  });

  test('is stale if its PID now belongs to another process', async () => {
    writeFileSync(join(dir, `lock.${process.pid}.1-00000000.1`), '');
    writeFileSync(join(dir, 'lock.999999999.1-00000000.1'), '');
    await (await lockDataDirectory(dir))();
    expect(readdirSync(dir)).toEqual([]);
  });

  test('blocks both kinds of lock, and counts as held if it is from another container', async () => {
    const release = await lockDataDirectory(dir, withoutSockets);
    await expect(lockDataDirectory(dir)).rejects.toMatchObject({ code: 'locked' });
    await expect(lockDataDirectory(dir, withoutSockets)).rejects.toMatchObject({ code: 'locked' });
    await release();
    const { startTime } = await thisProcess();
    writeFileSync(join(dir, `lock.1.1${startTime}.1`), 'pid:[1]');
    await expect(lockDataDirectory(dir)).rejects.toThrow(/process 1 in another container: .* remove lock/);
    expect(readdirSync(dir)).toHaveLength(1);
    // The machine has rebooted since, so that process is gone.
    rmSync(join(dir, `lock.1.1${startTime}.1`));
    writeFileSync(join(dir, 'lock.1.1-00000000.1'), 'pid:[1]');
    await (await lockDataDirectory(dir))();
    expect(readdirSync(dir)).toEqual([]);
  });
});

test('at most one of many concurrent callers gets the lock', async () => {
  const locks = await Promise.allSettled(Array.from({ length: 20 }, () => lockDataDirectory(dir)));
  const acquired = locks.filter((lock) => lock.status === 'fulfilled');
  expect(acquired.length).toBeLessThanOrEqual(1);
  for (const { value: release } of acquired) await release();
  await (await lockDataDirectory(dir))();
  expect(readdirSync(dir)).toEqual([]);
});
