/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { checkWithTlc } from './check-model.js';
export { tlcRunner } from './runner.js';
export { withScratch } from './scratch.js';
export { type TranslatorOutput, translatePlusCal } from './translate.js';
