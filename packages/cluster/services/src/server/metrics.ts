import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Counter, Gauge, Histogram, Registry } from '@prometheus-io/client';
import type { LogMetrics } from '@synod/log/internal';
import type { NodeLog, Statistics, TlsFiles } from '@synod/runtime';
import { connectionLimiter } from '@synod/runtime/internal';
import { alarmTypes, isQuarantined } from '../protocol/status.js';
import type { WatchLimit } from './client-limits.js';
import { customGauges } from './custom-gauges.js';
import type { Service } from './service.js';

/** Application-defined gauges, by name. */
export type Gauges = Readonly<Record<string, number>>;

/** The Prometheus metrics of a member. docs/reference/metrics.md describes them. */
export interface ServiceMetrics {
  readonly log: LogMetrics;
  /** Instruments a service. @returns the service to use instead */
  instrument(service: Service): Service;
  text(): Promise<string>;
  readonly contentType: string;
}

/** Metrics of an additional API server, such as the etcd API. The member updates and serves them with its own. */
export interface AdditionalMetrics {
  onSync(seconds: number): void;
  onLeaderChange(leader: string | undefined): void;
  text(): Promise<string>;
}

export interface MetricsOptions {
  readonly id: string;
  readonly tls?: TlsFiles | undefined;
  readonly gauges?: (() => Gauges) | undefined;
  readonly log?: NodeLog | undefined;
}

const buckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5];

export function createMetrics(options: MetricsOptions): ServiceMetrics {
  const registry = new Registry();
  registry.setDefaultLabels({ node: options.id });
  const registers = [registry];
  const histogram = (name: string, help: string) =>
    new Histogram({ name: `synod_${name}`, help, buckets, registers });
  const commands = histogram('command_seconds', 'Latency of client commands, in seconds.');
  const reads = histogram('read_seconds', 'Read barrier latency of linearizable reads, in seconds.');
  const syncs = histogram('sync_seconds', 'Latency of disk syncs, in seconds.');
  const failures = new Counter({
    name: 'synod_failed_requests_total',
    help: 'Total number of commands and reads that failed without a result. Clients retry them.',
    labelNames: ['outcome'],
    registers,
  });
  const snapshots = new Counter({
    name: 'synod_snapshots_total',
    help: 'Total number of snapshots saved to disk.',
    registers,
  });
  const updaters = registerGauges(registry, options);
  registerConnectionMetrics(registry);
  return {
    log: {
      connections: updaters.connections,
      synced: (seconds) => syncs.observe(seconds),
      snapshot(bytes) {
        snapshots.inc();
        updaters.snapshot(bytes);
      },
    },
    instrument(service) {
      updaters.service(service);
      registerWatchMetrics(registry, service.watches);
      registerDeploymentMetrics(registry, service);
      return {
        ...service,
        async send(entry, connection) {
          const startedAt = performance.now();
          const outcome = await service.send(entry, connection);
          if (outcome.type === 'answered') commands.observe((performance.now() - startedAt) / 1000);
          else if (outcome.type === 'unknown' || outcome.type === 'not-executed')
            failures.inc({ outcome: outcome.type });
          return outcome;
        },
        unconfirmedReadPosition() {
          const position = service.unconfirmedReadPosition();
          if (position !== undefined) reads.observe(0);
          return position;
        },
        async readBarrier() {
          const startedAt = performance.now();
          try {
            await service.readBarrier();
            reads.observe((performance.now() - startedAt) / 1000);
          } catch (error) {
            failures.inc({ outcome: 'not-current' });
            throw error;
          }
        },
      };
    },
    text() {
      updaters.refresh();
      return registry.metrics();
    },
    contentType: registry.contentType,
  };
}

export function withAdditionalMetrics(
  metrics: ServiceMetrics,
  additional: AdditionalMetrics | undefined,
): ServiceMetrics {
  if (additional === undefined) return metrics;
  const synced = (seconds: number): void => {
    metrics.log.synced(seconds);
    additional.onSync(seconds);
  };
  return {
    ...metrics,
    log: { ...metrics.log, synced },
    text: async () => `${await metrics.text()}${await additional.text()}`,
  };
}

interface GaugeUpdaters {
  readonly connections: (statistics: Statistics) => void;
  readonly service: (service: Service) => void;
  readonly snapshot: (bytes: number) => void;
  /** Refreshes the gauges that are computed at scrape time. */
  readonly refresh: () => void;
}

function registerGauges(registry: Registry, { tls, gauges, log }: MetricsOptions): GaugeUpdaters {
  const gauge = (name: string, help: string, labelNames: string[] = []): Gauge<string> =>
    new Gauge({ name: `synod_${name}`, help, labelNames, registers: [registry] });
  const isLeader = gauge('leading', 'Whether this member is the leader (1) or not (0).');
  const ballot = gauge('ballot', 'The latest ballot (election number) known to this member.');
  const commitIndex = gauge('executed_index', 'Index of the last command known to be committed.');
  const appliedIndex = gauge('applied_index', 'Index of the last command applied to the state machine.');
  const lag = gauge(
    'behind_commands',
    'Number of commands that may have been acknowledged to clients, ' +
      'but that this member has not applied yet.',
  );
  const diskFree = gauge('disk_free_bytes', 'Free space on the disk of the data directory, in bytes.');
  const diskFull = gauge(
    'disk_full',
    'Whether disk space is so low that this member participates only if needed for a quorum (1) or not (0).',
  );
  const dataSize = gauge('data_bytes', 'Size of the data directory, in bytes.');
  const diverged = gauge('state_different', 'Whether the replica states have diverged (1) or not (0).');
  const quarantined = gauge('quarantined', 'Whether this member is quarantined (1) or not (0).');
  const alarm = gauge('alarm', 'Whether this alarm is active (1) or not (0).', ['type']);
  const sessions = gauge('sessions', 'Number of open sessions: one per client and one per lease.');
  const watches = gauge('watches', 'Number of active watches on this member.');
  const snapshot = gauge('snapshot_bytes', 'Size of the latest snapshot, in bytes.');
  const refused = gauge('refused_connections', 'Number of connections rejected or closed since startup.', [
    'reason',
  ]);
  const certificateExpiry =
    tls &&
    gauge(
      'certificate_ends_seconds',
      "Expiry time of this member's certificate, in seconds since the Unix epoch.",
    );
  const updateCustomGauges = customGauges(registry, gauges, log);
  let statistics: Statistics | undefined;
  let service: Service | undefined;
  return {
    connections(source) {
      statistics = source;
    },
    service(source) {
      service = source;
    },
    snapshot: (bytes) => snapshot.set(bytes),
    refresh() {
      for (const [reason, count] of Object.entries(statistics?.refused ?? {})) refused.set({ reason }, count);
      if (tls) certificateExpiry?.set(readCertificateExpiry(tls));
      if (service === undefined) return;
      const { machine } = service;
      const status = service.status();
      isLeader.set(status.role === 'leading' ? 1 : 0);
      ballot.set(status.ballot);
      commitIndex.set(status.index);
      appliedIndex.set(status.applied);
      // Report NaN if the value is unknown, because 0 would look healthy.
      lag.set(status.behind ?? Number.NaN);
      diskFree.set(status.space?.free ?? Number.NaN);
      diskFull.set(status.full === true ? 1 : 0);
      dataSize.set(status.space?.data ?? Number.NaN);
      diverged.set(status.different === undefined ? 0 : 1);
      quarantined.set(isQuarantined(status) ? 1 : 0);
      if (status.alarms !== undefined)
        for (const type of alarmTypes) alarm.set({ type }, status.alarms.includes(type) ? 1 : 0);
      sessions.set(machine.sessions.size);
      watches.set(machine.subscriberCount());
      updateCustomGauges();
    },
  };
}

/** When the certificate expires, in seconds since the epoch; 0 if it cannot be read. */
function readCertificateExpiry({ cert }: TlsFiles): number {
  try {
    return Date.parse(new X509Certificate(readFileSync(cert)).validTo) / 1000;
  } catch {
    return 0;
  }
}

function registerConnectionMetrics(registry: Registry): void {
  registry.registerMetric(
    computedGauge('synod_connections', 'Open client connections.', () => connectionLimiter.open),
  );
  registry.registerMetric(
    computedGauge(
      'synod_connections_limit',
      'The maximum number of client connections.',
      () => connectionLimiter.limit,
    ),
  );
  registry.registerMetric(
    new Counter({
      name: 'synod_connections_rejected_total',
      help: 'Connections refused or closed because of the connection limit.',
      labelNames: ['port'],
      registers: [],
      collect() {
        this.reset();
        for (const [port, count] of connectionLimiter.rejected) this.inc({ port }, count);
      },
    }),
  );
}

function registerWatchMetrics(registry: Registry, watches: WatchLimit): void {
  registry.registerMetric(
    computedGauge('synod_watches_limit', 'The maximum number of watches.', () => watches.limit),
  );
  registry.registerMetric(
    new Counter({
      name: 'synod_watches_rejected_total',
      help: 'Watches refused because of maxWatches.',
      registers: [],
      collect() {
        this.reset();
        this.inc(watches.rejected);
      },
    }),
  );
}

function registerDeploymentMetrics(registry: Registry, { machine, status }: Service): void {
  const gauges = [
    computedGauge(
      'synod_machine_version',
      'The version of the state machine that is in force.',
      () => machine.version,
    ),
    computedGauge(
      'synod_machine_version_supported',
      'The highest version of the state machine that this member supports.',
      () => machine.supportedVersion,
    ),
    computedGauge(
      'synod_state_unconfirmed',
      'Whether the state of this member is unconfirmed after a deployment (1) or not (0).',
      () => Number(status().unconfirmed !== undefined),
    ),
    computedGauge(
      'synod_results_different',
      'Whether members have returned different results in the last minute (1) or not (0).',
      () => Number(status().differentResults !== undefined),
    ),
  ];
  for (const gauge of gauges) registry.registerMetric(gauge);
}

function computedGauge(name: string, help: string, read: () => number): Gauge {
  return new Gauge({
    name,
    help,
    registers: [],
    collect() {
      this.set(read());
    },
  });
}
