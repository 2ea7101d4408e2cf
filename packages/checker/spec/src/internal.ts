/**
 * Internal API: shared by the transcriptions. It can change in any release.
 *
 * @packageDocumentation
 */

export { unchecked } from './call.js';
export { type Definer, definer } from './define.js';
