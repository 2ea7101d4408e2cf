// What "the same state" means, for starts, peers, rehearsals, restored backups and the determinism check.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import type { StateMachine } from './application.js';
import { JsonDigest } from './json-digest.js';
import { versionArgument } from './versions.js';

export interface Digests {
  /** Of the snapshot's bytes or, in V8's format, of its value. */
  readonly digest: number;
  /** The result of `digestContent`. */
  readonly content?: number | undefined;
}

export function isSame(a: Digests | undefined, b: Digests | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  return a.digest === b.digest || (a.content !== undefined && a.content === b.content);
}

export type OwnDigest = (chunks: AsyncIterable<Uint8Array>) => unknown;

export function ownDigestOf(application: StateMachine, version: number): OwnDigest | undefined {
  if (typeof application.digestSnapshot !== 'function') return undefined;
  return (chunks) => application.digestSnapshot?.(chunks, ...versionArgument(application, version));
}

/** Heartbeats must continue while a large state is read. */
const bytesPerTurn = 262_144;

/**
 * Reads the application's part of a snapshot to its end, and digests it with the application's own method or as JSON.
 *
 * @param onBytes receives all of it, in pieces
 * @returns undefined if only equal bytes are equal
 */
export async function digestContent(
  chunks: AsyncIterable<Uint8Array | string>,
  own: OwnDigest | undefined,
  onBytes: (bytes: Buffer) => void = () => {},
): Promise<number | undefined> {
  const pieces = piecesOf(chunks, onBytes);
  if (own !== undefined) return applyOwn(own, pieces);
  const json = new JsonDigest();
  for await (const piece of pieces) json.add(piece);
  return json.value;
}

async function applyOwn(own: OwnDigest, pieces: AsyncGenerator<Buffer>): Promise<number | undefined> {
  let last: Promise<unknown> | undefined;
  // The application can neither close the source, nor hide its error, nor change bytes that the caller keeps.
  async function* copies(): AsyncGenerator<Uint8Array> {
    for await (const piece of { [Symbol.asyncIterator]: () => ({ next: () => (last = pieces.next()) }) })
      yield Buffer.from(piece);
  }
  let result = await Promise.resolve(copies())
    .then(own)
    .catch(() => undefined);
  await last;
  // A digest of anything but this snapshot, such as the live state, would make all snapshots equal.
  for await (const _ of pieces) result = undefined;
  return typeof result === 'string' || result instanceof Uint8Array ? crc32(result) : undefined;
}

async function* piecesOf(
  chunks: AsyncIterable<Uint8Array | string>,
  onBytes: (bytes: Buffer) => void,
): AsyncGenerator<Buffer> {
  let count = 0;
  for await (const chunk of chunks) {
    const bytes = Buffer.from(chunk);
    for (let start = 0; start < bytes.length; start += bytesPerTurn) {
      const piece = bytes.subarray(start, start + bytesPerTurn);
      onBytes(piece);
      yield piece;
      count += piece.length;
      if (count >= bytesPerTurn) count = await nextTurn(0);
    }
  }
}
