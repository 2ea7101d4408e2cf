import { setTimeout as sleep, setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { deriveTimeouts } from '../server/election-timing.js';
import { alarmHandlers } from './alarms.js';
import { clusterHandlers } from './cluster.js';
import { kvHandlers } from './kv.js';
import type { Learner } from './learner.js';
import { leaseHandlers } from './leases.js';
import { lockHandlers } from './locks.js';
import { maintenanceHandlers } from './maintenance.js';
import type { EtcdMember } from './member.js';
import { WatchStream } from './watch.js';
import type { Call, Listener } from './wire/call.js';
import { EtcdError, etcdError } from './wire/errors.js';
import { type Handlers, isClientStreaming, isDiagnostic, isOpenEnded, type Method } from './wire/methods.js';
import type { Incoming } from './wire/schema.js';

type Unary = (request: object, call: Call) => Promise<object>;
type Stream = (call: Call) => Listener<object>;

/** The grace period for in-flight requests when the member stops. */
const drainTimeoutMs = 500;

/** Dispatches etcd gRPC calls to their handlers, and tracks the calls in flight. */
export class Dispatcher {
  member: EtcdMember | undefined;
  learner: Learner | undefined;
  #handlers: Partial<Handlers> | undefined;
  #isStopping = false;
  readonly #calls = new Map<Call, Method>();

  /** @param progressIntervalMs the interval between progress notifications on idle watches */
  serve(member: EtcdMember, progressIntervalMs: number): void {
    this.member = member;
    this.#handlers = {
      ...kvHandlers(member),
      ...leaseHandlers(member),
      ...lockHandlers(member),
      ...clusterHandlers(member),
      ...alarmHandlers(member),
      ...maintenanceHandlers(member),
      Watch: (call) => new WatchStream(member, call, progressIntervalMs),
    } satisfies Handlers;
    member.context.service.quarantine.onActive(() => {
      member.refreshStatus();
      for (const [call, method] of this.#calls) if (!isDiagnostic(method)) call.fail(quarantineError(method));
    });
  }

  begin(method: Method, call: Call): Listener<object> {
    this.#calls.set(call, method);
    call.onEnd(() => this.#calls.delete(call));
    const start = (): Listener<object> => this.#start(method, call);
    if (!this.#isStarting()) return start();
    return delayWhile(call, () => this.#isStarting(), start, this.#requestTimeoutMs);
  }

  get #requestTimeoutMs(): number {
    return (this.member?.timeouts ?? deriveTimeouts({})).requestMs;
  }

  /**
   * Whether calls must wait for the member to catch up. Until then, a read would see an empty store, and a new watch
   * would report old changes as new.
   */
  #isStarting(): boolean {
    return (
      !this.#isStopping && (this.member === undefined ? this.learner === undefined : !this.member.hasCaughtUp)
    );
  }

  #start(method: Method, call: Call): Listener<object> {
    const { member } = this;
    const handlers: Partial<Handlers> | undefined = this.#handlers ?? this.learner?.handlers;
    const handler = handlers?.[method.name];
    if (this.#isStopping) call.fail(etcdError('stopped'));
    else if (handlers === undefined)
      call.fail(new EtcdError('unavailable', 'synod: this member is waiting to be added to the cluster.'));
    else if (handler === undefined) call.fail(etcdError('learner'));
    else if (member?.context.service.quarantine.isActive === true && !isDiagnostic(method))
      call.fail(quarantineError(method));
    else if (
      call.needsLeader &&
      member !== undefined &&
      (member.status.leader ?? member.refreshStatus().leader) === undefined
    )
      call.fail(etcdError('no-leader'));
    return call.hasEnded ? { onRequest() {} } : createListener(method, handler, call, this.#requestTimeoutMs);
  }

  /** Ends the streams that require a leader, so that their clients move to another member instead of waiting here. */
  failStreamsNeedingLeader(): void {
    for (const [call, { isStream }] of this.#calls)
      if (isStream && call.needsLeader) call.fail(etcdError('no-leader'));
  }

  /** Ends all calls at once and forgets the member, whose state must not be read again. */
  abort(): void {
    const { member } = this;
    this.#isStopping = true;
    this.member = undefined;
    if (member !== undefined) member.isStopping = true;
    for (const call of this.#calls.keys()) call.fail(etcdError('stopped'));
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    if (this.member !== undefined) this.member.isStopping = true;
    const end = (matches: (method: Method) => boolean): void => {
      for (const [call, method] of this.#calls) if (matches(method)) call.fail(etcdError('stopped'));
    };
    end(isOpenEnded);
    for (
      const deadline = performance.now() + drainTimeoutMs;
      this.#calls.size > 0 && performance.now() < deadline;
    )
      await sleep(5);
    end(() => true);
    // Let the last responses be written.
    await sleep(10);
  }
}

/** etcd's clients reopen a watch or a keep-alive stream on another endpoint only if the member is unavailable. */
function quarantineError(method: Method): EtcdError {
  return isClientStreaming(method)
    ? new EtcdError('unavailable', etcdError('corrupt').message)
    : etcdError('corrupt');
}

function createListener(method: Method, handler: unknown, call: Call, timeoutMs: number): Listener<object> {
  if (isClientStreaming(method)) return (handler as Stream)(call);
  let hasRequest = false;
  return {
    onRequest(request) {
      hasRequest = true;
      if (method.isStream) return (handler as Stream)(call).onRequest(request);
      void runUnary(handler as Unary, request, call, method, timeoutMs);
    },
    end() {
      if (!hasRequest) call.fail(new EtcdError('internal', 'grpc: the call has no request.'));
    },
  };
}

/** Whether a request is a write whose response may include stored values. */
function isWriteReturningValues({ name }: Method, request: object): boolean {
  if (name !== 'Txn') return (request as { readonly prev_kv?: boolean }).prev_kv === true;
  const { success, failure } = request as Incoming<'TxnRequest'>;
  const operations = [...success, ...failure];
  return (
    operations.some(({ request_range: range }) => range === undefined) &&
    operations.some(
      ({ request_put: put, request_delete_range: deletion }) => (put ?? deletion)?.prev_kv ?? true,
    )
  );
}

async function runUnary(
  handler: Unary,
  request: object,
  call: Call,
  method: Method,
  timeoutMs: number,
): Promise<void> {
  try {
    // If nghttp2 has a GOAWAY queued, it refuses this stream in the current event loop iteration, and the client
    // retries it. So yield once before running a request that may write.
    if (method.name !== 'Range') await yieldToEventLoop();
    if (isWriteReturningValues(method, request)) await call.withTimeout(timeoutMs, call.waitForWriteSlot());
    call.checkActive();
    call.send(await handler(request, call));
    call.end();
  } catch (error) {
    call.fail(error);
  }
}

/** Delays a call while a condition holds. Its requests stay in the call's buffer. */
function delayWhile(
  call: Call,
  shouldDelay: () => boolean,
  begin: () => Listener<object>,
  timeoutMs: number,
): Listener<object> {
  let listener: Listener<object> | undefined;
  const wait = async (): Promise<void> => {
    for (const deadline = performance.now() + timeoutMs; shouldDelay() && !call.hasEnded; await sleep(10))
      if (performance.now() > deadline) throw etcdError('timed-out');
    if (call.hasEnded) return;
    listener = begin();
    call.resume();
  };
  call.pause();
  wait().catch((error: unknown) => call.fail(error));
  return { onRequest: (request) => listener?.onRequest(request), end: () => listener?.end?.() };
}
