// The TypeScript transcription of Log.tla. The comparison of formulas loads it by its path.

export { Init, Lists, Next, NextOne, TypeOK } from './definitions.js';
export { Log, LogByOne } from './specification.js';
export type { Command, Constants, LogVocabulary, State } from './state.js';
