import { crc32 } from 'node:zlib';
import { decodeData, encodeData } from '../protocol/data.js';
import type { Result } from '../protocol/results.js';
import { mixWord } from './live-digest.js';
import type { ResultDigests } from './sessions.js';
import { unorderedDigest } from './unordered-digest.js';

/** An encoded result is a map with at most one key. Its second byte, the length of that key, tells the two kinds apart. */
const rejectionMark = encodeData({ refused: null })[1];

/** Adds an encoded `Result`. Except in the running digest, a rejection counts only by its code, because its wording may change. */
export function addResult(digests: ResultDigests, encoded: Uint8Array): void {
  const { digest, recentDigest, unordered } = digests;
  const result = encoded[1] === rejectionMark ? (decodeData(encoded) as Result) : undefined;
  const rejection =
    result !== undefined && 'refused' in result ? `refused ${result.refused.code}` : undefined;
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
