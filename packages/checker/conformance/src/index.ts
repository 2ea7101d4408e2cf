/**
 * Checks code against a TLA+ specification: trace validation, model-based tests and coverage. Start with
 * `openSpecification`.
 *
 * @packageDocumentation
 */

export * from './public.js';
export type * from './result-types.js';
