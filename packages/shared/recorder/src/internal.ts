/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { openRecorderWith } from './open-recorder.js';
export { batchingRecorder } from './recorder.js';
