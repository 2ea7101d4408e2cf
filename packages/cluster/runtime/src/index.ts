export type { Answer, Client, ClientRequest, ClientResponse, NodeStatus } from './client/client.js';
export * from './client/connect.js';
export type { Configuration } from './config/read-configuration.js';
export { parseConfiguration, readConfiguration } from './config/read-configuration.js';
export { fileTraces, type TraceStore } from './node/instance-traces.js';
export { type LogLevel, logText, type NodeLog, type NodeLogLine, pinoLog, textLog } from './node/node-log.js';
export { type NodeMetrics, noMetrics, type Prometheus, prometheus } from './node/node-metrics.js';
export { type RunningNode, startNode } from './node/start-node.js';
export {
  defaultNodeLimits,
  type Moment,
  type NodeLimits,
  type NodeOptions,
  systemTimers,
  type Timers,
} from './node/start-options.js';
export { RuntimeError } from './runtime-error.js';
export type { Disk, DiskFile, DiskReader, LogDisk } from './storage/disk-files.js';
export type { DiskLedger } from './storage/disk-ledger.js';
export type { Ledger, LedgerEntry, LedgerOrigin } from './storage/ledger-records.js';
export * from './storage/memory-disk.js';
export { makeFolder, nodeDisk } from './storage/node-disk.js';
export { type LedgerOptions, ledgerFile, openLedger, readLedgerIn } from './storage/open-ledger.js';
export * from './transport/memory/memory-network.js';
export type { TcpOptions } from './transport/tcp/tcp-context.js';
export { shortDigest } from './transport/tcp/tcp-context.js';
export { type TcpTransport, tcpTransport } from './transport/tcp/tcp-transport.js';
export type { TlsFiles } from './transport/tls/credentials.js';
export type {
  AnswerBytes,
  AnswerRequest,
  ByteChannel,
  ClientFlow,
  Envelope,
  Log,
  LogLine,
  NextMembers,
  Transport,
} from './transport/transport.js';
export {
  type Address,
  addressText,
  defaultLimits,
  type Limits,
  parseAddress,
} from './transport/transport.js';
export type { DropReason, RefusalReason, Statistics } from './transport/transport-statistics.js';
export { nameProblem } from './transport/wire/shape.js';
