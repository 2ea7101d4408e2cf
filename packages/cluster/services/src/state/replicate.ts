import { EventEmitter } from 'node:events';
import { type Configuration, LogError, type MemberChange, openLog, type ReplicatedLog } from '@synod/log';
import { type LastingSession, lastingSession } from '../client/client-session.js';
import { copyData } from '../data.js';
import { answerClients, type Service, type ServiceStatus } from '../server/answer-clients.js';
import type { Observation } from '../server/http.js';
import { unmetBy, watchOver } from '../server/member-condition.js';
import { encodeServiceAnswer } from '../server/service-wire.js';
import { ServiceError, unanswered } from '../service-errors.js';
import { type Application, begun } from './application.js';
import { follow } from './follow-log.js';
import { machine } from './machine.js';
import { rehearse } from './rehearse.js';
import { repeating } from './repeat.js';
import { logOptionsIn, type ReplicateOptions, type ServiceEvents } from './replicate-options.js';
import { serviceOf } from './service.js';
import { tellWaiting, type Witness, witness } from './state-witness.js';

/** One member of a replicated application. */
export interface Replicated<Command, Answer, Question, Reply> {
  /** Runs a command on all members, once. @throws ServiceError */
  execute(command: Command): Promise<Answer>;
  /** Answers from a state that has everything that was acknowledged before the call. @throws ServiceError */
  read(question: Question): Promise<Reply>;
  /** Answers from the state of this member, which may be old. */
  readStale(question: Question): Reply;
  status(): ServiceStatus;
  readonly events: EventEmitter<ServiceEvents>;
  /** The milliseconds until a session ends if it gives no sign of life, about. Undefined if it is not open. */
  timeToLive(session: number): number | undefined;
  /**
   * Changes the members while all goes on. Only the leader does it.
   *
   * @throws RuntimeError `members` if the change is refused: one sentence says why. LogError if it may not have taken place
   */
  changeMembers(change: MemberChange): Promise<Configuration>;
  /** Writes the state down now: before a copy of the folder is made, for example. `status().snapshot` tells when it is there. */
  takeSnapshot(): void;
  stop(): Promise<void>;
  /** Resolves when the member has stopped. Rejects with the reason if it had to. */
  readonly stopped: Promise<void>;
}

/** The life of a member's own session without a sign of life, in milliseconds. */
const ownTtl = 30_000;

/** The reads of this process that may wait. */
const mostReads = 16_384;

/**
 * Replicates the state of an application, and joins the other members.
 *
 * @param create makes the application in its first state: all of that state must be new each time
 * @throws RuntimeError if the options, the folder or the address cannot be used: one sentence says why
 */
export async function replicate<Command, Answer, Question, Reply>(
  create: () => Application<Command, Answer, Question, Reply>,
  options: ReplicateOptions,
): Promise<Replicated<Command, Answer, Question, Reply>> {
  return (await openMember(create, options)).member;
}

/** A member, and the parts of it that a server of another protocol needs. */
export interface OpenMember<Command, Answer, Question, Reply> {
  readonly member: Replicated<Command, Answer, Question, Reply>;
  readonly service: Service;
  readonly log: Pick<ReplicatedLog, 'handOver'>;
}

/**
 * Does the work of `replicate`.
 *
 * @param extend starts the application's background work, and returns the service that clients get
 */
export async function openMember<Command, Answer, Question, Reply>(
  create: () => Application<Command, Answer, Question, Reply>,
  options: ReplicateOptions,
  extend: (service: Service, stopped: Promise<void>) => Service = (same) => same,
): Promise<OpenMember<Command, Answer, Question, Reply>> {
  const ofLog = logOptionsIn(options);
  const events = new EventEmitter<ServiceEvents>();
  const told = witness(options, events);
  const state = machine(await applicationOf(create, options, told), told);
  let service: Service | undefined;
  const observed = await observe(options);
  const watch = watchOver(options);
  const clients = connectedClients();
  const log = await openLog({
    log: tellWaiting,
    ...ofLog,
    metrics: watch.hearing(observed?.log),
    snapshot: () => state.snapshot(),
    snapshotAside: true,
    onLeader(leader) {
      watch.leader();
      told.leader(leader);
      if (leader !== undefined) clients.tellNews();
    },
    onRequest: (request, answer, gone, flow) => {
      clients.seen(answer, gone);
      if (service !== undefined) answerClients(service, request, answer, gone, flow);
    },
  }).catch((error: unknown) => {
    observed?.close();
    throw error;
  });
  watch.begin(log);
  const plain = serviceOf(state, log, {
    ...options,
    different: () => told.different,
    condition: watch.condition,
  });
  // Comparisons and ends of sessions are no requests of clients: they would count as failed, for they have no answer.
  const following = follow({ state, log, told, send: plain.send, options });
  const extended = extend(plain, following.stopped);
  const made = observed?.measure(extended) ?? extended;
  service = made;
  const end = endOf(following.stopped, told, () => observed?.close());
  const session = ownSession(made, end, options);
  const member: Replicated<Command, Answer, Question, Reply> = {
    async execute(command) {
      if (end.error !== undefined) throw end.error;
      return (await session.current()).execute(command) as Promise<Answer>;
    },
    read: readerOf(made, end) as (question: Question) => Promise<Reply>,
    readStale: (question) => copyData(state.query(question)) as Reply,
    status: made.status,
    events,
    timeToLive: state.timeToLive,
    changeMembers: (change) => log.changeMembers(change),
    takeSnapshot: () => log.takeSnapshot(),
    async stop() {
      end.isOver = true;
      await handOver(log, clients);
      await following.stop();
      await session.close();
    },
    stopped: following.stopped,
  };
  return { member, service: made, log };
}

function ownSession(
  { send, status }: Service,
  end: Readonly<End>,
  { timeout = 30_000, maxCommandBytes }: ReplicateOptions,
): LastingSession {
  return lastingSession(
    // Nobody waits for a member that has stopped.
    async (entry) => (end.isOver ? { type: 'ended' } : send(entry)),
    { ttl: ownTtl, timeout, why: () => unmetBy(status()), maxCommandBytes: () => maxCommandBytes },
  );
}

interface End {
  isOver: boolean;
  /** For all calls, if it had to end. */
  error: ServiceError | undefined;
}

function endOf(stopped: Promise<void>, told: Witness, close: () => void): End {
  const end: End = { isOver: false, error: undefined };
  const over = (): void => {
    end.isOver = true;
    close();
  };
  stopped.then(over, (error: unknown) => {
    end.error = told.failed(error);
    over();
  });
  return end;
}

/** Has another member lead, if this one does, and lets clients go there. Until then it passes on what they ask. */
async function handOver(log: ReplicatedLog, clients: ConnectedClients): Promise<void> {
  if (log.status().role !== 'leading') return;
  await log.handOver();
  const { role, leader } = log.status();
  if (role !== 'leading' && leader !== undefined) await clients.gone();
}

/** The application, or one that runs each command twice. */
async function applicationOf(
  make: () => Application,
  { check = process.env['NODE_ENV'] !== 'production', id }: ReplicateOptions,
  { differs, say }: Witness,
): Promise<Application> {
  const create = (): Application => begun(make);
  if (!check) return create();
  const mistake = await rehearse(create);
  if (mistake !== undefined) say('error', 'no-snapshot', mistake);
  return repeating({
    create,
    differs: (index, hasLost) => differs({ in: hasLost ? 'snapshot' : 'repetition', index, members: [id] }),
    failed: (error) => say('error', 'no-snapshot', error instanceof Error ? error.message : String(error)),
    large: () => say('info', 'check-ended', 'the state is too large to be there twice'),
  });
}

/** Serves health, readiness and metrics, if somebody wants them. */
async function observe({ http, ...options }: ReplicateOptions): Promise<Observation | undefined> {
  if (http === undefined) return undefined;
  const { observation } = await import('../server/http.js');
  return observation({ ...options, http });
}

function readerOf(
  { current, machine: state, status }: Service,
  end: Readonly<End>,
): (question: unknown) => Promise<unknown> {
  let underWay = 0;
  return async (question) => {
    if (underWay >= mostReads)
      throw new ServiceError(
        'busy',
        'too many reads wait already: try again when some of them are answered.',
      );
    underWay += 1;
    try {
      await current();
    } catch (error) {
      // The log says no more than that it could not answer.
      const detail = error instanceof Error && !(error instanceof LogError) ? error.message : undefined;
      throw end.error ?? unanswered(unmetBy(status()) ?? detail);
    } finally {
      underWay -= 1;
    }
    // Whoever gets a part of the state itself could change it, on this member alone.
    return copyData(state.query(question));
  };
}

/** The clients that are connected to a member. */
interface ConnectedClients {
  /** Call it with each request. */
  seen(answer: (bytes: Uint8Array) => void, gone: AbortSignal): void;
  /** Tells them that the member follows another leader. They ask it who that is, and go there. */
  tellNews(): void;
  /** Resolves when all are gone, or after a while: they have something else to do, or know nothing of news. */
  gone(): Promise<void>;
}

/** The time that clients have to go to the next leader, in milliseconds. What they ask meanwhile is passed on. */
const patience = 500;

export function connectedClients(): ConnectedClients {
  const all = new Map<AbortSignal, (bytes: Uint8Array) => void>();
  let left: (() => void) | undefined;
  return {
    seen(answer, gone) {
      if (all.has(gone) || gone.aborted) return;
      all.set(gone, answer);
      gone.addEventListener('abort', () => {
        all.delete(gone);
        if (all.size === 0) left?.();
      });
    },
    tellNews() {
      for (const answer of all.values()) answer(encodeServiceAnswer({ type: 'news', id: 0 }));
    },
    gone: () =>
      new Promise((resolve) => {
        const timer = setTimeout(resolve, patience);
        left = () => {
          clearTimeout(timer);
          resolve();
        };
        if (all.size === 0) left();
      }),
  };
}
