/**
 * Replicated state machines, and a key-value store with locks and leader election. Start with `connectStore`,
 * `serveStore` or `replicate`.
 *
 * @packageDocumentation
 */

export { type BackedUp, type BackUpOptions, backUp } from './client/backup.js';
export type { Send } from './client/command-queue.js';
export { connectService, type ServiceClient } from './client/connect.js';
export type { ServiceClientOptions } from './client/options.js';
export { type ClientSession, openSession, type SessionOptions } from './client/session.js';
export * from './configuration.js';
export type { CopySummary } from './etcd/import/copy-store.js';
export { type EtcdImport, type EtcdImportOptions, importEtcd } from './import-etcd.js';
export {
  CommandRejectedError,
  /** @deprecated Use `CommandRejectedError`. */
  CommandRejectedError as Refusal,
  type Known,
  ServiceError,
  type ServiceErrorCode,
} from './protocol/errors.js';
export type { AlarmType, Condition, Difference, ServiceStatus, Space, Trouble } from './protocol/status.js';
export { type Replicated, replicate } from './replicate.js';
export { type Restored, type RestoreOptions, restoreBackup } from './restore-backup.js';
export * from './serve-store.js';
export type { ElectionSettings } from './server/election-timing.js';
export type {
  Gauges,
  /** @deprecated Use `Gauges`. */
  Gauges as Figures,
} from './server/metrics.js';
export type { ReplicateOptions, ServiceEvents } from './server/options.js';
export type {
  CommandContext,
  QuestionContext,
  StateMachine,
  /** @deprecated Use `StateMachine`. */
  StateMachine as Application,
  Unowned,
} from './state/application.js';
export type { LockOptions } from './store/client/acquire-lock.js';
export type { Data, Keys } from './store/client/arguments.js';
export { connectStore, type StoreClient } from './store/client/connect.js';
export type { GrantClient } from './store/client/detached-leases.js';
export type { Election } from './store/client/election.js';
export type { Lock } from './store/client/held-lock.js';
export type * from './store/client/key-value.js';
export type { LockPlace, LockState } from './store/client/lock-queue.js';
export {
  getMemberStatuses,
  /** @deprecated Use `getMemberStatuses`. */
  getMemberStatuses as askMembers,
  type MemberReport,
  type MemberStatusOptions,
  /** @deprecated Use `MemberStatusOptions`. */
  type MemberStatusOptions as AskOptions,
} from './store/client/member-statuses.js';
export type { Variable } from './store/client/variable.js';
export { CompactedError } from './store/client/watch.js';
export type * from './store/commands.js';
export { prefixEnd } from './store/keys.js';
export { store } from './store/state-machine.js';
