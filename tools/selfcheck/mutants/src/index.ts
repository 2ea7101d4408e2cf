/**
 * Low-level API. Mutation testing of the TypeScript transcriptions of the TLA+ modules, and seeded protocol bugs.
 *
 * @packageDocumentation
 */

export type { TranscriptionName } from '@synod/models/internal';
export { catalogue } from './catalogue.js';
export type { Kill } from './check-model.js';
export * from './deprecated.js';
export type { Verdict } from './evaluate.js';
export type { Host, HostedModel, MutatedModel } from './host.js';
export type { Change, Mutant } from './mutant.js';
export type { Patch, PatchLocation, SeededBug, UndetectableBug } from './protocol/bug.js';
export { protocolMarkdown, seededBugs, undetectableBugs } from './protocol/catalogue.js';
export {
  type DeployedResult,
  type ProtocolReport,
  type ProtocolResult,
  type ProtocolRunOptions,
  protocolExitCode,
  runProtocolMutants,
} from './protocol/run.js';
export type { Scenario } from './protocol/scenario.js';
export type { Detection, SimulationResult } from './protocol/simulate.js';
export type { GuardsOf, TraceMismatch } from './protocol/validate-paxos.js';
export type { Reach } from './reach.js';
export {
  exitCode,
  type Outcome,
  type Report,
  type Result,
  type RunOptions,
  runMutants,
} from './run.js';
export type { Difference, StateWitness, TestWitness, Witness } from './witness.js';
export { witnesses } from './witnesses.js';
