/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Validation with TLC, and reading a file that is still being written.
 *
 * @packageDocumentation
 */

export { tail } from './read/tail.js';
export { StringTable, tupleText } from './tlc/codegen.js';
export { explainWithTlc } from './tlc/explain.js';
export { jvmOptions, toBatches, withTimeout } from './tlc/jvm.js';
export type { TlcModel } from './tlc/model.js';
export {
  type TlcRunner,
  type TlcTraceOutcome,
  validateEachWithTlc,
  validateWithTlc,
} from './tlc/validate.js';
