import { setTimeout as delay } from 'node:timers/promises';
import { memoryNetwork } from '@synod/log';
import type { Send, ServiceMember, StoreCommand, StoreQuery, StoreReply, StoreResult } from '@synod/services';
import { type MemberConnection, type ServiceCheck, type ServiceInternals, verify } from './internals.js';

type Member = ServiceMember<StoreCommand, StoreResult, StoreQuery, StoreReply>;

/** Three members in one process. */
interface Cluster {
  readonly members: readonly Member[];
  /** Waits for a leader other than `except`. */
  leader(except?: Member): Promise<Member>;
  /** Partitions this member from the others, and heals any earlier partition. */
  partition(member: Member | undefined): void;
  /** Connects a client to the member at an address. */
  dial(address: string): Promise<object>;
  /** Returns a function that sends entries to the log through a member. */
  send(member: Member): Send;
  stop(): Promise<void>;
}

/** How long to wait for an expected event, and how long to wait to confirm that an event does not occur. */
const [timeoutMs, quietMs] = [4000, 300];

function idOf(member: Member): string {
  return member.status().member;
}

function addressOf(member: Member): string {
  return addresses[idOf(member) as keyof typeof addresses];
}

/** The members' client addresses, by id. */
const addresses = { a1: 'a1:1', a2: 'a2:1', a3: 'a3:1' };

/** @param electionTimeout the range of the election timeout, in ticks */
async function openCluster(
  { replicate, store, createMemberConnection }: ServiceInternals,
  electionTimeout = { min: 6, max: 12 },
): Promise<Cluster> {
  const ids = Object.keys(addresses);
  let partitioned: string | undefined;
  const network = memoryNetwork(ids, {
    delay: (from, to) => (from === partitioned || to === partitioned ? undefined : 0),
  });
  const transports = new Map(ids.map((id) => [id, network.transport(id)]));
  const members = await Promise.all(
    ids.map((id) => {
      const transport = transports.get(id) as ReturnType<typeof network.transport>;
      return replicate(store, {
        id,
        members: addresses,
        transport,
        tick: 10,
        timing: { electionTimeout },
      });
    }),
  );
  const dial = async (address: string): Promise<object> => {
    const closed = new AbortController();
    const { channel } = transports.get(address.split(':')[0] ?? '') as ReturnType<typeof network.transport>;
    const client = {
      onAnswer: (_: Uint8Array): void => {},
      onClose: () => {},
      // Deliver asynchronously, as a network would.
      send: (bytes: Uint8Array) =>
        setImmediate(() =>
          channel.onRequest?.(bytes, (response) => client.onAnswer(response), closed.signal),
        ),
      async close() {
        closed.abort();
        client.onClose();
      },
    };
    return client;
  };
  return {
    members,
    async leader(except) {
      for (const deadline = performance.now() + timeoutMs; performance.now() < deadline; await delay(5)) {
        const leader = members.find((member) => member !== except && member.status().role === 'leading');
        if (leader !== undefined) return leader;
      }
      throw new Error('no leader was elected');
    },
    partition(member) {
      partitioned = member && idOf(member);
    },
    dial,
    send(member) {
      const connection = dial(addressOf(member)).then(createMemberConnection);
      return async (entry) =>
        (await (await connection).request('send', entry))?.outcome ?? { type: 'unknown' };
    },
    stop: async () => void (await Promise.all(members.map((member) => member.stop()))),
  };
}

const put = (key: string, value: string, lease = 0): StoreCommand => ({
  type: 'put',
  key: Buffer.from(key),
  value: Buffer.from(value),
  lease,
});

/** Reads a key. Returns undefined if it does not exist, or if the read fails or does not complete promptly. */
async function readValue(key: string, query: (request: StoreQuery) => unknown): Promise<string | undefined> {
  const reply = await Promise.race([query({ type: 'range', key: Buffer.from(key) }), delay(quietMs)]).catch(
    () => undefined,
  );
  const value = (reply as { readonly kvs?: readonly { readonly value: Uint8Array }[] } | undefined)?.kvs?.[0]
    ?.value;
  return value && Buffer.from(value).toString();
}

/**
 * Tests of a three-member cluster under partitions and leader changes. The keys are scenario names, which appear in JSON
 * reports and cannot change.
 */
export const memberChecks: Readonly<Record<string, ServiceCheck>> = {
  /** A partitioned member must neither serve stale reads nor acknowledge writes. */
  async 'members that are cut off'(internals) {
    const cluster = await openCluster(internals);
    try {
      const oldLeader = await cluster.leader();
      await oldLeader.execute(put('k', 'old'));
      cluster.partition(oldLeader);
      const newLeader = await cluster.leader(oldLeader);
      await newLeader.execute(put('k', 'new'));
      const seen = await readValue('k', (request) => oldLeader.read(request));
      verify(seen !== 'old', 'a deposed leader served a stale read');
      cluster.partition(undefined);
      const follower = cluster.members.find(
        (member) => member !== oldLeader && member !== newLeader,
      ) as Member;
      cluster.partition(follower);
      await newLeader.execute(put('k', 'newer'));
      const read = await readValue('k', (request) => follower.read(request));
      verify(read !== 'new' && read !== 'old', 'a partitioned follower served a read from its local state');
      const written = await Promise.race([follower.execute(put('rejected', 'v')), delay(quietMs)]);
      verify(written === undefined, 'a partitioned follower acknowledged a write');
    } finally {
      cluster.partition(undefined);
      await cluster.stop();
    }
  },

  /**
   * The leader is partitioned from its peers but not from clients, and does not step down immediately. A
   * client that confirms its reads with a second member must not get stale data.
   */
  async 'a leader that was replaced'(internals) {
    const cluster = await openCluster(internals, { min: 6, max: 60 });
    const reader = internals.createQuorumReader((address) => cluster.dial(address));
    const connections: MemberConnection[] = [];
    const read = async (connection: MemberConnection): Promise<string | undefined> =>
      readValue('k', async (request) => {
        const response = await reader.read(connection, internals.encodeData(request));
        return response?.body && internals.decodeResult(response.body);
      });
    try {
      // Retry, because the old leader may step down before a new one is elected, and then nothing is tested.
      for (let attempts = 0, isStillLeading = false; !isStillLeading && attempts < 10; attempts += 1) {
        const oldLeader = await cluster.leader();
        await oldLeader.execute(put('k', 'old'));
        const connection = internals.createMemberConnection(await cluster.dial(addressOf(oldLeader)));
        connections.push(connection);
        for (let i = 0; i < 10; i += 1) await read(connection);
        cluster.partition(oldLeader);
        const newLeader = await cluster.leader(oldLeader);
        await newLeader.execute(put('k', 'new'));
        const seen: Promise<string | undefined>[] = [];
        // The second member, which confirms the reads, has closed its connection, so the first of these reads reconnects.
        for (let i = 0; i < 10; i += 1) {
          seen.push(read(connection));
          await delay(5);
        }
        isStillLeading = oldLeader.status().role === 'leading';
        const isStale = (await Promise.all(seen)).includes('old');
        verify(!isStale, 'a client that queried two members got a stale read from a deposed leader');
        cluster.partition(undefined);
      }
    } finally {
      cluster.partition(undefined);
      await Promise.all([reader.close(), ...connections.map((connection) => connection.close())]);
      await cluster.stop();
    }
  },

  /** A lease must expire at the same log position on all members, never by a member's own clock. */
  async 'leases on all members'(internals) {
    const cluster = await openCluster(internals);
    try {
      const leader = await cluster.leader();
      const session = await internals.openSession(cluster.send(leader), {
        ttl: 3 * quietMs,
        timeout: timeoutMs,
      });
      await leader.execute(put('leased', 'v', session.id));
      const follower = cluster.members.find((member) => member !== leader) as Member;
      await follower.read({ type: 'range', key: Buffer.from('leased') });
      cluster.partition(follower);
      const leasedKeys = (): number =>
        (follower.readStale({ type: 'range', key: Buffer.from('leased') }) as { readonly count: number })
          .count;
      // Wait until in-flight entries are applied.
      await delay(quietMs);
      const before = leasedKeys();
      // The TTL is counted in 100 ms ticks. A process pause delays them, so wait tick by tick instead of sleeping once.
      for (let tick = 0; tick < 12; tick += 1) await delay(100);
      verify(leasedKeys() === before, 'a lease expired on a member that received no log entry');
      cluster.partition(undefined);
      await session.close();
    } finally {
      cluster.partition(undefined);
      await cluster.stop();
    }
  },
};
