/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { confirmMemberState } from './client/confirm-state.js';
export { type SessionOptions } from './client/session.js';
export {
  clientConfiguration,
  type MemberConfiguration,
  memberConfiguration,
  readServerConfiguration,
} from './configuration.js';
export { unavailableReason } from './protocol/status.js';
export { revisionLead } from './restore-backup.js';
export type { StoreMember } from './serve-store.js';
export type { ElectionSettings } from './server/election-timing.js';
