// What "the same state" means, for starts, peers, rehearsals, restored backups and the determinism check.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { inspect } from 'node:util';
import { crc32 } from 'node:zlib';
import type { StateMachine } from './application.js';
import { JsonDigest } from './json-digest.js';
import { versionArgument } from './versions.js';

export interface ContentResult {
  /** Undefined if only equal bytes are equal. */
  readonly content?: number | undefined;
  /** What was wrong with the application's `digestSnapshot`, as a message for the operator. */
  readonly digestFailure?: string | undefined;
}

/** Receives the `digestFailure` of a result, which is undefined if all went well. */
export type DigestFailureListener = (detail: string | undefined) => void;

export interface Digests extends ContentResult {
  /** Of the snapshot's bytes or, in V8's format, of its value. */
  readonly digest: number;
}

export function isSame(a: Digests | undefined, b: Digests | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  return a.digest === b.digest || (a.content !== undefined && a.content === b.content);
}

/** Whether two states are the same despite different bytes. Without `digestSnapshot`, only their order of keys differs. */
export function isSameByContentOnly(a: Digests, b: Digests | undefined): boolean {
  return isSame(a, b) && a.digest !== b?.digest;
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
 */
export async function digestContent(
  chunks: AsyncIterable<Uint8Array | string>,
  own: OwnDigest | undefined,
  onBytes: (bytes: Buffer) => void = () => {},
): Promise<ContentResult> {
  const pieces = piecesOf(chunks, onBytes);
  if (own !== undefined) return applyOwn(own, pieces);
  const json = new JsonDigest();
  for await (const piece of pieces) json.add(piece);
  return { content: json.value };
}

async function applyOwn(own: OwnDigest, pieces: AsyncGenerator<Buffer>): Promise<ContentResult> {
  let last: Promise<unknown> | undefined;
  // The application can neither close the source, nor hide its error, nor change bytes that the caller keeps.
  async function* copies(): AsyncGenerator<Uint8Array> {
    for await (const piece of { [Symbol.asyncIterator]: () => ({ next: () => (last = pieces.next()) }) })
      yield Buffer.from(piece);
  }
  const [outcome] = await Promise.allSettled([Promise.resolve(copies()).then(own)]);
  await last;
  let hasUnread = false;
  for await (const _ of pieces) hasUnread = true;
  if (outcome.status === 'rejected') {
    const error: unknown = outcome.reason;
    return failure(`threw ${error instanceof Error ? String(error) : inspect(error)}`);
  }
  // A digest of anything but this snapshot, such as the live state, would make all snapshots equal.
  if (hasUnread) return failure('left data unread, but must read all chunks');
  const { value } = outcome;
  if (typeof value === 'string' || value instanceof Uint8Array) return { content: crc32(value) };
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1);
  return failure(`returned ${type}, but must return a string or a Uint8Array`);
}

function failure(cause: string): ContentResult {
  const consequence = 'Only equal bytes count instead, so a correct member can be unconfirmed or quarantined';
  return { digestFailure: `"digestSnapshot" ${cause}. ${consequence}` };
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
