import { type Address, type NodeLog, RuntimeError, type TlsFiles } from '@synod/runtime';
import { createRateLimitedLog, formatAddress, parseAddress } from '@synod/runtime/internal';
import type { AdditionalMetrics } from '../server/metrics.js';
import { defaultSettings } from '../store/settings.js';
import { skipWhileRunning } from '../util/async.js';
import { Dispatcher } from './dispatcher.js';
import { serveEndpoint } from './health-endpoints.js';
import { Learner } from './learner.js';
import { EtcdMember, type MemberContext } from './member.js';
import { createEtcdMetrics } from './metrics.js';
import { RangeBudget } from './ranges/range-budget.js';
import { publishUrl, reconcileMetadata } from './reconfiguration.js';
import { portLimits } from './wire/limits.js';
import { openPort } from './wire/port.js';

export interface EtcdOptions {
  readonly id: string;
  readonly cluster: string;
  readonly members: Readonly<Record<string, string>>;
  /** The listen address of the etcd API, as `HOST:PORT`. */
  readonly etcd: string;
  /** The interval between progress notifications on idle watches that request them, in seconds. */
  readonly etcdProgress?: number | undefined;
  readonly maxRangeMemoryBytes?: number | undefined;
  /** The request size limit configured on this member. The replicated store may not have adopted it yet. */
  readonly maxRequestBytes?: number | undefined;
  readonly tls?: TlsFiles | undefined;
  readonly insecure?: boolean | undefined;
  readonly log: NodeLog;
}

/**
 * The server of the etcd v3 API. It listens before the member has started, because a new member may wait a long time to
 * be added.
 */
export interface EtcdServer {
  readonly url: string;
  readonly metrics: AdditionalMetrics;
  /** Call this while the member is waiting to join the cluster, in case it was added as a learner. */
  serveAsLearner(): void;
  /** Starts serving client requests, once the member has started. */
  serve(context: Pick<MemberContext, 'service' | 'transferLeadership' | 'reclaimSpace'>): void;
  /** Sends GOAWAY so that clients fail over, and waits briefly for running requests to finish. */
  close(): Promise<void>;
}

/** The interval at which the member's status is polled, and the number of ticks between metadata reconciliations. */
const tickMs = 50;
const ticksPerReconcile = 4;

/** @throws RuntimeError if the address or the certificates cannot be used */
export async function serveEtcd(options: EtcdOptions): Promise<EtcdServer> {
  const { id, cluster, members, etcd, etcdProgress = 3, tls, insecure, log } = options;
  const address = parseListenAddress(etcd);
  if (!(etcdProgress >= 0.01 && etcdProgress <= 86_400)) {
    const message = `etcdProgress must be from 0.01 to 86400 seconds, got ${etcdProgress}.`;
    throw new RuntimeError('bad-option', message);
  }
  const dispatcher = new Dispatcher();
  const budget = new RangeBudget(() => dispatcher.member?.state(), options.maxRangeMemoryBytes);
  const metrics = createEtcdMetrics(() => dispatcher.member);
  const port = await openPort({
    id,
    address,
    tls: tls ?? undefined,
    insecure,
    log,
    limits: portLimits(
      () => requestLimit(dispatcher.member, options),
      () => dispatcher.member?.state().settings.maxTxnOps ?? defaultSettings.maxTxnOps,
    ),
    begin(method, call) {
      metrics.observe(method, call);
      return dispatcher.begin(method, call);
    },
    endpoints: async (path, query) =>
      path === '/metrics' ? [200, await metrics.text()] : serveEndpoint(dispatcher, path, query),
  });
  const isWildcard = address.host === '0.0.0.0' || address.host === '::';
  const host = (isWildcard ? parseAddress(members[id] ?? '')?.host : undefined) ?? address.host;
  const url = `${tls ? 'https' : 'http'}://${formatAddress({ host, port: port.port })}`;
  const peerOptions = { cluster, ...(tls && { tls }) };
  let timer: NodeJS.Timeout | undefined;
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    clearInterval(timer);
    port.drain();
    await dispatcher.stop();
    port.close();
    await Promise.all([dispatcher.member?.close(), dispatcher.learner?.close()]);
  };
  return {
    url,
    metrics,
    serveAsLearner() {
      if (dispatcher.member !== undefined || dispatcher.learner !== undefined) return;
      const learner = new Learner({ id, members, url, peerOptions, maxRangeBytes: budget.maxBytes });
      dispatcher.learner = learner;
      timer = setInterval(
        skipWhileRunning(() => learner.refresh().catch(() => {})),
        ticksPerReconcile * tickMs,
      );
    },
    serve(context) {
      const { failed } = context.service.machine;
      if (failed.aborted) return dispatcher.abort();
      const member = new EtcdMember({ ...context, log, url, peerOptions, budget });
      dispatcher.serve(member, 1000 * etcdProgress);
      void dispatcher.learner?.close();
      clearInterval(timer);
      timer = setInterval(createTickHandler(member, dispatcher), tickMs);
      // Large reads run in steps and hold the state itself, so they must end before their next step.
      failed.addEventListener('abort', () => {
        clearInterval(timer);
        dispatcher.abort();
        void member.close();
      });
    },
    close: () => (closing ??= close()),
  };
}

/** @throws RuntimeError `bad-address` */
function parseListenAddress(text: string): Address {
  // `parseAddress` rejects port 0, which is valid for listening.
  const address = parseAddress(text.replace(/:0$/, ':1'));
  if (address !== undefined) return text.endsWith(':0') ? { ...address, port: 0 } : address;
  const message = `Invalid address "${text}" for the etcd API: expected HOST:PORT, such as 127.0.0.1:2379.`;
  throw new RuntimeError('bad-address', message);
}

/** An upper bound on the request size that the store may accept. The store itself enforces the exact limit. */
function requestLimit(member: EtcdMember | undefined, { maxRequestBytes = 0 }: EtcdOptions): number {
  return Math.max(
    maxRequestBytes,
    member?.size().settings?.maxRequestBytes ?? defaultSettings.maxRequestBytes,
  );
}

/** Returns the task to run on each tick. */
function createTickHandler(member: EtcdMember, dispatcher: Dispatcher): () => void {
  const { service, log } = member.context;
  const rateLimitedLog = createRateLimitedLog(log);
  let [ticks, leaderlessTicks] = [0, 0];
  const onError = (error: unknown): void => {
    // Only membership errors are logged. Other errors are transient, and reconciliation is retried.
    if (!(error instanceof RuntimeError) || error.code !== 'members') return;
    const message = `a member that was added or updated through the etcd API cannot join. ${error.message}`;
    rateLimitedLog('etcd', {
      level: 'warn',
      event: 'etcd-member-refused',
      fields: { detail: error.message },
      message,
    });
  };
  const reconcile = skipWhileRunning(() => reconcileMetadata(member).catch(onError));
  const catchUp = skipWhileRunning(async () => {
    try {
      await service.readBarrier();
      // The member's id may depend on the cluster metadata.
      member.refreshStatus();
      await publishUrl(member);
      member.hasCaughtUp = true;
    } catch {
      // The next tick retries.
    }
  });
  let lastPosition = '';
  return () => {
    ticks += 1;
    // Computing the full status dominates an idle member's CPU time, so it is polled less often while idle.
    const position = `${service.machine.index} ${service.ballotPosition()?.ballot}`;
    if (
      member.hasCaughtUp &&
      leaderlessTicks === 0 &&
      position === lastPosition &&
      ticks % ticksPerReconcile !== 0
    )
      return;
    lastPosition = position;
    const { leader, joining, applied, index } = member.refreshStatus();
    leaderlessTicks = leader === undefined ? leaderlessTicks + 1 : 0;
    if (!member.hasCaughtUp && leader !== undefined) catchUp();
    if (leaderlessTicks * tickMs >= member.timeouts.startupMs)
      member.hasCaughtUp ||= joining === undefined && applied >= index;
    if (leaderlessTicks * tickMs >= member.timeouts.leaderlessMs) dispatcher.failStreamsNeedingLeader();
    if (member.hasCaughtUp && ticks % ticksPerReconcile === 0) reconcile();
  };
}
