import { existsSync, readdirSync, rmSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import { forceNewCluster, inspectLogs } from '@synod/log/internal';
import { type ReplicateOptions, replicate } from '@synod/services';
import { freeAddress, temporaryDir } from '@synod/testing';
import { describe, expect, test } from 'vitest';
import { account, type Code, deployedCluster, until } from './deployed-cluster.js';
import { eventually } from './etcd/served-members.js';

interface Shop {
  orders: number[];
  total: number;
}

interface Variant {
  readonly write?: (state: Shop) => unknown;
  readonly read?: (stored: Partial<Shop> & { items?: number[]; sum?: number }) => Partial<Shop>;
  readonly result?: (state: Shop) => unknown;
  readonly factor?: number;
  readonly machineVersion?: number;
  readonly migrate?: (state: Shop, version: number) => unknown;
}

/** By default its results say nothing about its state, so that no check of results can help. */
function shop({ write, read, result, factor = 1, machineVersion, migrate }: Variant = {}): Code {
  return () => {
    let state: Shop = { orders: [], total: 0 };
    return {
      ...(machineVersion !== undefined && {
        machineVersion,
        migrate: (version: number) => void migrate?.(state, version),
      }),
      apply(amount) {
        if (amount !== 0) state.orders.push(amount);
        state.total += factor * amount;
        return result?.(state) ?? 'saved';
      },
      query: () => `${state.orders.join('+')}=${state.total}`,
      snapshot: () => [JSON.stringify(write?.(state) ?? state)],
      async restore(chunks) {
        const stored = JSON.parse(await text(chunks));
        state = { ...(read?.(stored) ?? stored) };
        state.orders ??= [];
        state.total ??= 0;
      },
    };
  };
}

const renamed: Variant = {
  write: ({ orders, total }) => ({ items: orders, sum: total }),
  read: ({ items = [], sum = 0 }) => ({ orders: items, total: sum }),
};
const converted: Variant = {
  ...renamed,
  read: ({ orders = [], total = 0, items = orders, sum = total }) => ({ orders: items, total: sum }),
};
const halfRenamed: Variant = {
  write: ({ orders, total }) => ({ items: orders, total }),
  read: ({ items = [], total = 0 }) => ({ orders: items, total }),
};
const forgetful: Variant = { read: ({ total = 0 }) => ({ orders: [], total }) };
const truncating: Variant = { read: (stored) => ({ ...stored, orders: stored.orders?.slice(1) ?? [] }) };
const lossy: Variant = { write: ({ total }) => ({ total }) };
const counting: Variant = { result: ({ orders }) => orders.length };

const [one, three] = [['a1'], ['a1', 'a2', 'a3']];
const fromLog = { startFrom: 'log' } as const;
const crashing = { snapshotOnStop: false };

async function production(code: Code, ids = one, options: Partial<ReplicateOptions> = {}) {
  const alarms = new Set<string>();
  const log: ReplicateOptions['log'] = ({ level, event }) =>
    void ((level === 'error' || event.startsWith('state-')) && alarms.add(event));
  const cluster = await deployedCluster(code, { check: false, log, ...options }, ids);
  const { member, expectServing, dir } = cluster;
  const compact = async (): Promise<void> => {
    for (const id of ids) {
      const { snapshot } = member(id).status();
      member(id).takeSnapshot();
      await until(() => member(id).status().snapshot > snapshot);
    }
  };
  /** Acknowledges two orders, and optionally takes an ordinary snapshot. */
  const fill = async (isCompacted = false): Promise<void> => {
    for (const amount of [20, 30]) await member('a1').execute(amount);
    await expectServing('20+30=50');
    if (isCompacted) await compact();
  };
  return { ...cluster, alarms, fill, compact, recovery: join(dir, 'a1', 'recovery') };
}

describe.each([
  { ids: one, isCompacted: false },
  { ids: one, isCompacted: true },
  { ids: three, isCompacted: false },
  { ids: three, isCompacted: true },
])('$ids.length members, ordinary snapshot: $isCompacted', ({ ids, isCompacted }) => {
  test('a misread snapshot stops the member, and the old code brings everything back', async () => {
    const { member, deploy, fill, expectServing } = await production(shop(), ids);
    await fill(isCompacted);
    const declared = [renamed, halfRenamed].map((fault) => ({ ...fault, machineVersion: 2 }));
    for (const fault of [renamed, ...declared, ...(isCompacted ? [] : [halfRenamed, forgetful])]) {
      await deploy(shop(fault));
      for (const id of ids)
        await expect(member(id).stopped).rejects.toMatchObject({ code: 'snapshot-misread' });
      expect(() => member('a1').readStale()).toThrow('start the previous code');
    }
    await deploy(shop());
    await expectServing('20+30=50');
  });

  test.each(Object.entries({ truncating, lossy, ...(isCompacted && { halfRenamed, forgetful }) }))(
    'the old code brings everything back after restarts of %s code',
    async (_, fault) => {
      const { member, deploy, fill, expectServing, alarms } = await production(shop(counting), ids);
      await fill(isCompacted);
      for (const options of [{}, {}, crashing]) {
        await deploy(shop({ ...fault, ...counting }), ids, options);
        expect(alarms).toContain('state-unconfirmed');
        await member('a1').execute(1);
      }
      for (const options of [fault === lossy ? {} : fromLog, {}]) {
        await deploy(shop(counting), ids, options);
        await expectServing('20+30+1+1+1=53');
      }
    },
  );

  test('a correct change of format deploys, and so does code that drops the old format later', async () => {
    const { member, deploy, fill, expectServing, alarms } = await production(shop(), ids);
    await fill(isCompacted);
    await deploy(shop(converted));
    await member('a1').execute(1);
    await expectServing('20+30+1=51');
    await deploy(shop(renamed));
    await expectServing('20+30+1=51');
    expect([...alarms]).toEqual(['state-unconfirmed']);
  });
});

test.each([[one], [three]])('restarts of %j lose nothing that a snapshot leaves out', async (ids) => {
  const code = shop({ write: () => new Map() });
  const { member, deploy, stop, stopAtOnce, fill, expectServing, recovery } = await production(code, ids);
  await fill();
  for (let start = 0; start < 3; start += 1) {
    // This member then lags, and must get the log.
    await stop(...ids.slice(2));
    await member('a1').execute(1);
    await stopAtOnce(...ids);
    await deploy(code);
    expect(member('a1').readStale()).toContain('20+30+1');
    await expectServing(`20+30${'+1'.repeat(start + 1)}=${51 + start}`);
  }
  expect(readdirSync(recovery)).toHaveLength(2);
  await deploy(shop(), ids, fromLog);
  await expectServing('20+30+1+1+1=53');
});

test('startFrom "log" recovers what cannot be told from a change of rules', async () => {
  const { deploy, fill, expectServing, alarms } = await production(
    shop({ write: (state) => ({ ...state, total: 0 }) }),
  );
  await fill();
  await deploy(shop());
  await expectServing('20+30=0');
  expect([...alarms]).toEqual(['state-unconfirmed']);
  for (const options of [fromLog, {}]) {
    await deploy(shop(), one, options);
    await expectServing('20+30=50');
  }
});

test('startFrom "snapshot" accepts a restore that drops the data on purpose', async () => {
  const { deploy, fill, expectServing } = await production(shop());
  await fill();
  for (const options of [{ startFrom: 'snapshot' } as const, {}]) {
    await deploy(shop(renamed), one, options);
    await expectServing('=0');
  }
  await expect(deploy(shop(), one, { startFrom: 'logs' as never })).rejects.toMatchObject({
    code: 'bad-option',
  });
});

test.each(Object.entries({ renamed, lossy }))(
  '%s code that took the first snapshot can be rolled back',
  async (_, fault) => {
    const { deploy, fill, expectServing } = await production(shop(), one, crashing);
    await fill();
    for (const [variant, options] of [[fault], [fault], [{}, fromLog], [{}]] as const) {
      await deploy(shop(variant), one, { snapshotOnStop: true, ...options });
      await expectServing('20+30=50');
    }
  },
);

test('new rules with equal results leave earlier commands alone, also on a lagging member and after a rollback', async () => {
  const { member, deploy, stop, fill, expectServing } = await production(shop(), three);
  await fill();
  await stop('a3');
  await member('a1').execute(1);
  await expectServing('20+30+1=51', ['a1', 'a2']);
  await deploy(shop({ factor: 10 }));
  await member('a1').execute(2);
  for (const code of [shop({ factor: 10 }), shop()]) {
    await expectServing('20+30+1+2=71');
    await deploy(code);
  }
  await expectServing('20+30+1+2=71');
});

test.each(Object.entries({ forgetful, throwing: { read: () => JSON.parse('') } }))(
  'a restore that was always %s loses nothing, and is reported',
  async (_, fault) => {
    const { deploy, fill, expectServing, alarms } = await production(shop(fault));
    await fill();
    for (const code of [shop(fault), shop(fault), shop()]) {
      await deploy(code);
      await expectServing('20+30=50');
    }
    expect([...alarms]).toEqual(['state-unconfirmed']);
  },
);

test.each<[string, Variant, string]>([
  ['a purge', truncating, '30=50'],
  ['a repair', { read: (stored) => ({ ...stored, total: 51 }) }, '20+30=51'],
])('%s in restore applies on every member, and outlasts its code', async (_, variant, expected) => {
  const { member, deploy, fill, expectServing } = await production(shop(), three);
  await fill();
  member('a1').takeSnapshot();
  await until(() => member('a1').status().snapshot > 0);
  for (const code of [shop(variant), shop()]) {
    await deploy(code);
    await member('a1').execute(0);
    await expectServing(expected);
  }
});

test('a new counter starts at the deployment, however much of the log a member has', async () => {
  const { member, deploy, stopAtOnce, expectServing } = await production(
    shop({ factor: 0, write: ({ orders }) => ({ orders }) }),
    three,
  );
  await member('a1').execute(20);
  member('a1').takeSnapshot();
  await until(() => member('a1').status().snapshot > 0);
  await member('a1').execute(30);
  // The followers must learn of this command while they stop.
  await stopAtOnce(...three);
  await deploy(shop());
  await expectServing('20+30=0');
});

test.each(['at once', 'after its snapshot'])(
  'a recovery leaves earlier deployments alone, and can itself be undone %s',
  async (when) => {
    const { member, deploy, fill, expectServing, recovery } = await production(shop());
    const current = shop({ factor: 10 });
    await fill();
    await deploy(current);
    await member('a1').execute(1);
    for (let start = 0; start < 5; start += 1) {
      await deploy(shop({ ...truncating, factor: 10 }));
      await member('a1').execute(0);
    }
    await deploy(current, one, fromLog);
    await member('a1').execute(0);
    await expectServing('20+30+1=60');
    const startFrom = member('a1').status().index + 1000;
    const { snapshot } = member('a1').status();
    await deploy(current, one, { startFrom: 0 });
    await expectServing('20+30+1=510');
    if (when !== 'at once') await until(() => member('a1').status().snapshot > snapshot);
    await deploy(current, one, { startFrom });
    await expectServing('20+30+1=60');
    await deploy(current);
    await expectServing('20+30+1=60');
    expect(readdirSync(recovery).length).toBeLessThanOrEqual(7);
  },
);

test('the last instance from the factory is the live one, after a switch too', async () => {
  let last = shop()();
  const { member, deploy, fill } = await production(shop());
  await fill();
  await deploy(() => (last = shop({ machineVersion: 2 })()));
  await until(() => member('a1').status().machineVersion === 2);
  await member('a1').execute(1);
  expect(last.query()).toBe('20+30+1=51');
});

/** Its total lives outside the factory, and `restore` derives it. */
function sharedTotal(total = 0): Code {
  return () => {
    let orders: number[] = [];
    return {
      apply: (amount) => [orders.push(amount), (total += amount)],
      query: () => total,
      snapshot: () => [JSON.stringify(orders)],
      async restore(chunks) {
        orders = JSON.parse(await text(chunks));
        total = orders.reduce((a, b) => a + b, 0);
      },
    };
  };
}

test('a replay does not add to a variable that restore has set', async () => {
  const { member, deploy, expectServing } = await production(sharedTotal());
  await member('a1').execute(20);
  await deploy(sharedTotal());
  await expectServing(20);
});

test('a member that was rolled back does not pass its incomplete snapshot on', async () => {
  const { member, deploy, stop, fill, expectServing } = await production(shop(), three);
  await fill();
  await deploy(shop({ write: (state) => ({ ...state, orders: [] }) }), ['a1']);
  await stop('a3');
  await member('a1').execute(1);
  await stop('a1', 'a2');
  await deploy(shop(), ['a1', 'a3']);
  await expectServing('20+30+1=51', ['a3']);
  await deploy(shop(), three, fromLog);
  await expectServing('20+30+1=51');
});

test('a restore that adds to shared state runs once', async () => {
  const code =
    (orders: number[] = []): Code =>
    () => ({
      apply: (amount) => orders.push(amount),
      query: () => orders,
      snapshot: () => [JSON.stringify(orders)],
      restore: async (chunks) => void orders.push(...JSON.parse(await text(chunks))),
    });
  const { member, deploy, expectServing } = await production(code());
  await member('a1').execute(20);
  await deploy(code());
  await expectServing([20]);
});

/** Its state is whatever its snapshot holds. It converts dollars only if it `converts`. */
function till(unit: 'dollars' | 'cents', converts = false): Code {
  return () => {
    let state: { dollars?: number; cents?: number } = { [unit]: 0 };
    return {
      apply: (amount) => (state[unit] = (state[unit] ?? 0) + amount),
      query: () => state[unit],
      snapshot: () => [JSON.stringify(state)],
      async restore(chunks) {
        state = JSON.parse(await text(chunks));
        if (converts) state = { cents: state.cents ?? 100 * (state.dollars ?? 0) };
      },
    };
  };
}

test.each([false, true])('a conversion in restore outlasts its code; compacted: %s', async (isCompacted) => {
  const { member, deploy, compact, expectServing } = await production(till('dollars'));
  await member('a1').execute(50);
  if (isCompacted) await compact();
  await deploy(till('cents', true));
  expect(await member('a1').execute(1)).toBe(5001);
  await compact();
  await deploy(till('cents'));
  await expectServing(5001);
});

test('a conversion that also drops values is not skipped', async () => {
  const { deploy, fill, expectServing } = await production(shop());
  await fill();
  await deploy(shop({ ...renamed, read: ({ total = 0 }) => ({ total: 100 * total }) }));
  await expectServing('=5000');
});

test('a rename that drops a field outlasts its code', async () => {
  const { member, deploy, fill, compact, expectServing } = await production(shop());
  await fill(true);
  await deploy(shop({ write: ({ total }) => ({ cents: total }) }));
  await member('a1').execute(0);
  await compact();
  const readOnly: Code = () => ({ ...till('cents')(), apply: () => 'saved' });
  await deploy(readOnly);
  await expectServing(50);
});

test('an earlier crash does not put acknowledged commands under new rules', async () => {
  const { deploy, fill, expectServing } = await production(shop(), one, crashing);
  await fill();
  for (const code of [shop(), shop({ ...converted, factor: 10 })]) {
    await deploy(code, one, { snapshotOnStop: true });
    await expectServing('20+30=50');
  }
});

test('a state that outlasts the process is not applied twice', async () => {
  let table: Record<number, number> = {};
  const code: Code = () => ({
    apply: (amount) => void (table[Object.keys(table).length] = amount),
    query: () => Object.values(table),
    snapshot: () => [JSON.stringify(table)],
    restore: async (chunks) => void (table = JSON.parse(await text(chunks))),
  });
  const { member, deploy, expectServing } = await production(code);
  await member('a1').execute(20);
  await deploy(code);
  await expectServing([20]);
  await deploy(code, one, fromLog);
  await expect(member('a1').stopped).rejects.toThrow('Move away the files');
  table = {};
  await deploy(code, one, fromLog);
  await expectServing([20]);
});

test('a declared version holds the recovery point', async () => {
  const { member, deploy, fill, compact, expectServing } = await production(shop());
  await fill();
  await deploy(shop({ machineVersion: 2, migrate: ({ orders }) => orders.pop() }));
  await until(() => member('a1').status().machineVersion === 2 && member('a1').status().snapshot > 0);
  await member('a1').execute(1);
  await compact();
  await deploy(shop({ machineVersion: 2 }), one, fromLog);
  await expectServing('20+30+1=51');
});

test('an empty state in an older format is not a misread', async () => {
  const { member, deploy, compact, expectServing } = await production(
    shop({ write: (state) => ({ version: 1, ...state }) }),
  );
  await member('a1').execute(0);
  await compact();
  await deploy(shop(converted));
  await expectServing('=0');
});

const serialized: Code = () => {
  let orders = new Map<number, number[]>();
  return {
    apply: (amount) => orders.set(amount, [amount].map(Math.abs)).size,
    query: () => `${[...orders.keys()].join('+')}=50`,
    snapshot: () => [serialize(orders)],
    async restore(chunks) {
      orders = deserialize(await buffer(chunks));
    },
  };
};
const reordering = shop({ read: ({ orders = [], total = 0 }) => ({ total, orders }) });

test.each(Object.entries({ serialized, reordering }))('%s snapshots raise no alarm', async (_, code) => {
  const { member, deploy, fill, expectServing, alarms } = await production(code);
  await fill(true);
  for (let start = 0; start < 2; start += 1) {
    await deploy(code);
    await expectServing('20+30=50');
    if (code === reordering) await member('a1').execute(0);
  }
  expect([...alarms]).toEqual([]);
});

test('a state outside the factory is not applied twice', async () => {
  const { deploy, fill, expectServing } = await production(shop());
  await fill();
  const shared = shop(converted)();
  await deploy(() => shared);
  await expectServing('20+30=50');
});

test('a factory that works only once can change its rules', async () => {
  const { deploy, fill, expectServing } = await production(shop());
  await fill();
  const unused = [shop({ factor: 10 })()];
  await deploy(() => unused.pop() ?? JSON.parse(''));
  await expectServing('20+30=50');
});

test('a member that misreads the snapshot of a peer stops', async () => {
  const { member, deploy, stop, expectServing } = await production(shop(), three, crashing);
  await stop('a3');
  await member('a1').execute(20);
  await expectServing('20=20', ['a1', 'a2']);
  for (const id of ['a1', 'a2']) {
    member(id).takeSnapshot();
    await until(() => member(id).status().snapshot > 0);
  }
  await deploy(shop(), ['a1', 'a2']);
  await deploy(shop(renamed), ['a3']);
  await expect(member('a3').stopped).rejects.toMatchObject({ code: 'snapshot-misread' });
  await deploy(shop(), ['a3']);
  await expectServing('20=20');
});

test('the recovery point outlasts the snapshots of a version switch and a membership change', async () => {
  const { member, deploy, fill, expectServing, dir } = await production(shop(), three);
  await fill(true);
  await deploy(shop({ machineVersion: 2, migrate: ({ orders }) => orders.pop() }));
  for (const id of three) await until(() => member(id).status().machineVersion === 2);
  await eventually(() =>
    member(member('a1').status().leader ?? '').changeMembers({ type: 'remove', id: 'a3' }),
  );
  const rest = ['a1', 'a2'];
  await member('a1').execute(1);
  await expectServing('20+1=51', rest);
  await expect(member('a3').stopped).rejects.toMatchObject({ code: 'removed' });
  for (const id of rest)
    await until(() => !readdirSync(join(dir, id)).some((name) => name.startsWith('snapshot')));
  for (const options of [fromLog, {}]) {
    await deploy(shop({ machineVersion: 2 }), rest, options);
    await expectServing('20+30+1=51', rest);
  }
});

test('a replay crosses the gap of a forced new cluster', async () => {
  const { member, deploy, stop, fill, expectServing, dir, alarms } = await production(shop(lossy));
  await fill();
  const address = member('a1').status().addresses['a1'] ?? '';
  await stop('a1');
  await forceNewCluster({ folder: join(dir, 'a1'), node: 'a1', cluster: 'log', address });
  for (const expected of ['20+30+1=51', '20+30+1+1=52']) {
    await deploy(shop(lossy));
    await member('a1').execute(1);
    await expectServing(expected);
  }
  expect([...alarms]).toEqual([]);
});

test('restarts do not postpone compaction, which ends even a held recovery point', async () => {
  const { member, deploy, recovery, expectServing } = await production(account(), one, {
    snapshotEvery: 2000,
  });
  await member('a1').execute(1);
  let balance = 1;
  do {
    await deploy(account({ padding: '.0' }));
    for (let i = 0; i < 3; i += 1, balance += 1) await member('a1').execute(1);
    await member('a1').stop();
    expect(balance).toBeLessThan(100);
    // Once the recovery point has moved, it is gone or starts at a snapshot.
  } while (existsSync(recovery) && readdirSync(recovery).length < 3);
  await deploy(account());
  await expectServing(balance);
});

test('starts that each compact the log do not let the journal grow', async () => {
  const options = { snapshotEvery: 4000, startFrom: 'snapshot' } as const;
  const { member, deploy, recovery } = await production(account(), one, options);
  for (let start = 0; start < 12; start += 1) {
    await member('a1').execute('0'.repeat(1000) as never);
    await deploy(account());
    expect(statSync(join(recovery, 'journal'), { throwIfNoEntry: false })?.size ?? 0).toBeLessThan(10_000);
  }
});

test('the end of one deployment’s term leaves the next deployment recoverable', async () => {
  const ignoringText =
    (variant: Variant): Code =>
    () => {
      const machine = shop(variant)();
      return { ...machine, apply: (amount: unknown, context) => machine.apply(Number(amount), context) };
    };
  const { member, deploy, fill, compact, expectServing } = await production(shop(), one, {
    snapshotEvery: 300_000,
  });
  await fill();
  for (const variant of [
    { machineVersion: 2 },
    { machineVersion: 3, migrate: ({ orders }: Shop, version: number) => version === 3 && orders.pop() },
  ]) {
    await deploy(ignoringText(variant));
    await until(() => member('a1').status().machineVersion === variant.machineVersion);
    await member('a1').execute('0'.repeat(350_000) as never);
    await member('a1').execute(0);
    await compact();
  }
  await expectServing('20=50');
  await deploy(ignoringText({ machineVersion: 3 }), one, fromLog);
  await expectServing('20+30=50');
});

test('a corrupt recovery point can be deleted', async () => {
  const { member, deploy, stop, fill, expectServing, recovery } = await production(shop());
  await fill();
  await stop('a1');
  truncateSync(join(recovery, 'journal'), 200);
  expect((await inspectLogs(join(recovery, '..'))).damage).toHaveLength(1);
  await deploy(shop());
  await expect(member('a1').stopped).rejects.toThrow(`Delete ${recovery}`);
  rmSync(recovery, { recursive: true });
  await deploy(shop());
  await expectServing('20+30=50');
});

test.each([false, true])(
  'restore and apply may use what is created after replicate; compacted: %s',
  async (isCompacted) => {
    const options = {
      id: 'a1',
      members: { a1: await freeAddress() },
      data: temporaryDir(),
      check: false,
      tick: 10,
    };
    for (const expected of [1, 2, 3]) {
      const counter: Code = () => {
        let count = 0;
        const set = (value: number): number => {
          count = value;
          pages.clear();
          return count;
        };
        return {
          apply: (amount) => set(count + amount),
          query: () => count,
          snapshot: () => [String(count)],
          restore: async (chunks) => void set(Number(await text(chunks))),
        };
      };
      const member = await replicate(counter, options);
      const pages = new Map();
      expect(await member.execute(1)).toBe(expected);
      const { snapshot } = member.status();
      if (isCompacted) member.takeSnapshot();
      await until(() => !isCompacted || member.status().snapshot > snapshot);
      await member.stop();
    }
  },
);

test.each(['uses', 'awaits'])('a snapshot that %s what follows replicate raises no alarm', async (how) => {
  const alarms: string[] = [];
  const log: ReplicateOptions['log'] = ({ event }) => void (event.startsWith('state-') && alarms.push(event));
  const options = { id: 'a1', members: { a1: await freeAddress() }, data: temporaryDir(), check: false, log };
  const start = async (variant: Variant = {}) => {
    const setup = Promise.withResolvers<void>();
    const code: Code = () => {
      const machine = shop(variant)();
      return {
        ...machine,
        async *snapshot() {
          const chunks = machine.snapshot();
          await (how === 'awaits' ? setup.promise : isSetUp);
          yield* chunks;
        },
      };
    };
    const member = await replicate(code, options);
    const isSetUp = true;
    setup.resolve();
    return member;
  };
  for (const expected of ['1=1', '1+1=2']) {
    const member = await start();
    await member.execute(1);
    expect(await member.read()).toBe(expected);
    await member.stop();
  }
  expect(alarms).toEqual([]);
  const emptied = await start({ read: () => ({}) });
  await expect(emptied.stopped).rejects.toMatchObject({ code: 'snapshot-misread' });
  alarms.length = 0;
  const faulty = await start(truncating);
  await faulty.read();
  await faulty.stop();
  expect(alarms).toEqual(['state-unconfirmed']);
});
