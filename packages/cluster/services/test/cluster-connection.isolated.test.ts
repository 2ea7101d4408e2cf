import { AsyncLocalStorage } from 'node:async_hooks';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { connectToCluster } from '../src/client/cluster-connection.js';
import { encodeServiceResponse } from '../src/protocol/messages.js';
import { type FakeCluster, fakeCluster } from './fake-cluster.js';
import { runTimers, turn } from './memory-service.js';

const connectedTo = ({ open }: FakeCluster): string[] => [...open.values()].sort();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Advances the clock and delivers all messages. */
async function advance(durationMs: number): Promise<void> {
  for (let i = 0; i < durationMs; i += 10) {
    vi.advanceTimersByTime(10);
    await turn();
  }
}

describe("a client's cluster connection", () => {
  it('finds a leader whose address it was not given, although another member is paused', async () => {
    const fake = fakeCluster('a3');
    fake.paused.add('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    await runTimers(Promise.resolve(client.connection()));
    expect(connectedTo(fake)).toEqual(['a3']);
    expect([...fake.dialing]).toEqual([]);
  });

  it('leaves no timer that would keep the process alive', async () => {
    // Tests share a process, so leftovers of other tests may start timers too. Cancel those, and count only the client's.
    const scope = new AsyncLocalStorage<true>();
    const fakeSetTimeout = setTimeout;
    globalThis.setTimeout = ((...args: Parameters<typeof setTimeout>) => {
      const timer = fakeSetTimeout(...args);
      if (scope.getStore() === undefined) clearTimeout(timer);
      return timer;
    }) as typeof setTimeout;
    try {
      vi.clearAllTimers();
      await scope.run(true, async () => {
        const client = connectToCluster(['h1'], fakeCluster('a1').dial);
        await runTimers(Promise.resolve(client.connection()));
        expect(vi.getTimerCount()).toBeGreaterThan(0);
        await client.close();
      });
      expect(vi.getTimerCount()).toBe(0);
    } finally {
      globalThis.setTimeout = fakeSetTimeout;
      scope.disable();
    }
  });

  it('moves to a new leader, and lets requests on the old connection finish', async () => {
    const fake = fakeCluster('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    const before = await runTimers(Promise.resolve(client.connection()));
    fake.leader = 'a2';
    let respond = (): void => {};
    fake.readGate = new Promise((resolve) => {
      respond = resolve;
    });
    const slowRead = before.request('read');
    await advance(500);
    expect(connectedTo(fake)).toEqual(['a1', 'a2']);
    respond();
    expect(await slowRead).toBeDefined();
    expect(connectedTo(fake)).toEqual(['a2']);
  });

  it('moves immediately when its member reports a new leader', async () => {
    const fake = fakeCluster('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    await runTimers(Promise.resolve(client.connection()));
    fake.leader = 'a3';
    for (const channel of fake.open.keys())
      channel.onAnswer(encodeServiceResponse({ type: 'leader-changed', id: 0 }));
    // No time passes.
    for (let turns = 0; turns < 10; turns += 1) await turn();
    expect(connectedTo(fake)).toEqual(['a3']);
  });

  it('leaves an unresponsive member, but not one that is only slow', async () => {
    const fake = fakeCluster('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    const before = await runTimers(Promise.resolve(client.connection()));
    fake.readGate = new Promise(() => {});
    const unanswered = before.request('read');
    await client.connection();
    await advance(3000);
    expect(connectedTo(fake)).toEqual(['a1']);
    fake.paused.add('a1');
    fake.leader = 'a2';
    await advance(800);
    expect(await Promise.race([unanswered, turn().then(() => 'still waits')])).toBeUndefined();
    expect(connectedTo(fake)).toHaveLength(1);
    expect(connectedTo(fake)).not.toContain('a1');
  });

  it('stays with an unresponsive member while the others follow it, but not forever', async () => {
    const fake = fakeCluster('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    const before = await runTimers(Promise.resolve(client.connection()));
    // a1 is busy with a large request. Any other member would have to forward to it.
    fake.paused.add('a1');
    void before.request('read');
    await client.connection();
    await advance(1500);
    expect(connectedTo(fake)).toEqual(['a1']);
    // The client eventually switches, because a1 may be unreachable only from this client.
    await advance(1500);
    expect(connectedTo(fake)).not.toContain('a1');
    expect(connectedTo(fake)).toHaveLength(1);
  });

  it('reconnects to its only member when the old connection is dead', async () => {
    const fake = fakeCluster('a1');
    for (const member of ['a2', 'a3']) fake.down.add(member);
    const client = connectToCluster(['h1'], fake.dial);
    const before = await runTimers(Promise.resolve(client.connection()));
    const [dead] = fake.open.keys();
    if (dead !== undefined) dead.send = () => {};
    const unanswered = before.request('read');
    await client.connection();
    await advance(800);
    expect(await Promise.race([unanswered, turn().then(() => 'still waits')])).toBeUndefined();
    expect(await (await client.connection()).request('read')).toBeDefined();
  });

  it('stays with a member that responds again before another one is found', async () => {
    const fake = fakeCluster('a1');
    const triggers: { respond?: () => void; finishDial?: () => void } = {};
    fake.readGate = new Promise((resolve) => {
      triggers.respond = resolve;
    });
    const dialGate = new Promise<void>((resolve) => {
      triggers.finishDial = resolve;
    });
    const client = connectToCluster(['h1'], async (address) => {
      if (address !== 'h1') await dialGate;
      return fake.dial(address);
    });
    const before = await runTimers(Promise.resolve(client.connection()));
    fake.paused.add('a1');
    const slowRead = before.request('read');
    await client.connection();
    await advance(800);
    fake.paused.clear();
    triggers.respond?.();
    expect(await slowRead).toBeDefined();
    triggers.finishDial?.();
    await advance(400);
    expect(connectedTo(fake)).toEqual(['a1']);
  });

  it.each([
    ['switches members with increasing backoff if a large response delivers no data', 0, [2, 4]],
    ['stays with a member whose large response keeps arriving', 1000, [0, 0]],
  ])('%s', async (_, bytesPerTurn, [min = 0, max = 0]) => {
    const fake = fakeCluster('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    fake.bytesPerTurn = bytesPerTurn;
    const reader = { isStopped: false };
    let switches = 0;
    const read = async (): Promise<void> => {
      for (; !reader.isStopped; switches += 1) await (await client.connection()).request('read');
    };
    void read();
    await advance(9000);
    expect(switches).toBeGreaterThanOrEqual(min);
    expect(switches).toBeLessThanOrEqual(max);
    reader.isStopped = true;
    await client.close();
  });

  it('uses any member while there is no leader, and moves to the leader once there is one', async () => {
    const fake = fakeCluster(undefined);
    fake.paused.add('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    await runTimers(Promise.resolve(client.connection()));
    expect(connectedTo(fake)).toEqual(['a2']);
    fake.leader = 'a3';
    await client.connection();
    await advance(500);
    expect(connectedTo(fake)).toEqual(['a3']);
  });

  it('abandons the requests that the old member does not finish, so that they can be retried', async () => {
    const fake = fakeCluster('a1');
    const client = connectToCluster(['h1', 'h2'], fake.dial);
    const before = await runTimers(Promise.resolve(client.connection()));
    fake.leader = 'a2';
    fake.readGate = new Promise(() => {});
    const unanswered = before.request('read');
    await advance(2500);
    expect(connectedTo(fake)).toEqual(['a2']);
    expect(await unanswered).toBeUndefined();
  });

  it('leaves a partitioned member, however long the cluster was leaderless', async () => {
    const fake = fakeCluster(undefined);
    fake.partitioned.add('a1');
    const client = connectToCluster(['h1'], fake.dial);
    const first = await runTimers(Promise.resolve(client.connection()));
    fake.readGate = new Promise(() => {});
    void first.request('read');
    await advance(20_000);
    fake.leader = 'a3';
    await advance(1500);
    expect(connectedTo(fake)).toEqual(['a3']);
  });

  it('fails over to another member when the connected member is killed', async () => {
    const fake = fakeCluster('a1');
    const client = connectToCluster(['h1'], fake.dial);
    const first = await runTimers(Promise.resolve(client.connection()));
    const unanswered = first.request('read');
    fake.down.add('a1');
    fake.leader = 'a2';
    for (const channel of fake.open.keys()) void channel.close();
    expect(await unanswered).toBeUndefined();
    await runTimers(Promise.resolve(client.connection()));
    expect(connectedTo(fake)).toEqual(['a2']);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    'stays closed when it is closed %i event loop turns after a leader probe started',
    async (turns) => {
      const fake = fakeCluster('a1');
      const client = connectToCluster(['h1', 'h2'], fake.dial);
      await runTimers(Promise.resolve(client.connection()));
      fake.leader = 'a2';
      await client.connection();
      vi.advanceTimersByTime(1000);
      for (let i = 0; i < turns; i += 1) await turn();
      await client.close();
      await advance(100);
      expect(connectedTo(fake)).toEqual([]);
    },
  );

  it('never switches to a new cluster that has replaced the original one', async () => {
    const fake = fakeCluster('a1');
    for (const member of ['a1', 'a2', 'a3']) fake.identities.set(member, 'old');
    const client = connectToCluster(['h1'], fake.dial);
    await runTimers(Promise.resolve(client.connection()));
    // a2 and a3 are down, and a1 was restored from a backup as a new cluster.
    fake.identities.set('a1', 'new');
    fake.down.add('a2').add('a3');
    for (const channel of fake.open.keys()) void channel.close();
    await expect(runTimers(Promise.resolve(client.connection()))).rejects.toMatchObject({
      code: 'new-cluster',
    });
    expect(connectedTo(fake)).toEqual([]);
    // The others come back, still in the old cluster. The two clusters must not be mixed.
    fake.down.clear();
    fake.leader = 'a2';
    await expect(client.connection()).rejects.toMatchObject({ code: 'new-cluster' });
    fake.partitioned.add('a1');
    const { successor } = client;
    await expect(runTimers(Promise.resolve(successor?.connection()))).resolves.toMatchObject({
      isOpen: true,
    });
    expect(connectedTo(fake)).toEqual(['a1']);
  });

  it('does not mistake a leaderless member for a new cluster', async () => {
    const fake = fakeCluster('a1');
    for (const member of ['a1', 'a2', 'a3']) fake.identities.set(member, 'old');
    const client = connectToCluster(['h1'], fake.dial);
    await runTimers(Promise.resolve(client.connection()));
    // The disk of a1 was replaced, and it has not contacted the others yet.
    fake.identities.set('a1', 'its own');
    fake.partitioned.add('a1');
    fake.down.add('a2').add('a3');
    for (const channel of fake.open.keys()) void channel.close();
    await expect(runTimers(Promise.resolve(client.connection()))).rejects.toThrow('connection refused at h2');
    fake.down.clear();
    fake.leader = 'a2';
    await runTimers(Promise.resolve(client.connection()));
    expect(connectedTo(fake)).toEqual(['a2']);
  });

  it('reports the addresses that are unreachable', async () => {
    const fake = fakeCluster('a1');
    for (const member of ['a1', 'a2', 'a3']) fake.down.add(member);
    await expect(connectToCluster(['h1'], fake.dial).connection()).rejects.toThrow(
      'connection refused at h1',
    );
  });
});
