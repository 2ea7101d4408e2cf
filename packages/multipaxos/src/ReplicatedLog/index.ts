// A TypeScript transcription of ReplicatedLog.tla. Most exports have the names of its definitions. The comparison of formulas loads it by its path.

export { Init, Next, Phase1a, Phase1b, Phase2a, Phase2b } from './actions.js';
export { CommandAssumption } from './constants.js';
export { Execute, Forget, Install, Snapshot } from './execution.js';
export { ExecutedChosen, ForgottenChosen, ForgottenExecuted, Inv, VotesKept } from './invariants.js';
export { Allows, Forgotten, Gap } from './leader.js';
export { E, executed, LastOf, M, remembered, restored } from './mappings.js';
export { ReplicatedLog } from './specification.js';
export type {
  Constants,
  Message,
  Message1b,
  MessageSnapshot,
  Predicate,
  ReplicatedLogVocabulary,
  State,
} from './state.js';
export { isMessage, isPrefix, TypeOK } from './types.js';
