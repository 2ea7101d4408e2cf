import type { UnorderedDigests } from '../protocol/entry.js';
import { type DetachedSessions, firstVersion } from './application.js';

/** The replicated state of a session. */
export interface Session {
  /** The session expires after this many milliseconds without activity. */
  readonly ttl: number;
  /** The log index of the session's last command or keep-alive. */
  activity: number;
  /** The sequence number of the session's last executed command. */
  lastSequence: number;
  /** The unacknowledged results by sequence number, for deduplicating retries, and their total size. */
  readonly results: Map<number, Uint8Array>;
  resultBytes: number;
}

export interface ResultDigests {
  /** The running checksum of all results, with the wording of rejections. Traces record it, and releases up to 1.0.0 compare it. */
  digest: number;
  /**
   * The checksum of the results since the last consistency check, without that wording. It is unknown between a snapshot
   * that lacks it and the next check.
   */
  recentDigest: number | undefined;
  /** Undefined for the key-value store, whose results have a fixed order. */
  unordered?: UnorderedDigests | undefined;
}

export interface SessionState extends ResultDigests {
  readonly sessions: Map<number, Session>;
  /** Ended sessions with their last sequence numbers, in the order in which they ended. */
  readonly ended: Map<number, number>;
  /** The number and the total size of the cached results of all sessions. */
  readonly cached: { count: number; bytes: number };
  /** The version of the state machine that is in force. */
  version: number;
  /** Whether commands that could grow the state are rejected, because disk space is low. */
  isLowDisk: boolean;
  /** Whether the cluster has upgraded, which enables the commands that earlier versions reject. */
  isUpgraded: boolean;
}

export function initialSessionState(): SessionState {
  return {
    sessions: new Map(),
    ended: new Map(),
    cached: { count: 0, bytes: 0 },
    digest: 0,
    recentDigest: 0,
    version: firstVersion,
    isLowDisk: false,
    isUpgraded: false,
  };
}

/** The number of ended sessions whose last sequence numbers are retained. */
const maxEndedSessions = 100_000;

/** Opens, renews and closes sessions on behalf of the log entry at `index`. */
export class SessionTable implements DetachedSessions {
  index = 0;
  readonly #state: SessionState;
  readonly #onEnded: (session: number, index: number) => void;

  constructor(state: SessionState, onEnded: (session: number, index: number) => void) {
    this.#state = state;
    this.#onEnded = onEnded;
  }

  open(ttl: number): void {
    const { index } = this;
    this.#state.sessions.set(index, {
      ttl,
      activity: index,
      lastSequence: 0,
      results: new Map(),
      resultBytes: 0,
    });
  }

  renew(session: number): void {
    const record = this.#state.sessions.get(session);
    if (record !== undefined) record.activity = this.index;
  }

  /** @returns whether the session was open */
  close(session: number): boolean {
    const { sessions, ended, cached } = this.#state;
    const record = sessions.get(session);
    if (record === undefined) return false;
    sessions.delete(session);
    cached.count -= record.results.size;
    cached.bytes -= record.resultBytes;
    ended.set(session, record.lastSequence);
    const [oldestEnded = 0] = ended.size > maxEndedSessions ? ended.keys() : [];
    ended.delete(oldestEnded);
    this.#onEnded(session, this.index);
    return true;
  }
}
