import {
  type AcquaintanceInput,
  type AcquaintanceRecord,
  type Cluster,
  type Greeting,
  type NodeId,
  acquaintance as productionHandshake,
} from '@synod/roles';
import type { Protocol } from './protocols.js';

/**
 * A node's side of the identity handshake, which detects a lost disk. At the start of a run, every node knows the
 * ledger identity of every other.
 */
export interface Handshake {
  readonly takesPart: boolean;
  listensTo(from: NodeId): boolean;
  greeting(to: NodeId): Greeting;
  /** Receives a peer's handshake message. Returns false if this node must stop. */
  hear(from: NodeId, greeting: Greeting): boolean;
  /** Replaces the node's ledger with an empty one that has a new identity. */
  lose(): void;
  /** Restores the handshake state from the ledger. */
  restart(): void;
}

/** Handshake records are durable immediately here. The tests of `@synod/roles` cover crashes during the handshake. */
export function newHandshake(
  id: NodeId,
  cluster: Cluster,
  protocol: Pick<Protocol, 'acquaintance'>,
): Handshake {
  const { acquaintance = productionHandshake } = protocol;
  const machine = acquaintance(id, cluster);
  const peers = new Set([...cluster.acceptors, ...cluster.proposers].filter((peer) => peer !== id));
  let ledgerGeneration = 1;
  let records: AcquaintanceRecord[] = [
    ...Array.from(peers, (node) => ({ type: 'known', node, identity: `${node}/1` }) as const),
    { type: 'met' },
  ];
  let state = machine.restored(`${id}/1`, records);
  const apply = (input: AcquaintanceInput): boolean => {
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
      ledgerGeneration += 1;
      records = [];
    },
    restart() {
      state = machine.restored(`${id}/${ledgerGeneration}`, records);
      apply({ type: 'start' });
    },
  };
}
