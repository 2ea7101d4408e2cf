/**
 * Records the trace of a program, including across crashes. Start with `openRecorder` or `recorder`.
 *
 * @packageDocumentation
 */

export { RecorderError } from './errors.js';
export { type OpenedRecorder, type OpenRecorderOptions, openRecorder } from './open-recorder.js';
export {
  noRecorder,
  type RecordedEvent,
  type RecordedHeader,
  type Recorder,
  type RecorderOptions,
  recorder,
  type WrittenEvent,
} from './recorder.js';
export {
  type ResumedTrace,
  type ResumeOptions,
  resumeTrace,
  type TraceResumer,
  traceResumer,
} from './resume-trace.js';
export { type FileSinkOptions, fileSink, type MemorySink, memorySink, type Sink } from './sink.js';
export { isVectorClock, type VectorClock } from './vector-clock.js';
