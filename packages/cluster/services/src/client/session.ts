import { inspect } from 'node:util';
import { encodeRequest } from '../protocol/data.js';
import { encodeEntry, maxTtlMs } from '../protocol/entry.js';
import { clientClosedError, ServiceError, sessionsFullError } from '../protocol/errors.js';
import { decodeResult, type Outcome } from '../protocol/results.js';
import { backoffWithJitter, maxTimerMs, withTimeout } from '../util/async.js';
import { CommandQueue, type Send } from './command-queue.js';
import { type KeepAliveRegistration, keepAliveBatcherFor } from './keep-alive.js';

export interface SessionOptions {
  /** The session's TTL in milliseconds. It expires after this long without a command or keep-alive. */
  readonly ttl: number;
  /** The command timeout in milliseconds. A command that times out after being sent fails with `outcome-unknown`. */
  readonly timeout: number;
  /** Returns a sentence that explains why there is no leader, if the reason is known. */
  readonly why?: () => string | undefined;
  /** Aborted when the cluster has been replaced, for example by restoring a backup. This ends the session. */
  readonly over?: AbortSignal | undefined;
  /** Returns the member's size limit for log entries, if it is not the default. */
  readonly maxCommandBytes?: () => number | undefined;
}

/**
 * A client session. Its commands execute exactly once and in order, however often they are retransmitted. A command is
 * never retried in another session.
 */
export interface ClientSession {
  /** The session id: the index of the log entry that opened it. */
  readonly id: number;
  /** Executes a command and returns its result. @throws ServiceError */
  execute(command: unknown): Promise<unknown>;
  /**
   * Aborted when the session has ended or may have expired, that is, when no keep-alive was acknowledged for `ttl`
   * milliseconds. The TTL counts from when the last acknowledged keep-alive was sent, so the signal fires no later than
   * the cluster expires the session.
   */
  readonly ended: AbortSignal;
  /** The milliseconds until `ended` is aborted, unless another keep-alive is acknowledged. */
  readonly left: number;
  /** Closes the session after its pending commands. If there is no leader, the session is left to expire. */
  close(): Promise<void>;
}

/** A session that also supports cancellation and waiting for its commands. */
export interface CommandSession extends ClientSession {
  /** @param shouldSend called just before the command is first sent; if it returns false, the command never executes */
  execute(command: unknown, shouldSend?: () => boolean): Promise<unknown>;
  executeEncoded(command: Uint8Array): Promise<unknown>;
  /**
   * Resolves when every command has an outcome. Commands may still execute after the session appears to have ended.
   */
  settled(): Promise<void>;
}

/** How long `close` tries to reach a leader. */
const closeTimeoutMs = 2000;

/** Opens a session and keeps it alive until `close`. @throws ServiceError if no leader is found in time, or the store is full */
export async function openSession(send: Send, options: SessionOptions): Promise<ClientSession> {
  return openCommandSession(send, options, true);
}

/** @param isLease whether the session is an additional one, which a full store must not keep */
async function openCommandSession(
  send: Send,
  options: SessionOptions,
  isLease = false,
): Promise<CommandSession> {
  const { ttl, timeout, why: unavailableReason, over: clusterReplaced } = options;
  if (!Number.isFinite(ttl) || ttl < 0 || ttl > maxTtlMs)
    throw new ServiceError(
      'bad-request',
      `ttl must be a number of milliseconds from 0 to ${maxTtlMs}, got ${inspect(ttl)}.`,
    );
  let hasTimedOut = false;
  const shouldSend = (): boolean => !hasTimedOut;
  const { limitConcurrentOpens } = keepAliveBatcherFor(send);
  const open = async (): Promise<CommandSession> => {
    for (let attempt = 0; shouldSend(); attempt += 1) {
      let sentAt = 0;
      const outcome = await limitConcurrentOpens<Outcome>(async () => {
        sentAt = performance.now();
        return shouldSend() ? send(encodeEntry({ type: 'open', ttl })) : { type: 'ended' };
      });
      // The local member has stopped, or the caller has timed out. An abandoned session expires by itself.
      if (outcome.type === 'ended' || !shouldSend()) break;
      // This throws the member's reason for refusing the session.
      if (outcome.type === 'answered') decodeResult(outcome.answer);
      if (outcome.type === 'open' && outcome.isOverQuota === true && isLease) {
        await send(encodeEntry({ type: 'close', session: outcome.session }));
        const { code, message } = sessionsFullError();
        throw new ServiceError(code, message);
      }
      if (outcome.type === 'open') return createSession(send, outcome.session, sentAt, options);
      await backoffWithJitter(attempt);
    }
    clusterReplaced?.throwIfAborted();
    throw noLeaderError(unavailableReason?.());
  };
  return withTimeout(timeout, open(), () => {
    hasTimedOut = true;
    return noLeaderError(unavailableReason?.());
  });
}

function createSession(send: Send, id: number, openedAt: number, options: SessionOptions): CommandSession {
  const { ttl, timeout, over: clusterReplaced, maxCommandBytes } = options;
  const endController = new AbortController();
  const keepAlives = keepAliveBatcherFor(send);
  let confirmedAt = openedAt;
  const onAlive = (sentAt: number): void => {
    confirmedAt = Math.max(confirmedAt, sentAt);
  };
  const end = (): void => {
    // Stop the keep-alives, because the owner now considers the session ended.
    keepAlives.delete(registration);
    clearTimeout(expiryTimer);
    endController.abort(clusterReplaced?.aborted === true ? clusterReplaced.reason : sessionEndedError(ttl));
  };
  const queueOptions = { timeoutMs: timeout, clusterReplaced, maxCommandBytes };
  const commands = new CommandQueue({ ...queueOptions, session: id, send, onAlive, onEnded: end });
  const checkExpiry = (): void => {
    const remainingMs = confirmedAt + ttl - performance.now();
    if (remainingMs > 0) expiryTimer = setTimeout(checkExpiry, Math.min(remainingMs, maxTimerMs)).unref();
    else end();
  };
  let expiryTimer = setTimeout(checkExpiry, Math.min(openedAt + ttl - performance.now(), maxTimerMs)).unref();
  // Each command also counts as a keep-alive.
  const registration: KeepAliveRegistration = {
    id,
    ttl,
    get confirmedAt() {
      return confirmedAt;
    },
    onAlive,
    onEnded(lastExecuted) {
      commands.end(lastExecuted);
      end();
    },
  };
  keepAlives.add(registration);
  const close = async (): Promise<void> => {
    keepAlives.delete(registration);
    for (let attempt = 0; !endController.signal.aborted; attempt += 1) {
      const outcome = await send(encodeEntry({ type: 'close', session: id }));
      if (outcome.type === 'ended') return;
      await backoffWithJitter(attempt);
    }
  };
  return {
    id,
    get ended() {
      // After a process pause, the caller may run before the expiry timer does.
      if (!endController.signal.aborted && performance.now() > confirmedAt + ttl) end();
      return endController.signal;
    },
    get left() {
      return endController.signal.aborted ? 0 : Math.max(0, confirmedAt + ttl - performance.now());
    },
    execute: async (command, shouldSend) => commands.run(encodeRequest(command), shouldSend),
    executeEncoded: (command) => commands.run(command),
    settled: () => commands.idle(),
    async close() {
      // After the timeout, every command has been resolved or rejected.
      await withTimeout(timeout, commands.finish(), () => undefined).catch(() => undefined);
      await withTimeout(closeTimeoutMs, close(), () => undefined).catch(() => undefined);
      commands.end(undefined);
      end();
    },
  };
}

/** The message includes the unit, in case the caller mistakenly passed the TTL in seconds. */
function sessionEndedError(ttl: number): ServiceError {
  const detail = `it expires after ${ttl} milliseconds without a keep-alive`;
  return new ServiceError('session-ended', `the session has ended or may have expired: ${detail}.`);
}

function noLeaderError(reason: string | undefined): ServiceError {
  const message =
    reason === undefined ? 'a majority of the members is unreachable' : 'the request was not executed';
  return new ServiceError(
    'not-executed',
    `${message}. Try again later.${reason === undefined ? '' : ` ${reason}`}`,
  );
}

/** Provides a session for new commands, and opens another when it ends. */
export interface ReopeningSession {
  /**
   * The session for new commands. Commands of an ended session are never retried in the next one.
   *
   * @throws ServiceError if no session can be opened
   */
  current(): Promise<CommandSession>;
  /** Executes a command in the current session. It is encoded immediately, so the caller may reuse its objects. */
  execute(command: unknown): Promise<unknown>;
  /** Closes the session after its pending commands. */
  close(): Promise<void>;
}

/** How long `close` waits for a session that is being opened. */
const openTimeoutMs = 2000;

export function createReopeningSession(send: Send, options: SessionOptions): ReopeningSession {
  let session: Promise<CommandSession> | undefined;
  let isClosed = false;
  /** The pending calls of `current`. */
  const pendingCalls = new Set<Promise<ClientSession>>();
  const open = async (): Promise<CommandSession> => {
    for (;;) {
      options.over?.throwIfAborted();
      session ??= openCommandSession(send, options);
      const attempted = session;
      const opened = await attempted.catch((error: unknown) => {
        if (session === attempted) session = undefined;
        throw error;
      });
      if (!opened.ended.aborted) return opened;
      // The cluster may still execute commands of the old session, and a later command must not overtake them.
      await withTimeout(options.timeout, opened.settled(), earlierCommandsPendingError);
      if (session === attempted) session = undefined;
    }
  };
  const current = (): Promise<CommandSession> => {
    if (isClosed) return Promise.reject(clientClosedError());
    const opening = open();
    pendingCalls.add(opening);
    const remove = (): boolean => pendingCalls.delete(opening);
    opening.then(remove, remove);
    return opening;
  };
  return {
    current,
    async execute(command) {
      const encoded = encodeRequest(command);
      return (await current()).executeEncoded(encoded);
    },
    async close() {
      isClosed = true;
      // Let pending callers submit their commands first. Do not wait long for a session that cannot be opened.
      const opening = Promise.allSettled(pendingCalls).then(() => session);
      const opened = await withTimeout(openTimeoutMs, opening, () => undefined).catch(() => undefined);
      await opened?.close();
    },
  };
}

function earlierCommandsPendingError(): ServiceError {
  return new ServiceError(
    'not-executed',
    'the outcome of earlier commands is still unknown. Try again later.',
  );
}
