import type { Specification } from '@synod/spec';
import { expect } from 'vitest';
import type { TranscriptionOptions } from '../check/transcription/transcription-report.js';
import type { Thresholds } from '../coverage/thresholds.js';
import type { Model } from '../model/model.js';
import type { FileReference } from '../model/model-config.js';
import type { Vocabulary } from '../model/model-vocabulary.js';
import { type ConformOptions, toConformTo, toCover } from './expect-matchers.js';
import { toTranscribe } from './to-transcribe.js';

export type { Json } from '@synod/tla';
export type { TranscriptionOptions } from '../check/transcription/transcription-report.js';
export type { Thresholds } from '../coverage/thresholds.js';
export * from '../model/index.js';
export type { ConformOptions, TraceInput, TraceLine, TraceValue } from './expect-matchers.js';

/** The matchers of `expect` for executions. Import this module to get them. */
export interface ConformanceMatchers {
  /** Of a trace (see TraceInput): it is a behaviour of the model's specification. There is nothing to await. */
  toConformTo(model: Model<Vocabulary>, options?: ConformOptions): void;
  /**
   * Of an array of traces: they all conform, and surely take at least such shares of the model, in percent. There is
   * nothing to await.
   */
  toCover(model: Model<Vocabulary>, thresholds: Thresholds): void;
  /**
   * Of a specification in TypeScript: it says what this TLA+ module says, with the cfg file beside it. The path is seen from
   * the working directory or from the test's folder. To be awaited.
   */
  toTranscribe(module: FileReference, options?: TranscriptionOptions): Promise<void>;
}

// vitest's own `Matchers` has other type parameters in version 5 than before, and whoever adds to it must have the same.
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
