/**
 * Internal API: for Synod's own tools, which use all four packages behind `synod/conformance`. It can change in any
 * release.
 *
 * @packageDocumentation
 */

export * from '@synod/model-testing/internal';
export * from '@synod/state-space/internal';
export * from '@synod/state-space/node/internal';
export * from '@synod/tlc-comparison/internal';
export * from '@synod/trace-validation/internal';
export * from '@synod/trace-validation/node/internal';
export * from '@synod/trace-validation/schemas/internal';
export * from './public.js';
export type { TraceLine } from './vitest/trace-matchers.js';
