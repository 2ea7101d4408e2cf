// Bugs between the log and the client, and between the log and the disk. One member suffices to show each of them.
// @module-tag linux
import type { TraceReport } from '@synod/conformance';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Patch, type TracedStore, tracedStore } from './traced-store.js';

vi.setConfig({ testTimeout: 120_000 });

interface SeededBug {
  readonly name: string;
  readonly patches: readonly Patch[];
  /** Runs against the started member `a1`. `restart` stops it and starts it with the same patches. */
  readonly workload: (store: TracedStore, restart: () => Promise<void>) => Promise<unknown>;
  /** The rejected record, and the violated condition. */
  readonly action: string;
  readonly condition: string;
  readonly skip?: boolean;
}

const key = btoa('private-key');

const useNatively: SeededBug['workload'] = (store) => store.use();

const useEtcd: SeededBug['workload'] = async (store) => {
  for (const value of ['private 1', 'private 2']) {
    await store.etcd('a1', 'kv/put', { key, value: btoa(value) });
    await store.etcd('a1', 'kv/range', { key });
    await store.etcd('a1', 'kv/txn', { success: [{ request_range: { key } }] });
  }
};

const snapshotAndRestart: SeededBug['workload'] = async (store, restart) => {
  await useEtcd(store, restart);
  const { raftAppliedIndex } = await store.etcd('a1', 'maintenance/status');
  // A new member may have taken a snapshot before the first write.
  const hasSavedWrites = async (): Promise<boolean> => {
    await store.etcd('a1', 'maintenance/defragment');
    const snapshots = [...store.traces().matchAll(/"Saved","index":(\d+)(?=[^]*"Snapshot")/g)];
    return snapshots.some(([, index]) => Number(index) >= Number(raftAppliedIndex));
  };
  await vi.waitUntil(hasSavedWrites, { timeout: 60_000, interval: 200 });
  await restart();
  await store.etcd('a1', 'kv/range', { key });
};

/** Writes revisions 2 and 3 under a prefix watch that is still open when the member stops. */
const watchEtcd: SeededBug['workload'] = async (store) => {
  const body = JSON.stringify({ create_request: { key, range_end: btoa('q') } });
  const response = await fetch(`${store.etcdUrl('a1')}/v3/watch`, { method: 'POST', body });
  await response.body?.getReader().read();
  for (const value of ['private 1', 'private 2'])
    await store.etcd('a1', 'kv/put', { key, value: btoa(value) });
};

const watchNatively: SeededBug['workload'] = async (store) => {
  const client = await store.connect();
  onTestFinished(() => client.close());
  await client.watch({ prefix: 'private' }, { progress: true }).next();
  for (const value of ['private 1', 'private 2'])
    await store.etcd('a1', 'kv/put', { key, value: btoa(value) });
};

const skipEveryThirdRevision: Patch = {
  file: 'services/dist/store/watch/registry.js',
  find: 'if (matching.length > 0)',
  replace: 'if (matching.length > 0 && state.revision % 3 !== 0)',
};

/** Not a bug: every entry reaches the log twice, as if its client had sent it again. */
const resendEverything: Patch = {
  file: 'services/dist/server/service.js',
  find: 'const index = await log.propose(entry);',
  replace: 'await log.propose(entry); const index = await log.propose(entry);',
};

const skipBarrier: Patch = {
  file: 'services/dist/server/service.js',
  find: 'await log.applied(await log.barrier());',
  replace: 'void log;',
};

const bugs: readonly SeededBug[] = [
  {
    name: 'a read that skips the barrier',
    patches: [skipBarrier],
    workload: useEtcd,
    action: 'Read',
    condition: 'FreshRead',
  },
  {
    name: 'a native read that reuses an old read index',
    patches: [
      { ...skipBarrier, replace: 'await log.applied(log.cached ??= await log.barrier());' },
      // Otherwise the client confirms the leader itself.
      { file: skipBarrier.file, find: 'position?.isCurrent === true', replace: 'false' },
    ],
    workload: useNatively,
    action: 'Read',
    condition: 'FreshRead',
  },
  {
    name: 'a sync that does nothing',
    patches: [
      {
        file: 'runtime/dist/storage/node-disk.js',
        find: 'sync: () => handle.datasync(),',
        replace: 'sync: async () => {},',
      },
    ],
    workload: useNatively,
    action: 'Phase1b',
    condition: 'VoteFollowsSync',
  },
  {
    name: 'a write-ahead log that is opened without O_DSYNC',
    patches: [{ file: 'runtime/dist/storage/node-disk.js', find: ' | constants.O_DSYNC', replace: '' }],
    workload: useNatively,
    action: 'Phase1b',
    condition: 'VoteFollowsSync',
    skip: process.platform !== 'linux',
  },
  {
    name: 'a vote that does not wait for its sync',
    patches: [
      {
        file: 'log/dist/member/host.js',
        find: 'await this.#options.store.sync();',
        replace: 'void this.#options.store.sync();',
      },
    ],
    workload: useNatively,
    action: 'Phase1b',
    condition: 'VoteFollowsSync',
  },
  {
    name: 'a lease that expires early',
    patches: [
      { file: 'services/dist/state/lease-expiry.js', find: 'tickMs > ttl)', replace: 'tickMs > ttl / 20)' },
    ],
    async workload(store) {
      await store.etcd('a1', 'lease/grant', { TTL: 40 });
      await vi.waitUntil(() => store.traces().includes('"ttl":40000'), { timeout: 100_000, interval: 200 });
    },
    action: 'LeaseExpired',
    condition: 'NeverEarly',
  },
  {
    name: 'a keep-alive that is acknowledged, but renews nothing',
    patches: [
      { file: 'services/dist/store/state-machine.js', find: 'sessions?.renew(session);', replace: '' },
    ],
    async workload(store) {
      const { ID } = await store.etcd('a1', 'lease/grant', { TTL: 3 });
      const hasExpired = async (): Promise<boolean> => {
        await store.etcd('a1', 'lease/keepalive', { ID });
        return store.traces().includes('"LeaseExpired"');
      };
      await vi.waitUntil(hasExpired, { timeout: 100_000, interval: 200 });
    },
    action: 'LeaseExpired',
    condition: 'NeverEarly',
  },
  {
    name: 'a retry that is executed again',
    patches: [
      resendEverything,
      {
        file: 'services/dist/state/machine.js',
        find: 'sequence !== record.lastSequence + 1',
        replace: 'sequence > record.lastSequence + 1',
      },
    ],
    workload: useNatively,
    action: 'Commands',
    condition: 'AppliedOnce',
  },
  {
    name: 'a snapshot that lacks the last change',
    patches: [
      {
        file: 'services/dist/store/snapshot.js',
        find: 'to: end, write: writeChange',
        replace: 'to: end - 1, write: writeChange',
      },
    ],
    workload: snapshotAndRestart,
    action: 'Restored',
    condition: 'RestoreChangesNothing',
  },
  {
    name: 'a restore that changes a value',
    patches: [
      {
        file: 'services/dist/store/snapshot.js',
        find: 'changeItem(state, item);',
        replace: 'changeItem(state, { ...item, value: item.value.toUpperCase() });',
      },
    ],
    workload: snapshotAndRestart,
    action: 'Restored',
    condition: 'RestoreChangesNothing',
  },
  {
    name: 'an etcd watch that skips its last event',
    patches: [skipEveryThirdRevision],
    workload: watchEtcd,
    action: 'Watch',
    condition: 'NoSkip',
  },
  {
    name: 'a native watch that skips its last event',
    patches: [skipEveryThirdRevision],
    workload: watchNatively,
    action: 'Watch',
    condition: 'NoSkip',
  },
  {
    name: 'an etcd watch that starts one revision late',
    patches: [
      {
        file: 'services/dist/etcd/watch.js',
        find: 'start_revision || revision + 1',
        replace: 'start_revision || revision + 2',
      },
    ],
    workload: watchEtcd,
    action: 'Watch',
    condition: 'NoSkip',
  },
  {
    name: 'a watch that is sent an event twice',
    patches: [
      {
        file: 'services/dist/etcd/watch.js',
        find: 'this.#buffer(events);',
        replace: 'this.#buffer([...events, ...events]);',
      },
    ],
    workload: watchEtcd,
    action: 'Watch',
    condition: 'NoRepeat',
  },
];

async function run(patches: readonly Patch[], workload: SeededBug['workload']): Promise<TracedStore> {
  const store = await tracedStore(['a1']);
  await store.start(...patches);
  await workload(store, async () => {
    await store.stop();
    await store.start(...patches);
  });
  await store.stop();
  return store;
}

test.for(bugs)('the traces reveal $name', async ({ patches, workload, action, condition, skip }, context) => {
  context.skip(skip === true);
  const { code, stdout } = await (await run(patches, workload)).synod('validate', '--together', 'traces');
  expect(stdout).toMatch(
    new RegExp(`traces/a1\\.c1\\.\\d+\\.ndjson:\\d+: ${action}\\(a1[^]*${condition} is violated`),
  );
  expect(code).toBe(1);
});

test('a comparison that is wrong on every member is named as out of reach', async () => {
  const patch = {
    file: 'services/dist/store/run-operation.js',
    find: 'return order > 0;',
    replace: 'return order >= 0;',
  };
  const store = await run([patch], async (started) => {
    await started.etcd('a1', 'kv/put', { key, value: btoa('5') });
    const compare = [{ key, target: 'VALUE', result: 'GREATER', value: btoa('5') }];
    expect(await started.etcd('a1', 'kv/txn', { compare })).toMatchObject({ succeeded: true });
  });
  const { code } = await store.synod('validate', '--together', 'traces');
  expect(code).toBe(0);
});

test('without a bug, the same workloads conform, and the traces have no keys or values', async () => {
  const store = await run([resendEverything], async (started, restart) => {
    await watchEtcd(started, restart);
    await watchNatively(started, restart);
    await started.use();
    await snapshotAndRestart(started, restart);
  });
  const { code, stdout } = await store.synod('validate', '--together', 'traces', '--json');
  const { executions } = JSON.parse(stdout) as { readonly executions: readonly TraceReport[] };
  const checked = executions[0]?.covered?.records?.filter(({ status }) => status === 'checked');
  expect(checked?.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['reads', 'syncs', 'retries', 'restores', 'watches']),
  );
  expect(code).toBe(0);
  const traces = store.traces();
  expect(traces).toContain('"Retry"');
  expect(traces).not.toMatch(
    new RegExp(`private|${btoa('private').slice(0, 8)}|${Buffer.from('private').toString('hex')}`),
  );
});
