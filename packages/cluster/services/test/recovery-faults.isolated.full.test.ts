import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { json } from 'node:stream/consumers';
import { inspectLogs } from '@synod/log/internal';
import { nodeDisk } from '@synod/runtime/internal';
import { type ReplicateOptions, replicate } from '@synod/services';
import { freeAddress, temporaryDir } from '@synod/testing';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type Code, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

/** A list of positive numbers, whose `restore` drops the number `lost`. */
function list({ lost = 0, machineVersion = 1 } = {}): Code {
  return () => {
    let items: number[] = [];
    return {
      machineVersion,
      apply: (item) => void (item > 0 && items.push(item)),
      query: () => items,
      snapshot: () => [JSON.stringify(items)],
      async restore(chunks) {
        items = ((await json(chunks)) as number[]).filter((item) => item !== lost);
      },
    };
  };
}

const [correct, faulty, declared] = [list(), list({ lost: 2 }), list({ machineVersion: 2 })];
const all = [1, 2, 3];
const fromLog = { startFrom: 'log' } as const;

/** Called before each change to a file. It may throw. */
let beforeChange: ((operation: string, path: string) => void) | undefined;

beforeEach(() => {
  // Synchronous, so that no file appears or vanishes while a directory is copied.
  const observed =
    (operation: 'rm' | 'rmdir' | 'link' | 'rename') =>
    async (...args: unknown[]): Promise<void> => {
      beforeChange?.(operation, String(args[0]));
      Reflect.apply(fs[`${operation}Sync`], fs, args);
    };
  for (const operation of ['rm', 'rmdir', 'link'] as const)
    vi.spyOn(fs.promises, operation).mockImplementation(observed(operation));
  syncBuiltinESMExports();
  vi.spyOn(nodeDisk, 'rename').mockImplementation(observed('rename'));
  // Syncs take most of the time, and make no difference to a copy.
  vi.spyOn(nodeDisk, 'syncFolder').mockResolvedValue();
  const create = nodeDisk.create.bind(nodeDisk);
  vi.spyOn(nodeDisk, 'create').mockImplementation(async (path) => {
    beforeChange?.('create', path);
    const file = await create(path);
    return {
      truncate: (length) => file.truncate(length),
      close: () => file.close(),
      sync: async () => {},
      async write(bytes, position) {
        beforeChange?.('write', path);
        return file.write(bytes, position);
      },
    };
  });
});

afterEach(() => {
  beforeChange = undefined;
});

function filesIn(dir: string): readonly string[] {
  return fs
    .readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(dir, join(parentPath, name)));
}

/** Keeps hard links, because a write through one of them would damage the other file. */
function copyOf(dir: string): string {
  const copy = temporaryDir();
  const byInode = new Map<number, string>();
  for (const name of filesIn(dir)) {
    const [from, to] = [join(dir, name), join(copy, name)];
    const { ino } = fs.statSync(from);
    const twin = byInode.get(ino);
    fs.mkdirSync(dirname(to), { recursive: true });
    if (twin === undefined) fs.copyFileSync(from, to);
    else fs.linkSync(twin, to);
    byInode.set(ino, to);
  }
  return copy;
}

const recoveryFiles = (dir: string) => filesIn(dir).filter((name) => name.startsWith('recovery'));

/** The directories that the death of the process would leave, at each change of a snapshot or of the recovery point. */
async function crashesDuring(dir: string, work: () => Promise<unknown>): Promise<Map<string, string>> {
  const crashes = new Map<string, string>();
  let previous = '';
  beforeChange = (operation, path) => {
    const current = filesIn(dir)
      .filter((name) => /^(?:recovery|snapshot)/.test(name))
      .map((name) => `${name}:${fs.statSync(join(dir, name)).size}`)
      .join(' ');
    if (current !== previous)
      crashes.set(`${crashes.size}: before ${operation} ${relative(dir, path)}`, copyOf(dir));
    previous = current;
  };
  await work();
  beforeChange('leaving', dir);
  beforeChange = undefined;
  expect(crashes.size).toBeGreaterThan(4);
  return crashes;
}

/** Leaves room for the log, but not for a snapshot or for these files. @returns a function that frees the space */
function fillDisk(files = /(?:journal|state|snapshot)[^/]*$/): () => void {
  const free = vi.spyOn(nodeDisk, 'free').mockResolvedValue(100);
  beforeChange = (operation, path) => {
    if (operation === 'write' && files.test(path)) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
  };
  return () => {
    free.mockRestore();
    beforeChange = undefined;
  };
}

/** A running member with one item each before an optional ordinary snapshot, before a restart, and after it. */
async function prepare(isCompacted: boolean) {
  const data = temporaryDir();
  const common = { id: 'a1', members: { a1: await freeAddress() }, data, check: false, tick: 2, log() {} };
  const open = async (code: Code, options: Partial<ReplicateOptions> = {}) => {
    const opened = await replicate(code, { ...common, timeout: 120_000, ...options });
    onTestFinished(() => opened.stop());
    return opened;
  };
  const start: typeof open = async (code, options) => {
    const started = await open(code, options);
    await Promise.race([started.stopped, eventually(() => started.read())]);
    return started;
  };
  /** Starts, reads and stops. */
  const visit = async (code: Code, options?: Partial<ReplicateOptions>): Promise<unknown> => {
    const visited = await start(code, options);
    const items = visited.readStale();
    await visited.stop();
    return items;
  };
  const first = await start(correct);
  await first.execute(1);
  if (isCompacted) {
    first.takeSnapshot();
    await until(() => first.status().snapshot > 0);
  }
  await first.execute(2);
  await first.stop();
  const member = await start(correct);
  await member.execute(3);
  /** @param usual the states that a start without `startFrom` may serve */
  const expectRecovery = async (work: () => Promise<unknown>, code = correct, usual = [all]) => {
    for (const [when, left] of await crashesDuring(data, work)) {
      expect((await inspectLogs(left)).damage, when).toEqual([]);
      const copy = copyOf(left);
      expect(usual, when).toContainEqual(await visit(code, { data: copy, snapshotOnStop: false }));
      expect(recoveryFiles(copy).join(), when).not.toContain('.new');
      expect(await visit(code, { data: left, ...fromLog }), when).toEqual(all);
      expect(await visit(code, { data: left, snapshotOnStop: false }), when).toEqual(all);
    }
  };
  return { data, member, open, start, visit, expectRecovery };
}

describe.each([false, true])('a crash loses nothing; ordinary snapshot: %s', (isCompacted) => {
  test('in a stop', async () => {
    const { member, expectRecovery } = await prepare(isCompacted);
    await expectRecovery(() => member.stop());
  });

  test('in a start that notes a deployment, and adopts the snapshot of the stop', async () => {
    const { member, start, expectRecovery } = await prepare(isCompacted);
    await member.stop();
    await expectRecovery(async () => {
      const next = await start(faulty, { snapshotOnStop: false });
      await until(() => next.status().snapshot > member.status().snapshot);
      await next.stop();
    });
  });
});

test('a crash in the snapshot of a version switch loses nothing', async () => {
  const { member, start, expectRecovery } = await prepare(true);
  await member.stop();
  await expectRecovery(async () => {
    const next = await start(declared, { snapshotOnStop: false, compareEvery: 200 });
    await until(() => next.status().snapshot > member.status().snapshot);
    await next.stop();
  }, declared);
});

test('a rollback that crashes can be repeated', async () => {
  const { member, start, visit, expectRecovery } = await prepare(true);
  await member.stop();
  const wrong = await start(faulty);
  await wrong.execute(0);
  await wrong.stop();
  const rollBack = async (): Promise<void> => {
    const next = await start(correct, { ...fromLog, snapshotOnStop: false });
    await until(() => next.status().snapshot > wrong.status().snapshot);
    await next.stop();
  };
  await expectRecovery(rollBack, correct, [all, [1, 3]]);
  expect(await visit(correct)).toEqual(all);
});

test('a crash in the compaction that ends a recovery point loses nothing', async () => {
  const { member, data, expectRecovery } = await prepare(true);
  await expectRecovery(async () => {
    member.takeSnapshot();
    await until(() => !fs.existsSync(join(data, 'recovery')));
    await member.stop();
  });
});

describe('a full disk', () => {
  test.each(['state', 'journal'])('leaves nothing behind of a stop whose %s does not fit', async (name) => {
    const { member, data, visit } = await prepare(true);
    const before = recoveryFiles(data);
    const freeSpace = fillDisk(new RegExp(`recovery/${name}`));
    await member.stop();
    expect(recoveryFiles(data)).toEqual(before);
    freeSpace();
    expect(await visit(correct)).toEqual(all);
  });

  test('lets old and new code start, and the deployment is stored once there is space', async () => {
    const { member, data, start, visit } = await prepare(true);
    await member.stop();
    const freeSpace = fillDisk();
    expect(await visit(correct)).toEqual(all);
    const next = await start(faulty);
    freeSpace();
    await until(() => next.status().snapshot > member.status().snapshot);
    expect(fs.readFileSync(join(data, 'recovery', 'journal'), 'latin1')).toContain('"deployments"');
    await next.stop();
    expect(await visit(correct, fromLog)).toEqual(all);
  });

  test('stops a rollback, which a crash would otherwise undo: free up space', async () => {
    const { member, open, visit } = await prepare(true);
    await member.stop();
    const freeSpace = fillDisk();
    await expect((await open(correct, fromLog)).stopped).rejects.toThrow('Free up space');
    freeSpace();
    expect(await visit(correct, fromLog)).toEqual(all);
  });
});
