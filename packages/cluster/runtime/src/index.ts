/**
 * Low-level API. Storage, transport and timers for Paxos nodes. To replicate data, use `synod/services` or
 * `synod/log`.
 *
 * @packageDocumentation
 */

export type { Client, ClientRequest, ClientResponse, QueryResult } from './client/client.js';
export { type ConnectOptions, connect } from './client/connect.js';
export type { Configuration } from './config/configuration.js';
export { readConfiguration } from './config/configuration.js';
export { RuntimeError } from './error.js';
export { type LogLevel, type NodeLog, type NodeLogLine, pinoLog } from './node/logger.js';
export { type NodeMetrics, type Prometheus, prometheus } from './node/metrics.js';
export type { CrashPoint, NodeOptions } from './node/options.js';
export { type RunningNode, startNode } from './node/start.js';
export { fileTraces, type TraceStore } from './node/traces.js';
export type { Disk, DiskFile, DiskReader } from './storage/disk.js';
// In these names, `Ledger` means the write-ahead log (WAL).
export type { DiskLedger } from './storage/disk-ledger.js';
export type { Ledger, LedgerEntry, LedgerOrigin } from './storage/ledger.js';
export * from './storage/memory-disk.js';
export { type LedgerOptions, openLedger } from './storage/open-ledger.js';
export type { Address } from './transport/address.js';
export type { Log, LogLine } from './transport/logging.js';
export * from './transport/memory-network.js';
export type { Statistics } from './transport/statistics.js';
export type { TcpOptions } from './transport/tcp/context.js';
export { type TcpTransport, tcpTransport } from './transport/tcp/transport.js';
export type { TlsFiles } from './transport/tls/credentials.js';
export type {
  ByteChannel,
  ByteRequestHandler,
  ClientFlowControl,
  ClientRequestHandler,
  Envelope,
  GreetingFrames,
  LogTransport,
  NextMembers,
  Transport,
} from './transport/transport.js';
// Validates the name of a cluster, an instance or a node.
