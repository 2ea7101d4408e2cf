import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer, json, text } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import { type ReplicateOptions, type RestoreOptions, replicate, restoreBackup } from '@synod/services';
import { freeAddress, temporaryDir } from '@synod/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type Code, deployedCluster, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

type Chunks = AsyncIterable<Uint8Array>;

const one = ['a1'];
const three = ['a1', 'a2', 'a3'];

/** Warnings about the network and the disk depend on timing. */
const aboutState = /^(?:state|digest|key-order|different|unstable|snapshot-not|no-snapshot|migration)/;

/** A cluster that has executed the commands, and records what its members log. */
async function filled(code: Code, commands: number[], options: Partial<ReplicateOptions> = {}, ids = one) {
  const lines: { level: string; event: string; detail: unknown }[] = [];
  const log: ReplicateOptions['log'] = ({ level, event, fields }) =>
    void lines.push({ level, event, detail: fields['detail'] });
  const tick = ids === one ? 3 : 20;
  const cluster = await deployedCluster(code, { check: false, log, tick, ...options }, ids);
  await Promise.all(commands.map((command) => cluster.member('a1').execute(command)));
  const status = (id = 'a1') => cluster.member(id).status();
  return {
    ...cluster,
    status,
    logged: (name: string) => lines.filter(({ event }) => event === name),
    alarms: () =>
      lines
        .filter(({ level, event }) => level !== 'info' && aboutState.test(event))
        .map(({ event }) => event),
    compact: async (id = 'a1'): Promise<void> => {
      await cluster.member(id).read();
      const { slot } = status(id);
      cluster.member(id).takeSnapshot();
      await until(() => status(id).snapshot >= slot);
    },
  };
}

async function restored(code: Code, file: string, options: Partial<RestoreOptions> = {}) {
  const target = { id: 'b1', data: temporaryDir() };
  const address = await freeAddress();
  const { isUnconfirmed } = await restoreBackup(code, file, { ...target, address, ...options });
  const member = await replicate(code, { ...target, members: { b1: address }, tick: 3, log() {} });
  onTestFinished(() => member.stop());
  const served = await eventually(() => member.read());
  expect(member.status().unconfirmed !== undefined).toBe(isUnconfirmed === true);
  return { served, isUnconfirmed };
}

/** A command adds a job, and its negation finishes it. `restore` leaves out the finished ones. */
function jobQueue({ hasDigest = false, machineVersion = 1 } = {}): Code {
  type Job = { readonly id: number; isDone: boolean };
  const read = async (chunks: Chunks) =>
    ((await json(chunks)) as { jobs: Job[] }).jobs.filter(({ isDone }) => !isDone);
  return () => {
    let jobs: Job[] = [];
    return {
      machineVersion,
      apply(id) {
        if (id > 0) jobs.push({ id, isDone: false });
        for (const job of jobs) job.isDone ||= job.id === -id;
      },
      query: () => jobs.filter(({ isDone }) => !isDone).length,
      snapshot: () => [JSON.stringify({ jobs })],
      async restore(chunks) {
        jobs = await read(chunks);
      },
      ...(hasDigest && { digestSnapshot: async (chunks: Chunks) => JSON.stringify(await read(chunks)) }),
    };
  };
}

describe('a field that restore and digestSnapshot read alike', () => {
  /** `snapshot` writes the field `rows`. */
  function table(field: string, machineVersion = 1): Code {
    const read = async (chunks: Chunks): Promise<Map<number, string>> =>
      deserialize(await buffer(chunks))[field] ?? new Map();
    return () => {
      let rows = new Map<number, string>();
      return {
        machineVersion,
        apply: (key) => void rows.set(key, `value ${key}`),
        query: () => rows.size,
        snapshot: () => [serialize({ rows })],
        async restore(chunks) {
          rows = await read(chunks);
        },
        digestSnapshot: async (chunks) => JSON.stringify([...(await read(chunks))]),
      };
    };
  }
  const keys = Array.from({ length: 300 }, (_, key) => key);

  describe.each([
    ['misread', 'Rows', true],
    ['read correctly', 'rows', false],
  ])('and that is %s', (_, field, isLost) => {
    test.each<[string, Partial<ReplicateOptions>, Partial<ReplicateOptions>]>([
      ['a crash', { snapshotOnStop: false }, {}],
      ['a graceful stop', {}, {}],
      ['a graceful stop, from the snapshot', {}, { startFrom: 'snapshot' }],
      ['a graceful stop, from the log', {}, { startFrom: 'log' }],
    ])('is judged alike after %s', async (_, before, after) => {
      const { compact, deploy, expectServing, status, backUp, alarms } = await filled(
        table(field),
        keys,
        before,
      );
      await compact();
      await deploy(table(field), one, after);
      await expectServing(isLost ? 0 : 300);
      expect(status().unconfirmed !== undefined).toBe(isLost);
      expect((await backUp()).isUnconfirmed === true).toBe(isLost);
      const warnings = alarms().filter((event) => !event.endsWith('rebuilt'));
      expect(warnings).toEqual(isLost ? ['state-unconfirmed'] : []);
    });

    test('is judged alike by restoreBackup', async () => {
      const { file } = await (await filled(table(field), keys)).backUp();
      const expected = isLost ? { served: 0, isUnconfirmed: true } : { served: 300 };
      expect(await restored(table(field), file)).toEqual(expected);
    });
  });

  test('is recovered with corrected code', async () => {
    const { compact, deploy, expectServing, status } = await filled(table('Rows'), keys);
    await compact();
    await deploy(table('Rows'));
    await expectServing(0);
    expect(status().unconfirmed).toBeDefined();
    await deploy(table('rows'), one, { startFrom: 'log' });
    await expectServing(300);
    expect(status().unconfirmed).toBeUndefined();
  });

  test.each([
    ['Rows', 0, true],
    ['rows', 300, false],
  ])(
    'undoes a faulty version unasked only if it is read correctly: %s',
    async (field, rows, isUnconfirmed) => {
      const { compact, deploy, expectServing, status } = await filled(table('rows'), keys, {
        snapshotOnStop: false,
      });
      await compact();
      await deploy(() => {
        const machine = table('rows', 2)();
        return {
          ...machine,
          async restore(chunks) {
            await machine.restore(chunks);
            machine.apply(-1, undefined as never);
          },
        };
      });
      await expectServing(301);
      await deploy(table(field));
      await expectServing(rows);
      expect(status().unconfirmed !== undefined).toBe(isUnconfirmed);
    },
  );

  test('raises no alarm if only finished jobs are dropped, and others remain', async () => {
    const code = jobQueue({ hasDigest: true });
    const { compact, deploy, expectServing, alarms } = await filled(code, [1, 2, -1], { check: true });
    await compact();
    await deploy(code);
    await expectServing(1);
    expect(alarms()).toEqual([]);
  });

  test.each([1, 2])(
    'lets a drained queue start with version %i, and be confirmed',
    async (machineVersion) => {
      const cluster = await filled(jobQueue({ hasDigest: true }), [1, -1]);
      await cluster.compact();
      await cluster.deploy(jobQueue({ hasDigest: true, machineVersion }));
      await cluster.expectServing(0);
      await cluster.member('a1').confirmState();
      await until(() => cluster.status().machineVersion === machineVersion);
      expect(cluster.status().unconfirmed).toBeUndefined();
    },
  );
});

describe('the backup of a drained queue', () => {
  test('is refused with a remedy, which works', async () => {
    const { file } = await (await filled(jobQueue(), [1, -1])).backUp();
    await expect(restored(jobQueue(), file)).rejects.toMatchObject({
      code: 'snapshot-misread',
      message: expect.stringContaining('startFrom: "snapshot"'),
    });
    const result = await restored(jobQueue(), file, { startFrom: 'snapshot' });
    expect(result).toEqual({ served: 0, isUnconfirmed: true });
  });

  test('needs that option, which leaves a faithful restore confirmed', async () => {
    const { file } = await (await filled(jobQueue(), [1, 2])).backUp();
    expect(await restored(jobQueue(), file, { startFrom: 'snapshot' })).toEqual({ served: 2 });
  });

  test.each(['log', 0, null])('has no log for startFrom: %s', async (startFrom) => {
    const data = join(temporaryDir(), 'b1');
    const options = { id: 'b1', data, address: '', startFrom: startFrom as never };
    await expect(restoreBackup(jobQueue(), 'unread', options)).rejects.toMatchObject({ code: 'bad-option' });
    expect(existsSync(data)).toBe(false);
  });
});

describe('digestSnapshot', () => {
  const count = async (chunks: Chunks) => String(Number.parseInt(await text(chunks), 10));

  let snapshots = 0;

  /** No two of its snapshots have the same bytes. */
  function counter(digestSnapshot: (chunks: Chunks, version?: number) => unknown): Code {
    return () => {
      let sum = 0;
      return {
        apply: (number) => (sum += number),
        query: () => sum,
        snapshot: () => [`${sum} in snapshot ${(snapshots += 1)}`],
        async restore(chunks) {
          sum = Number(await count(chunks));
        },
        digestSnapshot: digestSnapshot as never,
      };
    };
  }
  function throwing(): never {
    throw new ReferenceError('createHash is not defined');
  }
  const cause = 'threw ReferenceError: createHash is not defined';
  const failure = (detail: string) => ({
    level: 'error',
    event: 'digest-failed',
    detail: expect.stringContaining(`"digestSnapshot" ${detail}`),
  });

  test.each<[string, (chunks: Chunks) => unknown]>([
    [cause, throwing],
    ["threw { code: 'locked' }", () => Promise.reject({ code: 'locked' })],
    ['returned ArrayBuffer', async (chunks) => crypto.subtle.digest('SHA-256', await buffer(chunks))],
    ['returned Undefined', async (chunks) => void (await text(chunks))],
    ['left data unread', () => 'live state'],
  ])('is reported once by the determinism check if it %s', async (detail, digest) => {
    const { member, logged, alarms } = await filled(counter(digest), [5], { check: true });
    await until(() => alarms().length > 0);
    await member('a1').stop();
    expect(logged('digest-failed')).toEqual([failure(detail)]);
    expect(alarms()).toEqual(['digest-failed']);
  });

  test('is reported by a start, before the state is unconfirmed', async () => {
    const { compact, deploy, logged, alarms } = await filled(counter(count), [5]);
    await compact();
    await deploy(counter(throwing));
    expect(logged('digest-failed')).toEqual([failure(cause)]);
    expect(alarms()).toEqual(['digest-failed', 'state-unconfirmed']);
  });

  test('is reported by the trial at a stop', async () => {
    const { stop, logged } = await filled(counter(throwing), [5]);
    await stop('a1');
    expect(logged('digest-failed')).toEqual([failure(cause)]);
  });

  test('is reported by each member that compares its state', async () => {
    const { backUp, logged } = await filled(counter(throwing), [5], {}, three);
    await expect(backUp()).rejects.toMatchObject({ code: 'no-backup' });
    await until(() => logged('digest-failed').length >= 3);
    expect(logged('digest-failed')).toEqual(three.map(() => failure(cause)));
  });

  test('is reported by restoreBackup', async () => {
    const { file } = await (await filled(counter(count), [5])).backUp();
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    expect(await restored(counter(throwing), file)).toEqual({ served: 5, isUnconfirmed: true });
    const options = { type: 'SynodWarning', code: 'digest-failed' };
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(cause), options);
  });

  test('is named by a rehearsal that it fails', async () => {
    const { deploy, logged } = await filled(counter(count), [5]);
    const code = counter((chunks, version) => (version === 2 ? throwing() : count(chunks)));
    await deploy(() => ({ ...code(), machineVersion: 2 }));
    await until(() => logged('migration-failed').length > 0);
    expect(logged('migration-failed')[0]?.detail).toContain(cause);
  });

  test.each<[string, (chunks: Chunks) => unknown]>([
    ['a string', count],
    ['bytes', async (chunks) => Buffer.from(await count(chunks))],
    [
      'a string, except for the initial state',
      async (chunks) => (await count(chunks)).replace(/^0$/, throwing),
    ],
  ])('raises no alarm if it returns %s', async (_, digest) => {
    const { compact, deploy, expectServing, alarms } = await filled(counter(digest), [5], { check: true });
    await compact();
    await deploy(counter(digest));
    await expectServing(5);
    expect(alarms()).toEqual([]);
  });
});

describe('a queue in a JSON object', async () => {
  const page = readFileSync(new URL('../../../../docs/store/state-machine.md', import.meta.url), 'utf8');
  const example = /```js\n([^`]*export async function digestBytes.*?)```/su.exec(page)?.[1] ?? '';
  const { digestBytes } = await import(`data:text/javascript,${encodeURIComponent(example)}`);

  function queue({ isSorted = false, isStrict = false }): Code {
    return () => {
      let waiting: Record<string, number> = {};
      return {
        apply: (id) => void (waiting[`job${id}`] = id),
        query: () => Object.values(waiting),
        snapshot: () => [JSON.stringify(waiting)],
        async restore(chunks) {
          const entries = Object.entries((await json(chunks)) as typeof waiting);
          waiting = Object.fromEntries(isSorted ? entries.toSorted(([, a], [, b]) => a - b) : entries);
        },
        ...(isStrict && { digestSnapshot: digestBytes }),
      };
    };
  }

  /** Lets a3 restore a snapshot, and compares the states twice. */
  async function compared(code: Code) {
    const cluster = await filled(code, [2, 1], { snapshotOnStop: false }, three);
    await cluster.compact('a3');
    await cluster.deploy(code, ['a3']);
    await cluster.member('a3').read();
    for (let round = 0; round < 2; round += 1) await eventually(cluster.backUp);
    return cluster;
  }

  test('stays equal in another order, which each member logs once', async () => {
    const { logged, alarms, expectServing, status } = await compared(queue({ isSorted: true }));
    await until(() => alarms().length >= 3);
    await expectServing([1, 2], ['a3']);
    expect(alarms()).toEqual(three.map(() => 'key-order-differs'));
    expect(logged('key-order-differs').map(({ level }) => level)).toEqual(['info', 'warn', 'warn', 'warn']);
    expect(status('a3').unconfirmed).toBeUndefined();
  });

  test('is unconfirmed and quarantined for that with a digest of the bytes', async () => {
    const { logged, status } = await compared(queue({ isSorted: true, isStrict: true }));
    await until(() => status().quarantined?.join() === 'a3');
    expect(status('a3').unconfirmed).toBeDefined();
    expect(logged('key-order-differs')).toEqual([]);
  });

  test.each([false, true])('logs nothing in the same order; with that digest: %s', async (isStrict) => {
    const { logged, alarms } = await compared(queue({ isStrict }));
    expect([...alarms(), ...logged('key-order-differs')]).toEqual([]);
  });

  test('leaves the order to its own digest', async () => {
    const digestSnapshot = async (chunks: Chunks) =>
      Object.keys((await json(chunks)) as object)
        .toSorted()
        .join();
    const { logged, alarms } = await compared(() => ({ ...queue({ isSorted: true })(), digestSnapshot }));
    expect([...alarms(), ...logged('key-order-differs')]).toEqual([]);
  });
});
