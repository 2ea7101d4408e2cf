import type { Recorder, VectorClock } from '@synod/recorder';
import { CodecError, decodeMessage, encodeMessage, type LogMessage } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import { logSparingly, packed, unpacked } from '@synod/runtime/internal';
import type { MemberOptions } from './member-options.js';

/** Everything that members send each other: the messages of the protocol, and snapshots in pieces. */
export type PeerMessage =
  | { readonly type: 'log'; readonly message: LogMessage }
  /** The sender has a snapshot for the receiver, who is behind it. */
  | { readonly type: 'offer'; readonly slot: number; readonly index: number; readonly size: number }
  /** Asks for the bytes of a snapshot from a place on. */
  | { readonly type: 'pull'; readonly slot: number; readonly from: number }
  | { readonly type: 'piece'; readonly slot: number; readonly from: number; readonly bytes: Uint8Array }
  /** The sender has no state yet, and wants a snapshot of any slot. */
  | { readonly type: 'want' }
  /**
   * The latest versions that the sender's program knows, and whether its disk is nearly full. Older programs don't send it,
   * and don't hear it.
   */
  | ({ readonly type: 'versions'; readonly isFull: boolean } & Versions)
  /** The log has ended, and the members that go on have chosen something: nobody else is needed. */
  | { readonly type: 'gone-on' };

/** The latest version of each format that a program knows. */
export interface Versions {
  /** Of the messages between members. */
  readonly wire: number;
  /** Of the records on disk. */
  readonly ledger: number;
}

/**
 * From the second version on, members can change, and a leader can hand over. With the third of the records, the services on a
 * log know commands that earlier programs refuse. With the fourth, the key-value store manages its history and has configurable
 * limits.
 */
const ownVersions: Versions = { wire: 2, ledger: 4 };

/** The first byte of each message, and its numbers in their order. */
const kinds = {
  log: [1],
  offer: [2, 'slot', 'index', 'size'],
  pull: [3, 'slot', 'from'],
  piece: [4, 'slot', 'from'],
  want: [5],
  versions: [6, 'wire', 'ledger', 'isFull'],
  'gone-on': [7],
} as const;

/**
 * The bytes of a message: its kind, the number of members in the clock, the clock, the position, the numbers of the
 * message, and its bytes.
 *
 * @param position the number of records that the sender's ledger has had: what it says rests on them
 * @param clock the sender's vector clock, if it records a trace
 */
export function encodePeer(
  message: PeerMessage,
  members: readonly NodeId[],
  position: number,
  clock: VectorClock | undefined,
): Uint8Array {
  const counts = clock === undefined ? [] : members.map((member) => clock[member] ?? 0);
  const [kind, ...names] = kinds[message.type];
  const fields = names.map((name) => Number(message[name as keyof PeerMessage]));
  const rest = message.type === 'log' ? encodeMessage(message.message) : undefined;
  return packed(
    [kind, counts.length],
    [...counts, position, ...fields],
    message.type === 'piece' ? message.bytes : rest,
  );
}

/** A message, and what came with it. */
export interface ReadPeer {
  readonly message: PeerMessage;
  readonly position: number;
  readonly clock: VectorClock | undefined;
}

/**
 * Reads a message. Its commands are parts of the given bytes.
 *
 * @returns undefined for a kind that only later programs know
 * @throws CodecError if the bytes of a message of the protocol are wrong
 * @throws RangeError if there are too few bytes
 */
export function decodePeer(given: Uint8Array, members: readonly NodeId[]): ReadPeer | undefined {
  const counts = given[1] ?? 0;
  const read = numbersIn(given, 2, counts + 1);
  const message = messageIn(given[0], read[0]);
  const clockIn = (): VectorClock =>
    Object.fromEntries(members.map((member, at) => [member, Number(read[at + 1] ?? 0)]));
  return (
    message && { message, position: Number(read[counts + 1]), clock: counts > 0 ? clockIn() : undefined }
  );
}

function messageIn(kind: number | undefined, bytes: Uint8Array): PeerMessage | undefined {
  if (kind === kinds.log[0]) return { type: 'log', message: decodeMessage(bytes) };
  const [type, [, ...names] = []] = Object.entries(kinds).find(([, [known]]) => known === kind) ?? [];
  if (type === undefined) return undefined;
  const [rest, ...numbers] = numbersIn(bytes, 0, names.length);
  const fields = Object.fromEntries(names.map((name, at) => [name, numbers[at]]));
  const others = {
    ...(type === 'piece' && { bytes: rest }),
    ...('isFull' in fields && { isFull: fields['isFull'] === 1 }),
  };
  return { type, ...fields, ...others } as PeerMessage;
}

function numbersIn(...given: Parameters<typeof unpacked>): NonNullable<ReturnType<typeof unpacked>> {
  const found = unpacked(...given);
  if (found === undefined) throw new RangeError('there are too few bytes');
  return found;
}

/** Everything that members tell each other about themselves, now and then. */
export interface OtherMembers {
  /** Tells the others, since one of them may have started again. Call it at each tick. */
  tick(isFull: boolean): void;
  hear(from: NodeId, message: PeerMessage & { readonly type: 'versions' }): void;
  /** The versions that the program of a member knows; the first ones, if it says nothing of them. */
  versionsOf(member: NodeId): Versions;
  /**
   * The latest version of the ledger that all members know. One that does not answer may come back with the program that it
   * had, and take for nothing what this cannot read. In a later configuration there is no program of the first version.
   * For the third, each must answer now: nothing on the disk of one that is away keeps an earlier program from it.
   */
  ledgerOfAll(
    members: readonly { readonly id: NodeId; readonly isNear: boolean }[],
    configuration: number,
  ): number;
  /** The members that were heard lately, and whether the disk of each is nearly full. */
  readonly disks: ReadonlyMap<NodeId, boolean>;
}

/** The ticks from one message to the next, and those after which a member counts as silent. */
const every = 20;
const believed = 3 * every;

const first: Versions = { wire: 1, ledger: 1 };

export function otherMembers(
  others: readonly NodeId[],
  send: (to: NodeId, message: PeerMessage) => void,
): OtherMembers {
  const heard = new Map<NodeId, Versions & { readonly isFull: boolean; readonly at: number }>();
  let now = 0;
  let said = false;
  const late = (): readonly (readonly [NodeId, Versions & { readonly isFull: boolean }])[] =>
    [...heard].filter(([, { at }]) => now - at <= believed);
  const versionsOf = (member: NodeId): Versions => {
    const found = new Map(late()).get(member);
    return found === undefined ? first : { wire: found.wire, ledger: found.ledger };
  };
  return {
    versionsOf,
    tick(isFull) {
      const isNews = isFull !== said;
      said = isFull;
      if (isNews || now % every === 0)
        for (const other of others) send(other, { type: 'versions', ...ownVersions, isFull });
      now += 1;
    },
    hear: (from, { wire, ledger, isFull }) => void heard.set(from, { wire, ledger, isFull, at: now }),
    ledgerOfAll(members, configuration) {
      const known = others.map((other) => {
        // Only a leader says who is near.
        const isNear = members.find(({ id }) => id === other)?.isNear;
        const earlier = isNear === true ? 1 : Math.min(2, (heard.get(other) ?? first).ledger);
        const present = isNear === false ? 1 : versionsOf(other).ledger;
        return Math.max(present, earlier, configuration > 1 ? 2 : 1);
      });
      return Math.min(ownVersions.ledger, ...known);
    },
    get disks() {
      return new Map(late().map(([id, { isFull }]) => [id, isFull]));
    },
  };
}

/** The way to the other members. */
export interface Peers {
  /** Sends a message. Nobody hears of a step before the trace has it. */
  send(to: NodeId, message: PeerMessage): void;
  /** Reads a message. Undefined if it is wrong, or of nobody who may send any: then it counts as lost. */
  read(from: NodeId, bytes: Uint8Array): PeerMessage | undefined;
}

export function peers({ cluster, channel, store, others, log }: MemberOptions, recorder: Recorder): Peers {
  const members = cluster.acceptors;
  const sparingly = logSparingly(log);
  const encoded = encoder(members, () => store.origin.position);
  return {
    send(to, message) {
      recorder.flush();
      channel.send(to, encoded(message, recorder.stamp()));
    },
    read(from, bytes) {
      if (!members.includes(from) || !others.listensTo(from)) return undefined;
      try {
        const read = decodePeer(bytes, members);
        recorder.receive(read?.clock);
        // Only a member that writes no trace sends no clock.
        if (read?.message.type === 'log' && read.clock === undefined) recorder.markGap?.();
        if (read !== undefined) others.progress(from, read.position);
        return read?.message;
      } catch (error) {
        if (!(error instanceof CodecError || error instanceof RangeError)) throw error;
        const fields = { node: from, detail: error.message };
        sparingly(`malformed ${from}`, { level: 'warn', event: 'malformed', fields });
        return undefined;
      }
    },
  };
}

/** Writes messages as bytes. A request for votes goes to all members, and is written once. */
function encoder(
  members: readonly NodeId[],
  position: () => number,
): (message: PeerMessage, clock: VectorClock | undefined) => Uint8Array {
  let last: { readonly asked: LogMessage & { readonly type: '2a' }; readonly bytes: Uint8Array } | undefined;
  return (message, clock) => {
    if (message.type !== 'log' || message.message.type !== '2a' || clock !== undefined)
      return encodePeer(message, members, position(), clock);
    const asked = message.message;
    const isSame =
      last?.asked.batch === asked.batch && last.asked.bal === asked.bal && last.asked.chosen === asked.chosen;
    if (last === undefined || !isSame || last.asked.slot !== asked.slot)
      last = { asked, bytes: encodePeer(message, members, position(), clock) };
    return last.bytes;
  };
}
