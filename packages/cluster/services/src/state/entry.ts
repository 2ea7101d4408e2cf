import { packed } from '@synod/runtime/internal';

/** A command of the log, under the application's: sessions are a part of the replicated state. */
export type Entry =
  /** Opens a session, whose number is the index of this entry. It ends after `ttl` milliseconds without a sign of life. */
  | { readonly type: 'open'; readonly ttl: number }
  /**
   * Runs the command with this number of a session, unless it ran before. The client has the answers of all commands up to
   * `forget`.
   */
  | {
      readonly type: 'run';
      readonly session: number;
      readonly sequence: number;
      readonly forget: number;
      readonly command: Uint8Array;
    }
  /** A sign of life of these sessions. */
  | { readonly type: 'renew'; readonly sessions: readonly number[] }
  /** The client ends its session. */
  | { readonly type: 'close'; readonly session: number }
  /** Ends sessions that gave no sign of life after these entries. Where one did, it goes on. */
  | { readonly type: 'expire'; readonly sessions: readonly Lapsed[] }
  /** Forgets how many commands of these ended sessions ran. */
  | { readonly type: 'forget'; readonly sessions: readonly number[] }
  /** Asks all members for their digests after this entry: of all answers so far, and perhaps of the state. */
  | { readonly type: 'compare'; readonly state: boolean }
  /** The digests of a member after the entry at `point`. Each member has a number: see `comparison`. */
  | {
      readonly type: 'digest';
      readonly member: number;
      readonly point: number;
      readonly answers: number;
      readonly state?: number | undefined;
    }
  /** The digests of all answers so far that a member had after each entry, from `from` on. */
  | {
      readonly type: 'digests';
      readonly member: number;
      readonly from: number;
      readonly digests: readonly number[];
    }
  /** From here on only commands run that need no room; or all again. */
  | { readonly type: 'room'; readonly isShort: boolean }
  /** All members know version 3 of the ledger: from here on, commands run that earlier programs refuse. */
  | { readonly type: 'upgrade' };

/** A session, and the index of its last sign of life that is known. */
export interface Lapsed {
  readonly session: number;
  readonly activity: number;
}

type Of<Type> = Entry & { readonly type: Type };
type Others = Exclude<Entry['type'], 'run'>;

/** The first byte of an entry, how many numbers follow at least and at most, and the way to them and back. */
type Form<Type> = readonly [
  kind: number,
  least: number,
  most: number,
  write: (entry: Of<Type>) => readonly number[],
  read: (numbers: readonly number[]) => Omit<Of<Type>, 'type'>,
];

const forms: { readonly [Type in Others]: Form<Type> } = {
  open: [1, 1, 1, ({ ttl }) => [ttl], ([ttl = 0]) => ({ ttl })],
  renew: [3, 0, Infinity, ({ sessions }) => sessions, (sessions) => ({ sessions })],
  close: [4, 1, 1, ({ session }) => [session], ([session = 0]) => ({ session })],
  expire: [
    5,
    0,
    Infinity,
    ({ sessions }) => sessions.flatMap(({ session, activity }) => [session, activity]),
    (numbers) => ({ sessions: pairsOf(numbers) }),
  ],
  forget: [6, 0, Infinity, ({ sessions }) => sessions, (sessions) => ({ sessions })],
  compare: [7, 1, 1, ({ state }) => [Number(state)], ([state]) => ({ state: state === 1 })],
  digest: [
    8,
    3,
    Infinity,
    ({ member, point, answers, state }) => [member, point, answers, ...(state === undefined ? [] : [state])],
    ([member = 0, point = 0, answers = 0, state]) => ({ member, point, answers, state }),
  ],
  digests: [
    9,
    2,
    Infinity,
    ({ member, from, digests }) => [member, from, ...digests],
    ([member = 0, from = 0, ...digests]) => ({ member, from, digests }),
  ],
  room: [10, 1, 1, ({ isShort }) => [Number(isShort)], ([isShort]) => ({ isShort: isShort === 1 })],
  upgrade: [11, 0, 0, () => [], () => ({})],
};

/** That of a command, whose bytes stand behind its numbers. */
const run = 2;

/** Numbers stand in so many bytes each, the highest first. */
const width = 6;

/** The longest life of a session that they hold. */
export const mostTtl: number = 2 ** (8 * width) - 1;

export function encodeEntry(entry: Entry): Uint8Array {
  if (entry.type === 'run')
    return packed([run], [entry.session, entry.sequence, entry.forget], entry.command);
  const [kind, , , write] = forms[entry.type] as Form<Others>;
  return packed([kind], write(entry));
}

/** Reads an entry by which members compare themselves. @returns undefined for any other */
export function decodeComparison(bytes: Uint8Array): Entry | undefined {
  return (bytes[0] ?? 0) < forms.compare[0] ? undefined : decodeEntry(bytes);
}

/** Reads an entry. @returns undefined for bytes that are none, and for a kind that only later programs know */
export function decodeEntry(given: Uint8Array): Entry | undefined {
  const bytes = Buffer.from(given.buffer, given.byteOffset, given.length);
  const count = (bytes.length - 1) / width;
  const number = (at: number): number => bytes.readUIntBE(1 + width * at, width);
  if (bytes[0] === run && count >= 3) {
    return {
      type: 'run',
      session: number(0),
      sequence: number(1),
      forget: number(2),
      command: bytes.subarray(1 + 3 * width),
    };
  }
  const [type, form] = Object.entries(forms).find(([, [kind]]) => kind === bytes[0]) ?? [];
  if (form === undefined || !Number.isInteger(count)) return undefined;
  const [kind, least, most, , read] = form;
  if (count < least || count > most || (kind === forms.expire[0] && count % 2 > 0)) return undefined;
  const numbers = Array.from({ length: count }, (_, at) => number(at));
  return { type, ...read(numbers) } as Entry;
}

function pairsOf(numbers: readonly number[]): readonly Lapsed[] {
  const pairs: Lapsed[] = [];
  for (let at = 0; at < numbers.length; at += 2)
    pairs.push({ session: numbers[at] as number, activity: numbers[at + 1] as number });
  return pairs;
}
