import type { Conclusion } from '@synod/checklist/internal';
import { resultJson } from './json-result.js';

/** The exit code of a checking command: 0 passed, 1 violated, 2 inconclusive, 130 interrupted before a verdict. */
export function exitCodeOf({ verdict, isInterrupted }: Conclusion): 0 | 1 | 2 | 130 {
  return ({ passed: 0, violated: 1, inconclusive: isInterrupted ? 130 : 2 } as const)[verdict];
}

const verdictNames = { passed: 'conforms', violated: 'diverges', inconclusive: 'could not tell' } as const;

/**
 * Formats the JSON result of a checking command. It always has `unchecked`.
 *
 * @param fields the command-specific fields; a `verdict` among them replaces the default name of the verdict
 */
export function conclusionJson(conclusion: Conclusion, fields: object): string {
  const { verdict, unchecked } = conclusion;
  return resultJson(exitCodeOf(conclusion), { verdict: verdictNames[verdict], unchecked, ...fields });
}
