/**
 * Internal API: shared by the transcriptions. It can change in any release.
 *
 * @packageDocumentation
 */

export { bodyOf, uncheckedSteps } from './call.js';
export { type Definer, definer } from './define.js';
export { hasDomain, isSequenceOf, sequenceOn, subSeq } from './operators.js';
export { randomNumbers } from './random.js';
export { countComponents, createSccFinder } from './scc.js';
export { labelKey } from './specification.js';
export { ensureCapacity, IntList, TupleTable } from './tuple-table.js';
