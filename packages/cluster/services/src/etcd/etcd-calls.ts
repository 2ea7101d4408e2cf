import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { timeoutsOf } from '../server/election-timing.js';
import { alarmHandlers } from './etcd-alarms.js';
import { clusterHandlers } from './etcd-cluster.js';
import { kvHandlers } from './etcd-kv.js';
import type { Learner } from './etcd-learner.js';
import { leaseHandlers } from './etcd-leases.js';
import { lockHandlers } from './etcd-locks.js';
import { maintenanceHandlers } from './etcd-maintenance.js';
import type { EtcdMember } from './etcd-member.js';
import { WatchStream } from './etcd-watch.js';
import type { Call, Listener } from './wire/call.js';
import { EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Incoming } from './wire/etcd-messages.js';
import { type Handlers, isOpenEnded, type Method, takesManyRequests } from './wire/etcd-methods.js';

type Unary = (request: object, call: Call) => Promise<object>;
type Stream = (call: Call) => Listener<object>;

/** The time that requests have to end when the member stops, in milliseconds. */
const lastAnswers = 500;

/** The calls that are under way, and who answers them. */
export class Calls {
  member: EtcdMember | undefined;
  learner: Learner | undefined;
  #handlers: Partial<Handlers> | undefined;
  #isStopping = false;
  readonly #all = new Map<Call, Method>();

  /** @param progress the milliseconds after which a quiet watch hears how far the store is */
  serve(member: EtcdMember, progress: number): void {
    this.member = member;
    this.#handlers = {
      ...kvHandlers(member),
      ...leaseHandlers(member),
      ...lockHandlers(member),
      ...clusterHandlers(member),
      ...alarmHandlers(member),
      ...maintenanceHandlers(member),
      Watch: (call) => new WatchStream(member, call, progress),
    } satisfies Handlers;
  }

  begin(method: Method, call: Call): Listener<object> {
    this.#all.set(call, method);
    call.whenOver(() => this.#all.delete(call));
    const start = (): Listener<object> => this.#start(method, call);
    if (!this.#isStarting()) return start();
    return held(call, () => this.#isStarting(), start, this.#requestMs);
  }

  get #requestMs(): number {
    return (this.member?.timeouts ?? timeoutsOf({})).requestMs;
  }

  /** Before the member has its state, a read would find an empty store, and a watch from now on take old changes for new ones. */
  #isStarting(): boolean {
    return (
      !this.#isStopping && (this.member === undefined ? this.learner === undefined : !this.member.hasState)
    );
  }

  #start(method: Method, call: Call): Listener<object> {
    const { member } = this;
    const handlers: Partial<Handlers> | undefined = this.#handlers ?? this.learner?.handlers;
    const handler = handlers?.[method.name];
    if (this.#isStopping) call.fail(etcdError('stopped'));
    else if (handlers === undefined)
      call.fail(new EtcdError('unavailable', 'synod: this server waits to be added.'));
    else if (handler === undefined) call.fail(etcdError('learner'));
    else if (
      call.needsLeader &&
      member !== undefined &&
      (member.status.leader ?? member.look().leader) === undefined
    )
      call.fail(etcdError('no-leader'));
    return call.isOver ? { take() {} } : listenerOf(method, handler, call, this.#requestMs);
  }

  /** A client that wants a leader goes to another member, and does not wait here for changes that never come. */
  endLeaderless(): void {
    for (const [call, { isStream }] of this.#all)
      if (isStream && call.needsLeader) call.fail(etcdError('no-leader'));
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    if (this.member !== undefined) this.member.isStopping = true;
    const end = (isDue: (method: Method) => boolean): void => {
      for (const [call, method] of this.#all) if (isDue(method)) call.fail(etcdError('stopped'));
    };
    end(isOpenEnded);
    for (const until = performance.now() + lastAnswers; this.#all.size > 0 && performance.now() < until; )
      await sleep(5);
    end(() => true);
    // The last answers go out.
    await sleep(10);
  }
}

function listenerOf(method: Method, handler: unknown, call: Call, timeoutMs: number): Listener<object> {
  if (takesManyRequests(method)) return (handler as Stream)(call);
  let isAsked = false;
  return {
    take(request) {
      isAsked = true;
      if (method.isStream) return (handler as Stream)(call).take(request);
      void answer(handler as Unary, request, call, method, timeoutMs);
    },
    end() {
      if (!isAsked) call.fail(new EtcdError('internal', 'grpc: the call has no request.'));
    },
  };
}

/** Whether a request may write and return stored values. */
function returnsValues({ name }: Method, request: object): boolean {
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

async function answer(
  handler: Unary,
  request: object,
  call: Call,
  method: Method,
  timeoutMs: number,
): Promise<void> {
  try {
    // A stream that arrives while nghttp2 has a GOAWAY queued is refused in this turn, and its client sends it again.
    if (method.name !== 'Range') await turn();
    if (returnsValues(method, request)) await call.within(timeoutMs, call.roomToWrite());
    call.checkActive();
    call.send(await handler(request, call));
    call.end();
  } catch (error) {
    call.fail(error);
  }
}

/** Delays a call while a condition holds. Its requests stay in the call's buffer. */
function held(
  call: Call,
  isHeld: () => boolean,
  begin: () => Listener<object>,
  timeoutMs: number,
): Listener<object> {
  let listener: Listener<object> | undefined;
  const wait = async (): Promise<void> => {
    for (const until = performance.now() + timeoutMs; isHeld() && !call.isOver; await sleep(10))
      if (performance.now() > until) throw etcdError('timed-out');
    if (call.isOver) return;
    listener = begin();
    call.resume();
  };
  call.pause();
  wait().catch((error: unknown) => call.fail(error));
  return { take: (request) => listener?.take(request), end: () => listener?.end?.() };
}
