import { crc32 } from 'node:zlib';
import { decodeData, encodeData } from '../data.js';
import { longestAnswer } from '../server/service-wire.js';
import { Refusal } from '../service-errors.js';
import {
  type Application,
  type CommandContext,
  type Outcome,
  type QuestionContext,
  type Result,
  refusalOf,
} from './application.js';
import { decodeEntry, type Entry } from './entry.js';
import {
  decodeSessions,
  encodeSessions,
  type Session,
  type Sessions,
  snapshotOf,
  split,
} from './service-snapshot.js';
import { SessionsAt } from './session-changes.js';

/** An application, and the sessions of its clients: the whole replicated state. It does no input or output. */
export interface Machine extends Sessions {
  /** Takes the next command of the log. */
  apply(index: number, entry: Uint8Array): void;
  /** So many commands count as if there had been: others may have had some, and what they were told means nothing else here. */
  skip(count: number, cause?: 'restore' | 'force'): void;
  /** Returns the application's reply. It may throw a `Refusal`. */
  query(question: unknown): unknown;
  /** Whoever counts the time of the sessions sets it. */
  timeToLive: QuestionContext['timeToLive'];
  /** Whether an entry has a command for which the members must upgrade first. */
  needsUpgrade(entry: Uint8Array): boolean;
  /**
   * Tells a client about changes: see `Application`.
   *
   * @param end called when the state was replaced: the client must ask again
   * @returns a function that stops it
   */
  follow(question: unknown, send: (event: unknown) => boolean, end: () => void): () => void;
  /** The number of clients that hear of changes. */
  following(): number;
  /** The result of an entry that was applied at this index. */
  outcomeOf(index: number, entry: Uint8Array): Outcome;
  /** The last entry that the state has; undefined while another state takes its place. */
  index: number | undefined;
  snapshot(): AsyncIterable<Uint8Array | string>;
  /** @param index the last entry that the new state has */
  restore(chunks: AsyncIterable<Uint8Array>, index?: number): Promise<void>;
}

/** Is told what a machine does. It changes nothing. */
export interface Observer {
  /** The application has thrown something that is no `Refusal`. */
  threw?(index: number, error: unknown): void;
  ended?(session: number, index: number): void;
}

/**
 * The most results that are kept for one session, and the bytes from which on no more are added. A client that needs more
 * must first say which it has: until then its next command is `early`.
 */
const mostAnswers = 1024;
const mostBytes = 16_777_216;

export function machine(application: Application, observer: Observer = {}): Machine {
  const followers = followersOf(application);
  const made: Machine = {
    sessions: new Map(),
    ended: new Map(),
    digest: 0,
    isShort: false,
    isUpgraded: false,
    index: 0,
    apply(index, entry) {
      applyEntry(index, entry);
      made.index = index;
    },
    skip(count, cause) {
      application.renumber?.(count, cause);
      made.index = (made.index ?? 0) + count;
    },
    query: (question) => application.query(question, { timeToLive: made.timeToLive }),
    timeToLive: (session) => made.sessions.get(session)?.ttl,
    needsUpgrade: (entry) => !made.isUpgraded && needsUpgrade(application, entry),
    follow: followers.follow,
    following: followers.following,
    outcomeOf: (index, entry) => outcomeIn(made, index, decodeEntry(entry)),
    snapshot: () => snapshotOf(encodeSessions(made), application),
    async restore(chunks, index = 0) {
      made.index = undefined;
      const { head, rest } = await split(chunks);
      decodeSessions(head, made);
      await application.restore(rest);
      made.index = index;
      followers.end();
    },
  };
  const applyEntry = applierOf(made, application, observer);
  return made;
}

function needsUpgrade(application: Application, bytes: Uint8Array): boolean {
  const entry = application.needsUpgrade && decodeEntry(bytes);
  try {
    return entry?.type === 'run' && application.needsUpgrade?.(decodeData(entry.command)) === true;
  } catch {
    // It is no command, and `apply` says so.
    return false;
  }
}

/** The one who changes the state: by the commands of the log, and by nothing else. */
function applierOf(state: Sessions, application: Application, observer: Observer): Machine['apply'] {
  const { sessions, ended } = state;
  const isOpen = (session: number): boolean => sessions.has(session);
  const at = new SessionsAt(state, (session, index) => observer.ended?.(session, index));

  const end = (session: number, index: number): void => {
    try {
      if (at.close(session)) application.ended?.(session, index);
    } catch (error) {
      observer.threw?.(index, error);
    }
  };
  const run = (index: number, entry: Entry & { readonly type: 'run' }): void => {
    const { session, sequence, forget, command } = entry;
    const found = sessions.get(session);
    if (found === undefined) return;
    found.activity = index;
    forgetAnswers(found, forget);
    if (sequence !== found.last + 1 || found.answers.size >= mostAnswers || found.bytes >= mostBytes) return;
    const { isUpgraded, isShort } = state;
    const context = { index, session, isOpen, isOld: !isUpgraded, sessions: isUpgraded ? at : undefined };
    const result = resultOf(application, command, { context, isShort }, observer);
    found.last = sequence;
    found.answers.set(sequence, result);
    found.bytes += result.length;
    state.digest = crc32(result, state.digest);
  };
  return (index, bytes) => {
    const entry = decodeEntry(bytes);
    at.index = index;
    switch (entry?.type) {
      case 'open':
        at.open(entry.ttl);
        return;
      case 'run':
        run(index, entry);
        return;
      case 'renew':
        for (const session of entry.sessions) at.renew(session);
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
      case 'room':
        state.isShort = entry.isShort;
        return;
      case 'upgrade':
        state.isUpgraded = true;
        return;
      // These change nothing: see `comparison`.
      case 'compare':
      case 'digest':
      case 'digests':
      case undefined:
    }
  };
}

/** Forgets the answers that a client has: those up to this number. */
function forgetAnswers(session: Session, last: number): void {
  // They stand in the order of their numbers.
  for (const [number, answer] of session.answers) {
    if (!(number <= last)) break;
    session.answers.delete(number);
    session.bytes -= answer.length;
  }
}

function outcomeIn({ sessions, ended }: Sessions, index: number, entry: Entry | undefined): Outcome {
  if (entry?.type === 'open') return { type: 'open', session: index };
  const session = sessionOf(entry, sessions);
  if (session === undefined) return { type: 'not-executed' };
  const found = sessions.get(session);
  if (found === undefined) return { type: 'ended', last: ended.get(session) };
  if (entry?.type !== 'run') return { type: 'open', session };
  const answer = found.answers.get(entry.sequence);
  return answer === undefined ? { type: 'early' } : { type: 'answered', answer };
}

/** Of sessions that are renewed together, the one that says most: the first that has ended. */
function sessionOf(entry: Entry | undefined, open: Sessions['sessions']): number | undefined {
  if (entry?.type === 'run' || entry?.type === 'close') return entry.session;
  if (entry?.type !== 'renew') return undefined;
  return entry.sessions.find((session) => !open.has(session)) ?? entry.sessions[0];
}

/** Those who hear of changes. When the state is replaced, all of them must ask again. */
function followersOf(
  application: Application,
): Pick<Machine, 'follow' | 'following'> & { readonly end: () => void } {
  const followers = new Set<() => void>();
  return {
    follow(question, send, end) {
      const stop = application.follow?.(question, send, end);
      if (stop === undefined)
        throw new Refusal('no-changes', 'this application tells nobody of its changes.');
      followers.add(end);
      return () => {
        followers.delete(end);
        stop();
      };
    },
    following: () => followers.size,
    end() {
      for (const end of followers) end();
    },
  };
}

/** Runs a command. @returns its `Result`, encoded */
function resultOf(
  application: Application,
  command: Uint8Array,
  { context, isShort }: { readonly context: CommandContext; readonly isShort: boolean },
  observer: Observer,
): Uint8Array {
  const { index } = context;
  let result: Result;
  try {
    // Bytes in the command would be those of the log, which other members may still get from here: the application may change them.
    const given = decodeData(Buffer.from(command));
    if (isShort && application.needsNoRoom?.(given, context) !== true) throw noRoom();
    const answer = application.apply(given, context);
    result = answer instanceof Promise ? refusePromise(answer) : { answer };
  } catch (error) {
    if (!(error instanceof Refusal)) observer.threw?.(index, error);
    result = refusalOf(error);
  }
  try {
    const encoded = encodeData(result);
    if (encoded.length <= longestAnswer) return encoded;
    throw new Error(`it has ${encoded.length} bytes, and may have ${longestAnswer}.`);
  } catch (error) {
    observer.threw?.(index, error);
    const message = `the command ran, but nobody can have its answer: ${(error as Error).message}`;
    return encodeData({ refused: { code: 'bad-answer', message } } satisfies Result);
  }
}

function noRoom(): Refusal {
  const message = 'the disks of the members are nearly full: delete something, or make room on them.';
  return new Refusal('no-room', message);
}

/** Whatever ran behind a promise would run in another order on each member. */
function refusePromise(promise: Promise<unknown>): Result {
  promise.catch(() => {});
  const message = '"apply" returned a promise: all of a command must be done when it returns.';
  return { refused: { code: 'bad-answer', message } };
}
