import { setMaxListeners } from 'node:events';
import { RuntimeError } from '@synod/runtime';
import { checkOptions } from '@synod/runtime/internal';
import { encodeData } from '../data.js';
import type { ServiceStatus } from '../server/answer-clients.js';
import { closed, isNewCluster, newCluster, ServiceError, unanswered } from '../service-errors.js';
import type { Outcome } from '../state/application.js';
import { type Members, membersAt } from './client-members.js';
import {
  type ClientSession,
  type LastingSession,
  lastingSession,
  openSession,
  type SessionOptions,
} from './client-session.js';
import { answerIn, type Send } from './command-queue.js';
import { followChanges } from './follow-changes.js';
import { type Dial, dialWith } from './member-link.js';
import { renewalsOver } from './renewals.js';
import { type QuickReads, quickReads } from './second-member.js';
import {
  checkAddresses,
  known,
  longestTimer,
  pauseAfter,
  type ServiceClientOptions,
  within,
} from './service-client-options.js';

/**
 * A client of a replicated application. It talks to the leader, and finds the next one when that is gone. Many calls may be
 * under way at once.
 */
export interface ServiceClient<Command = unknown, Answer = unknown, Question = unknown, Reply = unknown> {
  /** Runs a command once, after all earlier ones of this client. @throws ServiceError */
  execute(command: Command): Promise<Answer>;
  /** Answers from a state that has everything that was acknowledged before the call. @throws ServiceError */
  read(question: Question): Promise<Reply>;
  /** Answers from the state of the member that was asked, which may be old. @throws ServiceError */
  readStale(question: Question): Promise<Reply>;
  /**
   * Goes through changes, as the application tells them. Where the connection is lost, it asks another member.
   *
   * @param question returns what to ask: it is called again after each loss, and asks for what comes after the last change
   * @param signal ends the loop
   */
  follow(question: () => Question, signal?: AbortSignal): AsyncIterableIterator<Reply>;
  /** How the member is that this client talks to. */
  status(): Promise<ServiceStatus>;
  /** Opens a session of its own: a lease, which ends when this client gives no sign of life. */
  openSession(ttl: number): Promise<ClientSession>;
  /** Ends all sessions, after the calls that are under way, and the connection. */
  close(): Promise<void>;
}

/** The time for which one who closes waits for answers to questions, in milliseconds. */
const lastAnswers = 2000;

/** The most questions that may be under way. */
const mostQuestions = 16_384;

/**
 * Connects to a replicated application.
 *
 * @param addresses those of its members, or of some of them
 * @throws RuntimeError if none of them can be reached: one sentence says why
 */
export async function connectService<Command, Answer, Question, Reply>(
  addresses: readonly string[],
  options: ServiceClientOptions = {},
): Promise<ServiceClient<Command, Answer, Question, Reply>> {
  checkAddresses(addresses);
  checkOptions(options, known, 'a client');
  const { ttl = 10_000, timeout = 30_000, wait = 0, ...channel } = options;
  const dial = dialWith(channel);
  const members = membersAt(addresses, dial);
  await untilUp(members, wait);
  return serviceOver(members, dial, { ttl, timeout });
}

/** The errors of members that may be on their way: nobody listens, nobody answers yet, or no connection is free. */
const absent: ReadonlySet<string> = new Set(['cannot-connect', 'time-out', 'not-a-service', 'too-many']);

/** Waits until members can be reached, and have met. @throws RuntimeError if they can't be by then */
export async function untilUp(members: Members, wait: number): Promise<void> {
  const begun = performance.now();
  for (let tries = 0; ; tries += 1) {
    const isLate = performance.now() - begun >= wait;
    try {
      await members.link();
      if (isLate || members.why?.() === undefined) return;
    } catch (error) {
      if (isLate || !(error instanceof RuntimeError) || !absent.has(error.code)) throw error;
    }
    // Nothing else keeps the process alive.
    await pauseAfter(tries, true);
  }
}

/** The connections and sessions that a client has with one cluster. Nothing of them is ever sent to another one. */
interface Part {
  readonly members: Members;
  readonly send: Send;
  readonly options: Pick<SessionOptions, 'timeout' | 'why' | 'over' | 'maxCommandBytes'>;
  /** The one for its commands. */
  readonly session: LastingSession;
}

function partWith(members: Members, { ttl, timeout }: Times): Part {
  const over = new AbortController();
  const send = (entry: Uint8Array): Promise<Outcome> => sendOver(members, entry);
  members.onSuccessor = () => {
    over.abort(newCluster());
    renewalsOver(send).end();
  };
  const options = {
    timeout,
    why: () => members.why?.(),
    over: over.signal,
    maxCommandBytes: () => members.maxCommandBytes?.(),
  };
  return { members, send, options, session: lastingSession(send, { ...options, ttl }) };
}

type Times = Required<Pick<ServiceClientOptions, 'ttl' | 'timeout'>>;

/** Makes a client of connections. @param dial opens more of them */
export function serviceOver<Command, Answer, Question, Reply>(
  first: Members,
  dial: Dial,
  times: Times,
): ServiceClient<Command, Answer, Question, Reply> {
  const closing = new AbortController();
  // Everybody who follows changes hears of it.
  setMaxListeners(0, closing.signal);
  // An open connection keeps the process alive. Between two of them, this does.
  const alive = setInterval(() => {}, longestTimer);
  let latest = partWith(first, times);
  const present = (): Part => {
    const { successor } = latest.members;
    if (successor !== undefined) latest = partWith(successor, times);
    return latest;
  };
  /** The cluster in which the commands of this client run, if there were any. */
  let running: Part | undefined;
  const quick = quickReads(dial);
  const { ask, answered } = askerOver(() => present().members, quick, times.timeout);
  const leases = new Set<ClientSession>();
  const made: ServiceClient<Command, Answer, Question, Reply> = {
    async execute(command) {
      const part = running ?? present();
      running = part;
      const { session, members } = part;
      try {
        return (await (await session.current()).execute(command)) as Answer;
      } catch (error) {
        // A later command may build on what is gone. So one fails with this code before others run in the new cluster.
        if (isNewCluster(error) && running === part) running = undefined;
        throw explained(error, members);
      }
    },
    read: (question) => ask('read', question) as Promise<Reply>,
    readStale: (question) => ask('stale', question) as Promise<Reply>,
    follow: (question, signal) => {
      const end = signal === undefined ? closing.signal : AbortSignal.any([closing.signal, signal]);
      return followChanges(present().members, question, end) as AsyncIterableIterator<Reply>;
    },
    status: () => ask('status') as Promise<ServiceStatus>,
    async openSession(ttl) {
      if (closing.signal.aborted) throw closed();
      const { send, options } = present();
      const lease = await openSession(send, { ...options, ttl }).catch((error: unknown) => {
        // It had nothing yet that could be lost.
        if (options.over?.aborted === true) return made.openSession(ttl);
        throw error;
      });
      const { ended } = lease;
      // One that was opened too slowly has ended already.
      if (ended.aborted) return lease;
      leases.add(lease);
      ended.addEventListener('abort', () => leases.delete(lease));
      return lease;
    },
    async close() {
      closing.abort();
      // What is under way may rely on a lock: others get it after that.
      await Promise.all([answered(), latest.session.close()]);
      await Promise.all([...leases].map((lease) => lease.close()));
      await Promise.all([quick.close(), latest.members.close()]);
      clearInterval(alive);
    },
  };
  return made;
}

/** Adds the reason for which no member was reached, if that is why there is no answer. */
function explained(error: unknown, members: Members): unknown {
  const problem = members.problem?.();
  if (!(error instanceof ServiceError) || problem === undefined) return error;
  const isUnanswered = error.code === 'not-executed' || error.code === 'outcome-unknown';
  return isUnanswered ? new ServiceError(error.code, `${error.message} ${problem.message}`, error) : error;
}

async function sendOver(members: Members, entry: Uint8Array): Promise<Outcome> {
  try {
    const link = await members.link();
    const answer = await link.ask('send', entry);
    return answer?.type === 'outcome' ? answer.outcome : { type: 'unknown' };
  } catch (error) {
    // Nobody could be reached, so nothing was sent. A closed client need not try again.
    return { type: error instanceof ServiceError ? 'ended' : 'not-executed' };
  }
}

interface Asker {
  readonly ask: Ask;
  /** Resolves when all questions are answered, or soon. */
  readonly answered: () => Promise<void>;
}

type Ask = (type: 'read' | 'stale' | 'status', question?: unknown) => Promise<unknown>;

/** Asks questions, again and again if it must: they change nothing. */
function askerOver(present: () => Members, quick: QuickReads, timeout: number): Asker {
  let underWay = 0;
  /** Called when no question is under way any more. */
  const resting: (() => void)[] = [];
  const ask: Ask = async (type, question) => {
    if (underWay >= mostQuestions)
      throw new ServiceError('busy', 'too many questions are under way: try again when some are answered.');
    const body = encodeData(question);
    const caller = { waits: true };
    let problem: unknown;
    const work = async (): Promise<unknown> => {
      for (let tries = 0; caller.waits; tries += 1) {
        try {
          const link = await present().link();
          // Those who read at the same time share the leader's question to the others.
          const isAlone = type === 'read' && underWay === 1;
          const answer = await (isAlone ? quick.read(link, body) : link.ask(type, body));
          if (answer?.type === 'result') return answerIn(answer.body);
        } catch (error) {
          // A new cluster can answer it, too.
          if (isNewCluster(error)) continue;
          if (!(error instanceof RuntimeError)) throw error;
          problem = error;
        }
        await pauseAfter(tries);
      }
      return undefined;
    };
    underWay += 1;
    try {
      return await within(timeout, work(), () => {
        caller.waits = false;
        return unanswered(present().why?.() ?? (problem instanceof Error ? problem.message : undefined));
      });
    } finally {
      underWay -= 1;
      if (underWay === 0) for (const rest of resting.splice(0)) rest();
    }
  };
  return {
    ask,
    async answered() {
      if (underWay === 0) return;
      const rest = new Promise<void>((resolve) => void resting.push(resolve));
      await within(lastAnswers, rest, () => undefined).catch(() => undefined);
    },
  };
}
