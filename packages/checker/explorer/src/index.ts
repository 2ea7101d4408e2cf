/**
 * Model-checks a TLA+ specification from a program or a test, as `synod explore` does. Start with `checkModel`.
 *
 * @packageDocumentation
 */

export type { MemoryLimit } from '@synod/compiler/explore';
export { checkModel } from './check-model.js';
export type { CheckModelOptions, Progress } from './options.js';
export type * from './result.js';
export type * from './trace.js';
