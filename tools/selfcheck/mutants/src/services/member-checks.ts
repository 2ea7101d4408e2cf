import { setTimeout as delay } from 'node:timers/promises';
import { memoryNetwork } from '@synod/log';
import type { Replicated, Send, StoreAnswer, StoreCommand, StoreQuestion, StoreReply } from '@synod/services';
import { claim, type Link, type Parts, type ServiceCheck } from './service-parts.js';

type Member = Replicated<StoreCommand, StoreAnswer, StoreQuestion, StoreReply>;

/** Three members in one process. */
interface Cluster {
  readonly members: readonly Member[];
  /** The member that leads now. */
  leader(except?: Member): Promise<Member>;
  /** Loses all messages from and to this member, and those of nobody else. */
  cutOff(member: Member | undefined): void;
  /** Connects a client to the member at an address. */
  dial(address: string): Promise<object>;
  /** Sends entries to the log by way of a member. */
  send(member: Member): Send;
  stop(): Promise<void>;
}

/** The longest time that something can take which the members can do, and the time for which they are asked in vain. */
const [patience, short] = [4000, 300];

function idOf(member: Member): string {
  return member.status().member;
}

function addressOf(member: Member): string {
  return addresses[idOf(member) as keyof typeof addresses];
}

/** Where clients reach the members, by their ids. */
const addresses = { a1: 'a1:1', a2: 'a2:1', a3: 'a3:1' };

/** @param ticks the least and the most after which members look for another leader */
async function openCluster(
  { replicate, store, createMemberConnection }: Parts,
  ticks = { least: 6, most: 12 },
): Promise<Cluster> {
  const ids = Object.keys(addresses);
  let cut: string | undefined;
  const network = memoryNetwork(ids, { delay: (from, to) => (from === cut || to === cut ? undefined : 0) });
  const transports = new Map(ids.map((id) => [id, network.transport(id)]));
  const members = await Promise.all(
    ids.map((id) => {
      const transport = transports.get(id) as ReturnType<typeof network.transport>;
      return replicate(store, { id, members: addresses, transport, tick: 10, timing: { patience: ticks } });
    }),
  );
  const dial = async (address: string): Promise<object> => {
    const gone = new AbortController();
    const { channel } = transports.get(address.split(':')[0] ?? '') as ReturnType<typeof network.transport>;
    const client = {
      onAnswer: (_: Uint8Array): void => {},
      onClose: () => {},
      // What comes over a network arrives later.
      send: (bytes: Uint8Array) =>
        setImmediate(() => channel.onRequest?.(bytes, (answer) => client.onAnswer(answer), gone.signal)),
      async close() {
        gone.abort();
        client.onClose();
      },
    };
    return client;
  };
  return {
    members,
    async leader(except) {
      for (const until = performance.now() + patience; performance.now() < until; await delay(5)) {
        const found = members.find((one) => one !== except && one.status().role === 'leading');
        if (found !== undefined) return found;
      }
      throw new Error('no member leads');
    },
    cutOff(member) {
      cut = member && idOf(member);
    },
    dial,
    send(member) {
      const link = dial(addressOf(member)).then(createMemberConnection);
      return async (entry) => (await (await link).request('send', entry))?.outcome ?? { type: 'unknown' };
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

/** The value of a key; undefined if there is none, or if nothing was said in a short time. */
async function valueOf(key: string, ask: (question: StoreQuestion) => unknown): Promise<string | undefined> {
  const reply = await Promise.race([ask({ type: 'range', key: Buffer.from(key) }), delay(short)]).catch(
    () => undefined,
  );
  const value = (reply as { readonly kvs?: readonly { readonly value: Uint8Array }[] } | undefined)?.kvs?.[0]
    ?.value;
  return value && Buffer.from(value).toString();
}

/** Checks of three members that lose messages and leaders. */
export const memberChecks: Readonly<Record<string, ServiceCheck>> = {
  /** Members that are cut off answer nothing from their old state, and acknowledge nothing. */
  async 'members that are cut off'(parts) {
    const cluster = await openCluster(parts);
    try {
      const old = await cluster.leader();
      await old.execute(put('k', 'old'));
      cluster.cutOff(old);
      const next = await cluster.leader(old);
      await next.execute(put('k', 'new'));
      const seen = await valueOf('k', (question) => old.read(question));
      claim(seen !== 'old', 'a leader whom nobody followed any more answered from its old state');
      cluster.cutOff(undefined);
      const follower = cluster.members.find((member) => member !== old && member !== next) as Member;
      cluster.cutOff(follower);
      await next.execute(put('k', 'newer'));
      const read = await valueOf('k', (question) => follower.read(question));
      claim(read !== 'new' && read !== 'old', 'a follower answered from its old state, and asked nobody');
      const written = await Promise.race([follower.execute(put('mine', 'v')), delay(short)]);
      claim(written === undefined, 'a follower that reached nobody acknowledged a write');
    } finally {
      cluster.cutOff(undefined);
      await cluster.stop();
    }
  },

  /**
   * Clients reach all members, and these lose what they send to their old leader. It believes for a while that it still leads, and
   * answers nobody from its old state who asks another member at the same time.
   */
  async 'a leader that was replaced'(parts) {
    const cluster = await openCluster(parts, { least: 6, most: 60 });
    const reads = parts.createQuorumReader((address) => cluster.dial(address));
    const links: Link[] = [];
    const read = async (link: Link): Promise<string | undefined> =>
      valueOf('k', async (question) => {
        const answer = await reads.read(link, parts.encodeData(question));
        return answer?.body && parts.decodeResult(answer.body);
      });
    try {
      // It may give up before another one leads, and then it can say nothing wrong.
      for (let tries = 0, isSeen = false; !isSeen && tries < 10; tries += 1) {
        const old = await cluster.leader();
        await old.execute(put('k', 'old'));
        const link = parts.createMemberConnection(await cluster.dial(addressOf(old)));
        links.push(link);
        for (let at = 0; at < 10; at += 1) await read(link);
        cluster.cutOff(old);
        const next = await cluster.leader(old);
        await next.execute(put('k', 'new'));
        const seen: Promise<string | undefined>[] = [];
        // The second member has closed its connection, so the first of them makes a new one.
        for (let at = 0; at < 10; at += 1) {
          seen.push(read(link));
          await delay(5);
        }
        isSeen = old.status().role === 'leading';
        const isOld = (await Promise.all(seen)).includes('old');
        claim(!isOld, 'a client that asked two members was told the old state of a replaced leader');
        cluster.cutOff(undefined);
      }
    } finally {
      cluster.cutOff(undefined);
      await Promise.all([reads.close(), ...links.map((link) => link.close())]);
      await cluster.stop();
    }
  },

  /** A lease ends on all members at the same place in the log, and on none by its own clock. */
  async 'leases on all members'(parts) {
    const cluster = await openCluster(parts);
    try {
      const leader = await cluster.leader();
      const session = await parts.openSession(cluster.send(leader), { ttl: 2 * short, timeout: patience });
      await leader.execute(put('leased', 'v', session.id));
      const other = cluster.members.find((member) => member !== leader) as Member;
      cluster.cutOff(other);
      await delay(4 * short);
      cluster.cutOff(undefined);
      for (const until = performance.now() + patience; performance.now() < until; await delay(5))
        if (other.status().applied >= leader.status().applied) break;
      const [here, there] = [leader, other].map((member) =>
        member.readStale({ type: 'range', key: Buffer.from('leased') }),
      );
      const counts = [here, there].map((reply) => (reply as { readonly count: number }).count);
      claim(counts[0] === counts[1], 'a lease has ended on one member, and not on another');
      await session.close();
    } finally {
      cluster.cutOff(undefined);
      await cluster.stop();
    }
  },
};
