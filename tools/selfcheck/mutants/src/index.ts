export type { TranscriptionName } from '@synod/models/internal';
export type { Change, Mutant } from './mutant.js';
export { catalogue } from './mutant-catalogue.js';
export type { HiddenMistake, Mistake, Patch, Place } from './protocol/mistake.js';
export { hiddenMistakes, mistakes, protocolMarkdown } from './protocol/mistake-catalogue.js';
export type { GuardsOf } from './protocol/paxos-disagreement.js';
export {
  type DeployedResult,
  type ProtocolReport,
  type ProtocolResult,
  type ProtocolRunOptions,
  protocolExitCode,
  runProtocolMutants,
} from './protocol/run-protocol-mutants.js';
export type { Scenario } from './protocol/scenario.js';
export type { Found, Trial } from './protocol/try-protocol.js';
export {
  exitCode,
  type Outcome,
  type Report,
  type Result,
  type RunOptions,
  runMutants,
} from './run-mutants.js';
export type { Catch, DamagedModel, Host, HostedModel, Judgement } from './try-model.js';
export { witnesses } from './witnesses/index.js';
export type { StateWitness, TestWitness, Witness } from './witnesses/mutant-witness.js';
