import { crc32 } from 'node:zlib';
import { decodeData, encodeData } from '../protocol/data.js';
import type { Result } from '../protocol/results.js';

/** An encoded result is a map with at most one key. Its second byte, the length of that key, tells the two kinds apart. */
const rejectionMark = encodeData({ refused: null })[1];

/** Adds an encoded `Result` to a digest. A rejection counts only by its code, because its wording may change. */
export function addResult(digest: number, encoded: Uint8Array): number {
  const result = encoded[1] === rejectionMark ? (decodeData(encoded) as Result) : undefined;
  return crc32(
    result !== undefined && 'refused' in result ? `refused ${result.refused.code}` : encoded,
    digest,
  );
}
