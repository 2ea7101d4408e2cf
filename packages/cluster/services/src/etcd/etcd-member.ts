import { setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedLog } from '@synod/log';
import type { NodeLog, TlsFiles } from '@synod/runtime';
import { type LastingSession, lastingSession } from '../client/client-session.js';
import { connectService, type ServiceClient } from '../client/connect-service.js';
import type { Service, ServiceStatus } from '../server/answer-clients.js';
import { type Timeouts, timeoutsOf } from '../server/election-timing.js';
import { ServiceError } from '../service-errors.js';
import type { KeyValue, StoreSize } from '../store/commands.js';
import type { FullAnswer, FullCommand, FullQuestion } from '../store/full-commands.js';
import { stateQuestion } from '../store/key-value-store.js';
import type { State } from '../store/store-state.js';
import { clusterIdOf, idOf, Notes, termOf } from './member-notes.js';
import type { RangeBudget } from './ranges/range-budget.js';
import type { Call } from './wire/call.js';
import { etcdError } from './wire/etcd-errors.js';
import type { Outgoing } from './wire/etcd-messages.js';

/** The member that answers, and the way to the others. */
export interface MemberParts {
  readonly service: Service;
  readonly handOver: ReplicatedLog['handOver'];
  readonly takeSnapshot: () => void;
  readonly log: NodeLog;
  readonly budget: RangeBudget;
  readonly others: { readonly cluster: string; readonly tls?: TlsFiles };
  /** The URL at which clients reach this member. */
  readonly url: string;
}

/** The time between two tries while nobody leads, in milliseconds. */
const pause = 20;

/** A member of the store, as all of etcd's services use it. */
export class EtcdMember {
  readonly parts: MemberParts;
  readonly timeouts: Timeouts;
  /** As of the last `look`: it costs more than a short request. */
  status: ServiceStatus;
  /** Whether it was current since it started, or has all that it can have without a leader. */
  hasState = false;
  #header: Outgoing<'Header'> = {};
  /** From then on, calls that end are no sign that their clients have given up. */
  isStopping = false;
  readonly #session: LastingSession;
  /** Renewals wait behind no writes: a lease would end while somebody else writes much. */
  readonly #renewals: LastingSession;
  #isClosed = false;
  #client: Promise<ServiceClient> | undefined;

  constructor(parts: MemberParts) {
    const { service } = parts;
    this.parts = parts;
    this.status = service.status();
    this.timeouts = timeoutsOf(this.status);
    // Nobody waits for a member that stops. Its session ends by itself.
    const send: Service['send'] = async (entry) => (this.#isClosed ? { type: 'ended' } : service.send(entry));
    const maxCommandBytes = (): number | undefined => this.status.maxCommandBytes;
    this.#session = lastingSession(send, { ttl: 30_000, timeout: this.timeouts.requestMs, maxCommandBytes });
    this.#renewals = lastingSession(send, { ttl: 30_000, timeout: this.timeouts.requestMs });
    this.look();
  }

  /** Looks how the member is now. */
  look(): ServiceStatus {
    const status = this.parts.service.status();
    this.status = status;
    this.#header = {
      cluster_id: clusterIdOf(status),
      member_id: this.idOf(status.member),
      raft_term: termOf(status),
    };
    return status;
  }

  idOf(name: string): number {
    return idOf(name, this.status, this.notes());
  }

  header(revision: number = this.size().revision): Outgoing<'Header'> {
    const { cluster_id, member_id, raft_term } = this.#header;
    return { cluster_id, member_id, revision, raft_term };
  }

  /** Asks the state of this member as it is. @throws Refusal */
  ask(question: FullQuestion): unknown {
    return this.parts.service.machine.query(question);
  }

  /** The store's state itself, for reads that take several steps. Only the log may change it. */
  state(): State {
    return this.parts.service.machine.query(stateQuestion) as State;
  }

  size(): StoreSize {
    return this.ask({ type: 'status' }) as StoreSize;
  }

  notes(): Notes {
    return new Notes(this.ask({ type: 'notes' }));
  }

  /** Waits until the state here has everything that was acknowledged before the call. @throws EtcdError */
  async current(call?: Call, until: number = performance.now() + this.timeouts.requestMs): Promise<void> {
    for (;;) {
      if (this.status.leader === undefined) await this.led(call, until);
      try {
        return await this.parts.service.current();
      } catch {
        await this.#rest(call, until);
      }
    }
  }

  /** The same for a read of keys. As in etcd, one that was lost with its leader says so, and its client asks again. */
  async currentToRead(call: Call): Promise<void> {
    const { leader } = this.status;
    const until = performance.now() + this.timeouts.requestMs;
    if (leader === undefined) return this.current(call, until);
    try {
      await this.parts.service.current();
    } catch {
      if ((await this.led(call, until)) !== leader) throw etcdError('leader-changed');
      await this.current(call, until);
    }
  }

  /** Asks the leader, as a client of the store does. @throws ServiceError or EtcdError */
  async askLeader(question: FullQuestion): Promise<unknown> {
    this.#client ??= connectService(Object.values(this.status.addresses), {
      ...this.parts.others,
      timeout: this.timeouts.requestMs,
    });
    const client = await this.#client.catch(() => {
      this.#client = undefined;
      throw etcdError('timed-out');
    });
    return client.read(question);
  }

  /** Runs a command, once. @throws ServiceError or EtcdError */
  async execute<Type extends FullCommand['type']>(
    command: FullCommand & { readonly type: Type },
    call?: Call,
  ): Promise<FullAnswer & { readonly type: Type }> {
    // The session sends a command until it has run. One that nobody can run now should not run long after its client has left.
    if (this.status.leader === undefined) await this.led(call, performance.now() + this.timeouts.requestMs);
    const session = command.type === 'renew' ? this.#renewals : this.#session;
    try {
      const isWanted = call && ((): boolean => call.isActive);
      return (await (await session.current()).execute(command, isWanted)) as FullAnswer & {
        readonly type: Type;
      };
    } catch (error) {
      if (error instanceof ServiceError && error.code === 'not-executed') call?.checkActive();
      const isLost = error instanceof ServiceError && error.executed === false && call?.isOver === false;
      if (isLost) return this.execute(command, call);
      throw error;
    }
  }

  /** Waits until this member knows a leader. @returns its name @throws EtcdError */
  async led(call: Call | undefined, until: number): Promise<string> {
    for (;;) {
      const { leader } = this.look();
      if (leader !== undefined) return leader;
      if (call?.needsLeader === true) throw etcdError('no-leader');
      await this.#rest(call, until);
    }
  }

  /** Waits a little before the next try. @throws EtcdError if there is none */
  async #rest(call: Call | undefined, until: number): Promise<void> {
    if (this.isStopping) throw etcdError('stopped');
    if (call?.isOver === true || performance.now() > until) throw etcdError('timed-out');
    await sleep(pause);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const client = await this.#client?.catch(() => undefined);
    await Promise.all([this.#session.close(), this.#renewals.close(), client?.close()]);
  }
}

export function keyValueOf(kv: KeyValue): Outgoing<'KeyValue'> {
  const { key, value, createRevision, modRevision, version, lease, leaseId = String(lease) } = kv;
  return { key, create_revision: createRevision, mod_revision: modRevision, version, value, lease: leaseId };
}
