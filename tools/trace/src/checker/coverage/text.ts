import { uncheckedLines } from '@synod/checklist/internal';
import type { CoverageReport, MissingStep } from '@synod/conformance';
import type { Colours } from '@synod/conformance/text';
import { escapeInvisible, shorten } from '@synod/conformance/text/internal';
import { thousands } from '@synod/tla/internal';
import { plainTable } from '../../terminal/table.js';
import { actionNote, percentText, tracesText } from './summary.js';

/** Formats a coverage report: totals, uncovered actions, paths to uncovered transitions, and a trace summary. */
export function coverageText(rawReport: CoverageReport, showAll: boolean, colours: Colours): string {
  const report = escapeInvisible(rawReport);
  const parts = [totalsTable(report, colours)];
  const uncovered = uncoveredActionLines(report, colours);
  if (uncovered.length > 0) parts.push(uncovered.join('\n'));
  if (report.byAction.length > 0 && report.unbounded === undefined) parts.push(actionTable(report, colours));
  if (report.missing.length > 0) parts.push(uncoveredPathsText(report.missing, showAll, colours));
  parts.push([tracesText(report), ...uncheckedLines(report.unchecked ?? [])].join('\n'));
  return parts.join('\n\n');
}

function totalsTable(
  { actions, steps, states, unbounded, against: modelName }: CoverageReport,
  colours: Colours,
): string {
  const counts = unbounded === undefined ? { actions, transitions: steps, states } : { actions };
  const rows = Object.entries(counts).map(([kind, count]) => [
    kind,
    thousands(count.total),
    thousands(count.taken),
    percentText(count),
    thousands(count.perhaps),
  ]);
  return plainTable([modelName, 'total', 'covered', '%', 'possibly'], rows, colours);
}

function uncoveredActionLines(report: CoverageReport, colours: Colours): readonly string[] {
  const actionsWithNote = (note: string): readonly string[] =>
    report.byAction.filter((action) => actionNote(action, report) === note).map(({ action }) => action);
  const [uncovered, possiblyCovered] = [actionsWithNote('not covered'), actionsWithNote('possibly covered')];
  return [
    ...(uncovered.length === 0 ? [] : [`${colours.red('actions not covered:')} ${uncovered.join(', ')}`]),
    ...(possiblyCovered.length === 0
      ? []
      : [`${colours.yellow('actions possibly covered:')} ${possiblyCovered.join(', ')}`]),
  ];
}

function actionTable(report: CoverageReport, colours: Colours): string {
  const rows = report.byAction.map((action) => [
    action.action === '' ? '(unnamed)' : action.action,
    thousands(action.steps.total),
    thousands(action.steps.taken),
    percentText(action.steps),
    thousands(action.steps.perhaps),
    actionNote(action, report),
  ]);
  return plainTable(['action', 'transitions', 'covered', '%', 'possibly', ''], rows, colours);
}

/** Size limits for the list of paths to uncovered transitions. `maxLines` is approximate, and `--all` disables it. */
const [maxColumns, maxLines] = [100, 10];

/** Formats the shortest behaviours that reach uncovered steps. */
function uncoveredPathsText(missing: readonly MissingStep[], showAll: boolean, colours: Colours): string {
  const lines = [colours.bold('shortest path to an uncovered transition of each action')];
  for (const [index, step] of missing.entries()) {
    const stepLines = behaviourLines(step, showAll, colours);
    if (!showAll && index > 0 && lines.length - 1 + stepLines.length > maxLines) {
      lines.push(`  and ${thousands(missing.length - index)} more (use --all to show them)`);
      break;
    }
    lines.push(...stepLines);
  }
  return lines.join('\n');
}

/** Formats a behaviour as action labels joined by arrows, with line wrapping. The last label is the uncovered step. */
function behaviourLines(
  { behaviour, perhaps: isPossiblyCovered }: MissingStep,
  showAll: boolean,
  colours: Colours,
): string[] {
  const lines: string[] = [];
  let [line, length] = ['', 0];
  for (const [index, label] of behaviour.entries()) {
    const isLast = index === behaviour.length - 1;
    const text = showAll ? label : shorten(label, maxColumns - 8);
    const suffix = isLast ? (isPossiblyCovered ? '  (possibly covered)' : '') : ' →';
    const labelWidth = text.length + suffix.length;
    if (length > 0 && length + 1 + labelWidth > maxColumns) {
      lines.push(line);
      [line, length] = ['', 0];
    }
    const prefix = length > 0 ? ' ' : lines.length === 0 ? '  ' : '    ';
    line += `${prefix}${isLast ? colours.bold(text) : text}${suffix}`;
    length += prefix.length + labelWidth;
  }
  return [...lines, line];
}
