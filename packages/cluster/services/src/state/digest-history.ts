import type { Onset } from './divergence-record.js';

/** The result digests of consecutive entries, starting at index `from`. */
export interface DigestSeries {
  readonly from: number;
  readonly digests: readonly number[];
}

/** A ring buffer of the result digests after the most recent entries. */
export interface DigestHistory {
  add(index: number, digest: number): void;
  restart(index: number, digest: number): void;
  /** The digests from this index on, or from the oldest retained one. */
  since(index: number): DigestSeries;
}

export function createDigestHistory(capacity: number): DigestHistory {
  const digests = new Uint32Array(capacity);
  let first = 1;
  let last = 0;
  const add = (index: number, digest: number): void => {
    digests[index % capacity] = digest;
    last = index;
  };
  return {
    add,
    restart(index, digest) {
      first = index;
      add(index, digest);
    },
    since(index) {
      const from = Math.max(first, index, last - capacity + 1);
      return {
        from,
        digests: Array.from({ length: last - from + 1 }, (_, i) => digests[(from + i) % capacity] ?? 0),
      };
    },
  };
}

/** The first entry after which the members' digests differ, as far as their histories show. */
export function findOnset(histories: readonly DigestSeries[]): Onset | undefined {
  const end = Math.min(...histories.map((history) => history.from + history.digests.length));
  if (histories.some((history) => history.from >= end)) return undefined;
  const digestAt = ({ from, digests }: DigestSeries, index: number): number => digests[index - from] ?? 0;
  // Members with the same final digest had the same results throughout, so the longest history represents them all.
  const byFinalDigest = new Map<number, DigestSeries>();
  for (const history of histories.toSorted((a, b) => b.from - a.from))
    byFinalDigest.set(digestAt(history, end - 1), history);
  const representatives = [...byFinalDigest.values()];
  if (representatives.length < 2) return undefined;
  const from = Math.max(...representatives.map((history) => history.from));
  let index = from;
  while (new Set(representatives.map((history) => digestAt(history, index))).size === 1) index += 1;
  // Nothing can have diverged before the first entry of the log.
  const isFirst = index > from || from <= 1;
  return { in: 'answers', index, ...(!isFirst && { isFirst }) };
}
