import type { NodeId } from '@synod/roles';
import type { ByteChannel, Envelope, Transport } from './transport.js';
import type { Counters } from './transport-statistics.js';
import { encodeFrame, headerLength } from './wire/codec.js';
import { readEnvelope } from './wire/read-frame.js';
import { Malformed } from './wire/shape.js';

/** The connection to another node. */
export interface Way {
  send(bytes: Buffer): void;
}

/**
 * Sends envelopes to other nodes, and by `toSelf` to the node itself. Envelopes that others would refuse are
 * dropped.
 */
export function sender(
  id: NodeId,
  ways: ReadonlyMap<NodeId, Way>,
  longest: number,
  { dropped }: Counters,
  toSelf: (envelope: Envelope) => void,
): Transport['send'] {
  return (to, given) => {
    const envelope = checked(given);
    if (envelope === undefined) {
      dropped.malformed += 1;
      return;
    }
    if (to === id) return toSelf(envelope);
    const way = ways.get(to);
    if (way === undefined) {
      dropped['unknown-node'] += 1;
      return;
    }
    const bytes = encodeFrame({ type: 'envelope', ...envelope });
    if (bytes.length - headerLength > longest) dropped['too-large'] += 1;
    else way.send(bytes);
  };
}

/** Sends bytes of other protocols. What others would refuse is dropped. */
export function byteSender(
  ways: ReadonlyMap<NodeId, Way>,
  longest: number,
  { dropped }: Counters,
): ByteChannel['send'] {
  return (to, bytes) => {
    const way = ways.get(to);
    if (way === undefined) dropped['unknown-node'] += 1;
    else if (bytes.length >= longest) dropped['too-large'] += 1;
    else way.send(encodeFrame({ type: 'bytes', bytes }));
  };
}

/** The envelope as it arrives; undefined if others would close the connection because of it. */
function checked(envelope: Envelope): Envelope | undefined {
  try {
    return readEnvelope(envelope);
  } catch (error) {
    if (error instanceof Malformed) return undefined;
    throw error;
  }
}
