// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `CommandRejectedError`. */
  CommandRejectedError as Refusal,
} from './protocol/errors.js';
export type {
  /** @deprecated Use `ServiceMember`. */
  ServiceMember as Replicated,
} from './replicate.js';
export type {
  /** @deprecated Use `Gauges`. */
  Gauges as Figures,
} from './server/metrics.js';
export type {
  /** @deprecated Use `StateMachine`. */
  StateMachine as Application,
} from './state/application.js';
export type {
  /** @deprecated Use `StoredKeyValue`. */
  StoredKeyValue as Stored,
  /** @deprecated Use `WatchResponse`. */
  WatchResponse as Changes,
} from './store/client/key-value.js';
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
