/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { type CheckpointWindow, newCheckpointWindow } from './window/checkpoints.js';
export type { AcceptorCheckpoint } from './window/event.js';
