import { RuntimeError } from '@synod/runtime';
import { decodeData, encodeData } from '../protocol/data.js';
import { decodeEntry, type Entry } from '../protocol/entry.js';
import { CommandRejectedError, ServiceError } from '../protocol/errors.js';
import { type Outcome, rejectionIn } from '../protocol/results.js';
import type { ExtendedQueryContext, QueryContext, StateMachine } from './application.js';
import { catchRejection } from './application.js';
import { ApplyFailedError, upgradeAdvice } from './apply-failure.js';
import type { StoredDivergenceRecord } from './divergence-record.js';
import { type OwnDigest, ownDigestOf } from './equality.js';
import { type ErrorPolicy, executeCommand, isFatal } from './execute-command.js';
import { chargedSessionBytes, quotaPolicyOf } from './quota.js';
import { addResult } from './result-digest.js';
import { initialSessionState, type Session, type SessionState, SessionTable } from './sessions.js';
import { decodeSessions, encodeSessions, snapshotChunks, splitSnapshot } from './snapshot.js';
import {
  requireVersion,
  supportedVersion,
  switchVersion,
  UnsupportedVersionError,
  versionArgument,
} from './versions.js';

/** The whole replicated state: an application and the sessions of its clients. It does no I/O. */
export interface SessionStateMachine extends SessionState {
  /** Applies the next log entry. @throws ApplyFailedError or UnsupportedVersionError */
  apply(index: number, entry: Uint8Array): void;
  /**
   * Aborted, before `apply` throws, if an entry fails to apply. From then on, every method that would read or change
   * the state throws the signal's reason, and subscribers get no events.
   */
  readonly failed: AbortSignal;
  /** Aborts `failed`, because the state must not be used. */
  abandon(reason: unknown): void;
  /** The highest version that the application supports. */
  readonly supportedVersion: number;
  /**
   * Skips `count` log indexes after a restore from backup or a forced reconfiguration, because the previous cluster may
   * have used them.
   */
  skip(count: number, cause?: 'restore' | 'force'): void;
  /** Returns the application's reply. It may throw a `CommandRejectedError`. */
  query(query: unknown): unknown;
  /** Returns a session's remaining TTL. The server replaces this function with one backed by `LeaseExpiry`. */
  timeToLive: QueryContext['timeToLive'];
  /** Whether an entry holds a command that requires the cluster to upgrade first. */
  needsUpgrade(entry: Uint8Array): boolean;
  /**
   * Subscribes a client to events. See `StateMachine.subscribe`.
   *
   * @param end called when the state is replaced, so that the client resubscribes
   * @returns a function that unsubscribes
   */
  subscribe(query: unknown, send: (event: unknown) => boolean, end: () => void): () => void;
  subscriberCount(): number;
  /** Makes all subscribers resubscribe. */
  endSubscriptions(): void;
  /** The outcome of an entry that was applied at this index. */
  outcomeOf(index: number, entry: Uint8Array): Outcome;
  /** The index of the last applied entry; undefined while a snapshot is being restored, and after a failure. */
  index: number | undefined;
  /** @param divergence this member's own record, for its data directory. Without it, all members write the same bytes */
  snapshot(divergence?: StoredDivergenceRecord): AsyncIterable<Uint8Array | string>;
  /** The application's `digestSnapshot`, at the version in force. */
  ownDigest(): OwnDigest | undefined;
  /** @param index the index of the last entry that the snapshot includes */
  restore(
    chunks: AsyncIterable<Uint8Array>,
    index?: number,
    onDivergenceRecord?: RecordListener,
  ): Promise<void>;
}

/** Receives the divergence record of a snapshot, before the application's state is restored. */
type RecordListener = (stored: StoredDivergenceRecord | undefined) => void;

/** Receives notifications from a state machine. It must not change the state. */
export interface Observer {
  /** The application has thrown something other than a `CommandRejectedError`. */
  onError?(index: number, error: unknown): void;
  onSessionEnded?(session: number, index: number): void;
}

export interface MachineOptions extends Observer, Pick<ErrorPolicy, 'stopOnError'> {
  /** The controller of `SessionStateMachine.failed`. */
  readonly failure?: AbortController;
}

/** Called before a session's command is executed, and when it is dropped as the retry of an executed one. */
export type CommandListener = (index: number, session: number, sequence: number, isExecuted: boolean) => void;

/**
 * Limits on the cached results of one session. Once either is reached, the client must acknowledge some results, and
 * until then its next command is not executed (the outcome is `early`).
 */
const maxCachedResults = 1024;
const maxCachedResultBytes = 16_777_216;

export function createStateMachine(
  application: StateMachine,
  options: MachineOptions = {},
  onCommand?: CommandListener,
): SessionStateMachine {
  const { failure = new AbortController() } = options;
  const { signal: failed } = failure;
  const subscribers = createSubscribers(application, failed, options);
  const sessionBytes = (): number =>
    chargedSessionBytes(state, quotaPolicyOf(application)?.usage().detachedLeases ?? 0);
  const state: SessionStateMachine = {
    ...initialSessionState(),
    unordered: quotaPolicyOf(application) ? undefined : { recent: 0, total: 0 },
    supportedVersion: supportedVersion(application),
    index: 0,
    failed,
    abandon(reason) {
      state.index = undefined;
      failure.abort(reason);
    },
    apply(index, entry) {
      failed.throwIfAborted();
      try {
        subscribers.whileNotifying(applyEntry, index, entry);
      } catch (error) {
        const isUnsupported = error instanceof UnsupportedVersionError;
        const reason = isUnsupported ? error : new ApplyFailedError(error, index, !state.isUpgraded);
        state.abandon(reason);
        if (!isUnsupported) options.onError?.(index, reason.cause);
        throw reason;
      }
      state.index = index;
    },
    skip(count, cause) {
      catchRejection(application.renumber?.(count, cause), (error) =>
        cause === 'restore' ? state.abandon(error) : options.onError?.(state.index ?? 0, error),
      );
      state.index = (state.index ?? 0) + count;
    },
    query(query) {
      failed.throwIfAborted();
      const { timeToLive, version } = state;
      const context: ExtendedQueryContext = { timeToLive, version, sessionBytes };
      return catchRejection(application.query(query, context));
    },
    timeToLive: (session) => state.sessions.get(session)?.ttl,
    needsUpgrade: (entry) => !state.isUpgraded && needsUpgrade(application, entry),
    subscribe: subscribers.subscribe,
    subscriberCount: subscribers.subscriberCount,
    endSubscriptions: subscribers.end,
    outcomeOf: (index, entry) =>
      failed.aborted ? { type: 'unknown' } : lookUpOutcome(state, index, decodeEntry(entry)),
    snapshot(divergence) {
      failed.throwIfAborted();
      return snapshotChunks(encodeSessions(state, divergence), application, state.version, failed);
    },
    ownDigest: () => ownDigestOf(application, state.version),
    async restore(chunks, index = 0, onDivergenceRecord = () => {}) {
      state.index = undefined;
      const { sessionTable, rest } = await splitSnapshot(chunks);
      onDivergenceRecord(decodeSessions(sessionTable, state));
      requireVersion(application, state.version);
      await application.restore(rest, ...versionArgument(application, state.version));
      state.index = index;
      subscribers.end();
    },
  };
  const applyEntry = createApplier(state, application, options, onCommand);
  return state;
}

function needsUpgrade(application: StateMachine, bytes: Uint8Array): boolean {
  const entry = application.needsUpgrade && decodeEntry(bytes);
  try {
    return (
      entry?.type === 'run' && catchRejection(application.needsUpgrade?.(decodeData(entry.command))) === true
    );
  } catch {
    // The command is malformed, which `apply` reports.
    return false;
  }
}

/** Creates the function that applies log entries. Nothing else may change the state. */
function createApplier(
  state: SessionState,
  application: StateMachine,
  observer: MachineOptions,
  onCommand: CommandListener | undefined,
): SessionStateMachine['apply'] {
  const { sessions, ended } = state;
  const table = new SessionTable(state, (session, index) => observer.onSessionEnded?.(session, index));

  const end = (session: number, index: number): void => {
    try {
      if (!table.close(session)) return;
      const result = application.ended?.(session, index, ...versionArgument(application, state.version));
      catchRejection(result, (error) => observer.onError?.(index, error));
    } catch (error) {
      if (isFatal(error, observer, true)) throw error;
      observer.onError?.(index, error);
    }
  };
  const run = createRunner(state, application, table, observer, onCommand);
  return (index, bytes) => {
    const entry = decodeEntry(bytes);
    table.index = index;
    switch (entry?.type) {
      case 'open':
        table.open(entry.ttl);
        return;
      case 'run':
        run(index, entry);
        return;
      case 'renew':
        for (const session of entry.sessions) table.renew(session);
        return;
      case 'close':
        end(entry.session, index);
        return;
      case 'expire':
        for (const { session, activity } of entry.sessions)
          if (sessions.get(session)?.activity === activity) end(session, index);
        return;
      case 'forget':
        for (const session of entry.sessions) ended.delete(session);
        return;
      case 'low-disk':
        state.isLowDisk = entry.isLowDisk;
        return;
      case 'upgrade':
        state.isUpgraded = true;
        return;
      case 'switch-version':
        switchVersion(state, application, entry.version);
        return;
      // These entries do not change the state. They belong to lease expiry and to the consistency check.
      case 'lease-checkpoint':
      case 'prepare-switch':
      case 'compare':
      case 'unordered-digests':
      case 'report':
      case 'content-report':
      case 'digest':
      case 'digests':
      case 'copy-digest':
      case 'quarantine':
      case undefined:
    }
  };
}

/** Creates the function that executes a session's command, unless it is a retry or out of order. */
function createRunner(
  state: SessionState,
  application: StateMachine,
  table: SessionTable,
  observer: ErrorPolicy,
  onCommand: CommandListener | undefined,
): (index: number, entry: Entry & { readonly type: 'run' }) => void {
  const { sessions } = state;
  const isOpen = (session: number): boolean => sessions.has(session);
  return (index, entry) => {
    const { session, sequence, ackedSequence, command } = entry;
    const record = sessions.get(session);
    if (record === undefined) return;
    record.activity = index;
    discardResults(state, record, ackedSequence);
    if (sequence <= record.lastSequence) onCommand?.(index, session, sequence, false);
    const isCacheFull = record.results.size >= maxCachedResults || record.resultBytes >= maxCachedResultBytes;
    if (sequence !== record.lastSequence + 1 || isCacheFull) return;
    const { isUpgraded, isLowDisk, version } = state;
    const context = {
      index,
      session,
      version,
      isOpen,
      isOld: !isUpgraded,
      sessions: isUpgraded ? table : undefined,
    };
    onCommand?.(index, session, sequence, true);
    const result = executeCommand(application, command, { context, isLowDisk }, observer);
    record.lastSequence = sequence;
    record.results.set(sequence, result);
    record.resultBytes += result.length;
    state.cached.count += 1;
    state.cached.bytes += result.length;
    addResult(state, result);
  };
}

/** Discards the cached results up to this sequence number, which the client has acknowledged. */
function discardResults({ cached }: SessionState, session: Session, upTo: number): void {
  // The map is in sequence order.
  for (const [sequence, result] of session.results) {
    if (!(sequence <= upTo)) break;
    session.results.delete(sequence);
    session.resultBytes -= result.length;
    cached.count -= 1;
    cached.bytes -= result.length;
  }
}

function lookUpOutcome(state: SessionState, index: number, entry: Entry | undefined): Outcome {
  if (entry?.type === 'open') return { type: 'open', session: index };
  const session = subjectSession(entry, state.sessions);
  if (session === undefined) return { type: 'not-executed' };
  const record = state.sessions.get(session);
  if (record === undefined) return { type: 'ended', last: state.ended.get(session) };
  if (entry?.type !== 'run') return { type: 'open', session };
  const answer = record.results.get(entry.sequence);
  if (answer === undefined) return { type: 'early' };
  const refused = state.isUpgraded ? undefined : rejectionIn(answer);
  const advice = refused?.code === 'refused' && upgradeAdvice(refused.message);
  if (!advice) return { type: 'answered', answer };
  // Only the client's copy has the advice, because members compare checksums of the stored results.
  const message = `${refused.message.replace(/\.$/, '')}. ${advice}`;
  return { type: 'answered', answer: encodeData({ refused: { ...refused, message } }) };
}

/**
 * The session that an entry's outcome refers to. For a batched keep-alive, it is the first session that has ended or,
 * if all are open, the first session in the batch.
 */
function subjectSession(entry: Entry | undefined, sessions: SessionState['sessions']): number | undefined {
  if (entry?.type === 'run' || entry?.type === 'close') return entry.session;
  if (entry?.type !== 'renew') return undefined;
  return entry.sessions.find((session) => !sessions.has(session)) ?? entry.sessions[0];
}

/** The event subscribers. When the state is replaced, all of them must resubscribe. */
function createSubscribers(
  application: StateMachine,
  failed: AbortSignal,
  policy: ErrorPolicy,
): Pick<SessionStateMachine, 'subscribe' | 'subscriberCount'> & {
  readonly end: () => void;
  /** Applies an entry, and throws a subscriber's fatal exception even if the application has swallowed it. */
  readonly whileNotifying: (apply: SessionStateMachine['apply'], index: number, entry: Uint8Array) => void;
} {
  // Such a subscriber would miss events without knowing it.
  const sendErrors: unknown[] = [];
  const subscribe = application.subscribe?.bind(application);
  const subscribers = new Set<() => void>();
  return {
    subscribe(query, send, end) {
      failed.throwIfAborted();
      const deliver = (event: unknown): boolean => {
        try {
          return !failed.aborted && send(event);
        } catch (error) {
          if (isFatal(error, policy, true)) sendErrors[0] ??= error;
          throw error;
        }
      };
      const stop = catchRejection(subscribe?.(query, deliver, end));
      if (stop === undefined)
        throw new CommandRejectedError('no-changes', 'this state machine does not support subscriptions.');
      if (typeof stop !== 'function')
        throw new CommandRejectedError('bad-answer', '"subscribe" must synchronously return a function.');
      subscribers.add(end);
      return () => {
        subscribers.delete(end);
        catchRejection(stop());
      };
    },
    whileNotifying(apply, index, entry) {
      sendErrors.pop();
      apply(index, entry);
      if (sendErrors.length > 0) throw sendErrors[0];
    },
    subscriberCount: () => subscribers.size,
    end() {
      for (const end of subscribers) end();
    },
  };
}

/**
 * Restores a state machine from a snapshot.
 *
 * @throws RuntimeError or ServiceError if the snapshot cannot be restored
 */
export async function restoreMachine(
  state: SessionStateMachine,
  chunks: AsyncIterable<Uint8Array>,
  index: number,
  onDivergenceRecord?: RecordListener,
): Promise<void> {
  try {
    await state.restore(chunks, index, onDivergenceRecord);
  } catch (error) {
    if (error instanceof RuntimeError || error instanceof ServiceError) throw error;
    const detail = error instanceof Error ? error.message : String(error);
    const failure = new ServiceError(
      'not-restored',
      `the state machine failed to restore a snapshot: ${detail}. Start the code that wrote it, or code with a corrected "restore". ` +
        'If the snapshot itself is wrong, start once with the option startFrom: "log".',
    );
    failure.cause = error;
    throw failure;
  }
}
