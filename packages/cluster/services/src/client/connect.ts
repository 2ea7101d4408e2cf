import { setMaxListeners } from 'node:events';
import { RuntimeError } from '@synod/runtime';
import { checkOptions } from '@synod/runtime/internal';
import { encodeRequest } from '../protocol/data.js';
import {
  clientClosedError,
  isNewCluster,
  newClusterError,
  noQuorumError,
  ServiceError,
} from '../protocol/errors.js';
import { decodeResult, type Outcome } from '../protocol/results.js';
import type { ServiceStatus } from '../protocol/status.js';
import { backoffWithJitter, maxTimerMs, withTimeout } from '../util/async.js';
import { type ClusterConnection, connectToCluster } from './cluster-connection.js';
import type { Send } from './command-queue.js';
import { keepAliveBatcherFor } from './keep-alive.js';
import { createDialer, type Dial } from './member-connection.js';
import { checkAddresses, clientOptionKinds, type ServiceClientOptions } from './options.js';
import { createQuorumReader, type QuorumReader } from './quorum-read.js';
import {
  type ClientSession,
  createReopeningSession,
  openSession,
  type ReopeningSession,
  type SessionOptions,
} from './session.js';
import { subscribe } from './subscription.js';

/**
 * A client of a replicated application. It connects to the leader and fails over to the next one. Calls may be
 * concurrent.
 */
export interface ServiceClient<Command = unknown, Result = unknown, Query = unknown, Reply = unknown> {
  /** Executes a command exactly once, after all earlier commands of this client. @throws ServiceError */
  execute(command: Command): Promise<Result>;
  /** A linearizable read: the reply reflects every write that was acknowledged before the call. @throws ServiceError */
  read(query: Query): Promise<Reply>;
  /** Reads the local state of the connected member, which may be stale. @throws ServiceError */
  readStale(query: Query): Promise<Reply>;
  /**
   * Subscribes to the application's events. If the connection is lost, the subscription resumes on another member.
   *
   * @param query returns the query to subscribe with. It is called again on each reconnection, and must ask for the
   * events after the last one received
   * @param signal ends the iteration
   */
  subscribe(query: () => Query, signal?: AbortSignal): AsyncIterableIterator<Reply>;
  /** The status of the connected member. */
  status(): Promise<ServiceStatus>;
  /**
   * Opens a separate session with a TTL in milliseconds. It works as a lease: it expires when this client stops sending
   * keep-alives.
   */
  openSession(ttl: number): Promise<ClientSession>;
  /** Waits for pending calls, and then closes all sessions and the connection. */
  close(): Promise<void>;
}

/** How long `close` waits for pending queries. */
const drainTimeoutMs = 2000;

const maxQueriesInFlight = 16_384;

/**
 * Connects to a replicated application.
 *
 * @param addresses the addresses of some or all members
 * @throws RuntimeError if no member is reachable
 */
export async function connectService<Command, Result, Query, Reply>(
  addresses: readonly string[],
  options: ServiceClientOptions = {},
): Promise<ServiceClient<Command, Result, Query, Reply>> {
  checkAddresses(addresses);
  checkOptions(options, clientOptionKinds, 'a client');
  const { ttl = 10_000, timeout = 30_000, wait = 0, ...dialOptions } = options;
  const dial = createDialer(dialOptions);
  const cluster = connectToCluster(addresses, dial);
  await waitUntilReachable(cluster, wait);
  return createServiceClient(cluster, dial, { ttl, timeout });
}

/** Errors that a starting member can cause: it is not listening, does not respond yet, or is at its connection limit. */
const startupErrorCodes: ReadonlySet<string> = new Set([
  'cannot-connect',
  'time-out',
  'not-a-service',
  'too-many',
]);

/**
 * Waits until a member is reachable and has finished the identity handshake with its peers.
 *
 * @throws RuntimeError if none is reachable in time
 */
export async function waitUntilReachable(cluster: ClusterConnection, timeoutMs: number): Promise<void> {
  const startedAt = performance.now();
  for (let attempt = 0; ; attempt += 1) {
    const hasTimedOut = performance.now() - startedAt >= timeoutMs;
    try {
      await cluster.connection();
      if (hasTimedOut || cluster.unavailableReason?.() === undefined) return;
    } catch (error) {
      if (hasTimedOut || !(error instanceof RuntimeError) || !startupErrorCodes.has(error.code)) throw error;
    }
    // Nothing else keeps the process alive here.
    await backoffWithJitter(attempt, true);
  }
}

/** A client's connection to one cluster and its sessions there. None of it is ever reused with another cluster. */
interface ClusterContext {
  readonly cluster: ClusterConnection;
  readonly send: Send;
  /** `why` explains why there is no leader. `over` is aborted when a new cluster replaces this one. */
  readonly options: Pick<SessionOptions, 'timeout' | 'why' | 'over' | 'maxCommandBytes'>;
  /** The session for the client's commands. */
  readonly session: ReopeningSession;
}

function createContext(cluster: ClusterConnection, { ttl, timeout }: ClientTiming): ClusterContext {
  const replacedController = new AbortController();
  const send = (entry: Uint8Array): Promise<Outcome> => sendEntry(cluster, entry);
  cluster.onSuccessor = () => {
    replacedController.abort(newClusterError());
    keepAliveBatcherFor(send).end();
  };
  const options = {
    timeout,
    why: () => cluster.unavailableReason?.(),
    over: replacedController.signal,
    maxCommandBytes: () => cluster.maxCommandBytes?.(),
  };
  return { cluster, send, options, session: createReopeningSession(send, { ...options, ttl }) };
}

type ClientTiming = Required<Pick<ServiceClientOptions, 'ttl' | 'timeout'>>;

/** Creates a client on an existing cluster connection. @param dial opens additional connections */
export function createServiceClient<Command, Result, Query, Reply>(
  initialCluster: ClusterConnection,
  dial: Dial,
  timing: ClientTiming,
): ServiceClient<Command, Result, Query, Reply> {
  const shutdown = new AbortController();
  // Every subscription listens to this signal.
  setMaxListeners(0, shutdown.signal);
  // An open connection keeps the process alive. This timer does so between connections.
  const keepProcessAlive = setInterval(() => {}, maxTimerMs);
  let latestContext = createContext(initialCluster, timing);
  const currentContext = (): ClusterContext => {
    const { successor } = latestContext.cluster;
    if (successor !== undefined) latestContext = createContext(successor, timing);
    return latestContext;
  };
  /** The context in which this client sends commands. Undefined until the first command. */
  let commandContext: ClusterContext | undefined;
  const quorumReader = createQuorumReader(dial);
  const currentCluster = (): ClusterConnection => currentContext().cluster;
  const { query: runQuery, drain } = createQueryRunner(currentCluster, quorumReader, timing.timeout);
  const leases = new Set<ClientSession>();
  const client: ServiceClient<Command, Result, Query, Reply> = {
    async execute(command) {
      const context = (commandContext ??= currentContext());
      const { session, cluster } = context;
      try {
        return (await session.execute(command)) as Result;
      } catch (error) {
        // Later commands may depend on state that was lost, so one command must fail with `new-cluster` before any
        // command runs in the new cluster.
        if (isNewCluster(error) && commandContext === context) commandContext = undefined;
        throw withConnectionError(error, cluster);
      }
    },
    read: (query) => runQuery('read', query) as Promise<Reply>,
    readStale: (query) => runQuery('stale-read', query) as Promise<Reply>,
    subscribe: (query, signal) => {
      const stopSignal = signal === undefined ? shutdown.signal : AbortSignal.any([shutdown.signal, signal]);
      return subscribe(currentCluster(), query, stopSignal) as AsyncIterableIterator<Reply>;
    },
    status: () => runQuery('status') as Promise<ServiceStatus>,
    async openSession(ttl) {
      if (shutdown.signal.aborted) throw clientClosedError();
      const { send, options } = currentContext();
      const lease = await openSession(send, { ...options, ttl }).catch((error: unknown) => {
        // If the cluster was replaced, open the session in the new one: the session had no state to lose yet.
        if (options.over?.aborted === true) return client.openSession(ttl);
        throw error;
      });
      const { ended } = lease;
      // A session that took longer than its TTL to open has already ended.
      if (ended.aborted) return lease;
      leases.add(lease);
      ended.addEventListener('abort', () => leases.delete(lease));
      return lease;
    },
    async close() {
      shutdown.abort();
      // Pending calls may rely on a lock, so release the leases only afterwards.
      await Promise.all([drain(), latestContext.session.close()]);
      await Promise.all([...leases].map((lease) => lease.close()));
      await Promise.all([quorumReader.close(), latestContext.cluster.close()]);
      clearInterval(keepProcessAlive);
    },
  };
  return client;
}

/** Appends the connection error, if that is why the command has no result. */
function withConnectionError(error: unknown, cluster: ClusterConnection): unknown {
  const lastError = cluster.lastError?.();
  if (!(error instanceof ServiceError) || lastError === undefined) return error;
  const isUnanswered = error.code === 'not-executed' || error.code === 'outcome-unknown';
  return isUnanswered ? new ServiceError(error.code, `${error.message} ${lastError.message}`, error) : error;
}

async function sendEntry(cluster: ClusterConnection, entry: Uint8Array): Promise<Outcome> {
  try {
    const connection = await cluster.connection();
    const response = await connection.request('send', entry);
    return response?.type === 'outcome' ? response.outcome : { type: 'unknown' };
  } catch (error) {
    // No member was reachable, so nothing was sent. A closed client must not retry.
    return { type: error instanceof ServiceError ? 'ended' : 'not-executed' };
  }
}

interface QueryRunner {
  readonly query: RunQuery;
  /** Resolves when all queries have finished, or after a timeout. */
  readonly drain: () => Promise<void>;
}

type RunQuery = (type: 'read' | 'stale-read' | 'status', query?: unknown) => Promise<unknown>;

/** Runs queries and retries them, which is safe because they are read-only. */
function createQueryRunner(
  currentCluster: () => ClusterConnection,
  quorumReader: QuorumReader,
  timeoutMs: number,
): QueryRunner {
  let inFlight = 0;
  /** Called when the last query in flight finishes. */
  const idleWaiters: (() => void)[] = [];
  const runQuery: RunQuery = async (type, query) => {
    if (inFlight >= maxQueriesInFlight)
      throw new ServiceError('busy', 'too many queries in flight. Retry when some have completed.');
    const body = encodeRequest(query);
    const caller = { isWaiting: true };
    let lastError: unknown;
    const retry = async (): Promise<unknown> => {
      for (let attempt = 0; caller.isWaiting; attempt += 1) {
        try {
          const connection = await currentCluster().connection();
          // A lone read saves a round trip by asking a second member to confirm the leader (a client-confirmed read).
          // Concurrent reads go only to the leader, where they share one ReadIndex round.
          const isOnlyQuery = type === 'read' && inFlight === 1;
          const response = await (isOnlyQuery
            ? quorumReader.read(connection, body)
            : connection.request(type, body));
          if (response?.type === 'result') return decodeResult(response.body);
        } catch (error) {
          // A query can be retried in the new cluster.
          if (isNewCluster(error)) continue;
          if (!(error instanceof RuntimeError)) throw error;
          lastError = error;
        }
        await backoffWithJitter(attempt);
      }
      return undefined;
    };
    inFlight += 1;
    try {
      return await withTimeout(timeoutMs, retry(), () => {
        caller.isWaiting = false;
        return noQuorumError(
          currentCluster().unavailableReason?.() ??
            (lastError instanceof Error ? lastError.message : undefined),
        );
      });
    } finally {
      inFlight -= 1;
      if (inFlight === 0) for (const idle of idleWaiters.splice(0)) idle();
    }
  };
  return {
    query: runQuery,
    async drain() {
      if (inFlight === 0) return;
      const idle = new Promise<void>((resolve) => void idleWaiters.push(resolve));
      await withTimeout(drainTimeoutMs, idle, () => undefined).catch(() => undefined);
    },
  };
}
