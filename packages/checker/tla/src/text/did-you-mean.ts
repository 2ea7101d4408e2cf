import { distance } from 'fastest-levenshtein';

/** Returns the candidate closest to a misspelled word, or undefined if none is close. */
export function closestMatch(word: string, candidates: readonly string[]): string | undefined {
  const ranked = candidates
    .map((candidate) => ({ candidate, edits: distance(word.toLowerCase(), candidate.toLowerCase()) }))
    .toSorted((left, right) => left.edits - right.edits);
  const [best] = ranked;
  return best !== undefined && best.edits <= Math.max(2, word.length / 3) ? best.candidate : undefined;
}

/** Returns ` (did you mean Phase1b?)`, or an empty string if no candidate is close to the word. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const best = closestMatch(word, candidates);
  return best === undefined ? '' : ` (did you mean ${best}?)`;
}
