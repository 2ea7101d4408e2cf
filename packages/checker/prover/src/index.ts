/**
 * Proves the safety theorems of a TLA+ specification for all values of its constants, as `synod prove` does. Start with `prove`.
 *
 * @packageDocumentation
 */

export type { CheckKind, Unchecked } from '@synod/checklist/internal';
export type { ProofProgress, ProveOptions } from './options.js';
export { prove } from './prove.js';
export type * from './result.js';
