import { setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedLog } from '@synod/log';
import type { NodeLog, TlsFiles } from '@synod/runtime';
import { connectService, type ServiceClient } from '../client/connect.js';
import { createReopeningSession, type ReopeningSession } from '../client/session.js';
import { ServiceError } from '../protocol/errors.js';
import type { ServiceStatus } from '../protocol/status.js';
import { deriveTimeouts, type Timeouts } from '../server/election-timing.js';
import type { Service } from '../server/service.js';
import { ClusterMetadata } from '../store/cluster-metadata.js';
import type { KeyValue, StoreSize } from '../store/commands.js';
import type { CommandV2, QueryV2, ResultV2 } from '../store/commands-v2.js';
import type { State } from '../store/state.js';
import { stateQuery } from '../store/state-machine.js';
import { withTimeout } from '../util/async.js';
import { clusterIdOf, memberIdOf, termOf } from './ids.js';
import type { RangeBudget } from './ranges/range-budget.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/errors.js';
import type { Outgoing } from './wire/schema.js';

/** The components of the local member, and the options for connecting to its peers. */
export interface MemberContext {
  readonly service: Service;
  readonly transferLeadership: ReplicatedLog['transferLeadership'];
  /** Takes a snapshot, and resolves when the files that it replaces are gone. */
  readonly reclaimSpace: () => Promise<void>;
  readonly log: NodeLog;
  readonly budget: RangeBudget;
  readonly peerOptions: { readonly cluster: string; readonly tls?: TlsFiles };
  /** The URL at which clients reach this member. */
  readonly url: string;
}

/** The retry interval while there is no leader. */
const retryIntervalMs = 20;

/** The local member's interface to the store, for the handlers of the etcd API. */
export class EtcdMember {
  readonly context: MemberContext;
  readonly timeouts: Timeouts;
  /** Cached by `refreshStatus`, because computing the status costs more than serving a small request. */
  status: ServiceStatus;
  /**
   * Whether the member has caught up: it has completed a ReadIndex since it started, or has applied every entry that it
   * can apply without a leader.
   */
  hasCaughtUp = false;
  #header: Outgoing<'Header'> = {};
  /** Whether the member is shutting down. If so, the end of a call does not mean that its client has given up. */
  isStopping = false;
  readonly #session: ReopeningSession;
  /**
   * Keep-alives have their own session, so that a lease cannot expire while they queue behind other clients' writes.
   */
  readonly #keepAliveSession: ReopeningSession;
  #isClosed = false;
  #client: Promise<ServiceClient> | undefined;

  constructor(context: MemberContext) {
    const { service } = context;
    this.context = context;
    this.status = service.status();
    this.timeouts = deriveTimeouts(this.status);
    // Fail immediately once the member is closed. Its sessions expire by themselves.
    const send: Service['send'] = async (entry) => (this.#isClosed ? { type: 'ended' } : service.send(entry));
    const maxCommandBytes = (): number | undefined => this.status.maxCommandBytes;
    this.#session = createReopeningSession(send, {
      ttl: 30_000,
      timeout: this.timeouts.requestMs,
      maxCommandBytes,
    });
    this.#keepAliveSession = createReopeningSession(send, { ttl: 30_000, timeout: this.timeouts.requestMs });
    this.refreshStatus();
  }

  refreshStatus(): ServiceStatus {
    const status = this.context.service.status();
    this.status = status;
    this.#header = {
      cluster_id: clusterIdOf(status),
      member_id: this.idOf(status.member),
      raft_term: termOf(status),
    };
    return status;
  }

  idOf(name: string): number {
    return memberIdOf(name, this.status, this.metadata());
  }

  header(revision: number = this.size().revision): Outgoing<'Header'> {
    const { cluster_id, member_id, raft_term } = this.#header;
    return { cluster_id, member_id, revision, raft_term };
  }

  /** Queries the local state, which may be stale. @throws CommandRejectedError */
  query(query: QueryV2): unknown {
    return this.context.service.machine.query(query);
  }

  /** The store's live state (not a copy), for multi-step reads. Callers must not modify it. */
  state(): State {
    return this.context.service.machine.query(stateQuery) as State;
  }

  size(): StoreSize {
    return this.query({ type: 'status' }) as StoreSize;
  }

  metadata(): ClusterMetadata {
    return new ClusterMetadata(this.query({ type: 'notes' }));
  }

  /** ReadIndex: waits until the local state has every write that was acknowledged before the call. @throws EtcdError */
  async readBarrier(
    call?: Call,
    deadline: number = performance.now() + this.timeouts.requestMs,
  ): Promise<void> {
    for (;;) {
      if (this.status.leader === undefined) await this.waitForLeader(call, deadline);
      try {
        return await this.tryReadBarrier(deadline);
      } catch {
        await this.#sleepBeforeRetry(call, deadline);
      }
    }
  }

  /**
   * Like `readBarrier`, for key reads. As in etcd, a read that is interrupted by a leader change fails, and its client
   * retries.
   */
  async keyReadBarrier(call: Call): Promise<void> {
    const { leader } = this.status;
    const deadline = performance.now() + this.timeouts.requestMs;
    if (leader === undefined) return this.readBarrier(call, deadline);
    try {
      await this.tryReadBarrier(deadline);
    } catch (error) {
      if (error instanceof EtcdError) throw error;
      if ((await this.waitForLeader(call, deadline)) !== leader) throw etcdError('leader-changed');
      await this.readBarrier(call, deadline);
    }
  }

  /** One attempt of `readBarrier`. */
  tryReadBarrier(deadline: number = performance.now() + this.timeouts.requestMs): Promise<void> {
    // Node keeps one list of timers per duration.
    const remainingMs = Math.max(1, Math.ceil(deadline - performance.now()));
    return withTimeout(remainingMs, this.context.service.readBarrier(), () => etcdError('timed-out'));
  }

  /** Queries the leader over the native protocol. @throws ServiceError or EtcdError */
  async queryLeader(query: QueryV2): Promise<unknown> {
    this.#client ??= connectService(Object.values(this.status.addresses), {
      ...this.context.peerOptions,
      timeout: this.timeouts.requestMs,
    });
    const client = await this.#client.catch(() => {
      this.#client = undefined;
      throw etcdError('timed-out');
    });
    return client.read(query);
  }

  /** Executes a command exactly once. @throws ServiceError or EtcdError */
  async execute<Type extends CommandV2['type']>(
    command: CommandV2 & { readonly type: Type },
    call?: Call,
    deadline: number = performance.now() + this.timeouts.requestMs,
  ): Promise<ResultV2 & { readonly type: Type }> {
    // The session retries a command until it executes. Do not submit one without a leader: it could execute long after
    // its client has given up.
    if (this.status.leader === undefined) await this.waitForLeader(call, deadline);
    const session = command.type === 'renew' ? this.#keepAliveSession : this.#session;
    try {
      const shouldSend = call && ((): boolean => call.isActive);
      return (await (await session.current()).execute(command, shouldSend)) as ResultV2 & {
        readonly type: Type;
      };
    } catch (error) {
      if (error instanceof ServiceError && error.code === 'not-executed') call?.checkActive();
      const canRetry = error instanceof ServiceError && error.executed === false && call?.hasEnded === false;
      if (!canRetry) throw error;
      if (performance.now() + retryIntervalMs > deadline) throw etcdError('timed-out');
      return this.execute(command, call, deadline);
    }
  }

  /** Waits until this member knows a leader. @returns its name @throws EtcdError */
  async waitForLeader(call: Call | undefined, deadline: number): Promise<string> {
    for (;;) {
      const { leader } = this.refreshStatus();
      if (leader !== undefined) return leader;
      if (call?.needsLeader === true) throw etcdError('no-leader');
      await this.#sleepBeforeRetry(call, deadline);
    }
  }

  /** Sleeps before a retry. @throws EtcdError if the call should not be retried */
  async #sleepBeforeRetry(call: Call | undefined, deadline: number): Promise<void> {
    if (this.isStopping) throw etcdError('stopped');
    if (call?.hasEnded === true || performance.now() > deadline) throw etcdError('timed-out');
    await sleep(retryIntervalMs);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const client = await this.#client?.catch(() => undefined);
    await Promise.all([this.#session.close(), this.#keepAliveSession.close(), client?.close()]);
  }
}

export function toEtcdKeyValue(kv: KeyValue): Outgoing<'KeyValue'> {
  const { key, value, createRevision, modRevision, version, lease, leaseId = String(lease) } = kv;
  return { key, create_revision: createRevision, mod_revision: modRevision, version, value, lease: leaseId };
}
