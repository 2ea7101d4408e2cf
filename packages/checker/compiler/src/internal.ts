/**
 * Internal API, without compatibility guarantees. `synod/prover` uses it as its front end.
 *
 * @packageDocumentation
 */

export { contains } from './ir/analysis.js';
export { builtin, type FormulaBound, splitBounds } from './ir/formula.js';
export { isUniverse, lowerTheory, type Theorem, type Theory } from './lower/theory.js';
