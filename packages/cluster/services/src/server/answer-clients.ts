import type { LogStanding, LogStatus } from '@synod/log';
import type { ClientFlow } from '@synod/runtime';
import { structureProblem } from '@synod/runtime/internal';
import { decodeData, encodeData } from '../data.js';
import { Refusal } from '../service-errors.js';
import { encodedResults, type Outcome, type Result, refusalOf } from '../state/application.js';
import type { Difference } from '../state/comparison.js';
import { decodeEntry } from '../state/entry.js';
import type { Machine } from '../state/machine.js';
import type { Condition } from './member-condition.js';
import { type QueryQueue, queryScheduler } from './query-scheduler.js';
import { sendBackup } from './send-backup.js';
import {
  decodeServiceRequest,
  encodeServiceAnswer,
  longestAnswer,
  type ServiceAnswer,
  type ServiceRequest,
} from './service-wire.js';
import type { WatchLimit } from './watch-limit.js';

/** How a member is, and where clients reach it and the others. */
export interface ServiceStatus extends LogStatus, Condition {
  readonly sessions: number;
  /** Set if members have come to different states: see `Difference`. */
  readonly different?: Difference;
  readonly addresses: Readonly<Record<string, string>>;
  /** Whether it knows the requests `glance` and `confirm`. Older programs don't say so, and would not answer. */
  readonly glances?: true;
  /** The size limit of a log entry, if it is not the default. */
  readonly maxCommandBytes?: number;
}

/** Everything that serves clients, in this process or over TCP. */
export interface Service {
  readonly machine: Machine;
  /** Puts an entry into the log, and waits until it is applied here. */
  readonly send: (entry: Uint8Array) => Promise<Outcome>;
  /** Resolves when the state here has everything that was acknowledged before the call. */
  readonly current: () => Promise<void>;
  /** Where this member takes part; undefined if it takes no part. */
  readonly standing: () => LogStanding | undefined;
  /** The same, if the state here has everything as long as nobody else leads. */
  readonly glance: () => LogStanding | undefined;
  readonly status: () => ServiceStatus;
  readonly watches: WatchLimit;
}

/** The requests of one client that may be under way. Nothing is done for more. */
const mostRequests = 16_384;

/** The bytes of changes that may be on their way to one who follows, and has not gone through them. */
const mostUntaken = 1_048_576;

/** A watch keeps its request in memory. A longer one counts as in flight for as long as the watch lasts. */
const smallWatchBytes = 1024;

interface Client {
  readonly answer: (answer: ServiceAnswer) => void;
  isGone: boolean;
  readonly flow: ClientFlow;
  readonly queries: QueryQueue;
  requests: number;
  /** Those of its requests that have many answers, by their ids. */
  readonly following: Map<number, Following>;
}

/** A request that has one answer. */
interface Asked extends ServiceRequest {
  readonly type: 'send' | 'read' | 'stale' | 'glance';
}

interface Following {
  readonly taken: (count: Uint8Array) => void;
  readonly stop: () => void;
}

const noBytes = new Uint8Array();

/** The clients, by the signal that says when they are gone. */
const clients = new WeakMap<AbortSignal, Client>();

const schedulers = new WeakMap<Machine, ReturnType<typeof queryScheduler>>();

const unlimited: ClientFlow = { reserve: () => true, release: nothing, canSend: () => true };

/** Answers a request that came over TCP. */
export function answerClients(
  service: Service,
  bytes: Uint8Array,
  answer: (bytes: Uint8Array) => void,
  gone: AbortSignal,
  flow: ClientFlow = unlimited,
): void {
  const request = decodeServiceRequest(bytes);
  if (request === undefined || gone.aborted) return;
  take(service, clients.get(gone) ?? addClient(service, answer, gone, flow), request);
}

function addClient(
  { machine }: Service,
  answer: (bytes: Uint8Array) => void,
  gone: AbortSignal,
  flow: ClientFlow,
): Client {
  const queueFor = schedulers.get(machine) ?? queryScheduler();
  schedulers.set(machine, queueFor);
  const client: Client = {
    answer(given) {
      if (!client.isGone) answer(encodeServiceAnswer(given));
    },
    isGone: false,
    flow,
    queries: queueFor(flow),
    requests: 0,
    following: new Map(),
  };
  clients.set(gone, client);
  gone.addEventListener('abort', () => {
    client.isGone = true;
    for (const { stop } of client.following.values()) stop();
    // Each of them sees that the client is gone, and only releases its memory.
    for (const query of client.queries.clear()) query();
  });
  return client;
}

function take(service: Service, client: Client, request: ServiceRequest): void {
  const { type, id, body } = request;
  const following = client.following.get(id);
  switch (type) {
    case 'end':
      return following?.stop();
    case 'taken':
      return following?.taken(body);
    // These two never wait: a client uses them to tell a busy member from a failed one.
    case 'status':
      return client.answer({ type: 'result', id, body: resultOf(service.status) });
    case 'confirm': {
      const standing = service.standing();
      return client.answer(standing ? glanced(id, standing, noBytes) : { type: 'unavailable', id });
    }
    case 'follow':
    case 'backup':
      // Nothing could stop the earlier stream once its id is reused.
      following?.stop();
      return type === 'follow' ? admitWatch(service, client, request) : backUp(service, client, id);
    case 'send':
    case 'read':
    case 'stale':
    case 'glance':
      return admit(service, client, { type, id, body });
  }
}

function admit(service: Service, client: Client, request: Asked): void {
  const { type, id, body } = request;
  const entry = type === 'send' ? decodeEntry(body) : undefined;
  // A command must be checked before it reaches the log, where every member would decode it again after each restart.
  const refusal =
    type === 'send' ? (entry?.type === 'run' ? checkData(entry.command) : undefined) : checkData(body);
  if (refusal !== undefined) {
    client.answer(
      type === 'send'
        ? { type: 'outcome', id, outcome: { type: 'answered', answer: refusal } }
        : { type: 'result', id, body: refusal },
    );
  } else if (client.requests >= mostRequests || !client.flow.reserve(body.length)) {
    client.answer(
      type === 'send'
        ? { type: 'outcome', id, outcome: { type: 'not-executed' } }
        : { type: 'unavailable', id },
    );
  } else {
    client.requests += 1;
    void serve(service, client, request);
  }
}

/** @returns the encoded refusal of a command or question that is not safe to decode */
function checkData(data: Uint8Array): Uint8Array | undefined {
  const problem = structureProblem(data);
  return problem === undefined
    ? undefined
    : refused('bad-request', `the request cannot be decoded: ${problem}.`);
}

function refused(code: string, message: string): Uint8Array {
  return encodeData({ refused: { code, message } } satisfies Result);
}

async function serve(
  { machine, send, glance, current }: Service,
  client: Client,
  request: Asked,
): Promise<void> {
  const { type, id, body } = request;
  const finish = (answer: ServiceAnswer): 0 => {
    client.requests -= 1;
    client.flow.release(body.length);
    client.answer(answer);
    return 0;
  };
  let standing: LogStanding | undefined;
  try {
    if (type === 'send') return void finish({ type: 'outcome', id, outcome: await send(body) });
    standing = type === 'glance' ? glance() : undefined;
    if (type !== 'stale' && standing === undefined) await current();
  } catch {
    return void finish({ type: 'unavailable', id });
  }
  client.queries.add(() => {
    // A snapshot may have begun to replace the state while the query waited.
    if (client.isGone || (type !== 'stale' && machine.index === undefined))
      return finish({ type: 'unavailable', id });
    const result = resultOf(() => machine.query(decodeData(body)));
    if (!client.flow.canSend(result.length)) return result.length;
    return finish(standing ? glanced(id, standing, result) : { type: 'result', id, body: result });
  });
}

/** Written out: V8 takes a slow way for `{ ...standing, id }`. */
function glanced(id: number, { configuration, ballot }: LogStanding, body: Uint8Array): ServiceAnswer {
  return { type: 'glanced', id, configuration, ballot, body };
}

function admitWatch(service: Service, client: Client, request: ServiceRequest): void {
  const { answer, flow, following } = client;
  const { id, body } = request;
  const refusal = checkData(body);
  if (refusal !== undefined) return answer({ type: 'result', id, body: refusal });
  // Clients retry after `unavailable`, which suits a passing shortage of memory but not a limit on watches.
  if (!flow.reserve(body.length)) return answer({ type: 'unavailable', id });
  const reason =
    following.size < mostRequests
      ? service.watches.acquire()
      : `too many watches on this connection (the limit is ${mostRequests})`;
  if (reason === undefined) return follow(service, client, request);
  flow.release(body.length);
  answer({ type: 'result', id, body: refused('too-many-watches', `${reason}: close some, and try again.`) });
}

/**
 * Tells a client about changes. One that does not keep up is told that nothing more comes, and asks again when it has read
 * everything: so what it has not read lies in the store, which has it anyway, and not in a queue.
 */
function follow(
  { machine, current, watches }: Service,
  { answer, following, flow, queries }: Client,
  { id, body }: ServiceRequest,
): void {
  let untaken = 0;
  let stopFollowing = nothing;
  let isReservedUntilStop = false;
  const isOver = (): boolean => following.get(id) !== made;
  const made: Following = {
    taken(count) {
      untaken = Math.max(0, untaken - countIn(count));
    },
    stop() {
      if (isOver()) return;
      following.delete(id);
      watches.release();
      if (isReservedUntilStop) flow.release(body.length);
      // The application may be in the middle of telling all who follow.
      queueMicrotask(() => stopFollowing());
    },
  };
  const end = (last: ServiceAnswer = { type: 'unavailable', id }): void => {
    if (isOver()) return;
    answer(last);
    made.stop();
  };
  const send = (event: unknown): boolean => {
    if (!flow.canSend(0)) end();
    if (isOver()) return false;
    const encoded = encodedResults.get(event as object) ?? resultOf(() => event);
    const fits = flow.canSend(encoded.length);
    if (fits) answer({ type: 'result', id, body: encoded });
    untaken += encoded.length;
    if (!fits || untaken > mostUntaken) end();
    return !isOver();
  };
  const begin = (isCurrent: boolean): 0 => {
    if (!isCurrent || machine.index === undefined) end();
    isReservedUntilStop = !isOver() && body.length > smallWatchBytes;
    if (!isReservedUntilStop) flow.release(body.length);
    try {
      if (!isOver()) stopFollowing = machine.follow(decodeData(body), send, () => end());
    } catch (error) {
      end({ type: 'result', id, body: encodeData(refusalOf(error)) });
    }
    return 0;
  };
  following.set(id, made);
  // Whoever asks for changes "from now on" means those after everything that it was told.
  current().then(
    () => queries.add(() => begin(true)),
    () => begin(false),
  );
}

function nothing(): void {}

/** Sends the whole state to a client. */
function backUp(service: Service, { answer, following }: Client, id: number): void {
  const { taken, stop, done } = sendBackup(service, (body) =>
    answer(body === undefined ? { type: 'unavailable', id } : { type: 'result', id, body }),
  );
  const backup: Following = { taken: (count) => taken(countIn(count)), stop };
  following.set(id, backup);
  void done.then(() => following.get(id) === backup && following.delete(id));
}

/** The number in a request `taken`. */
function countIn(body: Uint8Array): number {
  return body.length === 4 ? Buffer.from(body).readUInt32BE() : 0;
}

/** A `Result`, encoded. An answer that no client would take is refused instead. */
function resultOf(work: () => unknown): Uint8Array {
  try {
    const encoded = encodeData({ answer: work() } satisfies Result);
    if (encoded.length <= longestAnswer) return encoded;
    throw new Refusal(
      'too-large',
      `the answer has ${encoded.length} bytes, and may have ${longestAnswer}: ask for less at a time.`,
    );
  } catch (error) {
    return encodeData(refusalOf(error));
  }
}
