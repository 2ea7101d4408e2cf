/**
 * Internal API: shared by the transcriptions. It can change in any release.
 *
 * @packageDocumentation
 */

export { argumentChecks } from './argument-checks.js';
