import type { Batch, LogMessage, Outcome, Vote } from '../message.js';
import type { LogRecord } from '../step.js';
import {
  createWriter,
  decodeExactly,
  finishWriting,
  malformed,
  maxVarintBytes,
  type Reader,
  readBytes,
  readList,
  readVarint,
  type Writer,
  writeBytes,
  writeVarint,
} from './bytes.js';

/** Encodes and decodes one type of value. */
interface FieldCodec<T> {
  write(writer: Writer, value: T): void;
  readonly read: (reader: Reader) => T;
}

const number: FieldCodec<number> = { write: writeVarint, read: readVarint };

/** A member's `maxBal`, which is -1 before its first promise. */
const ballot: FieldCodec<number> = {
  write: (writer, bal) => writeVarint(writer, bal + 1),
  read: (reader) => readVarint(reader) - 1,
};

const boolean: FieldCodec<boolean> = {
  write: (writer, value) => writeVarint(writer, value ? 1 : 0),
  read(reader) {
    const value = readVarint(reader);
    if (value > 1) throw malformed(reader, `expected 0 or 1, got ${value}`);
    return value === 1;
  },
};

/** The command of a request. A read barrier has none. */
const command: FieldCodec<Uint8Array | undefined> = {
  write(writer, value) {
    boolean.write(writer, value !== undefined);
    if (value !== undefined) writeBytes(writer, value);
  },
  read: (reader) => (boolean.read(reader) ? readBytes(reader) : undefined),
};

/** 0 is `not-executed`, 1 is `unknown`, and n + 2 is `executed` with index n. */
const outcome: FieldCodec<Outcome> = {
  write(writer, value) {
    if (value.type === 'executed') writeVarint(writer, value.index + 2);
    else writeVarint(writer, value.type === 'unknown' ? 1 : 0);
  },
  read(reader) {
    const value = readVarint(reader);
    if (value < 2) return { type: value === 1 ? 'unknown' : 'not-executed' };
    return { type: 'executed', index: value - 2 };
  },
};

/** `ends` marks a batch with a stop command, which ends the current membership configuration. */
const batch: FieldCodec<Batch> = {
  write(writer, { bal, slot, commands, ends: isStop }) {
    writeVarint(writer, bal);
    writeVarint(writer, slot);
    writeVarint(writer, commands.length);
    for (const bytes of commands) writeBytes(writer, bytes);
    if (writer.hasStopFlags) boolean.write(writer, isStop === true);
  },
  read(reader) {
    const [bal, slot] = [readVarint(reader), readVarint(reader)];
    const commands = readList(reader, readBytes);
    if (slot === 0 && (bal > 0 || commands.length > 0))
      throw malformed(reader, 'a no-op must not have a ballot or commands');
    if (!reader.hasStopFlags || !boolean.read(reader)) return { bal, slot, commands };
    if (commands.length !== 1)
      throw malformed(reader, `expected 1 command in a batch with a stop command, got ${commands.length}`);
    reader.hasStopCommand = true;
    return { bal, slot, commands, ends: true };
  },
};

function list<T>(item: FieldCodec<T>): FieldCodec<readonly T[]> {
  return {
    write(writer, values) {
      writeVarint(writer, values.length);
      for (const value of values) item.write(writer, value);
    },
    read: (reader) => readList(reader, item.read),
  };
}

/** The fields of an object, in encoding order. */
type Fields<T> = { readonly [Name in keyof T]-?: FieldCodec<T[Name] | undefined> };

/** @param type the discriminant, which is added to decoded objects but not encoded */
function object<T extends object>(fields: Fields<T>, type?: string): FieldCodec<T> {
  const entries = Object.entries<FieldCodec<unknown>>(fields).map(([name, field]) => ({ name, field }));
  return {
    write(writer, value) {
      for (const { name, field } of entries) field.write(writer, value[name as keyof T]);
    },
    read(reader) {
      const decoded: Record<string, unknown> = type === undefined ? {} : { type };
      for (const { name, field } of entries) {
        const value = field.read(reader);
        if (value !== undefined) decoded[name] = value;
      }
      return decoded as T;
    },
  };
}

interface Codec<T> {
  readonly encode: (value: T) => Uint8Array;
  readonly decode: (bytes: Uint8Array) => T;
}

/** @param kinds for each type, its tag (the first byte) and its fields */
function createCodec<T extends LogMessage | LogRecord>(
  label: string,
  kinds: {
    readonly [Type in T['type']]: readonly [number, Fields<Omit<Extract<T, { type: Type }>, 'type'>>];
  },
): Codec<T> {
  const codecs: FieldCodec<T>[] = [];
  for (const [type, [kind, fields]] of Object.entries<readonly [number, Fields<object>]>(kinds))
    codecs[kind] = object<object>(fields, type) as FieldCodec<T>;
  return {
    encode(value) {
      const [kind] = kinds[value.type as T['type']];
      let capacity = 'command' in value ? value.command.length : 0;
      let hasStopFlags = false;
      for (const item of batchesIn(value)) {
        capacity += maxEncodedBytes(item);
        hasStopFlags ||= item.ends === true;
      }
      const writer = createWriter(kind, capacity, hasStopFlags);
      codecs[kind]?.write(writer, value);
      return finishWriting(writer);
    },
    decode: (bytes) => decodeExactly(bytes, label, (kind, reader) => codecs[kind]?.read(reader)),
  };
}

function batchesIn(value: LogMessage | LogRecord): readonly Batch[] {
  if ('batch' in value) return [value.batch];
  if ('batches' in value) return value.batches;
  return 'votes' in value ? value.votes.map((vote) => vote.batch) : [];
}

/** An upper bound on the encoded size of a batch, including the slot and ballot of a vote that contains it. */
function maxEncodedBytes({ commands }: Batch): number {
  let capacity = (6 + commands.length) * maxVarintBytes;
  for (const { length } of commands) capacity += length;
  return capacity;
}

/**
 * The tag and fields of a kind never change. A modified message gets a new tag, which older versions reject as unknown.
 *
 * `alive` is the heartbeat response, `ask` and `consent` are the pre-vote request and response, and `lead` transfers
 * leadership. The field `chosen` is the commit index, and `life` is the incarnation of the member that forwards a request.
 */
const messages = createCodec<LogMessage>('message', {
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
  consent: [9, { yes: boolean, maxBal: ballot, executed: number }],
  fetch: [10, { from: number }],
  chosen: [11, { from: number, batches: list(batch) }],
  request: [12, { bal: number, life: number, id: number, command }],
  answer: [13, { life: number, id: number, outcome }],
  lead: [14, { bal: number }],
});

/** As with messages, the tag and fields of a record kind never change. */
const records = createCodec<LogRecord>('record', {
  promise: [1, { bal: ballot }],
  vote: [2, { slot: number, bal: number, chosen: number, batch }],
  learned: [3, { slot: number, batch }],
});

/**
 * Encodes a message.
 *
 * @throws RangeError if a numeric field is not a non-negative safe integer
 */
export const encodeMessage: (message: LogMessage) => Uint8Array = messages.encode;

/** Encodes a WAL record. Throws like {@link encodeMessage}. */
export const encodeRecord: (record: LogRecord) => Uint8Array = records.encode;

/**
 * Decodes a message. Its commands are views of `bytes`, which must not be modified afterwards.
 *
 * @throws CodecError `unknown-kind`, `malformed`
 */
export const decodeMessage: (bytes: Uint8Array) => LogMessage = messages.decode;

/** Decodes a WAL record. Shares memory and throws like {@link decodeMessage}. */
export const decodeRecord: (bytes: Uint8Array) => LogRecord = records.decode;
