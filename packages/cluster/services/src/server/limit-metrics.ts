import { connectionLimiter } from '@synod/runtime/internal';
import { Counter, Gauge, type Registry } from 'prom-client';
import type { WatchLimit } from './watch-limit.js';

export function registerConnectionMetrics(registry: Registry): void {
  registry.registerMetric(
    gauge('synod_connections', 'Open client connections.', () => connectionLimiter.open),
  );
  registry.registerMetric(
    gauge(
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

export function registerWatchMetrics(registry: Registry, watches: WatchLimit): void {
  registry.registerMetric(
    gauge('synod_watches_limit', 'The maximum number of watches.', () => watches.limit),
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

function gauge(name: string, help: string, read: () => number): Gauge {
  return new Gauge({
    name,
    help,
    registers: [],
    collect() {
      this.set(read());
    },
  });
}
