import type { BallotPosition } from '@synod/log';
import type { ClientFlowControl } from '@synod/runtime';
import { structureProblem } from '@synod/runtime/internal';
import { unverifiedFlag } from '../protocol/backup.js';
import { decodeData, encodeData } from '../protocol/data.js';
import { decodeEntry, type Entry } from '../protocol/entry.js';
import { CommandRejectedError } from '../protocol/errors.js';
import {
  decodeServiceRequest,
  encodeServiceResponse,
  maxResultBytes,
  type ServiceRequest,
  type ServiceResponse,
} from '../protocol/messages.js';
import { encodedResults, type Result, toRejection } from '../protocol/results.js';
import type { SessionStateMachine } from '../state/machine.js';
import { createQueryScheduler, type QueryQueue } from './query-scheduler.js';
import { sendBackup } from './send-backup.js';
import type { Service } from './service.js';
import type { TracedSubscription } from './watch-tracer.js';

/** The maximum number of in-flight requests per client, and separately of watches. Further requests are rejected. */
const maxRequestsPerClient = 16_384;

/** The flow-control window of a subscription. */
const maxUnackedBytes = 1_048_576;

/**
 * A watch keeps its request in memory. A request larger than this counts against the client's in-flight bytes until the
 * watch ends.
 */
const smallWatchBytes = 1024;

/** The other entries are reserved for members: they quarantine a member, expire leases, or change how commands run. */
const clientEntries: ReadonlySet<Entry['type']> = new Set(['open', 'run', 'renew', 'close']);

interface Client {
  readonly respond: (response: ServiceResponse) => void;
  isDisconnected: boolean;
  readonly flow: ClientFlowControl;
  readonly queries: QueryQueue;
  requests: number;
  /** The client's streaming requests, by id. */
  readonly streams: Map<number, OpenStream>;
}

/**
 * A request with a single response. `send` submits a command. `unconfirmed-read` is a read for which the client itself
 * confirms the leader with a quorum, using `confirm` requests.
 */
interface UnaryRequest extends ServiceRequest {
  readonly type: 'send' | 'read' | 'stale-read' | 'unconfirmed-read' | 'confirm-state';
}

interface OpenStream {
  readonly acknowledge: (count: Uint8Array) => void;
  readonly stop: () => void;
}

const noBytes = new Uint8Array();

/** The clients, keyed by their disconnect signal. */
const clients = new WeakMap<AbortSignal, Client>();

const schedulers = new WeakMap<SessionStateMachine, ReturnType<typeof createQueryScheduler>>();

const unlimited: ClientFlowControl = { reserve: () => true, release: noop, canSend: () => true };

/** Handles a request received over TCP. */
export function handleRequest(
  service: Service,
  bytes: Uint8Array,
  respond: (bytes: Uint8Array) => void,
  disconnected: AbortSignal,
  flow: ClientFlowControl = unlimited,
): void {
  const request = decodeServiceRequest(bytes);
  if (request === undefined || disconnected.aborted) return;
  dispatch(service, clients.get(disconnected) ?? addClient(service, respond, disconnected, flow), request);
}

function addClient(
  { machine }: Service,
  sendBytes: (bytes: Uint8Array) => void,
  disconnected: AbortSignal,
  flow: ClientFlowControl,
): Client {
  const queueFor = schedulers.get(machine) ?? createQueryScheduler();
  schedulers.set(machine, queueFor);
  const client: Client = {
    respond(response) {
      if (!client.isDisconnected) sendBytes(encodeServiceResponse(response));
    },
    isDisconnected: false,
    flow,
    queries: queueFor(flow),
    requests: 0,
    streams: new Map(),
  };
  clients.set(disconnected, client);
  disconnected.addEventListener('abort', () => {
    client.isDisconnected = true;
    for (const { stop } of client.streams.values()) stop();
    // Run the queued queries. Because the client has disconnected, they only release their memory.
    for (const query of client.queries.clear()) query();
  });
  return client;
}

function dispatch(service: Service, client: Client, request: ServiceRequest): void {
  const { type, id, body } = request;
  const stream = client.streams.get(id);
  switch (type) {
    case 'cancel':
      return stream?.stop();
    case 'ack':
      return stream?.acknowledge(body);
    // `status` and `confirm` never wait, because clients use them to distinguish a busy member from a failed one.
    case 'status':
      return client.respond({ type: 'result', id, body: encodeQueryResult(service.status) });
    case 'confirm': {
      const position = service.ballotPosition();
      return client.respond(position ? positionResponse(id, position, noBytes) : { type: 'unavailable', id });
    }
    case 'subscribe':
    case 'backup':
      // Stop any earlier stream with this id, because it could not be cancelled once the id is reused.
      stream?.stop();
      return type === 'subscribe'
        ? admitWatch(service, client, request)
        : streamBackup(service, client, request);
    case 'send':
    case 'read':
    case 'stale-read':
    case 'unconfirmed-read':
    case 'confirm-state':
      return admit(service, client, { type, id, body });
  }
}

function admit(service: Service, client: Client, request: UnaryRequest): void {
  const { type, id, body } = request;
  const entry = type === 'send' ? decodeEntry(body) : undefined;
  const isReserved = entry !== undefined && !clientEntries.has(entry.type);
  // A command must be checked before it reaches the log, where every member would decode it again after each restart.
  const rejection =
    type === 'send' ? (entry?.type === 'run' ? checkData(entry.command) : undefined) : checkData(body);
  if (rejection !== undefined) {
    client.respond(
      type === 'send'
        ? { type: 'outcome', id, outcome: { type: 'answered', answer: rejection } }
        : { type: 'result', id, body: rejection },
    );
  } else if (isReserved || client.requests >= maxRequestsPerClient || !client.flow.reserve(body.length)) {
    client.respond(
      type === 'send'
        ? { type: 'outcome', id, outcome: { type: 'not-executed' } }
        : { type: 'unavailable', id },
    );
  } else {
    client.requests += 1;
    void serve(service, client, request);
  }
}

/** @returns the encoded rejection if the command or query is not safe to decode */
function checkData(data: Uint8Array): Uint8Array | undefined {
  const problem = structureProblem(data);
  return problem === undefined
    ? undefined
    : encodeRejection('bad-request', `the request cannot be decoded: ${problem}.`);
}

function encodeRejection(code: string, message: string): Uint8Array {
  return encodeData({ refused: { code, message } } satisfies Result);
}

async function serve(
  { machine, send, unconfirmedReadPosition, readBarrier, quarantine, trace, confirmState }: Service,
  client: Client,
  request: UnaryRequest,
): Promise<void> {
  const { type, id, body } = request;
  const finish = (response: ServiceResponse): 0 => {
    client.requests -= 1;
    client.flow.release(body.length);
    client.respond(response);
    return 0;
  };
  if (type === 'confirm-state') {
    const result = await confirmState?.().catch(toRejection);
    return void finish({ type: 'result', id, body: encodeData(result ?? {}) });
  }
  const read = type === 'send' || type === 'stale-read' ? undefined : trace?.reads.arrive();
  let position: BallotPosition | undefined;
  try {
    if (type === 'send') return void finish({ type: 'outcome', id, outcome: await send(body, client) });
    position = type === 'unconfirmed-read' ? unconfirmedReadPosition() : undefined;
    if (type !== 'stale-read' && position === undefined) await readBarrier();
  } catch {
    return void finish({ type: 'unavailable', id });
  }
  client.queries.add(() => {
    // A snapshot may have begun to replace the state while the query waited. `index` is then undefined.
    if (client.isDisconnected || quarantine.isActive || machine.index === undefined)
      return finish({ type: 'unavailable', id });
    read?.respond(machine.index, position !== undefined);
    const result = encodeQueryResult(() => machine.query(decodeData(body)));
    if (!client.flow.canSend(result.length)) return result.length;
    return finish(position ? positionResponse(id, position, result) : { type: 'result', id, body: result });
  });
}

/** Lists the fields explicitly, because `{ ...position, id }` takes a slow path in V8. */
function positionResponse(
  id: number,
  { configuration, ballot }: BallotPosition,
  body: Uint8Array,
): ServiceResponse {
  return { type: 'ballot-position', id, configuration, ballot, body };
}

function admitWatch(service: Service, client: Client, request: ServiceRequest): void {
  const { respond, flow, streams } = client;
  const { id, body } = request;
  const rejection = checkData(body);
  if (rejection !== undefined) return respond({ type: 'result', id, body: rejection });
  // Clients retry after `unavailable`, which suits a temporary memory shortage but not the limit on watches.
  if (!flow.reserve(body.length)) return respond({ type: 'unavailable', id });
  const reason =
    streams.size < maxRequestsPerClient
      ? service.watches.acquire()
      : `too many watches on this connection (the limit is ${maxRequestsPerClient})`;
  if (reason === undefined) return streamEvents(service, client, request);
  flow.release(body.length);
  respond({
    type: 'result',
    id,
    body: encodeRejection('too-many-watches', `${reason}. Close some and try again.`),
  });
}

/**
 * Streams events to a client. If the client falls behind, the stream ends, and the client resubscribes once it has
 * consumed what was sent. The backlog is thus read from the store's history and needs no separate queue.
 */
function streamEvents(
  { machine, readBarrier, watches, watchTracer, quarantine }: Service,
  { respond, streams, flow, queries }: Client,
  { id, body }: ServiceRequest,
): void {
  let unackedBytes = 0;
  let unsubscribe = noop;
  let isReservedUntilStop = false;
  let traced: TracedSubscription | undefined;
  const hasEnded = (): boolean => streams.get(id) !== stream;
  const stream: OpenStream = {
    acknowledge(count) {
      unackedBytes = Math.max(0, unackedBytes - decodeByteCount(count));
    },
    stop() {
      if (hasEnded()) return;
      streams.delete(id);
      watches.release();
      traced?.onEnd();
      if (isReservedUntilStop) flow.release(body.length);
      // The application may be iterating over its subscribers right now.
      queueMicrotask(() => unsubscribe());
    },
  };
  const end = (last: ServiceResponse = { type: 'unavailable', id }): void => {
    if (hasEnded()) return;
    respond(last);
    stream.stop();
  };
  const send = (event: unknown): boolean => {
    if (!flow.canSend(0)) end();
    if (hasEnded()) return false;
    const encoded = encodedResults.get(event as object) ?? encodeQueryResult(() => event);
    const fits = flow.canSend(encoded.length);
    if (fits) {
      respond({ type: 'result', id, body: encoded });
      traced?.onSent(event);
    }
    unackedBytes += encoded.length;
    if (!fits || unackedBytes > maxUnackedBytes) end();
    return !hasEnded();
  };
  const subscribe = (query: unknown): (() => void) => machine.subscribe(query, send, () => end());
  const start = (isUpToDate: boolean): 0 => {
    if (!isUpToDate || quarantine.isActive || machine.index === undefined) end();
    isReservedUntilStop = !hasEnded() && body.length > smallWatchBytes;
    if (!isReservedUntilStop) flow.release(body.length);
    if (hasEnded()) return 0;
    try {
      const query = decodeData(body);
      traced = watchTracer?.traceSubscription(query);
      unsubscribe = traced?.subscribe(query, subscribe) ?? subscribe(query);
    } catch (error) {
      end({ type: 'result', id, body: encodeData(toRejection(error)) });
    }
    return 0;
  };
  streams.set(id, stream);
  // A subscription "from now on" must start after every write that the client has seen.
  readBarrier().then(
    () => queries.add(() => start(true)),
    () => start(false),
  );
}

function noop(): void {}

function streamBackup(service: Service, { respond, streams }: Client, request: ServiceRequest): void {
  const { id } = request;
  const { acknowledge, stop, done } = sendBackup(
    service,
    (body) => respond(body === undefined ? { type: 'unavailable', id } : { type: 'result', id, body }),
    request.body[0] === unverifiedFlag,
  );
  const backup: OpenStream = { acknowledge: (count) => acknowledge(decodeByteCount(count)), stop };
  streams.set(id, backup);
  void done.then(() => streams.get(id) === backup && streams.delete(id));
}

/** Decodes the byte count of an `ack` request. */
function decodeByteCount(body: Uint8Array): number {
  return body.length === 4 ? Buffer.from(body).readUInt32BE() : 0;
}

/** Runs a query and encodes its `Result`. A result that exceeds the response limit becomes a rejection. */
function encodeQueryResult(work: () => unknown): Uint8Array {
  try {
    const encoded = encodeData({ answer: work() } satisfies Result);
    if (encoded.length <= maxResultBytes) return encoded;
    throw new CommandRejectedError(
      'too-large',
      `the result is ${encoded.length} bytes, which exceeds the limit of ${maxResultBytes}. ` +
        'Request less data at a time.',
    );
  } catch (error) {
    return encodeData(toRejection(error));
  }
}
