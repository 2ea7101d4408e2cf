import type { LogStanding, LogStatus } from '@synod/log';
import { decodeData, encodeData } from '../data.js';
import { Refusal } from '../service-errors.js';
import { encodedResults, type Outcome, type Result, refusalOf } from '../state/application.js';
import type { Difference } from '../state/comparison.js';
import type { Machine } from '../state/machine.js';
import type { Condition } from './member-condition.js';
import { sendBackup } from './send-backup.js';
import {
  decodeServiceRequest,
  encodeServiceAnswer,
  longestAnswer,
  type ServiceAnswer,
  type ServiceRequest,
} from './service-wire.js';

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
}

/** The requests of one client that may be under way. Nothing is done for more. */
const mostRequests = 16_384;

/** The bytes of changes that may be on their way to one who follows, and has not gone through them. */
const mostUntaken = 1_048_576;

interface Client {
  readonly answer: (answer: ServiceAnswer) => void;
  requests: number;
  /** Those of its requests that have many answers, by their ids. */
  readonly following: Map<number, Following>;
}

/** A request that has one answer. */
interface Asked extends ServiceRequest {
  readonly type: 'send' | 'read' | 'stale' | 'status' | 'glance' | 'confirm';
}

interface Following {
  readonly taken: (count: Uint8Array) => void;
  readonly stop: () => void;
}

const noBytes = new Uint8Array();

/** The clients, by the signal that says when they are gone. */
const clients = new WeakMap<AbortSignal, Client>();

/** Answers a request that came over TCP. */
export function answerClients(
  service: Service,
  bytes: Uint8Array,
  answer: (bytes: Uint8Array) => void,
  gone: AbortSignal,
): void {
  const request = decodeServiceRequest(bytes);
  if (request === undefined || gone.aborted) return;
  let client = clients.get(gone);
  if (client === undefined) {
    client = { answer: (given) => answer(encodeServiceAnswer(given)), requests: 0, following: new Map() };
    clients.set(gone, client);
    const { following } = client;
    gone.addEventListener('abort', () => {
      for (const { stop } of following.values()) stop();
    });
  }
  take(service, client, request);
}

function take(service: Service, client: Client, request: ServiceRequest): void {
  const { type, id, body } = request;
  const following = client.following.get(id);
  if (type === 'end') following?.stop();
  else if (type === 'taken') following?.taken(body);
  else if ((type === 'follow' || type === 'backup') && client.following.size >= mostRequests)
    client.answer({ type: 'unavailable', id });
  else if (type === 'follow') follow(service, client, request);
  else if (type === 'backup') backUp(service, client, id);
  else void serve(service, client, { type, id, body });
}

async function serve(service: Service, client: Client, { type, id, body }: Asked): Promise<void> {
  if (client.requests >= mostRequests) {
    client.answer(
      type === 'send'
        ? { type: 'outcome', id, outcome: { type: 'not-executed' } }
        : { type: 'unavailable', id },
    );
    return;
  }
  client.requests += 1;
  try {
    if (type === 'send') client.answer({ type: 'outcome', id, outcome: await service.send(body) });
    else if (type === 'confirm') {
      const standing = service.standing();
      client.answer(standing ? glanced(id, standing, noBytes) : { type: 'unavailable', id });
    } else {
      const standing = type === 'glance' ? service.glance() : undefined;
      if (type === 'read' || (type === 'glance' && standing === undefined)) await service.current();
      const work = (): unknown =>
        type === 'status' ? service.status() : service.machine.query(decodeData(body));
      const result = resultOf(work);
      client.answer(standing ? glanced(id, standing, result) : { type: 'result', id, body: result });
    }
  } catch {
    client.answer({ type: 'unavailable', id });
  } finally {
    client.requests -= 1;
  }
}

/** Written out: V8 takes a slow way for `{ ...standing, id }`. */
function glanced(id: number, { configuration, ballot }: LogStanding, body: Uint8Array): ServiceAnswer {
  return { type: 'glanced', id, configuration, ballot, body };
}

/**
 * Tells a client about changes. One that does not keep up is told that nothing more comes, and asks again when it has read
 * everything: so what it has not read lies in the store, which has it anyway, and not in a queue.
 */
function follow(
  { machine, current }: Service,
  { answer, following }: Client,
  { id, body }: ServiceRequest,
): void {
  let untaken = 0;
  let stopFollowing = nothing;
  const isOver = (): boolean => following.get(id) !== made;
  const made: Following = {
    taken(count) {
      untaken = Math.max(0, untaken - countIn(count));
    },
    stop() {
      if (!isOver()) following.delete(id);
      // The application may be in the middle of telling all who follow.
      queueMicrotask(() => stopFollowing());
    },
  };
  const end = (last: ServiceAnswer): void => {
    if (isOver()) return;
    answer(last);
    made.stop();
  };
  const send = (event: unknown): boolean => {
    if (isOver()) return false;
    const encoded = encodedResults.get(event as object) ?? resultOf(() => event);
    answer({ type: 'result', id, body: encoded });
    untaken += encoded.length;
    if (untaken > mostUntaken) end({ type: 'unavailable', id });
    return !isOver();
  };
  const begin = async (): Promise<void> => {
    try {
      // Whoever asks for changes "from now on" means those after everything that it was told.
      await current();
    } catch {
      end({ type: 'unavailable', id });
      return;
    }
    if (isOver()) return;
    try {
      stopFollowing = machine.follow(decodeData(body), send, () => end({ type: 'unavailable', id }));
    } catch (error) {
      end({ type: 'result', id, body: encodeData(refusalOf(error)) });
    }
  };
  following.set(id, made);
  void begin();
}

function nothing(): void {}

/** Sends the whole state to a client. */
function backUp(service: Service, { answer, following }: Client, id: number): void {
  const { taken, stop, done } = sendBackup(service, (body) =>
    answer(body === undefined ? { type: 'unavailable', id } : { type: 'result', id, body }),
  );
  following.set(id, { taken: (count) => taken(countIn(count)), stop });
  void done.then(() => following.delete(id));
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
