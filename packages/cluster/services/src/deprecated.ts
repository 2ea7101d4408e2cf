// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `BackupOptions`. */
  type BackupOptions as BackUpOptions,
  /** @deprecated Renamed to `BackupResult`. */
  type BackupResult as BackedUp,
} from './client/backup.js';
export {
  /** @deprecated Use `CommandRejectedError`. */
  CommandRejectedError as Refusal,
  /** @deprecated Renamed to `OutcomeDetails`. */
  type OutcomeDetails as Known,
} from './protocol/errors.js';
export {
  /** @deprecated Renamed to `DiskSpace`. */
  type DiskSpace as Space,
  /** @deprecated Renamed to `Divergence`. */
  type Divergence as Difference,
  /** @deprecated Renamed to `HealthWarning`. */
  type HealthWarning as Trouble,
  /** @deprecated Renamed to `MemberHealth`. */
  type MemberHealth as Condition,
} from './protocol/status.js';
export type {
  /** @deprecated Use `ServiceMember`. */
  ServiceMember as Replicated,
} from './replicate.js';
export {
  /** @deprecated Renamed to `RestoreResult`. */
  type RestoreResult as Restored,
} from './restore-backup.js';
export type {
  /** @deprecated Use `Gauges`. */
  Gauges as Figures,
} from './server/metrics.js';
export type {
  /** @deprecated Use `StateMachine`. */
  StateMachine as Application,
} from './state/application.js';
export {
  /** @deprecated Renamed to `DetachedSessions`. */
  type DetachedSessions as Unowned,
  /** @deprecated Renamed to `QueryContext`. */
  type QueryContext as QuestionContext,
} from './state/application.js';
export {
  /** @deprecated Renamed to `DetachedLeaseClient`. */
  type DetachedLeaseClient as GrantClient,
} from './store/client/detached-leases.js';
export type {
  /** @deprecated Use `StoredKeyValue`. */
  StoredKeyValue as Stored,
  /** @deprecated Use `WatchResponse`. */
  WatchResponse as Changes,
} from './store/client/key-value.js';
export {
  /** @deprecated Renamed to `DeleteResponse`. */
  type DeleteResponse as DeleteAnswer,
  /** @deprecated Renamed to `NestedOperation`. */
  type NestedOperation as NestedPart,
  /** @deprecated Renamed to `NestedTransactionResponse`. */
  type NestedTransactionResponse as NestedAnswer,
  /** @deprecated Renamed to `PutResponse`. */
  type PutResponse as PutAnswer,
  /** @deprecated Renamed to `RangeResponse`. */
  type RangeResponse as RangeAnswer,
  /** @deprecated Renamed to `TransactionOperation`. */
  type TransactionOperation as TransactionPart,
  /** @deprecated Renamed to `TransactionResponse`. */
  type TransactionResponse as TransactionAnswer,
} from './store/client/key-value.js';
export {
  /** @deprecated Renamed to `LockEntry`. */
  type LockEntry as LockPlace,
} from './store/client/lock-queue.js';
export {
  /** @deprecated Use `getMemberStatuses`. */
  getMemberStatuses as askMembers,
  /** @deprecated Use `MemberStatusOptions`. */
  type MemberStatusOptions as AskOptions,
} from './store/client/member-statuses.js';
export type {
  /** @deprecated Use `StoreQuery`. */
  StoreQuery as StoreQuestion,
  /** @deprecated Use `StoreResult`. */
  StoreResult as StoreAnswer,
} from './store/commands.js';
export {
  /** @deprecated Renamed to `RangeQuery`. */
  type RangeQuery as RangeQuestion,
} from './store/commands.js';
