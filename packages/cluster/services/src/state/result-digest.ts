import { crc32 } from 'node:zlib';
import { rejectionIn } from '../protocol/results.js';
import { mixWord } from './live-digest.js';
import type { ResultDigests } from './sessions.js';
import { unorderedDigest } from './unordered-digest.js';

/** Adds an encoded `Result`. Except in the running digest, a rejection counts only by its code, because its wording may change. */
export function addResult(digests: ResultDigests, encoded: Uint8Array): void {
  const { digest, recentDigest, unordered } = digests;
  const refused = rejectionIn(encoded);
  const rejection = refused && `refused ${refused.code}`;
  digests.digest = crc32(encoded, digest);
  if (recentDigest !== undefined) digests.recentDigest = crc32(rejection ?? encoded, recentDigest);
  if (unordered === undefined) return;
  const word = rejection === undefined ? unorderedDigest(encoded) : crc32(rejection);
  digests.unordered = {
    recent: mixWord(unordered.recent, word) >>> 0,
    total: mixWord(unordered.total, word) >>> 0,
  };
}

/** Call it at each consistency check. */
export function startInterval(digests: ResultDigests): void {
  digests.recentDigest = 0;
  digests.unordered &&= { ...digests.unordered, recent: 0 };
}
