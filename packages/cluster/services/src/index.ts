/**
 * Replicated state machines, and a key-value store with locks and leader election. Start with `connectStore`,
 * `serveStore` or `replicate`.
 *
 * @packageDocumentation
 */

export type { ByteChannel, LogTransport, Transport } from '@synod/runtime';
export { RuntimeError } from '@synod/runtime';
export { type BackupOptions, type BackupResult, backUp } from './client/backup.js';
export type { Send } from './client/command-queue.js';
export { connectService, type ServiceClient } from './client/connect.js';
export type { ServiceClientOptions } from './client/options.js';
export type { ClientSession } from './client/session.js';
export type { ServerConfiguration } from './configuration.js';
export type { EtcdImportProgress } from './etcd/import/progress.js';
export { type EtcdImport, type EtcdImportOptions, importEtcd } from './import-etcd.js';
export {
  CommandRejectedError,
  type OutcomeDetails,
  ServiceError,
  type ServiceErrorCode,
} from './protocol/errors.js';
export type { AlarmType, DiskSpace, Divergence, HealthWarning, ServiceStatus } from './protocol/status.js';
export { replicate, type ServiceMember, type StateMachineMember } from './replicate.js';
export { type RestoreOptions, type RestoreResult, restoreBackup } from './restore-backup.js';
export { type ServedStore, serveStore } from './serve-store.js';
export type { ReplicateOptions, ServiceEvents } from './server/options.js';
export type { CommandContext, DetachedSessions, QueryContext, StateMachine } from './state/application.js';
export type { LockOptions } from './store/client/acquire-lock.js';
export type { Data, Keys } from './store/client/arguments.js';
export { connectStore, type StoreClient } from './store/client/connect.js';
export type { Election } from './store/client/election.js';
export type { Lock } from './store/client/held-lock.js';
export type {
  DeleteResponse,
  KeyCondition,
  Lease,
  NestedOperation,
  NestedTransaction,
  NestedTransactionResponse,
  PutOptions,
  PutResponse,
  QuotaLimits,
  RangeOptions,
  RangeResponse,
  ReadOptions,
  StoredKeyValue,
  Transaction,
  TransactionOperation,
  TransactionResponse,
  WatchOptions,
  WatchResponse,
} from './store/client/key-value.js';
export type { LockEntry, LockState } from './store/client/lock-queue.js';
export {
  getMemberStatuses,
  type MemberReport,
  type MemberStatusOptions,
} from './store/client/member-statuses.js';
export type { Variable } from './store/client/variable.js';
export { CompactedError } from './store/client/watch.js';
export type {
  Bytes,
  Comparison,
  KeyRange,
  KeyValue,
  Operation,
  RangeQuery,
  RangeReply,
  RevisionBounds,
  StoreCommand,
  StoreEvent,
  StoreQuery,
  StoreReply,
  StoreResult,
  StoreSettings,
  StoreSize,
  WatchReply,
} from './store/commands.js';
export { store } from './store/state-machine.js';
