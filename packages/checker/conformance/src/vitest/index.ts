/**
 * Vitest matchers for conformance and coverage. Importing this module registers them.
 *
 * @packageDocumentation
 */

import type { Specification } from '@synod/spec';
import { expect } from 'vitest';
import type { TranscriptionOptions } from '../check/transcription/report.js';
import type { Thresholds } from '../coverage/thresholds.js';
import type { FileReference } from '../model/files.js';
import type { Model } from '../model/model.js';
import type { Vocabulary } from '../model/vocabulary.js';
import { toCover } from './to-cover.js';
import { toTranscribe } from './to-transcribe.js';
import { type ConformOptions, toConformTo } from './trace-matchers.js';

export type { Json } from '@synod/tla';
export type { TranscriptionOptions } from '../check/transcription/report.js';
export type { Thresholds } from '../coverage/thresholds.js';
export * from '../model/index.js';
export type { TraceValue } from '../trace/native-values.js';
export type { ConformOptions, TraceInput, TraceLine } from './trace-matchers.js';

/** The matchers that importing this module adds to `expect`. */
export interface ConformanceMatchers {
  /** Asserts that a trace (see `TraceInput`) is a behaviour of the model. Synchronous. */
  toConformTo(model: Model<Vocabulary>, options?: ConformOptions): void;
  /**
   * Asserts that all traces in an array conform, and that they cover the given percentages of the model. A step counts
   * as covered only if a trace definitely took it. Synchronous.
   */
  toCover(model: Model<Vocabulary>, thresholds: Thresholds): void;
  /**
   * Asserts that a TypeScript specification is equivalent to a TLA+ module. The cfg file defaults to NAME.cfg next to
   * NAME.tla. The module's path is relative to the working directory or to the test file. Must be awaited.
   */
  toTranscribe(module: FileReference, options?: TranscriptionOptions): Promise<void>;
}

// vitest's `Matchers` has different type parameters in version 5, and an augmentation must match them, so Chai's
// interface is extended instead.
declare global {
  namespace Chai {
    interface Assertion extends ConformanceMatchers {}
  }
}
declare module 'vitest' {
  interface AsymmetricMatchersContaining extends ConformanceMatchers {}
}

expect.extend({
  toConformTo,
  toCover,
  toTranscribe(received: Specification, module: FileReference, options?: TranscriptionOptions) {
    return toTranscribe(this, received, module, options);
  },
});
