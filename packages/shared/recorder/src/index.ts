export { type OpenedRecorder, type OpenRecorderOptions, openRecorder } from './open-recorder.js';
export {
  isVectorClock,
  noRecorder,
  type RecordedEvent,
  type RecordedHeader,
  type Recorder,
  RecorderError,
  type VectorClock,
  type WrittenEvent,
} from './recorder.js';
export * from './resume-trace.js';
export { type FileSinkOptions, fileSink, type MemorySink, memorySink, type Sink } from './sink.js';
export { type RecorderOptions, type ResumePoint, recorder, type SlowFlush } from './trace-recorder.js';
