/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { formulaSources } from './formula-sources.js';
export { impliedActionsOf } from './implied-actions.js';
export {
  cfgDroppingConjunct,
  checkLivenessModel,
  chooseLivenessModels,
  type LivenessModel,
  openLivenessModel,
} from './live.js';
export { majorities, subsets } from './majorities.js';
export { constantTexts, type Model, openModel } from './model.js';
export {
  type Ballot,
  ballotAdvice,
  ballotRanks,
  compareBallots,
  formMismatch,
  readBallot,
} from './open/ballots.js';
export type { BundledModelHooks } from './open/bundled.js';
export { chooseModels, openBundled, restrictToBundled, verifyFreshness } from './open/bundled.js';
export { explainBundled, guardExplainerFactory } from './open/explain-bundled.js';
export { fitToTlc } from './open/fit-to-tlc.js';
export { openFitting } from './open/fitting.js';
export { canonicalText, elementsOf, nameText } from './open/json-values.js';
export { raftTarget } from './open/raft-target.js';
export { renamingTarget } from './open/renaming-target.js';
export {
  type ModelCatalogue,
  noSpecificationError,
  openSelected,
  type SpecificationSelection,
} from './open/selection.js';
export { traceConstants } from './open/trace-constants.js';
export { typeScriptTarget } from './open/typescript-target.js';
export { folderOf, type ModelEntry, openProject, type Project } from './project.js';
export { type Algorithm, readAlgorithms, readStoryModels, type StoryModel } from './study/algorithms.js';
export {
  type AlgorithmFailure,
  type AlgorithmProperty,
  algorithmProperties,
  type CheckedAlgorithm,
  checkAlgorithm,
} from './study/check.js';
export {
  isTranscribed,
  modulesUnder,
  specificationsOf,
  type TranscriptionName,
  transcribedModules,
  transcribedPackages,
  transcriptionOf,
  transcriptions,
} from './transcriptions.js';
