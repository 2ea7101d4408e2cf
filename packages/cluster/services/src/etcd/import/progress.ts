/** A step of `importEtcd`. */
export type EtcdImportProgress =
  /** `done` of `total` leases have been read. */
  | { readonly type: 'leases'; readonly done: number; readonly total: number }
  /** `done` of the `total` keys at `revision` have been read. */
  | { readonly type: 'keys'; readonly done: number; readonly total: number; readonly revision: number }
  /** A request failed, and is repeated on a new connection after `delayMs`. */
  | {
      readonly type: 'retry';
      readonly reason: string;
      readonly retry: number;
      readonly maxRetries: number;
      readonly delayMs: number;
    }
  /** The revision was compacted, so the copy starts again at the current one. */
  | { readonly type: 'restart'; readonly reason: string; readonly retry: number; readonly maxRetries: number }
  /** Everything has been read, and the data directory is being written. */
  | { readonly type: 'writing'; readonly bytes: number };

export type ProgressListener = (progress: EtcdImportProgress) => void;
