import type { LogMessage } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import type { LogMessageName, LogSnapshot } from './run.js';

/** A protocol message, or a snapshot transfer (type `state`). */
export type Packet = LogMessage | ({ readonly type: 'state' } & LogSnapshot);

/** A packet with its sender and receiver. */
export interface InFlightPacket {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Packet;
}

/** The simulated network. */
export interface LogNetwork {
  /** The in-flight packets, oldest first. */
  readonly flights: readonly InFlightPacket[];
  push(packet: InFlightPacket): void;
  find(name: LogMessageName): InFlightPacket | undefined;
  /** Removes a packet. Returns false if it is no longer in flight. */
  take(packet: InFlightPacket): boolean;
  /** Returns the selector (sender, receiver, type, …) by which a simulation schedule refers to the packet. */
  nameOf(packet: InFlightPacket): LogMessageName;
}

export function newLogNetwork(): LogNetwork {
  // One list per link, because some runs have hundreds of packets in flight.
  const links = new Map<NodeId, Map<NodeId, InFlightPacket[]>>();
  const order = new WeakMap<InFlightPacket, number>();
  let sent = 0;
  const link = (from: NodeId, to: NodeId): InFlightPacket[] => {
    let outgoing = links.get(from);
    if (outgoing === undefined) links.set(from, (outgoing = new Map()));
    let packets = outgoing.get(to);
    if (packets === undefined) outgoing.set(to, (packets = []));
    return packets;
  };
  return {
    get flights() {
      const all = [...links.values()].flatMap((outgoing) => [...outgoing.values()].flat());
      return all.toSorted((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0));
    },
    push(packet) {
      sent += 1;
      order.set(packet, sent);
      link(packet.from, packet.to).push(packet);
    },
    find(name) {
      let { nth = 0 } = name;
      return link(name.from, name.to).find((packet) => matches(packet, name) && nth-- === 0);
    },
    take(packet) {
      const packets = link(packet.from, packet.to);
      const index = packets.indexOf(packet);
      if (index !== -1) packets.splice(index, 1);
      return index !== -1;
    },
    nameOf(packet) {
      const { from, to, message } = packet;
      const name = {
        from,
        to,
        type: message.type,
        ...('bal' in message ? { bal: message.bal } : {}),
        ...('slot' in message ? { slot: message.slot } : {}),
      };
      let nth = 0;
      for (const other of link(from, to)) {
        if (other === packet) break;
        if (matches(other, name)) nth += 1;
      }
      return nth === 0 ? name : { ...name, nth };
    },
  };
}

/** Whether a packet matches a selector, ignoring sender and receiver. */
function matches({ message }: InFlightPacket, name: LogMessageName): boolean {
  if (message.type !== name.type) return false;
  if (name.bal !== undefined && 'bal' in message && message.bal !== name.bal) return false;
  return name.slot === undefined || !('slot' in message) || message.slot === name.slot;
}
