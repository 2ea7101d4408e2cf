import type { Row } from './row.js';

/** Phrases of `work`, and their replacements in tables. */
const phrases: readonly (readonly [work: string, label: string])[] = [
  ['nothing known', 'cold cache'],
  ['exports and specifications as before', 'warm cache'],
  ['bare', 'no properties'],
  ['the readable TypeScript', 'TypeScript transcription'],
  ['the refinement of Voting at every step', 'refinement of Voting'],
  ['both refinements at every step', 'both refinements'],
  ['a fifth of that DOT', 'DOT (one fifth the size)'],
  ['every state decoded, nothing kept', 'streaming decode'],
  ['the graph', 'full graph load'],
  ['only the names of actions', 'action names only'],
];

/** The label of a benchmark's task in tables and progress messages. */
export function taskLabel({ work }: Pick<Row, 'work'>): string {
  return phrases.reduce((text, [phrase, label]) => text.replace(phrase, label), work);
}
