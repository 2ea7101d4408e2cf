import type { Batch, LogMessage, Outcome, Vote } from '../message.js';
import type { LogRecord } from '../step.js';
import {
  longestNumber,
  malformed,
  putBytes,
  putNumber,
  type Reader,
  readWhole,
  takeBytes,
  takeList,
  takeNumber,
  type Writer,
  writer,
  written,
} from './record-bytes.js';

/** The way in which a value stands in bytes. */
interface Form<T> {
  put(to: Writer, value: T): void;
  readonly take: (from: Reader) => T;
}

const number: Form<number> = { put: putNumber, take: takeNumber };

/** The highest ballot that a member has taken part in: -1 if there is none. */
const ballot: Form<number> = {
  put: (to, bal) => putNumber(to, bal + 1),
  take: (from) => takeNumber(from) - 1,
};

const yes: Form<boolean> = {
  put: (to, value) => putNumber(to, value ? 1 : 0),
  take(from) {
    const value = takeNumber(from);
    if (value > 1) throw malformed(from, `${value} stands where 0 or 1 must`);
    return value === 1;
  },
};

/** The command of a request. There is none if it asks for a barrier. */
const command: Form<Uint8Array | undefined> = {
  put(to, value) {
    yes.put(to, value !== undefined);
    if (value !== undefined) putBytes(to, value);
  },
  take: (from) => (yes.take(from) ? takeBytes(from) : undefined),
};

/** An index is at least 1, or 0 for the barrier of an empty log: the numbers below 2 are free. */
const outcome: Form<Outcome> = {
  put(to, value) {
    if (value.type === 'executed') putNumber(to, value.index + 2);
    else putNumber(to, value.type === 'unknown' ? 1 : 0);
  },
  take(from) {
    const value = takeNumber(from);
    if (value < 2) return { type: value === 1 ? 'unknown' : 'not-executed' };
    return { type: 'executed', index: value - 2 };
  },
};

const batch: Form<Batch> = {
  put(to, { bal, slot, commands, ends }) {
    putNumber(to, bal);
    putNumber(to, slot);
    putNumber(to, commands.length);
    for (const one of commands) putBytes(to, one);
    if (to.tellsEnd) yes.put(to, ends === true);
  },
  take(from) {
    const [bal, slot] = [takeNumber(from), takeNumber(from)];
    const commands = takeList(from, takeBytes);
    if (slot === 0 && (bal > 0 || commands.length > 0))
      throw malformed(from, 'a no-op has a ballot or commands');
    if (!from.tellsEnd || !yes.take(from)) return { bal, slot, commands };
    if (commands.length !== 1) throw malformed(from, `a batch of ${commands.length} commands ends the log`);
    from.hasEnd = true;
    return { bal, slot, commands, ends: true };
  },
};

function list<T>(item: Form<T>): Form<readonly T[]> {
  return {
    put(to, values) {
      putNumber(to, values.length);
      for (const value of values) item.put(to, value);
    },
    take: (from) => takeList(from, item.take),
  };
}

/** The fields of an object, in the order in which they are written. */
type Fields<T> = { readonly [Name in keyof T]-?: Form<T[Name] | undefined> };

/** @param type stands in the object before its fields, and not in the bytes */
function object<T extends object>(fields: Fields<T>, type?: string): Form<T> {
  const all = Object.entries<Form<unknown>>(fields).map(([name, form]) => ({ name, form }));
  return {
    put(to, value) {
      for (const { name, form } of all) form.put(to, value[name as keyof T]);
    },
    take(from) {
      const taken: Record<string, unknown> = type === undefined ? {} : { type };
      for (const { name, form } of all) {
        const value = form.take(from);
        if (value !== undefined) taken[name] = value;
      }
      return taken as T;
    },
  };
}

interface Codec<T> {
  readonly encode: (value: T) => Uint8Array;
  readonly decode: (bytes: Uint8Array) => T;
}

/** @param kinds for each type the number that is its first byte, and its fields */
function codec<T extends LogMessage | LogRecord>(
  thing: string,
  kinds: {
    readonly [Type in T['type']]: readonly [number, Fields<Omit<Extract<T, { type: Type }>, 'type'>>];
  },
): Codec<T> {
  const forms: Form<T>[] = [];
  for (const [type, [kind, fields]] of Object.entries<readonly [number, Fields<object>]>(kinds))
    forms[kind] = object<object>(fields, type) as Form<T>;
  return {
    encode(value) {
      const [kind] = kinds[value.type as T['type']];
      let room = 'command' in value ? value.command.length : 0;
      let tellsEnd = false;
      for (const one of batchesIn(value)) {
        room += roomOf(one);
        tellsEnd ||= one.ends === true;
      }
      const to = writer(kind, room, tellsEnd);
      forms[kind]?.put(to, value);
      return written(to);
    },
    decode: (bytes) => readWhole(bytes, thing, (kind, from) => forms[kind]?.take(from)),
  };
}

function batchesIn(value: LogMessage | LogRecord): readonly Batch[] {
  if ('batch' in value) return [value.batch];
  if ('batches' in value) return value.batches;
  return 'votes' in value ? value.votes.map((vote) => vote.batch) : [];
}

/** Enough bytes for a batch, and for the two numbers that a vote has besides. */
function roomOf({ commands }: Batch): number {
  let room = (6 + commands.length) * longestNumber;
  for (const { length } of commands) room += length;
  return room;
}

/** A kind keeps its number and its fields for ever: a changed one gets a new number, which older programs do not know. */
const messages = codec<LogMessage>('message', {
  '1a': [1, { bal: number, from: number }],
  '1b': [
    2,
    {
      bal: number,
      base: number,
      votes: list(object<Vote & { readonly slot: number }>({ slot: number, bal: number, batch })),
    },
  ],
  '2a': [3, { bal: number, slot: number, chosen: number, batch }],
  '2b': [4, { bal: number, slot: number }],
  rejected: [5, { bal: number, maxBal: ballot }],
  heartbeat: [6, { bal: number, chosen: number, round: number }],
  alive: [7, { bal: number, round: number, executed: number }],
  ask: [8, {}],
  consent: [9, { yes, maxBal: ballot, executed: number }],
  fetch: [10, { from: number }],
  chosen: [11, { from: number, batches: list(batch) }],
  request: [12, { bal: number, life: number, id: number, command }],
  answer: [13, { life: number, id: number, outcome }],
  lead: [14, { bal: number }],
});

/** The same holds for records. */
const records = codec<LogRecord>('record', {
  promise: [1, { bal: ballot }],
  vote: [2, { slot: number, bal: number, chosen: number, batch }],
  learned: [3, { slot: number, batch }],
});

/** The bytes of a message. @throws RangeError if a number of it is none */
export const encodeMessage: (message: LogMessage) => Uint8Array = messages.encode;

export const encodeRecord: (record: LogRecord) => Uint8Array = records.encode;

/**
 * Reads a message. Its commands are parts of the given bytes, which must not change any more.
 *
 * @throws CodecError `unknown-kind`, `malformed`
 */
export const decodeMessage: (bytes: Uint8Array) => LogMessage = messages.decode;

export const decodeRecord: (bytes: Uint8Array) => LogRecord = records.decode;
