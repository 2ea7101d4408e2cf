import type { NodeId } from '@synod/roles';
import type { InFlightPacket } from './network.js';
import type { LogWorld } from './world.js';

/** What happens to a packet: it is delivered, dropped, or left in flight. */
type DeliveryOutcome = 'deliver' | 'drop' | 'hold';

export interface DeliveryOptions {
  /** Decides what happens to each packet. By default all are delivered. Packets to a node that is down are dropped. */
  readonly outcome?: (packet: InFlightPacket) => DeliveryOutcome;
  /** Whether a node's disk syncs can complete. By default, they can on every node. */
  readonly canSync?: (node: NodeId) => boolean;
}

/** Delivers packets and completes disk syncs until the cluster is quiescent. No ticks occur. */
export function deliverAll(world: LogWorld, options: DeliveryOptions = {}): void {
  const { outcome = () => 'deliver', canSync = () => true } = options;
  for (let progressed = true; progressed;) {
    progressed = false;
    for (const packet of world.network.flights) {
      const result = world.node(packet.to).up ? outcome(packet) : 'drop';
      if (result === 'hold') continue;
      const move = result === 'drop' ? 'lose' : 'deliver';
      progressed = world.apply({ move, ...world.network.nameOf(packet) }) || progressed;
    }
    if (progressed) continue;
    for (const node of world.cluster.acceptors) {
      if (canSync(node)) progressed = world.apply({ move: 'sync', node }) || progressed;
    }
  }
}
