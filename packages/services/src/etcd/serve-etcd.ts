import { setTimeout as sleep } from 'node:timers/promises';
import { addressText, type NodeLog, parseAddress, RuntimeError, type TlsFiles } from '@synod/runtime';
import { logSparingly } from '@synod/runtime/internal';
import { alarmHandlers } from './etcd-alarms.js';
import { clusterHandlers, tend } from './etcd-cluster.js';
import { kvHandlers } from './etcd-kv.js';
import { leaseHandlers } from './etcd-leases.js';
import { lockHandlers } from './etcd-locks.js';
import { maintenanceHandlers, pageOf } from './etcd-maintenance.js';
import { EtcdMember, type MemberParts } from './etcd-member.js';
import { WatchStream } from './etcd-watch.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Handlers, Listener, Method } from './wire/etcd-methods.js';
import { openPort } from './wire/etcd-port.js';

export interface EtcdOptions {
  readonly id: string;
  readonly cluster: string;
  /** `HOST:PORT` of etcd's protocol, and that at which the others reach the member. */
  readonly etcd: string;
  readonly own: string;
  /** The seconds after which a quiet watch hears how far the store is, if it wants to. */
  readonly etcdProgress?: number | undefined;
  readonly tls?: TlsFiles | undefined;
  readonly log: NodeLog;
}

/** etcd's protocol on a port of its own. It listens before the member is there, which may wait long to be added. */
export interface EtcdServer {
  readonly url: string;
  /** Answers for this member from now on. */
  serve(parts: Pick<MemberParts, 'service' | 'handOver' | 'takeSnapshot'>): void;
  /** Sends clients away, and gives their requests a moment to end. */
  close(): Promise<void>;
}

/** The time between two looks at the member, in milliseconds, and the looks after which the notes are tended. */
const tick = 50;
const tending = 4;

/** Streams that need a leader end after so many looks without one: an election takes fewer. */
const leaderless = 20;

/** The time that requests have to end when the member stops, in milliseconds. */
const lastAnswers = 500;

/** @throws RuntimeError if the address or the certificates cannot be used */
export async function serveEtcd(options: EtcdOptions): Promise<EtcdServer> {
  const { id, cluster, etcd, own, etcdProgress = 3, tls, log } = options;
  // Nobody can call port 0, but one can listen there.
  const address = parseAddress(etcd.replace(/:0$/, ':1'));
  if (address === undefined)
    throw new RuntimeError(
      'bad-address',
      `The address "${etcd}" of etcd's protocol is not HOST:PORT, such as 127.0.0.1:2379.`,
    );
  if (!(etcdProgress >= 0.01 && etcdProgress <= 86_400))
    throw new RuntimeError(
      'bad-option',
      `The time between notes of progress must be from 0.01 to 86400 seconds, and is ${etcdProgress}.`,
    );
  const calls = new Calls();
  const port = await openPort({
    id,
    address: etcd.endsWith(':0') ? { ...address, port: 0 } : address,
    tls,
    log,
    begin: (method, call) => calls.begin(method, call),
    pages: (path, query) => pageOf(calls.member, path, query),
  });
  const isAnywhere = address.host === '0.0.0.0' || address.host === '::';
  const host = (isAnywhere ? parseAddress(own)?.host : undefined) ?? address.host;
  const url = `${tls === undefined ? 'http' : 'https'}://${addressText({ host, port: port.port })}`;
  let timer: NodeJS.Timeout | undefined;
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    clearInterval(timer);
    port.sendAway();
    await calls.stop();
    port.close();
    await calls.member?.close();
  };
  return {
    url,
    serve(parts) {
      const member = new EtcdMember({ ...parts, log, url, others: { cluster, ...(tls && { tls }) } });
      calls.serve(member, 1000 * etcdProgress);
      timer = setInterval(watchOver(member, calls), tick);
    },
    close: () => (closing ??= close()),
  };
}

/** Makes the work of each tick. */
function watchOver(member: EtcdMember, calls: Calls): () => void {
  const sparingly = logSparingly(member.parts.log);
  let [ticks, alone, isTending] = [0, 0, false];
  const failed = (error: unknown): void => {
    // All else passes, and is tried again.
    if (!(error instanceof RuntimeError) || error.code !== 'members') return;
    const message = `a member that etcd's protocol has added or moved cannot come in. ${error.message}`;
    sparingly('etcd', {
      level: 'warn',
      event: 'etcd-member-refused',
      fields: { detail: error.message },
      message,
    });
  };
  return () => {
    alone = member.look().leader === undefined ? alone + 1 : 0;
    if (alone >= leaderless) calls.endLeaderless();
    ticks += 1;
    if (isTending || ticks % tending !== 1) return;
    isTending = true;
    void tend(member)
      .catch(failed)
      .finally(() => {
        isTending = false;
      });
  };
}

type Unary = (request: object, call: Call) => Promise<object>;
type Stream = (call: Call) => Listener<object>;

/** The calls that are under way. */
class Calls {
  member: EtcdMember | undefined;
  #handlers: Handlers | undefined;
  readonly #all = new Map<Call, Method>();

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
    };
  }

  begin(method: Method, call: Call): Listener<object> {
    const { member } = this;
    const handler = this.#handlers?.[method.name];
    if (member === undefined)
      call.fail(new EtcdError('unavailable', 'synod: this member is starting, or waits to be added.'));
    else if (member.isStopping) call.fail(etcdError('stopped'));
    else if (call.needsLeader && (member.status.leader ?? member.look().leader) === undefined)
      call.fail(etcdError('no-leader'));
    if (call.isOver) return { take() {} };
    this.#all.set(call, method);
    call.whenOver(() => this.#all.delete(call));
    const isMany = method.name === 'Watch' || method.name === 'LeaseKeepAlive';
    if (isMany) return (handler as Stream)(call);
    let isAsked = false;
    return {
      take(request) {
        if (isAsked) return;
        isAsked = true;
        if (method.isStream) return (handler as Stream)(call).take(request);
        (handler as Unary)(request, call).then(
          (response) => call.end(response),
          (error: unknown) => call.fail(error),
        );
      },
      end() {
        if (!isAsked) call.fail(new EtcdError('internal', 'grpc: the call has no request.'));
      },
    };
  }

  /** A client that wants a leader goes to another member, and does not wait here for changes that never come. */
  endLeaderless(): void {
    for (const [call, { isStream }] of this.#all)
      if (isStream && call.needsLeader) call.fail(etcdError('no-leader'));
  }

  async stop(): Promise<void> {
    if (this.member !== undefined) this.member.isStopping = true;
    const end = (isDue: (method: Method) => boolean): void => {
      for (const [call, method] of this.#all) if (isDue(method)) call.fail(etcdError('stopped'));
    };
    end(({ isStream, name }) => isStream || name === 'Lock' || name === 'Campaign');
    for (const until = performance.now() + lastAnswers; this.#all.size > 0 && performance.now() < until; )
      await sleep(5);
    end(() => true);
    // The last answers go out.
    await sleep(10);
  }
}
