/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export * from './check.js';
export { contentKey, type KeyRules } from './content-key.js';
export { droppedPaths, encodeNotedLine, isExtraField, withoutDroppedNote } from './dropped-note.js';
export {
  type Encoded,
  encodeLine,
  encodeObservation,
  fieldsOf,
  isMap,
} from './encode-values.js';
export { declareModelValue } from './model-value-names.js';
export { className, hasHiddenState, hidesState, isPlainObject } from './objects.js';
