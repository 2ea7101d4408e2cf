import type { Conclusion } from '@synod/checklist/internal';
import { resultJson } from './json-result.js';

/** The exit code of a checking command: 0 passed, 1 violated, 2 inconclusive, 130 interrupted before a verdict. */
export function exitCodeOf({ verdict, isInterrupted }: Conclusion): 0 | 1 | 2 | 130 {
  return ({ passed: 0, violated: 1, inconclusive: isInterrupted ? 130 : 2 } as const)[verdict];
}

/** Ends a checking command: names the remarks that kept it from passing, and returns the exit code. */
export function finishCheck(conclusion: Conclusion): number {
  const open = conclusion.unchecked.filter(({ status }) => status === 'undecided');
  const denied = new Set(open.flatMap(({ deniedWaiver }) => deniedWaiver ?? []));
  const doubts = new Set(open.flatMap(({ waiver }) => waiver ?? [])).difference(denied);
  if (conclusion.verdict !== 'inconclusive') return exitCodeOf(conclusion);
  if (denied.size > 0) console.error(`synod: inconclusive: --deny does not allow ${[...denied].join(', ')}`);
  // An allowance is no remedy while something else is undecided.
  if (doubts.size > 0 && open.every(({ waiver, kind }) => waiver !== undefined || kind === 'trace'))
    console.error(
      `synod: inconclusive: remove the cause, or accept it with --allow ${[...doubts].join(',')}`,
    );
  return exitCodeOf(conclusion);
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
