import type { ClientChannel } from '@synod/runtime';
import type { Dial } from '../src/client/member-link.js';
import { encodeData } from '../src/data.js';
import { decodeServiceRequest, encodeServiceAnswer } from '../src/server/service-wire.js';
import { turn } from './memory-service.js';

/** Three members, of which a client is told two. */
const addresses = { a1: 'h1', a2: 'h2', a3: 'h3' };

export interface Cluster {
  leader: string | undefined;
  /** Members that take calls and say nothing, as a paused process does. */
  readonly paused: Set<string>;
  /** The paused members that are still called: that would keep a process alive. */
  readonly called: Set<string>;
  readonly gone: Set<string>;
  /** Members that answer clients, and hear nothing of the others. */
  readonly cutOff: Set<string>;
  /** The identity of the cluster that each member belongs to, if it says so. */
  readonly identities: Map<string, string>;
  /** Whether a connection is busy with an endless answer once something was read: so many bytes of it come a turn. */
  narrow: number | undefined;
  /** Reads are answered after this. */
  reading: Promise<void>;
  /** The open connections, by the ids of their members. */
  readonly open: Map<ClientChannel, string>;
  readonly dial: Dial;
}

export function cluster(leader: string | undefined): Cluster {
  const made: Cluster = {
    leader,
    paused: new Set(),
    called: new Set(),
    gone: new Set(),
    cutOff: new Set(),
    identities: new Map(),
    narrow: undefined,
    reading: Promise.resolve(),
    open: new Map(),
    async dial(address, signal) {
      const member = `a${address.slice(1)}`;
      if (made.gone.has(member)) throw new Error(`nobody listens at ${address}`);
      if (made.paused.has(member)) {
        made.called.add(member);
        return new Promise(() => signal?.addEventListener('abort', () => made.called.delete(member)));
      }
      let isBusy = false;
      let bytesRead = 0;
      const channel: ClientChannel = {
        node: member,
        cluster: 'log',
        get bytesRead() {
          bytesRead += isBusy ? (made.narrow ?? 0) : 0;
          return bytesRead;
        },
        async send(bytes) {
          const { id = 0, type } = decodeServiceRequest(bytes) ?? {};
          isBusy ||= type === 'read' && made.narrow !== undefined;
          if (isBusy) return;
          await turn();
          if (type === 'read') await made.reading;
          const leader = made.cutOff.has(member) ? undefined : made.leader;
          const role = leader === member ? 'leading' : 'follower';
          const answer = { role, member, leader, addresses, identity: made.identities.get(member) };
          if (!made.paused.has(member) && made.open.has(channel))
            channel.onAnswer(encodeServiceAnswer({ type: 'result', id, body: encodeData({ answer }) }));
        },
        onAnswer: () => {},
        onClose: () => {},
        async close() {
          if (made.open.delete(channel)) channel.onClose('closed');
        },
      };
      made.open.set(channel, member);
      return channel;
    },
  };
  return made;
}
