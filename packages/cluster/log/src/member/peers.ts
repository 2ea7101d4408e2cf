import type { VectorClock } from '@synod/recorder';
import { CodecError, type LogMessage } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import type { LogLine } from '@synod/runtime';
import { createRateLimitedLog } from '@synod/runtime/internal';
import type { MemberTrace } from '../trace/rotating-trace.js';
import type { FormatVersion } from './format.js';
import type { MemberOptions } from './options.js';
import type { VersionTracker } from './versions.js';
import { decodePeerMessage, encodePeerMessage, type PeerMessage } from './wire.js';

/** Exchanges messages with the other members. One whose release is too old for the log is treated as partitioned. */
export interface Peers {
  /** Sends a message. The trace is flushed first, so a crash cannot lose an action that a peer has observed. */
  send(to: NodeId, message: PeerMessage): void;
  /** Decodes a message. Returns undefined if it is malformed or its sender is not accepted; it then counts as lost. */
  read(from: NodeId, bytes: Uint8Array): PeerMessage | undefined;
  /** Whether a peer has announced a release that cannot read the log. */
  isTooOld(peer: NodeId): boolean;
}

/** The messages with entries, a state or a read index. An election needs no others until announcements have arrived. */
const typesWithData: ReadonlySet<string> = new Set([
  '1b',
  '2a',
  'chosen',
  'request',
  'answer',
  'offer',
  'piece',
]);

export function createPeers(
  { cluster, channel, store, handshake, log }: MemberOptions,
  recorder: MemberTrace,
  versions: Pick<VersionTracker, 'announcedBy'>,
  format: Pick<FormatVersion, 'version' | 'ofCommand'>,
): Peers {
  const members = cluster.acceptors;
  const logRateLimited = createRateLimitedLog(log);
  const encode = createEncoder(members, () => store.origin.position);
  const isTooOld = (peer: NodeId): boolean => (versions.announcedBy(peer) ?? Infinity) < format.version;
  const maySend = (to: NodeId, sent: PeerMessage): boolean => {
    const message = sent.type === 'log' ? sent.message : sent;
    if (!typesWithData.has(message.type)) return sent.type !== 'log' || !isTooOld(to);
    const announced = versions.announcedBy(to) ?? 1;
    if (message.type !== 'request') return announced >= format.version;
    // A request has nothing from the log, so a member that has just started need not wait for its leader's announcement.
    return !isTooOld(to) && announced >= (message.command ? format.ofCommand(message.command) : 1);
  };
  return {
    isTooOld,
    send(to, message) {
      if (!maySend(to, message)) return;
      recorder.flush();
      channel.send(to, encode(message, recorder.stamp()));
    },
    read(from, bytes) {
      if (!members.includes(from) || !handshake.acceptsFrom(from)) return undefined;
      try {
        const envelope = decodePeerMessage(bytes, members);
        // A member omits the clock only if it records no trace.
        if (envelope?.clock !== undefined || envelope?.message.type === 'log')
          recorder.receive(from, envelope.clock);
        if (envelope !== undefined) handshake.recordPosition(from, envelope.position);
        if (envelope?.message.type === 'versions' && envelope.message.ledger < format.version)
          logRateLimited(`too old ${from}`, tooOldLine(from, format.version));
        return envelope?.message.type === 'log' && isTooOld(from) ? undefined : envelope?.message;
      } catch (error) {
        if (!(error instanceof CodecError || error instanceof RangeError)) throw error;
        const fields = { node: from, detail: error.message };
        logRateLimited(`malformed ${from}`, { level: 'warn', event: 'malformed', fields });
        return undefined;
      }
    },
  };
}

function tooOldLine(node: NodeId, version: number): LogLine & { readonly message: string } {
  const message = `${node} gets no entries, because its release cannot read format version ${version}. Upgrade ${node}`;
  return { level: 'error', event: 'member-too-old', fields: { node }, message };
}

/** Encodes messages. A phase 2a message goes to several members, so its encoding is cached. */
function createEncoder(
  members: readonly NodeId[],
  walPosition: () => number,
): (message: PeerMessage, clock: VectorClock | undefined) => Uint8Array {
  let last:
    | {
        readonly proposal: LogMessage & { readonly type: '2a' };
        readonly clock: VectorClock | undefined;
        readonly bytes: Uint8Array;
      }
    | undefined;
  return (message, clock) => {
    if (message.type !== 'log' || message.message.type !== '2a')
      return encodePeerMessage(message, members, walPosition(), clock);
    const proposal = message.message;
    const isSame =
      last?.proposal.batch === proposal.batch &&
      last.proposal.bal === proposal.bal &&
      last.proposal.chosen === proposal.chosen &&
      (clock === undefined || members.every((member) => clock[member] === last?.clock?.[member]));
    if (last === undefined || !isSame || last.proposal.slot !== proposal.slot)
      last = { proposal, clock, bytes: encodePeerMessage(message, members, walPosition(), clock) };
    return last.bytes;
  };
}
