// Counts leases, sessions and cached results against the store's quota, by refusing a request before it is proposed.
// It refuses an oversized request in the same way, so that the request takes no space in any member's log.
// The log then holds only entries that every version applies alike, so members of different versions stay identical,
// a member can be downgraded, and a store that is already over its quota replays in full.

import { getHeapStatistics } from 'node:v8';
import type { NodeLog } from '@synod/runtime';
import { createRateLimitedLog } from '@synod/runtime/internal';
import { decodeData, encodeData } from '../protocol/data.js';
import { decodeEntry, type Entry, encodeEntry } from '../protocol/entry.js';
import { type CommandRejectedError, sessionsFullError } from '../protocol/errors.js';
import { type Outcome, toRejection } from '../protocol/results.js';
import {
  cachedResultBytes,
  chargedSessionBytes,
  type Demand,
  freeResultBytes,
  noDemand,
  overheadBytes,
  type QuotaPolicy,
  sessionHeapBytes,
} from '../state/quota.js';
import type { Service } from './service.js';

const mebibyte = 1024 ** 2;

/**
 * The heap memory that leases and sessions may take, whatever the quota. The upper bound keeps their number below
 * 2 ** 23, from which a `Map` with deletions can fail to grow.
 */
export function sessionHeapLimit(heapLimitBytes: number = getHeapStatistics().heap_size_limit): number {
  return Math.floor(Math.min(Math.max((heapLimitBytes - 64 * mebibyte) / 4, mebibyte), 4096 * mebibyte));
}

/**
 * Deleting needs a session, so a full store still opens a few for each connection. Once it has many, they must also be
 * short-lived, so that they end soon after their connections, whose number is limited.
 */
const recovery = { sessionsPerConnection: 4, manySessions: 1024, maxTtlMs: 60_000 };

/** A put grows the store by at most this multiple of its encoded size, and most results are at most this large. */
const maxGrowthPerByte = 11;
const usualMaxResultBytes = 8 * mebibyte;

function refusal(error: CommandRejectedError = sessionsFullError()): Outcome {
  return { type: 'answered', answer: encodeData(toRejection(error)) };
}

interface Request {
  readonly bytes: Uint8Array;
  readonly entry: Entry & { readonly type: 'run' | 'open' };
  /** The session that sent it, or 0 if it opens one. */
  readonly session: number;
  readonly connection: object | undefined;
}

interface WaitingRequest extends Request {
  readonly resolve: (outcome: Outcome | Promise<Outcome>) => void;
}

export interface AdmissionOptions {
  readonly log?: NodeLog | undefined;
  readonly maxHeapBytes?: number;
}

/** @param policy undefined for an application without a quota */
export function withAdmission(
  service: Service,
  policy: QuotaPolicy | undefined,
  options: AdmissionOptions,
): Service {
  if (policy === undefined) return service;
  const admission = new Admission(service, policy, options);
  return {
    ...service,
    send(bytes, connection) {
      try {
        return admission.send(bytes, connection);
      } catch {
        // Planning can run out of memory. Nothing was proposed, and callers expect an outcome.
        return Promise.resolve({ type: 'not-executed' });
      }
    },
  };
}

class Admission {
  readonly #service: Service;
  readonly #policy: QuotaPolicy;
  readonly #maxHeapBytes: number;
  readonly #log: ReturnType<typeof createRateLimitedLog>;
  /** What the proposed requests may take once they are applied. Without it, pipelined requests would all seem to fit. */
  readonly #reserved = { dataBytes: 0, sessionBytes: 0, resultBytes: 0 };
  /** The number of proposed requests, and of those that wait for a decision, by session. */
  readonly #proposed = new Map<number, number>();
  readonly #undecided = new Map<number, number>();
  readonly #queue: WaitingRequest[] = [];
  readonly #proposals = new Set<Promise<Outcome>>();
  /** The sessions that each connection has opened in a full store. An id is undefined until its session is open. */
  readonly #recoverySessions = new WeakMap<object, Set<{ id?: number }>>();

  constructor(service: Service, policy: QuotaPolicy, { log = () => {}, maxHeapBytes }: AdmissionOptions) {
    this.#service = service;
    this.#policy = policy;
    this.#maxHeapBytes = maxHeapBytes ?? sessionHeapLimit();
    this.#log = createRateLimitedLog(log);
  }

  send(bytes: Uint8Array, connection: object | undefined): Promise<Outcome> {
    const entry = decodeEntry(bytes);
    // The member's own sessions are always opened. They are few, and recovery through the etcd API needs them.
    if (entry?.type !== 'run' && (entry?.type !== 'open' || connection === undefined))
      return this.#service.send(bytes);
    const request = { bytes, entry, session: entry.type === 'run' ? entry.session : 0, connection };
    // A session's commands must reach the log in order.
    if (!this.#undecided.has(request.session)) {
      const demand = this.#upperBound(request) ?? this.#demandIfFits(request);
      // Only a request that needs nothing, such as a keep-alive, may overtake those that wait.
      if (demand !== undefined && (this.#undecided.size === 0 || needsNothing(demand)))
        return this.#propose(request, demand);
    }
    return new Promise((resolve) => {
      const isIdle = this.#undecided.size === 0;
      count(this.#undecided, request.session, 1);
      this.#queue.push({ ...request, resolve });
      if (isIdle) void this.#decideAll();
    });
  }

  /** An upper bound on a request's demand, if even that fits. Far from all limits, this saves parsing each command twice. */
  #upperBound(request: Request): Demand | undefined {
    const { isNearCapacity, maxRequestBytes } = this.#policy.usage();
    if (this.#undecided.size > 0 || isNearCapacity || request.bytes.length > maxRequestBytes)
      return undefined;
    const dataBytes = maxGrowthPerByte * request.bytes.length;
    const bound = {
      dataBytes,
      sessionBytes: overheadBytes.detachedLease,
      resultBytes: 0,
      exceedsCapacity: false,
    };
    const resultBytes = (this.#proposed.size + 1) * usualMaxResultBytes;
    return this.#shortage(request, bound, resultBytes) === undefined ? bound : undefined;
  }

  #demandIfFits(request: Request): Demand | undefined {
    const demand = this.#demand(request);
    return this.#shortage(request, demand) === undefined ? demand : undefined;
  }

  #demand({ entry }: Request): Demand {
    if (entry.type === 'open') return { ...noDemand, sessionBytes: overheadBytes.session };
    return this.#policy.demand(tryDecode(entry.command));
  }

  /** @returns what a request lacks, or undefined if it fits */
  #shortage({ session }: Request, demand: Demand, marginBytes = 0): string | undefined {
    const { machine } = this.#service;
    const reserved = this.#reserved;
    const { quota, dataBytes, detachedLeases } = this.#policy.usage();
    if (demand.oversize !== undefined) return 'the request is too large';
    if (demand.exceedsCapacity) return 'the store, or one lease, holds the maximum number of values';
    const heapBytes = sessionHeapBytes(machine, detachedLeases) + reserved.sessionBytes + demand.sessionBytes;
    if (demand.sessionBytes > 0 && heapBytes > this.#maxHeapBytes)
      return "leases and sessions fill their share of this member's heap, which --max-old-space-size raises";
    // The store rejects this command itself.
    if (demand.sessionBytes === 0 && demand.dataBytes > 0 && dataBytes + demand.dataBytes > quota)
      return undefined;
    // A session's results are limited separately, and this very command may acknowledge them.
    const own = machine.sessions.get(session);
    const sessionBytes = chargedSessionBytes(machine, detachedLeases, own);
    const freeBytes =
      quota - dataBytes - sessionBytes - reserved.dataBytes - reserved.sessionBytes - marginBytes;
    const growthBytes = demand.dataBytes + demand.sessionBytes;
    const isResultCharged =
      demand.resultBytes > 0 && cachedResultBytes(machine, own) + reserved.resultBytes > freeResultBytes;
    const neededBytes = growthBytes + (isResultCharged ? reserved.resultBytes + demand.resultBytes : 0);
    if (neededBytes === 0 || neededBytes <= freeBytes) return undefined;
    return `data takes ${dataBytes} bytes and leases and sessions take ${sessionBytes}, of a quota of ${quota}`;
  }

  /** Decides the waiting requests in order. None is refused because of a mere reservation, or of stale state. */
  async #decideAll(): Promise<void> {
    while (this.#queue.length > 0) {
      // One ReadIndex serves all requests that arrived before it.
      let barrier: Promise<void> | undefined;
      for (const request of this.#queue.splice(0)) {
        const fits = (): boolean => this.#demandIfFits(request) !== undefined;
        try {
          if (!fits() && this.#isAffectedByProposals(request)) await Promise.allSettled(this.#proposals);
          if (!fits()) await (barrier ??= this.#service.readBarrier());
          request.resolve(this.#decide(request));
        } catch {
          request.resolve({ type: 'not-executed' });
        }
        count(this.#undecided, request.session, -1);
      }
    }
  }

  /** Whether a proposed request has a reservation, or is an earlier command of the session, which may free space. */
  #isAffectedByProposals({ session }: Request): boolean {
    return !needsNothing(this.#reserved) || this.#proposed.has(session);
  }

  #decide(request: Request): Promise<Outcome> | Outcome {
    const { entry, connection } = request;
    const demand = this.#demand(request);
    const shortage = this.#shortage(request, demand);
    if (shortage === undefined) return this.#propose(request, demand);
    const message = `the store is full: ${shortage}`;
    if (demand.oversize === undefined)
      this.#log('quota', { level: 'warn', event: 'store-full', fields: {}, message });
    if (entry.type === 'open') return this.#openForRecovery(request, entry.ttl, connection ?? this);
    // The session's later commands wait for this sequence number, so a placeholder takes it.
    const placeholder = encodeEntry({ ...entry, command: this.#policy.placeholder.command });
    return this.#service.send(placeholder).then((outcome) => this.#explain(request, outcome));
  }

  async #openForRecovery({ bytes }: Request, ttl: number, connection: object): Promise<Outcome> {
    const { sessions } = this.#service.machine;
    const opened = this.#recoverySessions.get(connection) ?? new Set();
    this.#recoverySessions.set(connection, opened);
    for (const session of opened)
      if (session.id !== undefined && !sessions.has(session.id)) opened.delete(session);
    const hasManySessions = sessions.size - this.#policy.usage().detachedLeases >= recovery.manySessions;
    if (opened.size >= recovery.sessionsPerConnection || (hasManySessions && ttl > recovery.maxTtlMs))
      return refusal();
    const session: { id?: number } = {};
    opened.add(session);
    const outcome = await this.#service.send(bytes);
    session.id = outcome.type === 'open' ? outcome.session : 0;
    return outcome.type === 'open' ? { ...outcome, isOverQuota: true } : outcome;
  }

  async #propose(request: Request, demand: Demand): Promise<Outcome> {
    const proposal = this.#service.send(request.bytes);
    this.#proposals.add(proposal);
    this.#reserve(request, demand, 1);
    try {
      return this.#explain(request, await proposal);
    } finally {
      this.#proposals.delete(proposal);
      this.#reserve(request, demand, -1);
    }
  }

  #reserve({ session }: Request, demand: Demand, sign: 1 | -1): void {
    this.#reserved.dataBytes += sign * demand.dataBytes;
    this.#reserved.sessionBytes += sign * demand.sessionBytes;
    this.#reserved.resultBytes += sign * demand.resultBytes;
    count(this.#proposed, session, sign);
  }

  /** Replaces the placeholder's result. A retry gets it too, if any member has refused an earlier attempt. */
  #explain(request: Request, outcome: Outcome): Outcome {
    const { entry } = request;
    const { result } = this.#policy.placeholder;
    if (outcome.type !== 'answered' || outcome.answer.length !== result.length || entry.type !== 'run')
      return outcome;
    if (Buffer.compare(outcome.answer, result) !== 0) return outcome;
    if (typeOf(entry.command) === typeOf(this.#policy.placeholder.command)) return outcome;
    try {
      return refusal(this.#demand(request).oversize);
    } catch {
      // Planning ran out of memory, so the request was parsed, and is not oversized.
      return refusal();
    }
  }
}

/** @returns undefined for malformed bytes, which all members reject */
function tryDecode(command: Uint8Array): unknown {
  try {
    return decodeData(command);
  } catch {
    return undefined;
  }
}

function typeOf(command: Uint8Array): unknown {
  return Object(tryDecode(command)).type;
}

function needsNothing({ dataBytes, sessionBytes, resultBytes }: Omit<Demand, 'exceedsCapacity'>): boolean {
  return dataBytes + sessionBytes + resultBytes === 0;
}

function count(counts: Map<number, number>, key: number, change: number): void {
  const total = (counts.get(key) ?? 0) + change;
  if (total === 0) counts.delete(key);
  else counts.set(key, total);
}
