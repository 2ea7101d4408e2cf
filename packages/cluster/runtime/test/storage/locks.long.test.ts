import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { LedgerEntry } from '../../src/storage/ledger-records.js';
import { lockFolder, thisProcess } from '../../src/storage/lock-folder.js';
import { openLedger } from '../../src/storage/open-ledger.js';

const whose = { cluster: 'synod', node: 'a1' };
const vote = (bal: number): LedgerEntry => ({ instance: 'law', record: { type: 'vote', bal, val: 'K' } });

let above: string;
let folder: string;
const started: ChildProcess[] = [];
beforeEach(() => {
  above = mkdtempSync(join(tmpdir(), 'synod-lock-'));
  folder = join(above, 'a1');
  mkdirSync(folder);
});
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL');
  rmSync(above, { recursive: true });
});

interface Start {
  /** The command that starts the process. */
  readonly within?: readonly string[];
  /** Whether the process uses the lock of an older program. */
  readonly old?: boolean;
}

/** Opens the ledger in another process, which prints the result and waits. */
function start(bal: number, { within = [], old = false }: Start = {}): ChildProcess {
  const load = (path: string): string =>
    `await import(${JSON.stringify(new URL(path, import.meta.url).href)})`;
  const program = `
    const { openLedger } = ${load('../../dist/index.js')};
    const { nodeDisk } = ${load('../../dist/storage/node-disk.js')};
    const { lockByProcess } = ${load('lock-by-process.mjs')};
    const disk = ${old} ? { ...nodeDisk, lock: lockByProcess } : nodeDisk;
    try {
      const ledger = await openLedger(${JSON.stringify(folder)}, { ...${JSON.stringify(whose)}, disk });
      ledger.append(${JSON.stringify(vote(bal))});
      await ledger.sync();
      console.log(JSON.stringify({ pid: process.pid, found: ledger.entries.length }));
      setInterval(() => {}, 1000);
    } catch ({ code, message }) {
      console.log(JSON.stringify({ code, message }));
    }`;
  const [command, ...args] = [...within, process.execPath, '--input-type=module', '-e', program];
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  started.push(child);
  return child;
}

async function said(child: ChildProcess): Promise<unknown> {
  const [line] = (await once(child.stdout as NonNullable<typeof child.stdout>, 'data')) as [Buffer];
  return JSON.parse(line.toString());
}

async function killed(child: ChildProcess): Promise<void> {
  child.kill('SIGKILL');
  await once(child, 'exit');
}

test('is kept by another process, until that is killed', async () => {
  const child = start(1);
  expect(await said(child)).toMatchObject({ found: 0 });
  const refused = openLedger(folder, whose);
  await expect(refused).rejects.toMatchObject({ code: 'locked' });
  await expect(refused).rejects.toThrow(`${folder} is in use by process ${child.pid ?? 0}:`);
  await killed(child);
  const ledger = await openLedger(folder, whose);
  expect(ledger.entries).toEqual([vote(1)]);
  await expect(openLedger(folder, whose)).rejects.toMatchObject({ code: 'locked' });
  await ledger.close();
  expect(readdirSync(folder)).toEqual(['ledger']);
});

describe('in containers, each with process ids of its own', () => {
  const within = ['unshare', '--pid', '--fork', '--mount-proc', '--kill-child'];
  const mayUnshare = spawnSync('unshare', [...within.slice(1), 'true']).status === 0;
  const reason = mayUnshare ? '' : ' (skipped: unshare is not permitted here)';

  test.skipIf(!mayUnshare)(`one has the folder, and another once that was killed${reason}`, async () => {
    const first = start(1, { within });
    // Each of them has the process id 1.
    expect(await said(first)).toEqual({ pid: 1, found: 0 });
    expect(await said(start(2, { within }))).toEqual({
      code: 'locked',
      message: `${folder} is in use by a process of another container (1 there): two nodes must not share a ledger. Stop that one, or take another folder.`,
    });
    await killed(first);
    expect(await said(start(3, { within }))).toEqual({ pid: 1, found: 1 });
  });

  test.skipIf(!mayUnshare)(`a lock that names a process would let both have it${reason}`, async () => {
    expect(await said(start(1, { within, old: true }))).toEqual({ pid: 1, found: 0 });
    expect(await said(start(2, { within, old: true }))).toEqual({ pid: 1, found: 1 });
  });
});

describe('by other names', () => {
  test('a long one, and a link: it is the same folder', async () => {
    const long = join(above, 'x'.repeat(120), 'y'.repeat(120));
    const ledger = await openLedger(long, whose);
    symlinkSync(long, join(above, 'link'));
    await expect(openLedger(long, whose)).rejects.toMatchObject({ code: 'locked' });
    await expect(openLedger(join(above, 'link'), whose)).rejects.toMatchObject({ code: 'locked' });
    await ledger.close();
    expect(readdirSync(long)).toEqual(['ledger']);
    expect(readdirSync(above).toSorted()).toEqual(['a1', 'link', 'x'.repeat(120)]);
  });
});

describe('a lock that is a file: of an older program, or where there are no sockets', () => {
  const withoutSockets = (): Promise<never> => Promise.reject(new Error('EPERM'));

  test('counts while its process runs; a newer one has a name that older programs read', async () => {
    const { pid, started: since } = await thisProcess();
    const name = `lock.${pid}.${since}.1`;
    writeFileSync(join(folder, name), '');
    await expect(lockFolder(folder)).rejects.toThrow(
      `${folder} is in use by process ${pid}: two nodes must not share a ledger. Stop that one, or, if it has ended or is not a node, remove ${name} there`,
    );
    rmSync(join(folder, name));
    const release = await lockFolder(folder);
    expect(readdirSync(folder)).toEqual([expect.stringMatching(`^lock\\.${pid}\\.${since}\\.\\d+$`)]);
    expect(await said(start(1, { old: true }))).toMatchObject({
      message: expect.stringContaining(`could not be locked (in use by process ${pid})`),
    });
    await release();
  });

  test('does not, if its number is that of another process now', async () => {
    writeFileSync(join(folder, `lock.${process.pid}.1-00000000.1`), '');
    writeFileSync(join(folder, 'lock.999999999.1-00000000.1'), '');
    await (await lockFolder(folder))();
    expect(readdirSync(folder)).toEqual([]);
  });

  test('is seen by both kinds, and of another container it cannot be told', async () => {
    const release = await lockFolder(folder, withoutSockets);
    await expect(lockFolder(folder)).rejects.toMatchObject({ code: 'locked' });
    await expect(lockFolder(folder, withoutSockets)).rejects.toMatchObject({ code: 'locked' });
    await release();
    const { started: since } = await thisProcess();
    writeFileSync(join(folder, `lock.1.1${since}.1`), 'pid:[1]');
    await expect(lockFolder(folder)).rejects.toThrow(
      /a process of another container \(1 there\): .* remove lock/,
    );
    expect(readdirSync(folder)).toHaveLength(1);
    // The machine was started since then, so that process has ended.
    rmSync(join(folder, `lock.1.1${since}.1`));
    writeFileSync(join(folder, 'lock.1.1-00000000.1'), 'pid:[1]');
    await (await lockFolder(folder))();
    expect(readdirSync(folder)).toEqual([]);
  });
});

test('of many who come at once, at most one has it', async () => {
  const locks = await Promise.allSettled(Array.from({ length: 20 }, () => lockFolder(folder)));
  const got = locks.filter((lock) => lock.status === 'fulfilled');
  expect(got.length).toBeLessThanOrEqual(1);
  for (const { value: release } of got) await release();
  await (await lockFolder(folder))();
  expect(readdirSync(folder)).toEqual([]);
});
