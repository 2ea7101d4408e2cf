/**
 * Vitest matchers for conformance and coverage. Importing this module registers them.
 *
 * @packageDocumentation
 */

import { createRequire } from 'node:module';
import type { Specification } from '@synod/spec';
import type { Model, Vocabulary } from '@synod/state-space/internal';
import type { FileReference } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import type { TranscriptionOptions } from '@synod/tlc-comparison/internal';
import * as vitest from 'vitest';
import { withFailureData } from './failure.js';
import { type CoverOptions, toCover } from './to-cover.js';
import { finishAssertions, toTranscribe } from './to-transcribe.js';
import { type ConformOptions, toConformTo } from './trace-matchers.js';

export type { Thresholds } from '@synod/model-testing/internal';
export type { Json } from '@synod/tla';
// Lets a user's declaration files name the types in results through `synod/conformance`. It loads no code.
export type {} from '../index.js';
export * from '../models.js';
export type { CoverOptions } from './to-cover.js';
export type { ConformOptions, TraceInput } from './trace-matchers.js';

/** The matchers that importing this module adds to `expect`. */
export interface ConformanceMatchers {
  /** Asserts that a trace (see `TraceInput`) is a behaviour of the model. Synchronous. */
  toConformTo(model: Model<Vocabulary>, options?: ConformOptions): void;
  /**
   * Asserts that all traces in an array conform, and that they cover the given percentages of the model. A step counts
   * as covered only if a trace definitely took it. Synchronous.
   */
  toCover(model: Model<Vocabulary>, thresholds: CoverOptions): void;
  /**
   * Asserts that a TypeScript specification is equivalent to a TLA+ module. The cfg file defaults to NAME.cfg next to
   * NAME.tla. The module's path is relative to the working directory or to the test file. Must be awaited.
   */
  toTranscribe(module: FileReference, options?: TranscriptionOptions): Promise<void>;
}

// An augmentation of vitest's `Matchers` would have to repeat its type parameters, so Chai's interface is extended instead.
declare global {
  namespace Chai {
    interface Assertion extends ConformanceMatchers {}
  }
}
declare module 'vitest' {
  interface AsymmetricMatchersContaining extends ConformanceMatchers {}
}

// pnpm and yarn only warn about a peer dependency outside its range. Under an old vitest, a missing `await` could hide a failure.
const { version } = createRequire(import.meta.url)('vitest/package.json') as { readonly version: string };
if (!(Number.parseInt(version, 10) >= 5)) {
  throw new InputError(
    'peer-version',
    `synod/conformance/vitest needs vitest 5 or later, but found ${version}; run "npm install --save-dev vitest@5"`,
  );
}

try {
  vitest.afterAll(finishAssertions, Infinity);
} catch {
  // A program may import this module outside vitest, for its other exports.
}

vitest.expect.extend({
  toConformTo: withFailureData(toConformTo),
  toCover: withFailureData(toCover),
  toTranscribe(received: Specification, module: FileReference, options?: TranscriptionOptions) {
    return toTranscribe(this, received, module, options);
  },
});
