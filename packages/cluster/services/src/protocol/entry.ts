import { packNumbers } from '@synod/runtime/internal';

/** A log entry. Entries wrap the application's commands, because sessions are part of the replicated state. */
export type Entry =
  /** Opens a session whose id is the index of this entry. The session expires after `ttl` milliseconds without activity. */
  | { readonly type: 'open'; readonly ttl: number }
  /**
   * Executes a session's command unless its sequence number has been executed already. `ackedSequence` acknowledges the
   * results of all commands up to that sequence number.
   */
  | {
      readonly type: 'run';
      readonly session: number;
      readonly sequence: number;
      readonly ackedSequence: number;
      readonly command: Uint8Array;
    }
  /** A keep-alive for these sessions. */
  | { readonly type: 'renew'; readonly sessions: readonly number[] }
  /** The client closes its session. */
  | { readonly type: 'close'; readonly session: number }
  /** Expires sessions, except those that have had activity since the given index. */
  | { readonly type: 'expire'; readonly sessions: readonly ExpiryCandidate[] }
  /** Garbage-collects these ended sessions, whose last sequence numbers were retained for deduplication. */
  | { readonly type: 'forget'; readonly sessions: readonly number[] }
  | LeaseCheckpoint
  /** Starts a consistency check: each member reports a digest of its results, and optionally of its state. */
  | { readonly type: 'compare'; readonly state: boolean }
  | MemberReport
  | ContentReport
  /** Precedes a member's report, whose format has no room for these digests. */
  | ({
      readonly type: 'unordered-digests';
      readonly member: number;
      readonly checkpoint: number;
    } & UnorderedDigests)
  /** The report of releases up to 1.0.0, with the digests that `MemberReport` calls legacy. */
  | {
      readonly type: 'digest';
      readonly member: number;
      readonly checkpoint: number;
      readonly results: number;
      readonly state?: number | undefined;
    }
  /**
   * Like `digest`, from a member whose state is an unverified copy. `origins` identifies the members that it was copied
   * from (see `replicaNumber`). Earlier versions ignore this entry, and so do not count the member as a witness either.
   */
  | {
      readonly type: 'copy-digest';
      readonly member: number;
      readonly checkpoint: number;
      readonly results: number;
      readonly state?: number | undefined;
      readonly origins: readonly number[];
    }
  /** Quarantines a member (see `replicaNumber`) that differs from the majority since, or since before, `index`. */
  | {
      readonly type: 'quarantine';
      readonly replica: number;
      readonly index: number;
      readonly isFirst: boolean;
      readonly isStateOnly: boolean;
    }
  /** A member's digest of results after each entry, starting at index `from`. */
  | {
      readonly type: 'digests';
      readonly member: number;
      readonly from: number;
      readonly digests: readonly number[];
    }
  /** Enters or leaves the low-disk mode, in which commands that could grow the state are rejected. */
  | { readonly type: 'low-disk'; readonly isLowDisk: boolean }
  /** All members support WAL record version 3. From here on, commands that earlier versions reject are executed. */
  | { readonly type: 'upgrade' }
  /** Announces a switch. Members hold their commands until it happens, for at most `pauseMs`. Version 0 cancels it. */
  | { readonly type: 'prepare-switch'; readonly version: number; readonly pauseMs: number }
  /** All members support this version of the state machine. It is in force from here on. */
  | { readonly type: 'switch-version'; readonly version: number };

/** A member's digests after the `compare` entry at index `checkpoint`. */
export interface MemberReport {
  readonly type: 'report';
  /** A hash of the member's id (see `memberNumber`). */
  readonly member: number;
  readonly checkpoint: number;
  /** The version of the state machine that is in force, and the highest one that the member supports. */
  readonly version: number;
  readonly supported: number;
  /** See `ResultDigests`. */
  readonly results?: number | undefined;
  readonly legacyResults: number;
  /** Stored in an entry of its own. Releases up to 1.1.0 write none. */
  readonly unordered?: UnorderedDigests | undefined;
  /** See `StateDigests`. */
  readonly state?: number | undefined;
  readonly legacyState?: number | undefined;
  /** The members of which its state is an unverified copy (see `replicaNumber`). */
  readonly origins: readonly number[];
}

/** The result of `digestContent`, with the sessions, and whether the state machine has its own digest. */
export interface ContentDigest {
  readonly digest: number | undefined;
  readonly isOwn: boolean;
}

/** A report on an application's state. Releases up to 1.3.0 ignore it, because they compare only bytes. */
interface ContentReport extends Omit<MemberReport, 'type'> {
  readonly type: 'content-report';
  readonly content: ContentDigest;
}

export function isReport(entry: Entry | undefined): entry is MemberReport | ContentReport {
  return entry?.type === 'report' || entry?.type === 'content-report';
}

/**
 * Digests of the results since the last check, and of all results, that ignore the order of keys. Equal ones overrule a
 * difference in the other digests. Different ones prove nothing, because they start over after a snapshot that lacks them.
 */
export interface UnorderedDigests {
  readonly recent: number;
  readonly total: number;
}

/** A session, and the log index of its last activity as observed by the leader. */
export interface ExpiryCandidate {
  readonly session: number;
  readonly activity: number;
}

/** Lower bounds on elapsed times, as measured by one member. They do not change the replicated state. */
export interface LeaseCheckpoint {
  readonly type: 'lease-checkpoint';
  /** The entries up to this index were applied at least this long ago. */
  readonly idle: readonly (readonly [index: number, ms: number])[];
  /** This session, and those that ended before it, ended at least this long ago. */
  readonly ended: readonly (readonly [session: number, ms: number])[];
}

type EntryOf<Type> = Entry & { readonly type: Type };
type NumericEntryType = Exclude<Entry['type'], 'run'>;

/** An entry's tag byte (its kind), the minimum and maximum count of integers after the tag, and the encoder and decoder. */
type Codec<Type> = readonly [
  kind: number,
  minCount: number,
  maxCount: number,
  write: (entry: EntryOf<Type>) => readonly number[],
  read: (numbers: readonly number[]) => Omit<EntryOf<Type>, 'type'>,
];

const codecs: { readonly [Type in NumericEntryType]: Codec<Type> } = {
  open: [1, 1, 1, ({ ttl }) => [ttl], ([ttl = 0]) => ({ ttl })],
  renew: [3, 0, Infinity, ({ sessions }) => sessions, (sessions) => ({ sessions })],
  close: [4, 1, 1, ({ session }) => [session], ([session = 0]) => ({ session })],
  expire: [
    5,
    0,
    Infinity,
    ({ sessions }) => sessions.flatMap(({ session, activity }) => [session, activity]),
    (numbers) => ({ sessions: toPairs(numbers).map(([session, activity]) => ({ session, activity })) }),
  ],
  forget: [6, 0, Infinity, ({ sessions }) => sessions, (sessions) => ({ sessions })],
  compare: [7, 1, 1, ({ state }) => [Number(state)], ([state]) => ({ state: state === 1 })],
  digest: [
    8,
    3,
    Infinity,
    ({ member, checkpoint, results, state }) => [
      member,
      checkpoint,
      results,
      ...(state === undefined ? [] : [state]),
    ],
    ([member = 0, checkpoint = 0, results = 0, state]) => ({ member, checkpoint, results, state }),
  ],
  digests: [
    9,
    2,
    Infinity,
    ({ member, from, digests }) => [member, from, ...digests],
    ([member = 0, from = 0, ...digests]) => ({ member, from, digests }),
  ],
  'copy-digest': [
    20,
    4,
    Infinity,
    ({ member, checkpoint, results, state, origins }) => [
      member,
      checkpoint,
      results,
      writeOptional(state),
      ...origins,
    ],
    ([member = 0, checkpoint = 0, results = 0, state = 0, ...origins]) => ({
      member,
      checkpoint,
      results,
      state: readOptional(state),
      origins,
    }),
  ],
  report: [
    22,
    8,
    Infinity,
    ({ member, checkpoint, version, supported, legacyResults, results, state, legacyState, origins }) => [
      member,
      checkpoint,
      version,
      supported,
      legacyResults,
      ...[results, state, legacyState].map(writeOptional),
      ...origins,
    ],
    ([member = 0, checkpoint = 0, version = 0, supported = 0, legacyResults = 0, ...rest]) => {
      const [results, state, legacyState] = rest.slice(0, 3).map(readOptional);
      const origins = rest.slice(3);
      return { member, checkpoint, version, supported, legacyResults, results, state, legacyState, origins };
    },
  ],
  'content-report': [
    28,
    10,
    Infinity,
    ({ content, ...report }) => [
      writeOptional(content.digest),
      Number(content.isOwn),
      ...codecs.report[3]({ ...report, type: 'report' }),
    ],
    ([digest = 0, isOwn, ...report]) => ({
      ...codecs.report[4](report),
      content: { digest: readOptional(digest), isOwn: isOwn === 1 },
    }),
  ],
  'switch-version': [23, 1, 1, ({ version }) => [version], ([version = 0]) => ({ version })],
  'prepare-switch': [
    26,
    2,
    2,
    ({ version, pauseMs }) => [version, pauseMs],
    ([version = 0, pauseMs = 0]) => ({ version, pauseMs }),
  ],
  'unordered-digests': [
    27,
    4,
    4,
    ({ member, checkpoint, recent, total }) => [member, checkpoint, recent, total],
    ([member = 0, checkpoint = 0, recent = 0, total = 0]) => ({ member, checkpoint, recent, total }),
  ],
  quarantine: [
    21,
    4,
    4,
    ({ replica, index, isFirst, isStateOnly }) => [replica, index, Number(isFirst), Number(isStateOnly)],
    ([replica = 0, index = 0, isFirst, isStateOnly]) => ({
      replica,
      index,
      isFirst: isFirst === 1,
      isStateOnly: isStateOnly === 1,
    }),
  ],
  'low-disk': [
    10,
    1,
    1,
    ({ isLowDisk }) => [Number(isLowDisk)],
    ([isLowDisk]) => ({ isLowDisk: isLowDisk === 1 }),
  ],
  upgrade: [11, 0, 0, () => [], () => ({})],
  'lease-checkpoint': [
    16,
    1,
    Infinity,
    ({ idle, ended }) => [idle.length, ...idle.flat(), ...ended.flat()],
    ([count = 0, ...numbers]) => ({
      idle: toPairs(numbers.slice(0, 2 * count)),
      ended: toPairs(numbers.slice(2 * count)),
    }),
  ],
};

/** The kind of a `run` entry, whose numbers are followed by the bytes of the command. */
const runKind = 2;

/** Numbers are big-endian. */
const numberBytes = 6;

/** Where the command begins in a `run` entry. */
export const commandOffset: number = 1 + 3 * numberBytes;

/** The largest TTL that an entry can encode. */
export const maxTtlMs: number = 2 ** (8 * numberBytes) - 1;

export function encodeEntry(entry: Entry): Uint8Array {
  if (entry.type === 'run')
    return packNumbers([runKind], [entry.session, entry.sequence, entry.ackedSequence], entry.command);
  const [kind, , , write] = codecs[entry.type] as Codec<NumericEntryType>;
  return packNumbers([kind], write(entry));
}

/**
 * Decodes an entry that may belong to a consistency check.
 *
 * @returns undefined if the tag is lower than that of `compare`, because such entries only concern sessions and commands
 */
export function decodeCheckEntry(bytes: Uint8Array): Entry | undefined {
  return (bytes[0] ?? 0) < codecs.compare[0] ? undefined : decodeEntry(bytes);
}

/** Whether applying an entry may call the application's `apply` or `ended`. */
export function reachesApplication(bytes: Uint8Array): boolean {
  return bytes[0] === runKind || bytes[0] === codecs.close[0] || bytes[0] === codecs.expire[0];
}

/** Decodes an entry only if it has this type, which costs one comparison for all others. */
export function decodeEntryOf<Type extends NumericEntryType>(
  type: Type,
  bytes: Uint8Array,
): EntryOf<Type> | undefined {
  return bytes[0] === codecs[type][0] ? (decodeEntry(bytes) as EntryOf<Type> | undefined) : undefined;
}

/** @returns undefined for malformed bytes, and for a kind that only later versions know */
export function decodeEntry(input: Uint8Array): Entry | undefined {
  const bytes = Buffer.from(input.buffer, input.byteOffset, input.length);
  const count = (bytes.length - 1) / numberBytes;
  const number = (i: number): number => bytes.readUIntBE(1 + numberBytes * i, numberBytes);
  if (bytes[0] === runKind && count >= 3) {
    return {
      type: 'run',
      session: number(0),
      sequence: number(1),
      ackedSequence: number(2),
      command: bytes.subarray(commandOffset),
    };
  }
  const [type, codec] = Object.entries(codecs).find(([, [kind]]) => kind === bytes[0]) ?? [];
  if (codec === undefined || !Number.isInteger(count)) return undefined;
  const [kind, minCount, maxCount, , read] = codec;
  if (count < minCount || count > maxCount || (kind === codecs.expire[0] && count % 2 > 0)) return undefined;
  const numbers = Array.from({ length: count }, (_, i) => number(i));
  return { type, ...read(numbers) } as Entry;
}

/** An optional number is stored plus one, so that 0 can stand for none. */
function writeOptional(value: number | undefined): number {
  return value === undefined ? 0 : value + 1;
}

function readOptional(stored: number): number | undefined {
  return stored === 0 ? undefined : stored - 1;
}

function toPairs(numbers: readonly number[]): readonly (readonly [number, number])[] {
  const pairs: [number, number][] = [];
  for (let i = 0; i + 1 < numbers.length; i += 2)
    pairs.push([numbers[i] as number, numbers[i + 1] as number]);
  return pairs;
}
