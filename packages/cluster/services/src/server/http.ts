import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import type { LogMetrics } from '@synod/log';
import {
  addressText,
  type NodeLog,
  parseAddress,
  RuntimeError,
  type Statistics,
  type TlsFiles,
} from '@synod/runtime';
import { Counter, Gauge, Histogram, Registry } from 'prom-client';
import { within } from '../client/service-client-options.js';
import type { Service } from './answer-clients.js';
import { timeoutsOf } from './election-timing.js';
import { registerConnectionMetrics, registerWatchMetrics } from './limit-metrics.js';
import { limitedHttpServer } from './limited-http-server.js';
import { alarmTypes, problemIn } from './member-condition.js';

export interface ObservationOptions extends MetricsOptions {
  /** `HOST:PORT` */
  readonly http: string;
  readonly log?: NodeLog | undefined;
}

/** Answers others over HTTP, at `/health`, `/ready` and `/metrics`. */
export interface Observation extends Pick<ServiceMetrics, 'log' | 'measure'> {
  close(): void;
}

/**
 * Serves health, readiness and metrics. It does so before the member is there, which may take long to read its disk.
 *
 * @throws RuntimeError if the address cannot be used
 */
export async function observation({
  http,
  log = () => {},
  ...options
}: ObservationOptions): Promise<Observation> {
  const metrics = serviceMetrics(options);
  let service: Service | undefined;
  const server = limitedHttpServer(log, ({ url = '', method = '' }, response) => {
    const path = url.replace(/\?.*$/s, '');
    if (method !== 'GET' && method !== 'HEAD') say(response, 405, 'Only GET is answered here.');
    else if (path === '/health') say(response, 200, `${options.id} lives.`);
    else if (path === '/ready') void answerReady(response, options.id, service);
    else if (path === '/metrics') void answerMetrics(response, metrics);
    else say(response, 404, 'There are /health, /ready and /metrics.');
  });
  const address = parseAddress(http);
  if (address === undefined)
    throw new RuntimeError('bad-address', `The address "${http}" of health and metrics is not HOST:PORT.`);
  try {
    await once(server.listen(address.port, address.host), 'listening');
  } catch (cause) {
    const { code, message: detail } = cause as NodeJS.ErrnoException;
    const why = code === 'EADDRINUSE' ? 'another process listens there' : detail;
    const message = `health and metrics cannot be served at ${addressText(address)}: ${why}. Does ${options.id} run already? If not, give another address for http.`;
    throw new RuntimeError('address-in-use', message, { cause });
  }
  return {
    log: metrics.log,
    measure(given) {
      service = given;
      return metrics.measure(given);
    },
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

async function answerReady(
  response: ServerResponse,
  id: string,
  service: Service | undefined,
): Promise<void> {
  const problem = service === undefined ? 'it is starting' : await readyProblem(service);
  if (problem === undefined) say(response, 200, `${id} is ready.`);
  else say(response, 503, `${id} is not ready: ${problem}.`);
}

/**
 * The reason for which clients should not come to a member. It does not believe what it remembers of the leader: it has to
 * come to a current state now.
 */
async function readyProblem({ status, current }: Service): Promise<string | undefined> {
  const known = problemIn(status());
  if (known !== undefined) return known;
  const { healthCheckMs } = timeoutsOf(status());
  const late = `its state was not current within ${healthCheckMs / 1000} s`;
  return within(healthCheckMs, current(), () => late).then(
    () => undefined,
    (error: unknown) => (error === late ? late : 'no majority of the members answers'),
  );
}

async function answerMetrics(response: ServerResponse, metrics: ServiceMetrics): Promise<void> {
  try {
    const text = await metrics.text();
    response.writeHead(200, { 'content-type': metrics.contentType }).end(text);
  } catch (error) {
    say(response, 500, `The metrics cannot be read: ${String(error)}`);
  }
}

function say(response: ServerResponse, status: number, line: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${line}\n`);
}

/** Numbers of an application, by their names. */
export type Figures = Readonly<Record<string, number>>;

/** The metrics of a member, for Prometheus. docs/services.md says what they mean. */
export interface ServiceMetrics {
  readonly log: LogMetrics;
  /** Measures a service from now on. @returns the one to use in its place */
  measure(service: Service): Service;
  text(): Promise<string>;
  readonly contentType: string;
}

export interface MetricsOptions {
  readonly id: string;
  readonly tls?: TlsFiles | undefined;
  readonly figures?: (() => Figures) | undefined;
}

const buckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5];

function serviceMetrics(options: MetricsOptions): ServiceMetrics {
  const registry = new Registry();
  registry.setDefaultLabels({ node: options.id });
  const registers = [registry];
  const histogram = (name: string, help: string) =>
    new Histogram({ name: `synod_${name}`, help, buckets, registers });
  const commands = histogram('command_seconds', 'How long clients waited for the answers of commands.');
  const reads = histogram('read_seconds', 'How long reads waited until the state was current.');
  const syncs = histogram('sync_seconds', 'How long the disk took to make something durable.');
  const failures = new Counter({
    name: 'synod_failed_requests_total',
    help: 'Commands and reads without an answer. Clients try again.',
    labelNames: ['outcome'],
    registers,
  });
  const snapshots = new Counter({
    name: 'synod_snapshots_total',
    help: 'Snapshots of the whole state that became durable.',
    registers,
  });
  const gauges = gaugesIn(registry, options);
  registerConnectionMetrics(registry);
  return {
    log: {
      connections: gauges.connections,
      synced: (seconds) => syncs.observe(seconds),
      snapshot(bytes) {
        snapshots.inc();
        gauges.snapshot(bytes);
      },
    },
    measure(service) {
      gauges.service(service);
      registerWatchMetrics(registry, service.watches);
      return {
        ...service,
        async send(entry) {
          const begun = performance.now();
          const outcome = await service.send(entry);
          if (outcome.type === 'answered') commands.observe((performance.now() - begun) / 1000);
          else if (outcome.type === 'unknown' || outcome.type === 'not-executed')
            failures.inc({ outcome: outcome.type });
          return outcome;
        },
        glance() {
          const standing = service.glance();
          if (standing !== undefined) reads.observe(0);
          return standing;
        },
        async current() {
          const begun = performance.now();
          try {
            await service.current();
            reads.observe((performance.now() - begun) / 1000);
          } catch (error) {
            failures.inc({ outcome: 'not-current' });
            throw error;
          }
        },
      };
    },
    text() {
      gauges.read();
      return registry.metrics();
    },
    contentType: registry.contentType,
  };
}

interface Gauges {
  readonly connections: (statistics: Statistics) => void;
  readonly service: (service: Service) => void;
  readonly snapshot: (bytes: number) => void;
  /** Sets all that is looked up when somebody asks. */
  readonly read: () => void;
}

function gaugesIn(registry: Registry, { tls, figures }: MetricsOptions): Gauges {
  const gauge = (name: string, help: string, labelNames: string[] = []): Gauge =>
    new Gauge({ name: `synod_${name}`, help, labelNames, registers: [registry] });
  const leading = gauge('leading', '1 on the member that leads, and 0 on the others.');
  const ballot = gauge('ballot', 'The number of the last election that this member knows of.');
  const executed = gauge('executed_index', 'The commands that this member knows to be chosen.');
  const applied = gauge('applied_index', 'The commands that its state has.');
  const behind = gauge(
    'behind_commands',
    'The commands that anybody may have been told of, and that its state lacks.',
  );
  const free = gauge('disk_free_bytes', 'The bytes that are free on the disk of its data.');
  const full = gauge('disk_full', '1 while that is so little that this member takes no part if others can.');
  const data = gauge('data_bytes', 'The size of its data folder.');
  const different = gauge('state_different', '1 if members have come to different states.');
  const alarm = gauge('alarm', '1 while the store has this alarm.', ['type']);
  const sessions = gauge('sessions', 'Open sessions: one for each client, and one for each lease.');
  const watches = gauge('watches', 'Clients of this member that wait for changes.');
  const snapshot = gauge('snapshot_bytes', 'The size of its last snapshot.');
  const refused = gauge('refused_connections', 'Connections refused or closed, since it started.', [
    'reason',
  ]);
  const ends = tls && gauge('certificate_ends_seconds', 'When its certificate ends, in seconds since 1970.');
  const own = new Map<string, Gauge>();
  let statistics: Statistics | undefined;
  let service: Service | undefined;
  return {
    connections(given) {
      statistics = given;
    },
    service(given) {
      service = given;
    },
    snapshot: (bytes) => snapshot.set(bytes),
    read() {
      for (const [reason, count] of Object.entries(statistics?.refused ?? {})) refused.set({ reason }, count);
      if (tls !== undefined) ends?.set(endOf(tls));
      if (service === undefined) return;
      const { machine } = service;
      const status = service.status();
      leading.set(status.role === 'leading' ? 1 : 0);
      ballot.set(status.ballot);
      executed.set(status.index);
      applied.set(status.applied);
      // Where nobody could tell, it is no number: 0 would say that all is well.
      behind.set(status.behind ?? Number.NaN);
      free.set(status.space?.free ?? Number.NaN);
      full.set(status.full === true ? 1 : 0);
      data.set(status.space?.data ?? Number.NaN);
      different.set(status.different === undefined ? 0 : 1);
      if (status.alarms !== undefined)
        for (const type of alarmTypes) alarm.set({ type }, status.alarms.includes(type) ? 1 : 0);
      sessions.set(machine.sessions.size);
      watches.set(machine.following());
      for (const [given, value] of Object.entries(figures?.() ?? {})) {
        // Prometheus knows no other names. One of them would be the end of all metrics.
        const name = given.replaceAll(/\W/g, '_');
        const found = own.get(name) ?? gauge(`state_${name}`, 'A number of the application.');
        own.set(name, found);
        found.set(value);
      }
    },
  };
}

/** When the certificate in the file ends; 0 if it cannot be read. */
function endOf({ cert }: TlsFiles): number {
  try {
    return Date.parse(new X509Certificate(readFileSync(cert)).validTo) / 1000;
  } catch {
    return 0;
  }
}
