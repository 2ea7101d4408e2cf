import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { nodeDisk } from '@synod/runtime/internal';
import { type ReplicateOptions, restoreBackup } from '@synod/services';
import { confirmMemberState } from '@synod/services/internal';
import { describe, expect, test, vi } from 'vitest';
import { type Code, deployedCluster, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

interface Format {
  readonly write?: (items: number[]) => string | Uint8Array;
  readonly read?: (bytes: Buffer, version?: number) => number[];
  readonly result?: (items: number[]) => unknown;
}

const parse = (bytes: Buffer): number[] => JSON.parse(String(bytes));

/** A list of numbers. Other commands only lengthen the log. */
function list({ write = JSON.stringify, read = parse, result }: Format = {}, machineVersion = 1): Code {
  return () => {
    let items: number[] = [];
    return {
      machineVersion,
      apply(item) {
        if (item > 0) items.push(item);
        return result?.(items);
      },
      query: () => items,
      snapshot: () => [write(items)],
      async restore(chunks, version?: number) {
        items = read(await buffer(chunks), version);
      },
    };
  };
}

const words = (bytes: Buffer) => [...new Uint32Array(new Uint8Array(bytes).buffer)];
const binary: Format = { write: (items) => Buffer.from(new Uint32Array(items).buffer), read: words };
const byteSwapped: Format = { ...binary, read: (bytes) => words(Buffer.from(bytes).swap32()) };
const reversing: Format = { read: (bytes) => parse(bytes).toReversed() };
const sorting: Format = { read: (bytes) => parse(bytes).toSorted((a, b) => a - b) };
const truncating: Format = { read: (bytes) => parse(bytes).slice(0, 2) };
const indented: Format = { write: (items) => JSON.stringify(items, null, 1) };

const items = [300, 100, 200];
const one = ['a1'];
const three = ['a1', 'a2', 'a3'];
const fromLog = { startFrom: 'log' } as const;
const crashing = { snapshotOnStop: false };

async function filled(code: Code, ids = one, options: Partial<ReplicateOptions> = {}) {
  const reports = new Map<string, string>();
  const log: ReplicateOptions['log'] = ({ event, fields }) =>
    void (/^(?:state|recovery|migration)-/.test(event) && reports.set(event, String(fields['detail'])));
  const cluster = await deployedCluster(
    code,
    { check: false, log, tick: ids === one ? 3 : 20, ...options },
    ids,
  );
  const { member, dir } = cluster;
  for (const item of items) await member('a1').execute(item);
  await cluster.expectServing(items);
  const status = (id = 'a1') => member(id).status();
  const compact = async (id = 'a1'): Promise<void> => {
    await member(id).execute(0);
    const { slot } = status(id);
    member(id).takeSnapshot();
    await until(() => status(id).snapshot >= slot);
  };
  const endRecoveryPoint = async (): Promise<void> => {
    while (!reports.has('recovery-point-ended')) await member('a1').execute('x'.repeat(5000) as never);
  };
  /** A switch would need fewer entries than these polls. */
  const expectNoSwitch = async (): Promise<void> => {
    await member('a1').read();
    const end = status().applied + 10 * ids.length;
    await until(() => status().applied > end || status().machineVersion !== 1);
    expect(status().machineVersion).toBe(1);
  };
  /** The bytes in the data directory, with hard links counted once. */
  const usedBytes = (): number => {
    const stats = readdirSync(dir, { recursive: true, encoding: 'utf8' })
      .filter((name) => /(?:state|snapshot)\b/.test(name))
      .flatMap((name) => statSync(join(dir, name), { throwIfNoEntry: false }) ?? []);
    return [...new Map(stats.map(({ ino, size }) => [ino, size])).values()].reduce((a, b) => a + b, 0);
  };
  return { ...cluster, reports, status, compact, endRecoveryPoint, expectNoSwitch, usedBytes };
}

describe.each(['a stop', 'a compaction and a stop', 'a compaction and a crash'])('after %s', (history) => {
  const prepare = async (format: Format) => {
    const options = history.includes('crash') ? crashing : {};
    const cluster = await filled(list(format), one, { ...options, compareEvery: 600_000 });
    if (history.includes('compaction')) await cluster.compact();
    return cluster;
  };

  test.each<[string, Format, Format]>([
    ['swaps bytes', binary, byteSwapped],
    ['reverses a queue', {}, reversing],
    ['sorts a column', {}, sorting],
  ])('a restore that %s is unconfirmed until a recovery', async (_, correct, faulty) => {
    const { deploy, member, status, metrics, compact, expectServing, reports } = await prepare(correct);
    await deploy(list(correct));
    expect(reports).toEqual(new Map());
    for (const format of [faulty, faulty, correct]) {
      reports.clear();
      await deploy(list(format));
      await expectServing(await member('a1').read());
      expect(status().unconfirmed).toContain('synod member confirm a1');
      expect([...reports.keys()]).toEqual(['state-unconfirmed']);
      expect(await metrics('a1')).toContain('synod_state_unconfirmed{node="a1"} 1');
      await compact();
    }
    for (const options of [fromLog, {}]) {
      await deploy(list(correct), one, options);
      await expectServing(items);
      expect(await metrics('a1')).toContain('synod_state_unconfirmed{node="a1"} 0');
    }
  });

  test('unchanged code that sorts is quiet if there was a trial', async () => {
    const { deploy, status } = await prepare(sorting);
    await deploy(list(sorting));
    expect(status().unconfirmed !== undefined).toBe(history.includes('crash'));
  });

  test('a digest does not hide that a renamed field comes back empty', async () => {
    const named =
      (field: string): Code =>
      () => {
        const read = (bytes: Buffer) => JSON.parse(String(bytes))[field] ?? [];
        const base = list({ read, write: (all) => JSON.stringify({ [field]: all }) })();
        return { ...base, digestSnapshot: async (chunks) => String(read(await buffer(chunks))) };
      };
    const { deploy, member, status, compact, backUp, dir } = await filled(
      named('old'),
      one,
      history.includes('crash') ? crashing : {},
    );
    const { file } = await backUp();
    if (history.includes('compaction')) await compact();
    for (const field of ['old', 'new']) {
      const restored = await restoreBackup(named(field), file, {
        id: 'b1',
        data: join(dir, field),
        address: '',
      });
      await deploy(named(field));
      const isNoticed = await member('a1')
        .read()
        .then(
          () => status().unconfirmed !== undefined,
          () => member('a1').stopped.catch(({ code }) => code === 'snapshot-misread'),
        );
      expect([restored.isUnconfirmed === true, isNoticed]).toEqual([field === 'new', field === 'new']);
    }
  });

  test('unchanged code that has always swapped bytes is unconfirmed', async () => {
    const { deploy, status } = await prepare(byteSwapped);
    await deploy(list(byteSwapped));
    expect(status().unconfirmed).toBeDefined();
  });
});

describe('a declared version', () => {
  test.each([[one], [three]])(
    'that misreads does not switch on %j, and the old code undoes it',
    async (ids) => {
      const { deploy, member, status, expectNoSwitch, expectServing } = await filled(list(), ids);
      for (let start = 0; start < 2; start += 1) {
        await deploy(list(sorting, 2));
        await expectNoSwitch();
      }
      await member('a1').execute(4);
      await deploy(list());
      await expectServing([...items, 4]);
      await deploy(list({}, 2));
      await until(() => status().machineVersion === 2);
    },
  );

  test('switches after a refactoring that reorders keys, but not after one that swaps their values', async () => {
    const read = (bytes: Buffer) => JSON.parse(String(bytes)).all;
    const inObject = (fields: object): Format => ({
      read,
      write: (all) => JSON.stringify({ all, ...fields }),
    });
    const { deploy, status } = await filled(list(inObject({ a: 1, b: 2 })));
    for (const version of [1, 2]) await deploy(list(inObject({ b: 2, a: 1 }), version));
    await until(() => status().machineVersion === 2);
    await deploy(list(inObject({ b: 1, a: 2 }), 3));
    expect(status().unconfirmed).toBeDefined();
  });

  test('is not undone unasked if that would change an acknowledged result', async () => {
    const { deploy, member, status, expectServing } = await filled(list({ result: String }));
    await deploy(list({ ...sorting, result: String }, 2));
    await member('a1').execute(4);
    await deploy(list({ result: String }));
    await expectServing([100, 200, 300, 4]);
    expect(status().unconfirmed).toBeDefined();
  });

  test('switches once every member is confirmed', async () => {
    const { deploy, member, status, expectNoSwitch, expectServing } = await filled(list(), three);
    await deploy(list(indented, 2));
    await expectServing(items);
    for (const id of ['a1', 'a2']) await member(id).confirmState();
    await expectNoSwitch();
    expect(await confirmMemberState(status().addresses['a3'] ?? '', { timeout: 120_000 })).toBeUndefined();
    await until(() => status().machineVersion === 2);
  });

  const inVersion2 = ({ read = parse }: Format): Format => ({
    read: (bytes, version) => (version === 2 ? read : parse)(bytes),
  });

  test.each<[string, Format, number]>([
    ['drops values', truncating, 1],
    ['sorts', sorting, 1],
    ['sorts in its own format', inVersion2(sorting), 2],
  ])('that %s waits for the operator, with no snapshot to misread', async (_, format, version) => {
    const { deploy, member, status } = await filled(list(), one, crashing);
    await deploy(list(format, 2));
    await until(() => status().migrationFailure);
    expect(status().migrationFailure).toContain(`at version ${version}. If that is intended`);
    await member('a1').confirmState();
    await until(() => status().machineVersion === 2);
  });

  test('that misplaces values only in its own format fails the rehearsal', async () => {
    const { deploy, status } = await filled(list());
    await deploy(list(inVersion2(reversing), 2));
    await until(() => status().migrationFailure);
    expect(status().migrationFailure).toContain('at version 2. The cluster stays');
  });

  test('that sorts as the old code did switches by itself', async () => {
    const { deploy, status, reports } = await filled(list(sorting));
    await deploy(list(sorting, 2));
    await until(() => status().machineVersion === 2);
    expect(reports).toEqual(new Map());
  });
});

test.each([{}, crashing])(
  'a confirmation outlasts restarts with %j, but covers no other code',
  async (options) => {
    const { deploy, member, status } = await filled(list());
    await deploy(list(truncating), one, options);
    await member('a1').confirmState();
    for (let start = 0; start < 2; start += 1) {
      await deploy(list(truncating), one, options);
      expect(await member('a1').read()).toEqual([300, 100]);
      expect(status().unconfirmed).toBeUndefined();
    }
    await deploy(list(reversing));
    expect(status().unconfirmed).toBeDefined();
  },
);

test('a recovery with the faulty code leaves the state unconfirmed', async () => {
  const { deploy, status, expectNoSwitch } = await filled(list());
  await deploy(list(sorting, 2));
  await deploy(list(sorting, 2), one, fromLog);
  await expectNoSwitch();
  await deploy(list({}, 2), one, fromLog);
  await until(() => status().machineVersion === 2);
});

test('code that has always sorted recovers from a faulty deployment', async () => {
  const { deploy, status, compact, expectServing } = await filled(list(sorting));
  await compact();
  await deploy(list(truncating));
  await deploy(list(sorting), one, fromLog);
  await expectServing([100, 200, 300]);
  expect(status().unconfirmed).toBeUndefined();
});

test('a confirmation keeps the replay on which a faulty restore depends', async () => {
  const { deploy, member, compact, expectServing } = await filled(list(truncating));
  await deploy(list(truncating));
  await compact();
  await member('a1').confirmState();
  await deploy(list(truncating));
  await expectServing(items);
});

describe('kept snapshots', () => {
  const stateBytes = 100_000;
  const padded = (extra = 0): Format => ({ write: (all) => JSON.stringify(all).padEnd(stateBytes + extra) });
  const reserve = stateBytes / 4;

  test.each([2.5, 5])('give way on a disk of %d times the state', async (factor) => {
    const { deploy, status, compact, usedBytes, expectServing } = await filled(list(padded()), one, {
      reserve,
    });
    const free = () => factor * stateBytes - usedBytes();
    const measure = vi.spyOn(nodeDisk, 'free').mockImplementation(async () => free());
    for (const version of [2, 3, 4, 5]) {
      await deploy(list(padded(), version));
      await until(() => status().machineVersion === version);
      await compact();
      await until(() => free() > stateBytes + reserve);
    }
    measure.mockRestore();
    await deploy(list(padded(), 5));
    await expectServing(items);
    expect(status().unconfirmed).toBeUndefined();
  });

  test('of a rollback are released too', async () => {
    const { deploy, member, usedBytes, expectServing } = await filled(list(padded()));
    await deploy(list({ ...padded(), ...truncating }));
    await member('a1').execute(4);
    await deploy(list(padded()), one, { ...fromLog, ...crashing });
    await until(() =>
      member('a1')
        .confirmState()
        .then(() => usedBytes() < 1.1 * stateBytes),
    );
    await deploy(list(padded()));
    await expectServing([...items, 4]);
  });

  test("include the stop's, which stays if deleting it would not help", async () => {
    const { deploy, status, usedBytes } = await filled(list(padded()));
    vi.spyOn(nodeDisk, 'free').mockResolvedValue(1e9);
    await deploy(list(padded()), one, { reserve: 2e9 });
    await until(() => status().full);
    expect(usedBytes()).toBeGreaterThan(stateBytes);
  });

  test('that a doubt holds are named in the error, and a confirmation releases them', async () => {
    const { deploy, member, status, compact, usedBytes, expectServing } = await filled(list(padded()), one, {
      reserve,
    });
    await deploy(list(padded(1)));
    await compact();
    vi.spyOn(nodeDisk, 'free').mockImplementation(async () => 3 * stateBytes - usedBytes());
    const message = expect.stringMatching(
      /0\.1 MiB of snapshots \(.*state\.\d+\).*"synod member confirm a1"/,
    );
    await eventually(() =>
      expect(member('a1').execute(0)).rejects.toMatchObject({ code: 'no-room', message }),
    );
    expect(status().unconfirmed).toEqual(message);
    await member('a1').confirmState();
    expect(usedBytes()).toBeLessThan(1.1 * stateBytes);
    await eventually(() => member('a1').execute(4));
    await deploy(list(padded(1)));
    await expectServing([...items, 4]);
    expect(status().unconfirmed).toBeUndefined();
  });
});

describe('a recovery after the end of the recovery point', () => {
  const short = { snapshotEvery: 10_000 };

  test.each([{}, crashing])('says so, and leaves the state unconfirmed: %j', async (options) => {
    const { deploy, status, endRecoveryPoint, reports } = await filled(list());
    await deploy(list(truncating), one, { ...short, ...options });
    await endRecoveryPoint();
    await deploy(list(), one, fromLog);
    expect(reports.get('recovery-incomplete')).toMatch(/is gone.*member replace.*backup/);
    expect(reports.has('state-rebuilt')).toBe(false);
    expect(status().unconfirmed).toContain('can no longer rebuild');
  });

  test('claims no success without a doubt either', async () => {
    const { deploy, compact, reports } = await filled(list());
    await compact();
    await deploy(list(), one, fromLog);
    expect([...reports.keys()]).toEqual(['state-not-rebuilt']);
    await deploy(list(), one, { startFrom: 1 });
    expect(reports.has('recovery-incomplete')).toBe(true);
  });

  test('on one member is found by a comparison of states', async () => {
    const cluster = await filled(list(), three, { compareEvery: 5000 });
    const { deploy, stop, member, status, endRecoveryPoint, expectServing } = cluster;
    for (const id of three.toReversed()) {
      await stop(id);
      // A member that lags behind this one would install its snapshot, and so end its own recovery point.
      for (const other of three) if (other !== id) await eventually(() => member(other).read());
      await deploy(list(truncating), [id], id === 'a1' ? short : {});
      await expectServing([300, 100], [id]);
    }
    await endRecoveryPoint();
    await expectServing([300, 100]);
    await deploy(list(), three, fromLog);
    await until(() => status().quarantined?.includes('a1'));
    await expectServing(items, ['a2', 'a3']);
    await expect(member('a1').confirmState()).rejects.toThrow('quarantined');
  });

  test('on a member that lagged at the deployment starts from the snapshot of the old code', async () => {
    const { deploy, stop, member, status, reports, expectServing } = await filled(list(), three);
    await stop('a3');
    await member('a1').execute(4);
    await stop('a1', 'a2');
    const quorum = ['a1', 'a3'];
    await deploy(list(truncating), quorum);
    await expectServing([300, 100], quorum);
    expect(reports.has('recovery-point-ended')).toBe(true);
    await deploy(list(), quorum, fromLog);
    await expectServing([...items, 4], quorum);
    expect(status('a3').unconfirmed).toContain('can no longer rebuild');
  });
});
