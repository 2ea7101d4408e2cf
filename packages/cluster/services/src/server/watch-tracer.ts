/** Records what sampled watches are sent (packages/monitors/README.md). Only the store has one, and only with tracing. */
export interface WatchTracer {
  /** Call this before the watch first subscribes, because it may be sent its history at once. */
  trace(watch: WatchDescription): TracedWatch;
  /**
   * Like `trace`, for a subscription of the native protocol.
   *
   * @returns undefined if the query is not a valid watch
   */
  traceSubscription(query: unknown): TracedSubscription | undefined;
}

export interface WatchDescription {
  readonly protocol: 'etcd' | 'native';
  readonly key: Uint8Array;
  /** As in etcd: empty for a single key, and one zero byte for no upper bound. */
  readonly rangeEnd: Uint8Array;
  /** The first revision that the client asked for. */
  readonly start: number;
  readonly omitsPuts?: boolean;
  readonly omitsDeletions?: boolean;
  /** Whether the watch has nothing left to catch up on or to send, so that it should have all events by now. */
  readonly isSynced: () => boolean;
}

/** The connection reports to this what it hands to the client. */
export interface TracedWatch {
  onEvents(revision: number, count: number): void;
  /** The client is told that it has all events up to this revision. */
  onProgress(revision: number): void;
  /** Call this while `isSynced` still describes the running watch. */
  onEnd(): void;
}

export interface TracedSubscription {
  /** Calls `subscribe` with the query, extended so that the store reports when the watch is behind. */
  subscribe(query: unknown, subscribe: (query: unknown) => () => void): () => void;
  onSent(event: unknown): void;
  onEnd(): void;
}
