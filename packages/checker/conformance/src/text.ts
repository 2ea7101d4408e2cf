/**
 * Low-level API. Formats validation reports as text.
 *
 * @packageDocumentation
 */

export { type Colours, noColours } from '@synod/state-space/text/internal';
export { divergenceText } from '@synod/trace-validation/text/internal';
// Lets a user's declaration files name the types in results through `synod/conformance`. It loads no code.
export type {} from './index.js';
