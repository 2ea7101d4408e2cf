import { Counter, exponentialBuckets, Gauge, Histogram, Registry } from '@prometheus-io/client';
import type { AdditionalMetrics } from '../server/metrics.js';
import { bytesAgainstQuota } from './alarms.js';
import type { EtcdMember } from './member.js';
import type { Call } from './wire/call.js';
import { grpcMethods, isClientStreaming, isOpenEnded, type Method } from './wire/methods.js';

/** The metrics that etcd's standard alert rules use, under etcd's names. docs/reference/metrics.md lists them. */
export interface EtcdMetrics extends AdditionalMetrics {
  /** Records the metrics of a call when the call ends. */
  observe(method: Method, call: Call): void;
}

/** The names of the gRPC status codes, as Go prints them. */
const codeNames =
  `OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists PermissionDenied ResourceExhausted
  FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss Unauthenticated`.split(
    /\s+/,
  );

const writeMethods: ReadonlySet<Method['name']> = new Set([
  'Put',
  'DeleteRange',
  'Txn',
  'Compact',
  'LeaseGrant',
  'LeaseRevoke',
]);
/** A write that ends with one of these codes counts as a failed proposal, because the replicated log returned no result. */
const failedProposalCodes: ReadonlySet<string | undefined> = new Set([
  'Canceled',
  'DeadlineExceeded',
  'Unavailable',
]);

/** @param currentMember returns undefined while the member is starting */
export function createEtcdMetrics(currentMember: () => EtcdMember | undefined): EtcdMetrics {
  // These series have no `node` label, because the alert rules aggregate members by dropping only `instance`.
  const registry = new Registry();
  const registers = [registry];
  const leaderChanges = new Counter({
    name: 'etcd_server_leader_changes_seen_total',
    help: 'The number of leader changes seen.',
    registers,
  });
  const syncs = new Histogram({
    name: 'etcd_disk_wal_fsync_duration_seconds',
    help: 'Latency of syncs of the write-ahead log, in seconds.',
    buckets: exponentialBuckets(0.001, 2, 14),
    registers,
  });
  registerGauges(registry, currentMember);
  return {
    observe: registerCallMetrics(registry),
    onSync: (seconds) => syncs.observe(seconds),
    onLeaderChange: (leader) => leaderChanges.inc(leader === undefined ? 0 : 1),
    text: () => registry.metrics(),
  };
}

function registerGauges(registry: Registry, currentMember: () => EtcdMember | undefined): void {
  /** A value that is not known yet is omitted, because a rise from 0 would look like rapid growth. */
  const gauge = (
    name: string,
    help: string,
    read: (member: EtcdMember) => number,
    whileStarting?: number,
  ): Gauge =>
    new Gauge({
      name,
      help,
      registers: [registry],
      collect() {
        const member = currentMember();
        const value = member?.hasCaughtUp === true ? read(member) : whileStarting;
        if (value === undefined) this.remove();
        else this.set(value);
      },
    });
  gauge(
    'etcd_server_has_leader',
    'Whether this member has a leader (1) or not (0).',
    (member) => Number(member.refreshStatus().leader !== undefined),
    0,
  );
  gauge(
    'etcd_server_is_leader',
    'Whether this member is the leader (1) or not (0).',
    (member) => Number(member.refreshStatus().role === 'leading'),
    0,
  );
  gauge(
    'etcd_server_quota_backend_bytes',
    'The quota of the store, in bytes.',
    (member) => member.size().quota,
  );
  gauge(
    'etcd_mvcc_db_total_size_in_bytes',
    'The size that counts against the quota, in bytes.',
    bytesAgainstQuota,
  );
  gauge(
    'etcd_mvcc_db_total_size_in_use_in_bytes',
    'Equal to the total size, because the store does not need defragmentation.',
    bytesAgainstQuota,
  );
}

function registerCallMetrics(registry: Registry): EtcdMetrics['observe'] {
  const registers = [registry];
  // Hashing labels on every call is slow, so counts are kept in arrays indexed by status code, and labelled at scrape time.
  const series = new Map(
    Array.from(grpcMethods, ([path, method]) => [
      method,
      { labels: labelsOf(path, method), counts: codeNames.map(() => 0) },
    ]),
  );
  const labelNames = ['grpc_type', 'grpc_service', 'grpc_method'];
  registry.registerMetric(
    new Counter({
      name: 'grpc_server_handled_total',
      help: 'The number of calls that have ended, by status code.',
      labelNames: [...labelNames, 'grpc_code'],
      registers: [],
      collect() {
        this.reset();
        for (const { labels, counts } of series.values())
          for (const [code, grpc_code] of codeNames.entries())
            if (counts[code] !== 0) this.inc({ ...labels, grpc_code }, counts[code]);
      },
    }),
  );
  const latency = new Histogram({
    name: 'grpc_server_handling_seconds',
    help: 'Latency of unary calls other than Lock and Campaign, in seconds.',
    labelNames,
    registers,
  });
  const failedProposals = new Counter({
    name: 'etcd_server_proposals_failed_total',
    help: 'The number of writes that timed out, were cancelled or found no leader.',
    registers,
  });
  return (method, call) => {
    const startedAt = performance.now();
    call.onEnd(() => {
      const { labels, counts } = series.get(method) ?? { labels: {}, counts: [] };
      counts[call.statusCode] = (counts[call.statusCode] ?? 0) + 1;
      if (!isOpenEnded(method)) latency.observe(labels, (performance.now() - startedAt) / 1000);
      if (writeMethods.has(method.name) && failedProposalCodes.has(codeNames[call.statusCode]))
        failedProposals.inc();
    });
  };
}

function labelsOf(path: string, method: Method): Readonly<Record<string, string>> {
  const [, grpc_service = '', grpc_method = ''] = path.split('/');
  const streamType = isClientStreaming(method) ? 'bidi_stream' : 'server_stream';
  return { grpc_type: method.isStream ? streamType : 'unary', grpc_service, grpc_method };
}
