import {
  type Cluster,
  type HandshakeInput,
  type HandshakeRecord,
  type IdentityGreeting,
  identityHandshake,
  type NodeId,
} from '@synod/roles';
import type { Protocol } from './protocols.js';

/**
 * A node's side of the identity handshake, which detects a lost disk. At the start of a run, every node knows the
 * WAL identity of every other node.
 */
export interface Handshake {
  /** Whether the node is a voter. */
  readonly takesPart: boolean;
  /** Whether the node accepts messages from a peer. */
  listensTo(from: NodeId): boolean;
  /** Returns the handshake message for a peer. */
  greeting(to: NodeId): IdentityGreeting;
  /** Receives a peer's handshake message. Returns false if this node must stop. */
  hear(from: NodeId, greeting: IdentityGreeting): boolean;
  /** Replaces the node's WAL with an empty one that has a new identity. */
  lose(): void;
  /** Restores the handshake state from the WAL. */
  restart(): void;
}

/**
 * Creates a node's handshake. Its records become durable immediately, because the tests of `@synod/roles` already cover
 * crashes during the handshake.
 */
export function newHandshake(
  id: NodeId,
  cluster: Cluster,
  protocol: Pick<Protocol, 'identityHandshake'>,
): Handshake {
  const { identityHandshake: createMachine = identityHandshake } = protocol;
  const machine = createMachine(id, cluster);
  const peers = new Set([...cluster.acceptors, ...cluster.proposers].filter((peer) => peer !== id));
  let walGeneration = 1;
  let records: HandshakeRecord[] = [
    ...Array.from(peers, (node) => ({ type: 'known', node, identity: `${node}/1` }) as const),
    { type: 'met' },
  ];
  let state = machine.restored(`${id}/1`, records);
  const apply = (input: HandshakeInput): boolean => {
    const { state: after, effects } = machine.step(state, input);
    state = after;
    for (const effect of effects) {
      if (effect.type === 'outcast') return false;
      if (effect.type !== 'persist') continue;
      records.push(effect.record);
      apply({ type: 'written', record: effect.record });
    }
    return true;
  };
  return {
    get takesPart() {
      return machine.takesPart(state);
    },
    listensTo: (from) => from === id || machine.listensTo(state, from),
    greeting: (to) => machine.greeting(state, to, 0),
    hear: (from, greeting) => apply({ type: 'greeting', from, greeting, position: 0 }),
    lose() {
      walGeneration += 1;
      records = [];
    },
    restart() {
      state = machine.restored(`${id}/${walGeneration}`, records);
      apply({ type: 'start' });
    },
  };
}
