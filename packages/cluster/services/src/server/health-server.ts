import { once } from 'node:events';
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { type NodeLog, RuntimeError } from '@synod/runtime';
import { connectionLimiter, formatAddress, parseAddress } from '@synod/runtime/internal';
import { unavailableReason } from '../protocol/status.js';
import { withTimeout } from '../util/async.js';
import { deriveTimeouts } from './election-timing.js';
import {
  type AdditionalMetrics,
  createMetrics,
  type MetricsOptions,
  type ServiceMetrics,
  withAdditionalMetrics,
} from './metrics.js';
import type { Service } from './service.js';

export interface HealthServerOptions extends MetricsOptions {
  /** `HOST:PORT` */
  readonly http: string;
  readonly additional?: AdditionalMetrics | undefined;
}

/** The HTTP server for `/health`, `/ready` and `/metrics`. */
export interface HealthServer extends Pick<ServiceMetrics, 'log' | 'instrument'> {
  close(): void;
}

/**
 * Serves health, readiness and metrics. The server starts before the member, which can be slow to load its data.
 *
 * @throws RuntimeError if the address cannot be used
 */
export async function startHealthServer({
  http,
  log = () => {},
  ...options
}: HealthServerOptions): Promise<HealthServer> {
  const metrics = withAdditionalMetrics(createMetrics({ ...options, log }), options.additional);
  let service: Service | undefined;
  const server = createLimitedHttpServer(log, ({ url = '', method = '' }, response) => {
    const path = url.replace(/\?.*$/s, '');
    if (method !== 'GET' && method !== 'HEAD') respondText(response, 405, 'Method not allowed. Use GET.');
    else if (path === '/health') respondText(response, 200, `${options.id} is alive.`);
    else if (path === '/ready') void serveReadiness(response, options.id, service);
    else if (path === '/metrics') void serveMetrics(response, metrics);
    else respondText(response, 404, 'Not found. The endpoints are /health, /ready and /metrics.');
  });
  const address = parseAddress(http);
  if (address === undefined)
    throw new RuntimeError(
      'bad-address',
      `Invalid address "${http}" for health checks and metrics: expected HOST:PORT.`,
    );
  try {
    await once(server.listen(address.port, address.host), 'listening');
  } catch (cause) {
    const { code, message: detail } = cause as NodeJS.ErrnoException;
    const reason = code === 'EADDRINUSE' ? 'the address is already in use' : detail;
    const message =
      `cannot serve health checks and metrics on ${formatAddress(address)}: ${reason}. ` +
      `Is ${options.id} already running? If not, set "http" to another address.`;
    throw new RuntimeError('address-in-use', message, { cause });
  }
  return {
    log: metrics.log,
    instrument(started) {
      service = started;
      return metrics.instrument(started);
    },
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

async function serveReadiness(
  response: ServerResponse,
  id: string,
  service: Service | undefined,
): Promise<void> {
  const problem = service === undefined ? 'it is starting' : await checkReadiness(service);
  if (problem === undefined) respondText(response, 200, `${id} is ready.`);
  else respondText(response, 503, `${id} is not ready: ${problem}.`);
}

/**
 * Returns the reason why this member is not ready, or undefined if it is ready. The member's view of the leader may
 * be stale, so the check also performs a ReadIndex request.
 */
async function checkReadiness({ status, readBarrier }: Service): Promise<string | undefined> {
  const problem = unavailableReason(status());
  if (problem !== undefined) return problem;
  const { healthCheckMs } = deriveTimeouts(status());
  const timeoutReason = `a linearizable read timed out after ${healthCheckMs / 1000} s`;
  return withTimeout(healthCheckMs, readBarrier(), () => timeoutReason).then(
    () => undefined,
    (error: unknown) =>
      error === timeoutReason || (error instanceof RuntimeError && error.code === 'time-out')
        ? timeoutReason
        : 'a majority of the members is unreachable',
  );
}

async function serveMetrics(response: ServerResponse, metrics: ServiceMetrics): Promise<void> {
  try {
    const text = await metrics.text();
    response.writeHead(200, { 'content-type': metrics.contentType }).end(text);
  } catch (error) {
    respondText(response, 500, `Failed to collect metrics: ${String(error)}`);
  }
}

function respondText(response: ServerResponse, status: number, line: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${line}\n`);
}

/** Node responds with 431 to longer headers. */
const maxHeaderBytes = 16_384;

/** Node responds with 408 to a request that is still incomplete after this time. */
const requestTimeoutMs = 5000;

/** A connection that transfers nothing for this time is closed, even if responses are unread. */
const idleTimeoutMs = 10_000;

/**
 * Node parses pipelined requests without waiting for their responses, so one socket read could start thousands of
 * requests.
 */
const maxPipelinedRequests = 8;

/** Creates the server for health and metrics, with limits on its connections and their requests. */
function createLimitedHttpServer(log: NodeLog, listener: RequestListener): Server {
  const pending = new WeakMap<Socket, number>();
  const count = (socket: Socket, change: number): number => {
    const total = (pending.get(socket) ?? 0) + change;
    pending.set(socket, total);
    return total;
  };
  const options = {
    maxHeaderSize: maxHeaderBytes,
    headersTimeout: requestTimeoutMs,
    requestTimeout: requestTimeoutMs,
    connectionsCheckingInterval: 1000,
  };
  const server = createServer(options, (request, response) => {
    const { socket } = request;
    if (count(socket, 1) > maxPipelinedRequests) socket.destroy();
    if (socket.destroyed) return;
    response.once('close', () => count(socket, -1));
    listener(request, response);
  });
  // This port is unauthenticated, so its connections use a separate pool and do not count against the clients' limit.
  connectionLimiter.guard(server, { name: 'metrics', log, maxSlots: 0 });
  return server.setTimeout(idleTimeoutMs);
}
