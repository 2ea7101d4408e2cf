import type { NodeId } from '@synod/roles';
import type { Counters } from './statistics.js';
import type { ByteChannel, Envelope, Transport } from './transport.js';
import { encodeFrame, headerLength } from './wire/codec.js';
import { readEnvelope } from './wire/validate-frame.js';
import { MalformedFrameError } from './wire/validators.js';

/** An outgoing channel to another node. */
export interface PeerChannel {
  send(bytes: Buffer): void;
}

/**
 * Sends envelopes to other nodes, and through `toSelf` to the node itself. Envelopes that a peer would reject are
 * dropped.
 */
export function createSender(
  id: NodeId,
  channels: ReadonlyMap<NodeId, PeerChannel>,
  maxFrameBytes: number,
  { dropped }: Counters,
  toSelf: (envelope: Envelope) => void,
): Transport['send'] {
  return (to, unchecked) => {
    const envelope = validateEnvelope(unchecked);
    if (envelope === undefined) {
      dropped.malformed += 1;
      return;
    }
    if (to === id) return toSelf(envelope);
    const channel = channels.get(to);
    if (channel === undefined) {
      dropped['unknown-node'] += 1;
      return;
    }
    const bytes = encodeFrame({ type: 'envelope', ...envelope });
    if (bytes.length - headerLength > maxFrameBytes) dropped['too-large'] += 1;
    else channel.send(bytes);
  };
}

/** Sends the opaque payloads of a `ByteChannel`. Frames that a peer would reject are dropped. */
export function createByteSender(
  channels: ReadonlyMap<NodeId, PeerChannel>,
  maxFrameBytes: number,
  { dropped }: Counters,
): ByteChannel['send'] {
  return (to, bytes) => {
    const channel = channels.get(to);
    if (channel === undefined) dropped['unknown-node'] += 1;
    else if (bytes.length >= maxFrameBytes) dropped['too-large'] += 1;
    else channel.send(encodeFrame({ type: 'bytes', bytes }));
  };
}

/** The envelope as it would arrive, or undefined if it would make a peer close the connection. */
function validateEnvelope(envelope: Envelope): Envelope | undefined {
  try {
    return readEnvelope(envelope);
  } catch (error) {
    if (error instanceof MalformedFrameError) return undefined;
    throw error;
  }
}
