import { createServer, type ServerResponse } from 'node:http';
import type { CrashPoint, NodeLog, Prometheus } from '@synod/runtime';
import { InputError } from '@synod/tla';
import { reloadOnSighup } from '../reload-on-sighup.js';
import { untilStopped } from '../until-stopped.js';
import { readConfigFile, withUserErrors } from '../user-errors.js';
import type { DieAfter, NodeCommandOptions } from './command.js';

/** The interval between checks of whether the write-ahead log is large enough to compact. */
const compactionIntervalMs = 60_000;

/**
 * Runs `synod node`: one node of a cluster, until it is stopped.
 *
 * @returns the exit code: 0 after a requested shutdown
 * @throws InputError if the node cannot start, or fails
 */
export function runNode(options: NodeCommandOptions): Promise<0> {
  return withUserErrors(async () => {
    const closers: (() => void)[] = [];
    try {
      return await reloadOnSighup((logTo) => run(options, (close) => closers.push(close), logTo));
    } finally {
      for (const close of closers) close();
    }
  });
}

async function run(
  options: NodeCommandOptions,
  defer: (close: () => void) => void,
  logTo: (log: NodeLog) => void,
): Promise<0> {
  const runtime = await import('@synod/runtime');
  const { formatAddress, parseAddress, rejectExposedPort, shortDigest, tlsFilesFor } = await import(
    '@synod/runtime/internal'
  );
  const { config, id, data, trace, dieAfter, insecure } = options;
  if (data === '') throw new InputError('options', '--data is empty: specify a data directory.');
  if (trace === '') throw new InputError('options', '--trace is empty: specify a directory.');
  const { cluster, addresses, listen, tls } = await readConfigFile(runtime.readConfiguration, config);
  const address = addresses[id];
  if (address === undefined) {
    const message = `node ${id} is not in ${config}, which lists ${Object.keys(addresses).join(', ')}.`;
    throw new InputError('unknown-node', message);
  }
  const listenAddress = options.listen === undefined ? listen?.[id] : parseAddress(options.listen);
  if (options.listen !== undefined && listenAddress === undefined) {
    throw new InputError(
      'options',
      `invalid --listen ${options.listen}: expected HOST:PORT, such as 0.0.0.0:7001.`,
    );
  }
  await rejectExposedPort(listenAddress ?? address, { tls, insecure });
  const log = await runtime.pinoLog(id, options.logLevel ?? 'info');
  logTo(log);
  const traces = trace === undefined ? undefined : runtime.fileTraces(trace, id, cluster);
  const prometheus = options.metrics === undefined ? undefined : await runtime.prometheus(id);
  if (options.metrics !== undefined && prometheus !== undefined) {
    defer(await serveMetrics(options.metrics, prometheus));
  }
  const wal = await runtime.openLedger(data, {
    cluster: cluster.name,
    node: id,
    configuration: shortDigest(cluster),
  });
  const transport = runtime.tcpTransport({
    id,
    cluster,
    addresses,
    log,
    insecure,
    ...(listenAddress && { listen: listenAddress }),
    ...(tls && { tls: tlsFilesFor(id, tls) }),
  });
  prometheus?.watch(transport.statistics);
  const node = await runtime.startNode({
    id,
    cluster,
    ledger: wal,
    transport,
    log,
    ...(traces && { traces }),
    ...(prometheus && { metrics: prometheus.metrics }),
    ...(dieAfter && { reached: crashHook(dieAfter) }),
  });
  // If compaction fails, so does the next sync, which stops the node.
  const compactionTimer = setInterval(() => void wal.compactIfLarge().catch(() => {}), compactionIntervalMs);
  defer(() => clearInterval(compactionTimer));
  const listenNote = listenAddress === undefined ? '' : `, listening on ${formatAddress(transport.address)}`;
  console.log(`${id} of ${cluster.name} is ready at ${formatAddress(address)}${listenNote}`);
  await untilStopped(node, options.withParent === true);
  return 0;
}

/**
 * Serves a node's metrics at `http://127.0.0.1:PORT/metrics`, on the loopback interface only.
 *
 * @returns a function that closes the server
 * @throws InputError if the port is in use
 */
async function serveMetrics(port: number, prometheus: Prometheus): Promise<() => void> {
  const server = createServer((request, response) => {
    if (request.url !== '/metrics') {
      response.writeHead(404).end('Not found. Metrics are served at /metrics.\n');
      return;
    }
    void respondWithMetrics(prometheus, response);
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause) => {
      const message = `cannot serve metrics on 127.0.0.1:${port} (${cause.message}). Specify another port with --metrics.`;
      reject(new InputError('address-in-use', message, undefined, { cause }));
    });
    server.listen(port, '127.0.0.1', resolve);
  });
  return () => {
    server.close();
    server.closeAllConnections();
  };
}

async function respondWithMetrics(prometheus: Prometheus, response: ServerResponse): Promise<void> {
  const text = await prometheus.text();
  response.writeHead(200, { 'content-type': prometheus.contentType }).end(text);
}

/** Returns a hook that sends SIGKILL to this process the nth time it reaches a crash point, so nothing more is written or closed. */
function crashHook({ moment: crashPoint, times }: DieAfter): (point: CrashPoint) => void {
  let remaining = times;
  return (point) => {
    if (point !== crashPoint) return;
    remaining -= 1;
    if (remaining === 0) process.kill(process.pid, 'SIGKILL');
  };
}
