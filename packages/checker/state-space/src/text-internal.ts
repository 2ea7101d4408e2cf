/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Formats states. Importing it does not load the compiler.
 *
 * @packageDocumentation
 */

export { type Colours, changesText, conjunctText, noColours, stateText } from './state-text.js';
