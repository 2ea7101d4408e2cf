export { catalogue } from './catalogue.js';
export type { Kill } from './check-model.js';
export type { Mutant } from './mutant.js';
export type { SeededBug, UndetectableBug } from './protocol/bug.js';
export { protocolMarkdown, seededBugs, undetectableBugs } from './protocol/catalogue.js';
export {
  type ProtocolReport,
  type ProtocolResult,
  protocolExitCode,
  runProtocolMutants,
} from './protocol/run.js';
export type { Detection, SimulationResult } from './protocol/simulate.js';
export { exitCode, type Report, type Result, type RunOptions, runMutants } from './run.js';
export { witnesses } from './witnesses.js';
