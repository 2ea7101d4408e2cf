import type { Gauge as PromGauge } from '@prometheus-io/client';
import type { Statistics } from '../transport/statistics.js';

/** Receives a node's counters and measurements. */
export interface NodeMetrics {
  /** An action of Paxos.tla was taken: `Phase1a`, `Phase1b`, `Phase2a` or `Phase2b`. */
  action(action: string): void;
  /** A ballot was rejected because of a higher one. */
  rejection(): void;
  /** The learner has learned the chosen value of an instance. */
  decided(): void;
  /** A write-ahead log sync has finished. Reports its duration and the number of records written. */
  synced(seconds: number, records: number): void;
  message(direction: 'sent' | 'received', type: string): void;
  /** A message was ignored: its sender or instance is unknown, or its ballot or clock is implausibly high. */
  ignored(): void;
}

/** Discards all measurements. */
export const noMetrics: NodeMetrics = {
  action: () => {},
  rejection: () => {},
  decided: () => {},
  synced: () => {},
  message: () => {},
  ignored: () => {},
};

/** A node's metrics for Prometheus. */
export interface Prometheus {
  readonly metrics: NodeMetrics;
  /** Registers the transport's counters, which are read at each scrape. */
  watch(statistics: Statistics | undefined): void;
  /** The metrics in Prometheus's text format. `contentType` is its media type. */
  text(): Promise<string>;
  readonly contentType: string;
}

/** Collects the metrics of a node with @prometheus-io/client. This package's README lists them. */
export async function prometheus(node: string): Promise<Prometheus> {
  const { Counter, Gauge, Histogram, Registry } = await import('@prometheus-io/client');
  const registry = new Registry();
  registry.setDefaultLabels({ node });
  const registers = [registry];
  const counter = (name: string, help: string, labelNames: string[] = []) =>
    new Counter({ name: `synod_${name}`, help, labelNames, registers });
  const actions = counter('actions_total', 'Total number of Paxos.tla actions taken by this node.', [
    'action',
  ]);
  const rejections = counter(
    'rejections_total',
    'Total number of ballots rejected because of a higher ballot.',
  );
  const decided = counter(
    'instances_decided_total',
    'Total number of instances whose chosen value this node has learned.',
  );
  const messages = counter('messages_total', 'Total number of messages, by direction and type.', [
    'direction',
    'type',
  ]);
  const ignored = counter(
    'messages_ignored_total',
    'Total number of messages ignored because of an unknown sender or instance, ' +
      'or an implausibly high ballot or clock.',
  );
  const seconds = [0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1];
  const syncs = new Histogram({
    name: 'synod_sync_seconds',
    help: 'Latency of WAL syncs, in seconds.',
    buckets: seconds,
    registers,
  });
  const batches = new Histogram({
    name: 'synod_sync_records',
    help: 'Number of records written per WAL sync.',
    buckets: [1, 2, 4, 8, 16, 32, 64, 128, 256],
    registers,
  });
  const updateTransport = transportGauges(
    (name, help, labelNames = []) => new Gauge({ name: `synod_${name}`, help, labelNames, registers }),
  );
  let watched: Statistics | undefined;
  return {
    metrics: {
      action: (action) => actions.inc({ action }),
      rejection: () => rejections.inc(),
      decided: () => decided.inc(),
      synced(durationSeconds, records) {
        syncs.observe(durationSeconds);
        batches.observe(records);
      },
      message: (direction, type) => messages.inc({ direction, type }),
      ignored: () => ignored.inc(),
    },
    watch(statistics) {
      watched = statistics;
    },
    text() {
      if (watched !== undefined) updateTransport(watched);
      return registry.metrics();
    },
    contentType: registry.contentType,
  };
}

/** Declares the transport's gauges, and returns a function that updates them. */
function transportGauges(
  gauge: (name: string, help: string, labelNames?: string[]) => PromGauge<string>,
): (statistics: Statistics) => void {
  const refused = gauge('refused_connections', 'Number of connections rejected or closed since startup.', [
    'reason',
  ]);
  const dropped = gauge('dropped_messages', 'Number of outgoing messages dropped since startup.', ['reason']);
  const reconnects = gauge('reconnects', 'Number of reconnections to peers since startup.');
  return (statistics) => {
    for (const [reason, count] of Object.entries(statistics.refused)) refused.set({ reason }, count);
    for (const [reason, count] of Object.entries(statistics.dropped)) dropped.set({ reason }, count);
    reconnects.set(statistics.reconnects);
  };
}
