import type { ActionCoverage, CoverageCount, CoverageReport, CoveredTrace } from '@synod/conformance';
import { thousands } from '@synod/tla';

/** A remark about an action, if the number of its taken steps does not tell everything. */
export function actionNote({ action, steps, taken }: ActionCoverage, { sets }: CoverageReport): string {
  if (taken) return steps.taken === 0 && steps.total > 0 ? 'taken, not known which step' : '';
  return steps.perhaps > 0 || sets.actionsPerhaps.includes(action) ? 'perhaps taken' : 'never taken';
}

/** Whether an execution conforms, and took no step that those before it had not. */
function addsNothing({ verdict, fresh }: CoveredTrace): boolean {
  return verdict === 'conforms' && fresh === 0;
}

/** `12 traces: 9 conform, 2 diverge, 1 could not be judged; 3 of those that conform add no new step`. */
export function tracesText(traces: readonly CoveredTrace[]): string {
  const count = (verdict: CoveredTrace['verdict']): number =>
    traces.filter((trace) => trace.verdict === verdict).length;
  const [conforming, diverging, untold] = [count('conforms'), count('diverges'), count('could not tell')];
  const parts = [`${thousands(conforming)} ${conforming === 1 ? 'conforms' : 'conform'}`];
  if (diverging > 0) parts.push(`${thousands(diverging)} ${diverging === 1 ? 'diverges' : 'diverge'}`);
  if (untold > 0) parts.push(`${thousands(untold)} could not be judged`);
  const useless = traces.filter(addsNothing).length;
  const added =
    useless === 0
      ? ''
      : `; ${thousands(useless)} of those that conform ${useless === 1 ? 'adds' : 'add'} no new step`;
  return `${thousands(traces.length)} ${traces.length === 1 ? 'trace' : 'traces'}: ${parts.join(', ')}${added}`;
}

/** The share that was taken, in percent for a column, rounded down: `100.0` means all. */
export function percentText({ taken, total }: Pick<CoverageCount, 'taken' | 'total'>): string {
  if (total === 0) return '–';
  return (Math.floor((taken * 1000) / total) / 10).toFixed(1);
}
