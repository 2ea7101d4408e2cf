import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedLog } from '@synod/log';
import { addressText, type NodeLog, parseAddress, type TlsFiles } from '@synod/runtime';
import { type LastingSession, lastingSession } from '../client/client-session.js';
import { connectService, type ServiceClient } from '../client/connect-service.js';
import type { Service, ServiceStatus } from '../server/answer-clients.js';
import { ServiceError } from '../service-errors.js';
import type { KeyValue, StoreSize } from '../store/commands.js';
import type { FullAnswer, FullCommand, FullQuestion } from '../store/full-commands.js';
import type { Call } from './wire/call.js';
import { etcdError } from './wire/etcd-errors.js';
import type { Outgoing } from './wire/etcd-messages.js';

/** The member that answers, and the way to the others. */
export interface MemberParts {
  readonly service: Service;
  readonly handOver: ReplicatedLog['handOver'];
  readonly takeSnapshot: () => void;
  readonly log: NodeLog;
  readonly others: { readonly cluster: string; readonly tls?: TlsFiles };
  /** The URL at which clients reach this member. */
  readonly url: string;
}

/** The time after which a request has failed, in milliseconds: that of etcd. */
export const requestTime = 7000;

/** The time between two tries while nobody leads, in milliseconds. */
const pause = 20;

/** The entry of a member that etcd's protocol has added or moved, in the notes of the store. */
export interface MemberNote {
  readonly id: number;
  /** Missing until its server has joined. */
  readonly name?: string | undefined;
  /** The addresses at which it is expected. Missing once it is there. */
  readonly peerURLs?: readonly string[] | undefined;
  readonly isLearner?: boolean | undefined;
}

/** A member of the store, as all of etcd's services use it. */
export class EtcdMember {
  readonly parts: MemberParts;
  /** As of the last `look`: it costs more than a short request. */
  status: ServiceStatus;
  /** The ids of this member and of its cluster. */
  id = 0;
  #cluster = 0;
  #named = '';
  /** From then on, calls that end are no sign that their clients have given up. */
  isStopping = false;
  readonly #session: LastingSession;
  #isClosed = false;
  #client: Promise<ServiceClient> | undefined;

  constructor(parts: MemberParts) {
    const { service } = parts;
    this.parts = parts;
    this.status = service.status();
    // Nobody waits for a member that stops. Its session ends by itself.
    const send: Service['send'] = async (entry) => (this.#isClosed ? { type: 'ended' } : service.send(entry));
    this.#session = lastingSession(send, { ttl: 30_000, timeout: requestTime });
    this.look();
  }

  /** Looks how the member is now. */
  look(): ServiceStatus {
    this.status = this.parts.service.status();
    const { cluster, identity = '', member } = this.status;
    this.id = this.idOf(member);
    if (this.#named !== `${cluster} ${identity}`) {
      this.#named = `${cluster} ${identity}`;
      this.#cluster = numberFor(this.#named);
    }
    return this.status;
  }

  /** The number by which etcd's clients know a member. */
  idOf(name: string): number {
    const { cluster, addresses } = this.status;
    // One that has just joined is known by its address, until its note has its name.
    const isIt = (note: MemberNote): boolean =>
      note.name === undefined
        ? addressIn(note.peerURLs?.[0] ?? '') === (addresses[name] ?? '')
        : note.name === name;
    return this.memberNotes().find(isIt)?.id ?? numberFor(`${cluster}/${name}`);
  }

  /** Each configuration has ballots of its own, and a term never becomes smaller. */
  get term(): number {
    return Math.max(0, this.status.configuration - 1) * 1_000_000_000 + this.status.ballot + 1;
  }

  header(revision: number = this.size().revision): Outgoing<'Header'> {
    return { cluster_id: this.#cluster, member_id: this.id, revision, raft_term: this.term };
  }

  /** Asks the state of this member as it is. @throws Refusal */
  ask(question: FullQuestion): unknown {
    return this.parts.service.machine.query(question);
  }

  size(): StoreSize {
    return this.ask({ type: 'status' }) as StoreSize;
  }

  /** The notes whose names begin with a word: the rest of each name, and its text. */
  notes(word: string): readonly (readonly [name: string, text: string])[] {
    const { notes } = this.ask({ type: 'notes' }) as { readonly notes: readonly [string, string][] };
    return notes
      .filter(([name]) => name.startsWith(`${word} `))
      .map(([name, text]) => [name.slice(word.length + 1), text]);
  }

  memberNotes(): readonly MemberNote[] {
    return this.notes('member').flatMap(([id, text]) => {
      try {
        const { name, peerURLs, isLearner } = JSON.parse(text) as MemberNote;
        return [{ id: Number(id), name, peerURLs: peerURLs?.map(String), isLearner }];
      } catch {
        // Any client of the store can leave a note.
        return [];
      }
    });
  }

  /** Waits until the state here has everything that was acknowledged before the call. @throws EtcdError */
  async current(call?: Call): Promise<void> {
    const until = performance.now() + requestTime;
    for (;;) {
      if (this.status.leader === undefined) await this.led(call, until);
      try {
        return await this.parts.service.current();
      } catch {
        await this.#rest(call, until);
      }
    }
  }

  /** Asks the leader, as a client of the store does. @throws ServiceError or EtcdError */
  async askLeader(question: FullQuestion): Promise<unknown> {
    this.#client ??= connectService(Object.values(this.status.addresses), {
      ...this.parts.others,
      timeout: requestTime,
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
    if (this.status.leader === undefined) await this.led(call, performance.now() + requestTime);
    try {
      return (await (await this.#session.current()).execute(command)) as FullAnswer & {
        readonly type: Type;
      };
    } catch (error) {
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

  async #rest(call: Call | undefined, until: number): Promise<void> {
    if (this.isStopping) throw etcdError('stopped');
    if (call?.isOver === true || performance.now() > until) throw etcdError('timed-out');
    await sleep(pause);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const client = await this.#client?.catch(() => undefined);
    await Promise.all([this.#session.close(), client?.close()]);
  }
}

/** `HOST:PORT` of a URL; undefined if it is none that a member can have. */
export function addressIn(url: string): string | undefined {
  const address = parseAddress(/^https?:\/\/([^/]{1,300})$/.exec(url)?.[1] ?? '');
  return address && addressText(address);
}

/** An id that JSON holds without loss. */
export function numberFor(name: string): number {
  return createHash('sha256').update(name).digest().readUIntBE(0, 6) + 2 ** 48;
}

export function keyValueOf(kv: KeyValue): Outgoing<'KeyValue'> {
  const { key, value, createRevision, modRevision, version, lease, leaseId = String(lease) } = kv;
  return { key, create_revision: createRevision, mod_revision: modRevision, version, value, lease: leaseId };
}
