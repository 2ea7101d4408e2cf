import { inspect } from 'node:util';
import { encodeData } from '../data.js';
import { closed, ServiceError } from '../service-errors.js';
import type { Outcome } from '../state/application.js';
import { encodeEntry, mostTtl } from '../state/entry.js';
import { CommandQueue, type Send } from './command-queue.js';
import { type Kept, renewalsOver } from './renewals.js';
import { longestTimer, pauseAfter, within } from './service-client-options.js';

export interface SessionOptions {
  /** The session ends after so many milliseconds without a sign of life. */
  readonly ttl: number;
  /** After so many milliseconds, a caller is told that the outcome is unknown. */
  readonly timeout: number;
  /** Returns a sentence that says why nobody leads, if that is known. */
  readonly why?: () => string | undefined;
  /** Aborted when the members have begun a new cluster, in which nobody knows the session: it has ended then. */
  readonly over?: AbortSignal | undefined;
  /** Returns the member's size limit for log entries, if it is not the default. */
  readonly maxCommandBytes?: () => number | undefined;
}

/**
 * A client's session: each of its commands runs once, in their order, however often it is sent. It never repeats a command
 * under another session.
 */
export interface ClientSession {
  /** The number that the log has given it. */
  readonly id: number;
  /** @throws ServiceError */
  execute(command: unknown): Promise<unknown>;
  /**
   * Aborted when the session has ended, or may have: for `ttl` milliseconds, no sign of life has surely reached the log. Its
   * time counts from when the last one was sent, so the client never learns it later than the log.
   */
  readonly ended: AbortSignal;
  /** The milliseconds until then, if no other sign of life reaches the log. */
  readonly left: number;
  /** Ends the session, after the commands that are under way. Without a leader, it ends by itself a little later. */
  close(): Promise<void>;
}

/** A session that tells when its commands are done. */
export interface CommandSession extends ClientSession {
  /** @param isWanted asked just before the command is first sent; if it returns false, the command never runs */
  execute(command: unknown, isWanted?: () => boolean): Promise<unknown>;
  /** Resolves when the fate of all commands is known. The log may still run some when the session seems to have ended. */
  settled(): Promise<void>;
}

/** The time for which a session that closes looks for a leader, in milliseconds. */
const closing = 2000;

/** Opens a session, and keeps it open until `close`. @throws ServiceError if no leader was found in time */
export async function openSession(send: Send, options: SessionOptions): Promise<ClientSession> {
  return openCommandSession(send, options);
}

/** The same for a session whose commands somebody waits for. */
async function openCommandSession(send: Send, options: SessionOptions): Promise<CommandSession> {
  const { ttl, timeout, why, over } = options;
  if (!Number.isFinite(ttl) || ttl < 0 || ttl > mostTtl)
    throw new ServiceError(
      'bad-request',
      `ttl must be a number of milliseconds from 0 to ${mostTtl}, and is ${inspect(ttl)}.`,
    );
  let isLate = false;
  const isWanted = (): boolean => !isLate;
  const { opening } = renewalsOver(send);
  const open = async (): Promise<CommandSession> => {
    for (let tries = 0; isWanted(); tries += 1) {
      let sent = 0;
      const outcome = await opening<Outcome>(async () => {
        sent = performance.now();
        return isWanted() ? send(encodeEntry({ type: 'open', ttl })) : { type: 'ended' };
      });
      // The member itself has stopped; or nobody wants the session any more, and it ends by itself.
      if (outcome.type === 'ended' || !isWanted()) break;
      if (outcome.type === 'open') return sessionOf(send, outcome.session, sent, options);
      await pauseAfter(tries);
    }
    over?.throwIfAborted();
    throw noLeader(why?.());
  };
  return within(timeout, open(), () => {
    isLate = true;
    return noLeader(why?.());
  });
}

function sessionOf(send: Send, id: number, opened: number, options: SessionOptions): CommandSession {
  const { ttl, timeout, over: cluster } = options;
  const over = new AbortController();
  const renewals = renewalsOver(send);
  let confirmed = opened;
  const alive = (sent: number): void => {
    confirmed = Math.max(confirmed, sent);
  };
  const end = (): void => {
    // Nobody keeps a session open that its owner has given up.
    renewals.delete(kept);
    clearTimeout(lapsing);
    over.abort(cluster?.aborted === true ? cluster.reason : endedAfter(ttl));
  };
  const commands = new CommandQueue({ ...options, session: id, send, alive, ended: end });
  const lapse = (): void => {
    const left = confirmed + ttl - performance.now();
    if (left > 0) lapsing = setTimeout(lapse, Math.min(left, longestTimer)).unref();
    else end();
  };
  let lapsing = setTimeout(lapse, Math.min(opened + ttl - performance.now(), longestTimer)).unref();
  // Each command is a sign of life, too.
  const kept: Kept = {
    id,
    ttl,
    get confirmed() {
      return confirmed;
    },
    alive,
    ended(last) {
      commands.end(last);
      end();
    },
  };
  renewals.add(kept);
  const close = async (): Promise<void> => {
    renewals.delete(kept);
    for (let tries = 0; !over.signal.aborted; tries += 1) {
      const outcome = await send(encodeEntry({ type: 'close', session: id }));
      if (outcome.type === 'ended') return;
      await pauseAfter(tries);
    }
  };
  return {
    id,
    get ended() {
      // After a pause of the process, the caller may run before the timer does.
      if (!over.signal.aborted && performance.now() > confirmed + ttl) end();
      return over.signal;
    },
    get left() {
      return over.signal.aborted ? 0 : Math.max(0, confirmed + ttl - performance.now());
    },
    execute: async (command, isWanted) => commands.run(encodeData(command), isWanted),
    settled: () => commands.idle(),
    async close() {
      // By then, each caller was told something.
      await within(timeout, commands.finish(), () => undefined).catch(() => undefined);
      await within(closing, close(), () => undefined).catch(() => undefined);
      commands.end(undefined);
      end();
    },
  };
}

/** Whoever counts in seconds sees it here. */
function endedAfter(ttl: number): ServiceError {
  const life = `it lives for ${ttl} milliseconds without a sign of life`;
  return new ServiceError('session-ended', `the session has ended, or may have: ${life}.`);
}

function noLeader(why: string | undefined): ServiceError {
  const message = why === undefined ? 'no majority of the members can be reached' : 'nothing was done';
  return new ServiceError(
    'not-executed',
    `${message}: try again later.${why === undefined ? '' : ` ${why}`}`,
  );
}

/** A session for new commands: where one has ended, the next is opened. */
export interface LastingSession {
  /**
   * The one for new commands. What was sent under one that has ended is never repeated under the next.
   *
   * @throws ServiceError if none could be opened
   */
  current(): Promise<CommandSession>;
  /** Ends it, after the commands that are under way. */
  close(): Promise<void>;
}

/** The time for which closing waits for a session that is being opened, in milliseconds. */
const openingTime = 2000;

export function lastingSession(send: Send, options: SessionOptions): LastingSession {
  let session: Promise<CommandSession> | undefined;
  let isClosed = false;
  /** Those who wait for it, to run a command. */
  const coming = new Set<Promise<ClientSession>>();
  const open = async (): Promise<CommandSession> => {
    for (;;) {
      options.over?.throwIfAborted();
      session ??= openCommandSession(send, options);
      const used = session;
      const opened = await used.catch((error: unknown) => {
        if (session === used) session = undefined;
        throw error;
      });
      if (!opened.ended.aborted) return opened;
      // The log may still run what was sent before: a later command must not overtake it.
      await within(options.timeout, opened.settled(), stillUnknown);
      if (session === used) session = undefined;
    }
  };
  return {
    current() {
      if (isClosed) return Promise.reject(closed());
      const opening = open();
      coming.add(opening);
      const come = (): boolean => coming.delete(opening);
      opening.then(come, come);
      return opening;
    },
    async close() {
      isClosed = true;
      // Whoever waits for it gives it a command before it closes. One that could not be opened yet is not waited for.
      const opening = Promise.allSettled(coming).then(() => session);
      const opened = await within(openingTime, opening, () => undefined).catch(() => undefined);
      await opened?.close();
    },
  };
}

function stillUnknown(): ServiceError {
  return new ServiceError(
    'not-executed',
    'nobody knows yet what became of earlier commands: try again later.',
  );
}
