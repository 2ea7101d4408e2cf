import { EventEmitter } from 'node:events';
import {
  type Configuration,
  LogError,
  type LogOptions,
  type MemberChange,
  type ReplicatedLog,
} from '@synod/log';
import {
  type ApplicationOptions,
  openServiceLog,
  type RecoveryPoint,
  reclaimSpace,
} from '@synod/log/internal';
import { createReopeningSession, type ReopeningSession } from './client/session.js';
import { copyData } from './protocol/data.js';
import { noQuorumError, quarantinedError, ServiceError } from './protocol/errors.js';
import { bootstrapAdvice, type ServiceStatus } from './protocol/status.js';
import { withAdmission } from './server/admission.js';
import { type ApplyLoop, type ApplyLoopOptions, startApplyLoop } from './server/apply-loop.js';
import { type ConnectedClients, trackClients } from './server/connected-clients.js';
import { ConsistencySchedule, type ConsistencyScheduleOptions } from './server/consistency-schedule.js';
import { createMachine } from './server/create-machine.js';
import { withDeadlines } from './server/deadlines.js';
import { createEventReporter, type EventReporter, warnOperator } from './server/event-reporter.js';
import { stoppedOrFailed, withFailStop } from './server/fail-stop.js';
import { monitorHealth } from './server/health-monitor.js';
import type { HealthServer } from './server/health-server.js';
import { createLeaseRecorder } from './server/lease-recorder.js';
import type { AdditionalMetrics } from './server/metrics.js';
import { type ReplicateOptions, type ServiceEvents, toLogOptions } from './server/options.js';
import { Quarantine } from './server/quarantine.js';
import { handleRequest } from './server/request-handler.js';
import { createService, type Service, type ServiceOptions } from './server/service.js';
import { traceDigests } from './server/trace-digests.js';
import { createTraceRecords, type TraceRecords } from './server/trace-records.js';
import { withInitialSwitch } from './server/version-switch.js';
import type { AcceptsVersion, StateMachine } from './state/application.js';
import type { OwnFormat } from './state/format.js';
import { quotaPolicyOf } from './state/quota.js';
import { deepCopy } from './util/deep-copy.js';

/** One member of a replicated application. */
export interface ServiceMember<Command, Result, Query, Reply> {
  /** Executes a command exactly once on all members. @throws ServiceError */
  execute(command: Command): Promise<Result>;
  /** A linearizable read: the reply reflects every write that was acknowledged before the call. @throws ServiceError */
  read(query: Query): Promise<Reply>;
  /**
   * Reads this member's local state, which may be stale.
   *
   * @throws ServiceError if the member is quarantined, has failed, or is restoring another member's snapshot
   */
  readStale(query: Query): Reply;
  status(): ServiceStatus;
  readonly events: EventEmitter<ServiceEvents>;
  /**
   * The approximate milliseconds until a session expires without a keep-alive. Undefined if the session is not open.
   *
   * @throws ServiceError if the member is quarantined
   */
  timeToLive(session: number): number | undefined;
  /**
   * Changes the membership without downtime. Call it on the leader.
   *
   * @throws RuntimeError `members` if the change is rejected, or LogError if it may not have taken effect
   */
  changeMembers(change: MemberChange): Promise<Configuration>;
  /**
   * Starts a snapshot now, for example before the data directory is copied. `status().snapshot` shows when it is done.
   */
  takeSnapshot(): void;
  /** Transfers leadership, takes a snapshot (see `snapshotOnStop`), and shuts down. */
  stop(): Promise<void>;
  /** Resolves when the member has stopped. Rejects with the cause if it has failed. */
  readonly stopped: Promise<void>;
}

/** A member that runs your own state machine. */
export interface StateMachineMember<Command, Result, Query, Reply>
  extends ServiceMember<Command, Result, Query, Reply> {
  /**
   * Declares that you have checked this member's data. It clears `status().unconfirmed`, which lets a new version take
   * effect, and deletes the snapshots that were kept for a rollback.
   * The result of `replicate` always has it, as `confirmState(): Promise<void>`.
   *
   * @throws ServiceError if the member is quarantined or is restoring a snapshot
   */
  // oxlint-disable-next-line typescript/no-explicit-any -- optional, so that a ServiceMember fits; only `any` is then callable
  confirmState?: any;
}

/** The TTL of the session in which a member runs its in-process commands. */
const localSessionTtlMs = 30_000;

const maxPendingReads = 16_384;

/**
 * Starts one member of a replicated state machine, and joins the other members. It resolves once the member has
 * the state of its own latest snapshot.
 *
 * @param create creates the application in its initial state. Instances must not share any state
 * @throws RuntimeError if the options, the data directory or the address cannot be used
 */
export async function replicate<Command, Result, Query, Reply>(
  create: () => StateMachine<Command, Result, Query, Reply> & AcceptsVersion,
  options: ReplicateOptions,
): Promise<StateMachineMember<Command, Result, Query, Reply>> {
  const { member, service } = await openMember(create, options);
  return { ...member, confirmState: async () => service.confirmState?.() };
}

/** A member, with the internals that a server for another protocol needs. */
export interface OpenedMember<Command, Result, Query, Reply> {
  readonly member: ServiceMember<Command, Result, Query, Reply>;
  readonly service: Service;
  readonly log: Pick<ReplicatedLog, 'transferLeadership'>;
  /** Takes a snapshot, and resolves when the files that it replaces are gone and the status shows that. */
  readonly reclaimSpace: () => Promise<void>;
}

/**
 * Implements `replicate`.
 *
 * @param extend starts the application's background work, and returns the service that is exposed to clients. Only
 * the key-value store passes it, which needs no recovery point because every release reads its snapshots alike
 * @param applicationTrace the member's trace, if the application writes its own classes of record
 */
export async function openMember<Command, Result, Query, Reply>(
  create: () => StateMachine<Command, Result, Query, Reply>,
  options: ReplicateOptions,
  extend?: (service: Service, stopped: Promise<void>) => Service,
  metrics?: AdditionalMetrics,
  applicationTrace?: TraceRecords,
  ownFormat?: OwnFormat,
): Promise<OpenedMember<Command, Result, Query, Reply>> {
  const logOptions = toLogOptions(options);
  const trace = applicationTrace ?? createTraceRecords(options);
  const events = new EventEmitter<ServiceEvents>();
  const started = Promise.withResolvers<void>();
  const reporter = createEventReporter(options, events, started.promise);
  const setup = { options, reporter, trace, hasRecoveryPoint: !extend, onReadable: started.resolve };
  const machine = await createMachine(create, setup, ownFormat);
  const { state, application, snapshot, onRestored, startup, point, versions, format } = machine;
  let service: Service | undefined;
  let quarantine: Quarantine | undefined;
  let loop: ApplyLoop | undefined;
  const healthServer = await maybeStartHealthServer(options, metrics);
  const monitor = monitorHealth(options);
  const clients = trackClients();
  const tracing = traceDigests(options, state, trace);
  const joinGuard = versions.joinGuard(() => service?.readBarrier());
  const internal: ApplicationOptions = { format, recoveryPoint: point, joinGuard, applicationRecords: trace };
  const memberOptions: LogOptions = {
    log: warnOperator,
    ...logOptions,
    ...tracing.logOptions,
    metrics: monitor.wrapMetrics(healthServer?.log),
    snapshot: () => snapshot(quarantine?.record.store(quarantine.self)),
    quarantined: () => quarantine?.members() ?? [],
    snapshotAside: true,
    snapshotOnStop: (index) => loop?.wantsFinalSnapshot(index) === true && !reporter.hasLossySnapshots,
    onLeader: createLeaderListener(() => [monitor, reporter, metrics, loop], clients),
    onRequest: (request, respond, disconnected, flow) => {
      clients.register(respond, disconnected);
      if (service !== undefined) handleRequest(service, request, respond, disconnected, flow);
    },
  };
  const log = await openServiceLog(memberOptions, internal).catch((error: unknown) => {
    healthServer?.close();
    throw error;
  });
  monitor.start(log);
  quarantine = new Quarantine(log, reporter);
  quarantine.onActive(() => state.endSubscriptions());
  quarantine.onActive(() => clients.notifyLeaderChange());
  // The initial state is not worth reading if a snapshot is about to replace it.
  if (startup !== undefined || log.status().restoring === true) state.index = undefined;
  else started.resolve();
  const context = { ...machine, log, options, trace, quarantine, reporter, health: monitor.health };
  const { baseService, applyLoop } = startService({
    ...context,
    onStateDigest: tracing.onStateDigest,
    onRestored: () => onRestored().then(started.resolve),
  });
  loop = applyLoop;
  const admitting = withAdmission(withInitialSwitch(baseService), quotaPolicyOf(application), options);
  const guarded = withFailStop(machine.confirmation?.wrap(admitting) ?? admitting);
  const extended = extend?.(guarded, stoppedOrFailed(applyLoop.stopped, state.failed)) ?? guarded;
  service = healthServer?.instrument(extended) ?? extended;
  const lifecycle = trackLifecycle(applyLoop.stopped, reporter, () => healthServer?.close());
  applyLoop.stopped.then(started.resolve, () => started.resolve());
  if (state.index === undefined) await started.promise;
  if (startup?.snapshotBytes) healthServer?.log.snapshot(startup.snapshotBytes);
  const parts = { service, log, applyLoop, lifecycle, clients, events, point };
  const reclaim = (): Promise<void> => reclaimSpace(log).then(monitor.measureSpace);
  return { member: createMemberApi(parts, options), service, log, reclaimSpace: reclaim };
}

function createLeaderListener(
  observers: () => readonly (Pick<EventReporter, 'onLeaderChange'> | undefined)[],
  clients: ConnectedClients,
): EventReporter['onLeaderChange'] {
  return (leader) => {
    for (const observer of observers()) observer?.onLeaderChange(leader);
    if (leader !== undefined) clients.notifyLeaderChange();
  };
}

interface MemberParts {
  readonly service: Service;
  readonly log: ReplicatedLog;
  readonly applyLoop: ApplyLoop;
  readonly lifecycle: Lifecycle;
  readonly clients: ConnectedClients;
  readonly point: RecoveryPoint | undefined;
  readonly events: EventEmitter<ServiceEvents>;
}

function createMemberApi<Command, Result, Query, Reply>(
  { service, log, applyLoop, lifecycle, clients, events, point }: MemberParts,
  options: ReplicateOptions,
): ServiceMember<Command, Result, Query, Reply> {
  const session = createLocalSession(service, lifecycle, options);
  return {
    async execute(command) {
      if (lifecycle.error !== undefined) throw lifecycle.error;
      if (service.quarantine.isActive) throw quarantinedError(options.id);
      return session.execute(command) as Promise<Result>;
    },
    read: createReader(service, lifecycle) as (query: Query) => Promise<Reply>,
    readStale: (query) => readLocal(service, lifecycle, query) as Reply,
    status: service.status,
    events,
    timeToLive(id) {
      if (service.quarantine.isActive) throw quarantinedError(options.id);
      return service.machine.timeToLive(id);
    },
    changeMembers: (change) => log.changeMembers(change),
    takeSnapshot() {
      point?.release();
      log.takeSnapshot();
    },
    async stop() {
      lifecycle.isStopped = true;
      await transferLeadership(log, clients);
      await applyLoop.stop();
      await session.close();
    },
    stopped: applyLoop.stopped,
  };
}

/** Starts applying the log, and creates the service on top of it. */
function startService(
  context: Omit<ApplyLoopOptions, 'send' | 'consistency'> &
    Pick<ConsistencyScheduleOptions, 'onStateDigest'> &
    Pick<ServiceOptions, 'health'> & { readonly reporter: EventReporter; readonly application: StateMachine },
): { readonly baseService: Service; readonly applyLoop: ApplyLoop } {
  const { state, log, options, quarantine, reporter, health, trace } = context;
  // Only the key-value store has a quota.
  const hasFixedWording = quotaPolicyOf(context.application) !== undefined;
  const consistency = new ConsistencySchedule({ ...context, hasFixedWording });
  const leaseRecorder = trace && createLeaseRecorder(state, trace);
  const service = createService(state, withDeadlines(log, options.timeout), {
    ...options,
    quarantine,
    verifyState: () => consistency.verifyState(),
    onReadIndex: (index) => consistency.onReadIndex(index),
    currentDivergence: () => quarantine.divergence() ?? reporter.localDivergence,
    health,
    leaseRecorder,
    trace,
  });
  const baseService = context.versions.wrap(service);
  // The apply loop's own log entries bypass the metrics. They have no result, and would count as failed requests.
  return {
    baseService,
    applyLoop: startApplyLoop({ ...context, consistency, leaseRecorder, send: baseService.send }),
  };
}

function createLocalSession(
  { send, status }: Service,
  lifecycle: Readonly<Lifecycle>,
  { timeout = 30_000, maxCommandBytes }: ReplicateOptions,
): ReopeningSession {
  return createReopeningSession(
    async (entry) => {
      // Fail immediately once the member has stopped.
      if (lifecycle.isStopped) return { type: 'ended' };
      const outcome = await send(entry);
      // The result is cached in the replicated state, and the caller gets views of its bytes.
      return outcome.type === 'answered'
        ? { type: 'answered', answer: Buffer.from(outcome.answer) }
        : outcome;
    },
    {
      ttl: localSessionTtlMs,
      timeout,
      why: () => bootstrapAdvice(status()),
      maxCommandBytes: () => maxCommandBytes,
    },
  );
}

interface Lifecycle {
  isStopped: boolean;
  /** The error for all further calls, if the member has failed. */
  error: ServiceError | undefined;
}

function trackLifecycle(stopped: Promise<void>, reporter: EventReporter, close: () => void): Lifecycle {
  const lifecycle: Lifecycle = { isStopped: false, error: undefined };
  const onStopped = (): void => {
    lifecycle.isStopped = true;
    close();
  };
  stopped.then(onStopped, (error: unknown) => {
    lifecycle.error = reporter.onFailure(error);
    onStopped();
  });
  return lifecycle;
}

/**
 * If this member is the leader, transfers leadership and waits for its clients to reconnect to the new leader. Their
 * requests are forwarded meanwhile.
 */
async function transferLeadership(log: ReplicatedLog, clients: ConnectedClients): Promise<void> {
  if (log.status().role !== 'leading') return;
  await log.transferLeadership();
  const { role, leader } = log.status();
  if (role !== 'leading' && leader !== undefined) await clients.drained();
}

/** Loads and starts the health server, if `http` is set. */
async function maybeStartHealthServer(
  { http, ...options }: ReplicateOptions,
  additional: AdditionalMetrics | undefined,
): Promise<HealthServer | undefined> {
  if (http === undefined) return undefined;
  const { startHealthServer } = await import('./server/health-server.js');
  return startHealthServer({ ...options, http, additional });
}

function createReader(
  service: Service,
  lifecycle: Readonly<Lifecycle>,
): (query: unknown) => Promise<unknown> {
  const { readBarrier, machine, status, trace } = service;
  let pendingReads = 0;
  return async (query) => {
    if (pendingReads >= maxPendingReads)
      throw new ServiceError('busy', 'too many pending reads. Retry when some have completed.');
    const captured = deepCopy(query);
    pendingReads += 1;
    const read = trace?.reads.arrive();
    try {
      await readBarrier();
    } catch (error) {
      // A LogError adds no useful detail.
      const detail = error instanceof Error && !(error instanceof LogError) ? error.message : undefined;
      throw lifecycle.error ?? noQuorumError(bootstrapAdvice(status()) ?? detail);
    } finally {
      pendingReads -= 1;
    }
    read?.respond(machine.index);
    return readLocal(service, lifecycle, captured);
  };
}

function readLocal(
  { machine, quarantine, status }: Service,
  lifecycle: Readonly<Lifecycle>,
  query: unknown,
): unknown {
  if (quarantine.isActive) throw quarantinedError(status().member);
  machine.failed.throwIfAborted();
  if (lifecycle.error !== undefined) throw lifecycle.error;
  if (machine.index === undefined)
    throw new ServiceError('not-executed', `${status().member} is restoring a snapshot. Try again later.`);
  // Copy the reply, because a caller that mutated part of the state would make this member diverge.
  return copyData(machine.query(query));
}
