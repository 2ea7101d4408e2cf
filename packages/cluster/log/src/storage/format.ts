import type { LogStore } from '../store.js';

/** The highest format version that this release can read. It announces that to its peers as its record version. */
export const supportedFormat = 6;

/** The versions in a segment header. */
export interface SegmentFormat {
  /** Either 1, or the format version of a record that no snapshot covers yet. Releases up to 1.5.0 accept only 1. */
  readonly segment: number;
  /** The format version of the applied state, which those releases ignore. */
  readonly format: number;
}

/** A store on a real disk, which other releases may open. */
export interface FormatStore {
  /** `segment` is the highest among the segments that a restart would read. */
  readonly format: SegmentFormat;
  /** Applies to new segments. If `segment` changes, the next write starts one, so no record is durable without it. */
  setFormat(format: SegmentFormat): void;
}

export function isFormatStore(store: LogStore | undefined): store is LogStore & FormatStore {
  return store !== undefined && 'setFormat' in store;
}
