/**
 * Low-level API. Trace parsing and validation for browsers. Nothing reachable from here imports a Node module. In
 * Node, use `synod/conformance`.
 *
 * @packageDocumentation
 */

export { type Model, type ModelOfOptions, modulesModel } from '@synod/state-space/internal';
export {
  type CheckedTrace,
  checkTrace,
  type EventReport,
  type InstanceTrace,
  joinTraces,
  type PrefixReport,
  type ReportOptions,
  readExecution,
  readMappedLog,
  reportTrace,
  splitInstances,
  type Trace,
  type TraceReport,
} from '@synod/trace-validation/internal';
export { type Mapping, readMapping } from '@synod/trace-validation/schemas/internal';
// Lets a user's declaration files name the types in results through `synod/conformance`. It loads no code.
export type {} from './index.js';
