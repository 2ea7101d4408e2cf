import { decodeData, encodeData } from '../data.js';
import { ServiceError } from '../service-errors.js';
import type { Application } from './application.js';

/** The session of a client, as all members have it. */
export interface Session {
  /** It ends after so many milliseconds without a sign of life. */
  readonly ttl: number;
  /** The index of its last sign of life. */
  activity: number;
  /** The last command that ran. */
  last: number;
  /** The results of commands, as long as the client may ask for them again; and their bytes. */
  readonly answers: Map<number, Uint8Array>;
  bytes: number;
}

export interface Sessions {
  readonly sessions: Map<number, Session>;
  /** Those that have ended, with the last command of each. The first to end comes first. */
  readonly ended: Map<number, number>;
  /** The checksum of all answers that were ever given, in their order. */
  digest: number;
  /** Whether only commands run that need no room. */
  isShort: boolean;
  /** Whether commands run that earlier programs refuse. */
  isUpgraded: boolean;
}

/** The sessions as they stand at the beginning of a snapshot. */
interface StoredSessions {
  readonly format: number;
  readonly sessions: readonly (readonly [
    id: number,
    ttl: number,
    activity: number,
    last: number,
    answers: readonly (readonly [number, Uint8Array])[],
  ])[];
  readonly ended: readonly (readonly [number, number])[];
  readonly digest: number;
  readonly isShort?: true;
}

/** The second one is the same, but keeps earlier programs away from a state that was upgraded. */
const formats = { first: 1, upgraded: 2 };

export function encodeSessions({ sessions, ended, digest, isShort, isUpgraded }: Sessions): Uint8Array {
  const stored: StoredSessions = {
    format: isUpgraded ? formats.upgraded : formats.first,
    sessions: Array.from(sessions, ([id, { ttl, activity, last, answers }]) => [
      id,
      ttl,
      activity,
      last,
      [...answers],
    ]),
    ended: [...ended],
    digest,
    ...(isShort && { isShort }),
  };
  return encodeData(stored);
}

/** Puts stored sessions in the place of all others. @throws ServiceError if a later version has written them */
export function decodeSessions(bytes: Uint8Array, to: Sessions): void {
  const stored = decodeData(bytes) as Partial<StoredSessions>;
  if (stored.format !== formats.first && stored.format !== formats.upgraded)
    throw new ServiceError(
      'unknown-format',
      `the state on disk has format ${String(stored.format)}, and this version knows only up to ${formats.upgraded}: use the version that wrote it.`,
    );
  const { sessions = [], ended = [], digest = 0, isShort = false } = stored;
  to.sessions.clear();
  to.ended.clear();
  to.digest = digest;
  to.isShort = isShort;
  to.isUpgraded = stored.format === formats.upgraded;
  for (const [id, ttl, activity, last, answers] of sessions) {
    // They are parts of the bytes of the whole snapshot, which need not stay in memory for them.
    const own = new Map(answers.map(([sequence, answer]) => [sequence, Uint8Array.from(answer)]));
    const size = answers.reduce((sum, [, { length }]) => sum + length, 0);
    to.sessions.set(id, { ttl, activity, last, answers: own, bytes: size });
  }
  for (const [id, last] of ended) to.ended.set(id, last);
}

/**
 * The pieces of a snapshot: the length of the sessions, the sessions, and the application's own pieces.
 *
 * The application's iterator begins at once, so that what a generator copies before its first `yield` is the state of this
 * moment.
 */
export function snapshotOf(head: Uint8Array, application: Application): AsyncIterable<Uint8Array | string> {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(head.length);
  const iterator = iteratorOf(application);
  const read = async (): Promise<IteratorResult<Uint8Array | string>> => iterator.next();
  const first = read();
  // It may fail before anybody reads. Whoever reads hears of it then.
  first.catch(() => {});
  async function* pieces(): AsyncGenerator<Uint8Array | string, void, undefined> {
    try {
      yield length;
      yield head;
      // The application is told what the reader hands back: its memory may be used again.
      for (let next = await first; next.done !== true; ) {
        if (!isPiece(next.value)) throw new TypeError(noPieces);
        next = await iterator.next(yield next.value);
      }
    } catch (error) {
      throw noState(error);
    } finally {
      await iterator.return?.();
    }
  }
  return pieces();
}

function iteratorOf(
  application: Application,
): Iterator<Uint8Array | string> | AsyncIterator<Uint8Array | string> {
  try {
    const chunks = application.snapshot();
    if (!isList(chunks)) throw new TypeError(noPieces);
    return Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  } catch (error) {
    throw noState(error);
  }
}

/** Programs without types are told. A number, for example, would be written as nothing, and the state be lost. */
const noPieces = '"snapshot" must give its state as texts or Uint8Arrays, in a list or from a generator.';

function isPiece(piece: unknown): boolean {
  return typeof piece === 'string' || ArrayBuffer.isView(piece);
}

function isList(chunks: unknown): boolean {
  return (
    typeof chunks === 'object' &&
    chunks !== null &&
    (Symbol.asyncIterator in chunks || Symbol.iterator in chunks)
  );
}

function noState(error: unknown): ServiceError {
  const detail = error instanceof Error ? error.message : String(error);
  return new ServiceError('no-snapshot', `the application could not write down its state: ${detail}`);
}

/** Cuts the sessions off the pieces of a snapshot. */
export async function split(
  chunks: AsyncIterable<Uint8Array>,
): Promise<{ readonly head: Uint8Array; readonly rest: AsyncIterable<Uint8Array> }> {
  const { read, rest } = readerOf(chunks, 'state');
  return { head: await read((await read(4)).readUInt32BE()), rest: rest() };
}

/**
 * Reads pieces that are cut anywhere.
 *
 * @param of names them in the error for when there are too few
 */
export function readerOf(
  chunks: AsyncIterable<Uint8Array>,
  of: string,
): {
  /** Returns so many bytes. @throws ServiceError `cut-off` if there are fewer */
  readonly read: (length: number) => Promise<Buffer>;
  /** Goes through everything that was not read. */
  readonly rest: () => AsyncIterable<Uint8Array>;
} {
  const iterator = chunks[Symbol.asyncIterator]();
  let parts: Uint8Array[] = [];
  let length = 0;
  return {
    async read(wanted) {
      while (length < wanted) {
        const next = await iterator.next();
        if (next.done === true)
          throw new ServiceError('cut-off', `the ${of} on disk is cut off: restore its folder from a copy.`);
        parts.push(next.value);
        length += next.value.length;
      }
      const [first = new Uint8Array()] = parts;
      const all =
        parts.length > 1 ? Buffer.concat(parts) : Buffer.from(first.buffer, first.byteOffset, first.length);
      parts = [all.subarray(wanted)];
      length -= wanted;
      return all.subarray(0, wanted);
    },
    async *rest() {
      if (length > 0) yield* parts;
      for (let next = await iterator.next(); next.done !== true; next = await iterator.next())
        yield next.value;
    },
  };
}
