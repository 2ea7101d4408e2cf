/**
 * Internal API, without compatibility guarantees. The front end of `synod/prover`.
 *
 * @packageDocumentation
 */

export { contains } from './ir/analysis.js';
export { builtin, type FormulaBound, splitBounds } from './ir/formula.js';
export { isUniverse, lowerTheory, type Theorem, type Theory } from './lower/theory.js';
