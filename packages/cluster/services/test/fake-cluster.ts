import type { ClientChannel } from '@synod/runtime/internal';
import type { Dial } from '../src/client/member-connection.js';
import { encodeData } from '../src/protocol/data.js';
import { decodeServiceRequest, encodeServiceResponse } from '../src/protocol/messages.js';
import { turn } from './memory-service.js';

const addresses = { a1: 'h1', a2: 'h2', a3: 'h3' };

export interface FakeCluster {
  leader: string | undefined;
  /** Members that accept connections and never respond, like a paused process. */
  readonly paused: Set<string>;
  /** The paused members that are still being dialed, which would keep a process alive. */
  readonly dialing: Set<string>;
  readonly down: Set<string>;
  /** Members that serve clients, but are partitioned from their peers. */
  readonly partitioned: Set<string>;
  /** The cluster identity that each member reports, if any. */
  readonly identities: Map<string, string>;
  /** If set, a read starts an endless response that arrives at this many bytes per event loop turn. */
  bytesPerTurn: number | undefined;
  /** Reads respond once this resolves. */
  readGate: Promise<void>;
  /** The open connections, with the ids of their members. */
  readonly open: Map<ClientChannel, string>;
  readonly dial: Dial;
}

export function fakeCluster(leader: string | undefined): FakeCluster {
  const fake: FakeCluster = {
    leader,
    paused: new Set(),
    dialing: new Set(),
    down: new Set(),
    partitioned: new Set(),
    identities: new Map(),
    bytesPerTurn: undefined,
    readGate: Promise.resolve(),
    open: new Map(),
    async dial(address, signal) {
      const member = `a${address.slice(1)}`;
      if (fake.down.has(member)) throw new Error(`connection refused at ${address}`);
      if (fake.paused.has(member)) {
        fake.dialing.add(member);
        return new Promise(() => signal?.addEventListener('abort', () => fake.dialing.delete(member)));
      }
      let isBusy = false;
      let bytesRead = 0;
      const channel: ClientChannel = {
        node: member,
        cluster: 'log',
        get bytesRead() {
          bytesRead += isBusy ? (fake.bytesPerTurn ?? 0) : 0;
          return bytesRead;
        },
        async send(bytes) {
          const { id = 0, type } = decodeServiceRequest(bytes) ?? {};
          isBusy ||= type === 'read' && fake.bytesPerTurn !== undefined;
          if (isBusy) return;
          await turn();
          if (type === 'read') await fake.readGate;
          const leader = fake.partitioned.has(member) ? undefined : fake.leader;
          const role = leader === member ? 'leading' : 'follower';
          const answer = { role, member, leader, addresses, identity: fake.identities.get(member) };
          if (!fake.paused.has(member) && fake.open.has(channel))
            channel.onAnswer(encodeServiceResponse({ type: 'result', id, body: encodeData({ answer }) }));
        },
        onAnswer: () => {},
        onClose: () => {},
        async close() {
          if (fake.open.delete(channel)) channel.onClose('closed');
        },
      };
      fake.open.set(channel, member);
      return channel;
    },
  };
  return fake;
}
