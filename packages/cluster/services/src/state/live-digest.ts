// Digests of the state in memory. They share no code with snapshots, because they must reveal a snapshot that is wrong.
import { crc32 } from 'node:zlib';
import type { SessionState } from './sessions.js';

/** An incremental digest of the state at the time of its creation. Commands may be applied between its steps. */
export interface LiveDigest {
  /** Does a bounded amount of work. @returns the digest once it is complete */
  step(): number | undefined;
  /** Frees the view of the state. Call it exactly once. */
  release(): void;
}

/** Adds 32 bits to a digest. The step is invertible, so a change of any one word changes the final digest. */
export function mixWord(digest: number, word: number): number {
  const product = Math.imul(digest ^ word, 0x9e3779b1);
  return (product << 13) | (product >>> 19);
}

/** Adds a safe integer to a digest. */
export function mix(digest: number, value: number): number {
  return mixWord(mixWord(digest, value), value / 2 ** 32) >>> 0;
}

export function mixBytes(digest: number, bytes: Uint8Array | string): number {
  // `crc32` can return 0 for an empty buffer, whatever the initial value.
  return mix(bytes.length === 0 ? digest : crc32(bytes, digest), bytes.length);
}

export function digestSessions({
  sessions,
  ended,
  cached,
  digest: results,
  isLowDisk,
  isUpgraded,
}: SessionState): number {
  let digest = [
    sessions.size,
    ended.size,
    cached.count,
    cached.bytes,
    Number(isLowDisk),
    Number(isUpgraded),
  ].reduce(mix, results);
  for (const [id, session] of sessions) {
    digest = mix(mix(mix(digest, id), session.ttl), session.activity);
    digest = mix(mix(digest, session.lastSequence), session.resultBytes);
    for (const [sequence, result] of session.results) digest = mixBytes(mix(digest, sequence), result);
  }
  for (const [id, lastSequence] of ended) digest = mix(mix(digest, id), lastSequence);
  return digest;
}
