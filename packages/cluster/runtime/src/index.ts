/**
 * Low-level API. Storage, transport and timers for Paxos nodes. To replicate data, use `synod/services` or
 * `synod/log`.
 *
 * @packageDocumentation
 */

export type { Client, ClientRequest, ClientResponse, NodeStatus, QueryResult } from './client/client.js';
export * from './client/connect.js';
export type { Configuration } from './config/configuration.js';
export { parseConfiguration, readConfiguration } from './config/configuration.js';
export { shortDigest } from './config/digest.js';
export { RuntimeError } from './error.js';
export {
  formatLogLine,
  type LogLevel,
  type NodeLog,
  type NodeLogLine,
  pinoLog,
  textLog,
} from './node/logger.js';
export { type NodeMetrics, noMetrics, type Prometheus, prometheus } from './node/metrics.js';
export {
  type CrashPoint,
  defaultNodeLimits,
  type NodeLimits,
  type NodeOptions,
  systemTimers,
  type Timers,
} from './node/options.js';
export { type RunningNode, startNode } from './node/start.js';
export { fileTraces, type TraceStore } from './node/traces.js';
export type { Disk, DiskFile, DiskReader, LogDisk } from './storage/disk.js';
// In these names, `Ledger` means the write-ahead log (WAL).
export type { DiskLedger } from './storage/disk-ledger.js';
export type { Ledger, LedgerEntry, LedgerOrigin } from './storage/ledger.js';
export * from './storage/memory-disk.js';
export { makeFolder, nodeDisk } from './storage/node-disk.js';
export { inspectLedger, type LedgerOptions, ledgerFile, openLedger } from './storage/open-ledger.js';
export { type Address, formatAddress, parseAddress } from './transport/address.js';
export { defaultLimits, type Limits } from './transport/limits.js';
export type { Log, LogLine } from './transport/logging.js';
export * from './transport/memory-network.js';
export type { DropReason, RefusalReason, Statistics } from './transport/statistics.js';
export type { TcpOptions } from './transport/tcp/context.js';
export { type TcpTransport, tcpTransport } from './transport/tcp/transport.js';
export type { TlsFiles } from './transport/tls/credentials.js';
export type {
  ByteChannel,
  ByteRequestHandler,
  ClientFlowControl,
  ClientRequestHandler,
  Envelope,
  NextMembers,
  Transport,
} from './transport/transport.js';
// Validates the name of a cluster, an instance or a node.
export { nameProblem } from './transport/wire/validators.js';
