/**
 * Low-level API. Mutation testing of the transcriptions, and seeded bugs in the protocol.
 *
 * @packageDocumentation
 */

export type { TranscriptionName } from '@synod/models/internal';
export { catalogue } from './catalogue.js';
export type { Catch } from './check-model.js';
export type { Judgement } from './evaluate.js';
export type { DamagedModel, Host, HostedModel } from './host.js';
export type { Change, Mutant } from './mutant.js';
export type { HiddenMistake, Mistake, Patch, Place } from './protocol/bug.js';
export { hiddenMistakes, mistakes, protocolMarkdown } from './protocol/catalogue.js';
export {
  type DeployedResult,
  type ProtocolReport,
  type ProtocolResult,
  type ProtocolRunOptions,
  protocolExitCode,
  runProtocolMutants,
} from './protocol/run.js';
export type { Scenario } from './protocol/scenario.js';
export type { Found, Trial } from './protocol/simulate.js';
export type { GuardsOf } from './protocol/validate-paxos.js';
export {
  exitCode,
  type Outcome,
  type Report,
  type Result,
  type RunOptions,
  runMutants,
} from './run.js';
export { witnesses } from './witnesses/index.js';
export type { StateWitness, TestWitness, Witness } from './witnesses/witness.js';
