import { Checklist, type Conclusion, settle } from '@synod/checklist/internal';
import type { ProofResult, TheoremResult } from '@synod/prover';
import { verdictOf } from '@synod/prover/internal';
import { counted } from '@synod/tla/internal';
import type { ProveFlags } from './flags.js';

export interface ModuleReport extends ProofResult {
  readonly file: string;
  readonly conclusion: Conclusion;
}

export interface Report extends Pick<ProofResult, 'verdict' | 'message'> {
  readonly conclusion: Conclusion;
  readonly modules: readonly ModuleReport[];
}

export function toReport(
  modules: readonly ModuleReport[],
  isInterrupted: boolean,
  flags: ProveFlags,
): Report {
  const checklist = new Checklist();
  for (const { conclusion, module } of modules) checklist.include(conclusion, module);
  const conclusion = settle(checklist.conclude({ isInterrupted }), flags);
  const verdict = verdictOf(conclusion);
  const causes = modules.filter((module) => module.verdict === verdict);
  const message = (verdict === 'proved' ? causes : causes.slice(0, 1))
    .map((module) => module.message)
    .join(' ');
  return { verdict, message, conclusion, modules };
}

/** Counts the outcomes: `12 theorems proved, 1 failed, 2 not attempted`. */
export function countsText({ modules, verdict }: Report): string {
  const rows = modules.flatMap(({ theorems }) => theorems);
  const count = (outcome: TheoremResult['outcome']): number =>
    rows.filter((row) => row.outcome === outcome).length;
  const otherCounts = (['failed', 'unknown', 'not attempted'] as const)
    .filter((outcome) => count(outcome) > 0)
    .map((outcome) => `${count(outcome)} ${outcome}`);
  const isInDoubt = verdict === 'unknown' && count('unknown') === 0 && count('proved') > 0;
  return [
    `${counted(count('proved'), 'theorem')} proved`,
    ...otherCounts,
    ...(isInDoubt ? ['but the run is inconclusive'] : []),
  ].join(', ');
}
