import type { ProofResult, TheoremResult } from '@synod/prover';
import { counted } from '@synod/tla';
import type { UnprovedTheorem } from './bundled.js';

/** A theorem's row in the report. It has no source location (`place`) if the theorem was not passed to the prover. */
export type TheoremRow = Omit<TheoremResult, 'place'> & Partial<Pick<TheoremResult, 'place'>>;

export interface ModuleReport extends Omit<ProofResult, 'theorems'> {
  readonly file: string;
  readonly theorems: readonly TheoremRow[];
}

export interface Report extends Pick<ProofResult, 'verdict' | 'message'> {
  readonly exitCode: number;
  readonly modules: readonly ModuleReport[];
}

export function unprovedTheoremRow(theorem: UnprovedTheorem): TheoremRow {
  return { ...theorem, outcome: 'not attempted', hasLiveness: false, using: [], assuming: [], seconds: 0 };
}

export function toReport(modules: readonly ModuleReport[], isInterrupted: boolean): Report {
  const worst =
    modules.find(({ verdict }) => verdict === 'failed') ??
    modules.find(({ verdict }) => verdict !== 'proved');
  const verdict = worst?.verdict ?? 'proved';
  const exitCode = { proved: 0, failed: 1, unknown: isInterrupted ? 130 : 2 }[verdict];
  const message = (worst === undefined ? modules : [worst]).map((module) => module.message).join(' ');
  return { verdict, message, exitCode, modules };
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
