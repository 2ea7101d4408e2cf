import type { VectorClock } from '@synod/recorder';
import { decodeMessage, encodeMessage, type LogMessage } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import { packNumbers, unpackNumbers } from '@synod/runtime/internal';

/** The messages between members: protocol messages, snapshot transfer, and version exchange. */
export type PeerMessage =
  | { readonly type: 'log'; readonly message: LogMessage }
  /** The sender has a snapshot for the lagging receiver. */
  | { readonly type: 'offer'; readonly slot: number; readonly index: number; readonly size: number }
  /** Requests the bytes of a snapshot starting at offset `from`. */
  | { readonly type: 'pull'; readonly slot: number; readonly from: number }
  /** A snapshot chunk that starts at offset `from`. */
  | { readonly type: 'piece'; readonly slot: number; readonly from: number; readonly bytes: Uint8Array }
  /** The sender has no state yet, and requests any snapshot. */
  | { readonly type: 'want' }
  /**
   * The highest versions that the sender supports, and whether its disk is nearly full. Older releases neither send nor
   * read this message.
   */
  | ({ readonly type: 'versions'; readonly isFull: boolean } & Versions)
  /** The next configuration is active: it has committed its first slot, so the removed members may exit. */
  | { readonly type: 'gone-on' }
  /** The sender cannot write its trace. The receiver records that in its own. */
  | { readonly type: 'trace-gap' };

/** The highest version of each format that a release supports. */
export interface Versions {
  /** The version of the messages between members. */
  readonly wire: number;
  /** The version of the WAL record format. */
  readonly ledger: number;
}

/** The tag byte of each message, and its numeric fields in encoding order. */
const kinds = {
  log: [1],
  offer: [2, 'slot', 'index', 'size'],
  pull: [3, 'slot', 'from'],
  piece: [4, 'slot', 'from'],
  want: [5],
  versions: [6, 'wire', 'ledger', 'isFull'],
  'gone-on': [7],
  'trace-gap': [12],
} as const;

/**
 * Encodes a message: its tag, the clock's length, the clock, the WAL position, its numeric fields, and its payload.
 *
 * @param position the sender's WAL position (the total number of records written) that the message depends on
 * @param clock the sender's vector clock, if it records a trace
 */
export function encodePeerMessage(
  message: PeerMessage,
  members: readonly NodeId[],
  position: number,
  clock: VectorClock | undefined,
): Uint8Array {
  const clockEntries = clock === undefined ? [] : members.map((member) => clock[member] ?? 0);
  const [kind, ...names] = kinds[message.type];
  const fields = names.map((name) => Number(message[name as keyof PeerMessage]));
  const rest = message.type === 'log' ? encodeMessage(message.message) : undefined;
  return packNumbers(
    [kind, clockEntries.length],
    [...clockEntries, position, ...fields],
    message.type === 'piece' ? message.bytes : rest,
  );
}

/** Precedes a greeting of the identity handshake: a tag that releases up to 1.6.0 ignore, no clock, and position 0. */
export const greetingHeader: Uint8Array = packNumbers([32, 0], [0]);

/** A decoded message and its envelope. */
export interface PeerEnvelope {
  readonly message: PeerMessage;
  readonly position: number;
  readonly clock: VectorClock | undefined;
}

/**
 * Decodes a message. Its commands are views of `bytes`.
 *
 * @returns undefined for an unknown kind, which a newer version may have sent
 * @throws CodecError if a protocol message is malformed
 * @throws RangeError if the input is truncated
 */
export function decodePeerMessage(bytes: Uint8Array, members: readonly NodeId[]): PeerEnvelope | undefined {
  const clockLength = bytes[1] ?? 0;
  const numbers = readNumbers(bytes, 2, clockLength + 1);
  const message = decodeBody(bytes[0], numbers[0]);
  const readClock = (): VectorClock =>
    Object.fromEntries(members.map((member, i) => [member, Number(numbers[i + 1] ?? 0)]));
  return (
    message && {
      message,
      position: Number(numbers[clockLength + 1]),
      clock: clockLength > 0 ? readClock() : undefined,
    }
  );
}

function decodeBody(kind: number | undefined, bytes: Uint8Array): PeerMessage | undefined {
  if (kind === kinds.log[0]) return { type: 'log', message: decodeMessage(bytes) };
  const [type, [, ...names] = []] = Object.entries(kinds).find(([, [known]]) => known === kind) ?? [];
  if (type === undefined) return undefined;
  const [rest, ...numbers] = readNumbers(bytes, 0, names.length);
  const fields = Object.fromEntries(names.map((name, i) => [name, numbers[i]]));
  const extra = {
    ...(type === 'piece' && { bytes: rest }),
    ...('isFull' in fields && { isFull: fields['isFull'] === 1 }),
  };
  return { type, ...fields, ...extra } as PeerMessage;
}

function readNumbers(
  ...args: Parameters<typeof unpackNumbers>
): NonNullable<ReturnType<typeof unpackNumbers>> {
  const decoded = unpackNumbers(...args);
  if (decoded === undefined) throw new RangeError('unexpected end of data');
  return decoded;
}
