// Trace parsing and validation for browsers. Nothing reachable from this file imports a Node module.

export {
  type JudgedTrace,
  type Judgement,
  judgeTrace,
  type ReportOptions,
  reportTrace,
} from './model/judge-trace.js';
export type { Model } from './model/model.js';
export { type ModelOfOptions, modelOf, modulesModel } from './model/spec-model.js';
export { eventReport } from './trace/explain/explain-trace.js';
export { shownConjuncts } from './trace/explain/mismatch.js';
export { joinTraces } from './trace/read/join-traces.js';
export { readExecution } from './trace/read/read-execution.js';
export type * from './trace/trace.js';
export { eventCount } from './trace/trace-events.js';
export type * from './trace/trace-report.js';
