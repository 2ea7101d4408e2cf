import { Checklist, type Conclusion } from '@synod/checklist/internal';
import type { ProofResult, TheoremResult } from '@synod/prover';
import { verdictOf } from '@synod/prover/internal';
import { counted } from '@synod/tla/internal';
import { withOverridden } from '../../terminal/overridden.js';
import type { UnprovedTheorem } from './bundled.js';
import type { ProveFlags } from './flags.js';

/** A theorem's row in the report. It has no source location (`place`) if the theorem was not passed to the prover. */
export type TheoremRow = Omit<TheoremResult, 'place'> & Partial<Pick<TheoremResult, 'place'>>;

export interface ModuleReport extends Omit<ProofResult, 'theorems'> {
  readonly file: string;
  readonly theorems: readonly TheoremRow[];
  readonly conclusion: Conclusion;
}

export interface Report extends Pick<ProofResult, 'verdict' | 'message'> {
  readonly conclusion: Conclusion;
  readonly modules: readonly ModuleReport[];
}

export function unprovedTheoremRow(theorem: UnprovedTheorem): TheoremRow {
  return {
    ...theorem,
    outcome: 'not attempted',
    hasLiveness: false,
    skipped: [],
    using: [],
    assuming: [],
    seconds: 0,
  };
}

export function toReport(
  modules: readonly ModuleReport[],
  isInterrupted: boolean,
  flags: ProveFlags,
): Report {
  const checklist = new Checklist();
  for (const { conclusion, module } of modules) checklist.include(conclusion, module);
  const conclusion = withOverridden(checklist.conclude({ isInterrupted }), flags);
  const verdict = verdictOf(conclusion);
  const causes = modules.filter((module) => module.verdict === verdict);
  const message = (verdict === 'proved' ? causes : causes.slice(0, 1))
    .map((module) => module.message)
    .join(' ');
  return { verdict, message, conclusion, modules };
}

/** Counts the outcomes: `12 theorems proved, 1 failed, 2 not attempted`. */
export function countsText(modules: readonly ModuleReport[]): string {
  const rows = modules.flatMap(({ theorems }) => theorems);
  const count = (outcome: TheoremRow['outcome']): number =>
    rows.filter((row) => row.outcome === outcome).length;
  const otherCounts = (['failed', 'unknown', 'not attempted'] as const)
    .filter((outcome) => count(outcome) > 0)
    .map((outcome) => `${count(outcome)} ${outcome}`);
  return [`${counted(count('proved'), 'theorem')} proved`, ...otherCounts].join(', ');
}
