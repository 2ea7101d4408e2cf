import type { ActionCoverage, CoverageCount, CoverageReport, CoveredTrace } from '@synod/conformance';
import { thousands } from '@synod/tla/internal';

/** Returns the note for an action's row in the coverage table, or '' if the transition counts need no explanation. */
export function actionNote(
  { action, steps, taken: isCovered }: ActionCoverage,
  { sets }: CoverageReport,
): string {
  if (isCovered) return steps.taken === 0 && steps.total > 0 ? 'covered, transition unknown' : '';
  return steps.perhaps > 0 || sets.actionsPerhaps.includes(action) ? 'possibly covered' : 'not covered';
}

/** Whether a trace conforms but covers no step that earlier traces had not covered. */
function isRedundant({ verdict, fresh: newTransitions }: CoveredTrace): boolean {
  return verdict === 'conforms' && newTransitions === 0;
}

/** Formats a summary such as `12 traces: 9 conform, 2 diverge, 1 inconclusive; 3 conforming traces add no coverage`. */
export function tracesText({ traces, unbounded, unchecked = [] }: CoverageReport): string {
  const isOpen = unchecked.some(({ status, waiver }) => status === 'undecided' && waiver !== undefined);
  const [one, many] = isOpen ? ['matches', 'match'] : ['conforms', 'conform'];
  const count = (verdict: CoveredTrace['verdict']): number =>
    traces.filter((trace) => trace.verdict === verdict).length;
  const [conforming, diverging, inconclusive] = [
    count('conforms'),
    count('diverges'),
    count('could not tell'),
  ];
  const parts = [`${thousands(conforming)} ${conforming === 1 ? one : many}`];
  if (diverging > 0) parts.push(`${thousands(diverging)} ${diverging === 1 ? 'diverges' : 'diverge'}`);
  if (inconclusive > 0) parts.push(`${thousands(inconclusive)} inconclusive`);
  const redundant = unbounded === undefined ? traces.filter(isRedundant).length : 0;
  const redundantNote =
    redundant === 0
      ? ''
      : `; ${thousands(redundant)} conforming ${redundant === 1 ? 'trace adds' : 'traces add'} no coverage`;
  return `${thousands(traces.length)} ${traces.length === 1 ? 'trace' : 'traces'}: ${parts.join(', ')}${redundantNote}`;
}

/** Formats coverage as a percentage. It rounds down, so `100.0` means full coverage. */
export function percentText({ taken: covered, total }: Pick<CoverageCount, 'taken' | 'total'>): string {
  if (total === 0) return '–';
  return (Math.floor((covered * 1000) / total) / 10).toFixed(1);
}
