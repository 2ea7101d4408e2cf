/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { confirmMemberState } from './client/confirm-state.js';
export { unavailableReason } from './protocol/status.js';
