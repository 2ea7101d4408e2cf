import type { CoverageReport, MissingStep } from '@synod/conformance';
import { type Colours, shorten, visible } from '@synod/conformance/text';
import { thousands } from '@synod/tla';
import { plainTable } from '../../terminal/table.js';
import { actionNote, percentText, tracesText } from './summary.js';

/** A report for people: how much was taken, what never was, how to get there, and which traces add nothing. */
export function coverageText(told: CoverageReport, all: boolean, colours: Colours): string {
  const report = visible(told);
  const parts = [totals(report, colours)];
  const never = neverTaken(report, colours);
  if (never.length > 0) parts.push(never.join('\n'));
  if (report.byAction.length > 0) parts.push(actionTable(report, colours));
  if (report.missing.length > 0) parts.push(missingText(report.missing, all, colours));
  parts.push(tracesText(report.traces));
  return parts.join('\n\n');
}

function totals({ actions, steps, states, against }: CoverageReport, colours: Colours): string {
  const rows = Object.entries({ actions, steps, states }).map(([what, count]) => [
    what,
    thousands(count.total),
    thousands(count.taken),
    percentText(count),
    thousands(count.perhaps),
  ]);
  return plainTable([against, 'total', 'taken', '%', 'perhaps'], rows, colours);
}

function neverTaken(report: CoverageReport, colours: Colours): readonly string[] {
  const named = (note: string): readonly string[] =>
    report.byAction.filter((action) => actionNote(action, report) === note).map(({ action }) => action);
  const [never, perhaps] = [named('never taken'), named('perhaps taken')];
  return [
    ...(never.length === 0 ? [] : [`${colours.red('actions never taken:')} ${never.join(', ')}`]),
    ...(perhaps.length === 0 ? [] : [`${colours.yellow('actions perhaps taken:')} ${perhaps.join(', ')}`]),
  ];
}

function actionTable(report: CoverageReport, colours: Colours): string {
  const rows = report.byAction.map((action) => [
    action.action === '' ? '(no name)' : action.action,
    thousands(action.steps.total),
    thousands(action.steps.taken),
    percentText(action.steps),
    thousands(action.steps.perhaps),
    actionNote(action, report),
  ]);
  return plainTable(['action', 'steps', 'taken', '%', 'perhaps', ''], rows, colours);
}

/** How many columns a line may take, and about how many lines are shown unless all are asked for. */
const [columns, mostLines] = [100, 10];

/** The shortest behaviours to steps not taken, each on as many lines as it needs. */
function missingText(missing: readonly MissingStep[], all: boolean, colours: Colours): string {
  const lines = [colours.bold('for each action, the shortest way to a step not yet taken')];
  for (const [index, step] of missing.entries()) {
    const own = behaviourLines(step, all, colours);
    if (!all && index > 0 && lines.length - 1 + own.length > mostLines) {
      lines.push(`  and ${thousands(missing.length - index)} more: --all shows them`);
      break;
    }
    lines.push(...own);
  }
  return lines.join('\n');
}

/** The labels with arrows between them, the last one as the step that is missing. */
function behaviourLines({ behaviour, perhaps }: MissingStep, all: boolean, colours: Colours): string[] {
  const lines: string[] = [];
  let [line, length] = ['', 0];
  for (const [index, label] of behaviour.entries()) {
    const isLast = index === behaviour.length - 1;
    const text = all ? label : shorten(label, columns - 8);
    const after = isLast ? (perhaps ? '  (perhaps taken)' : '') : ' →';
    const wide = text.length + after.length;
    if (length > 0 && length + 1 + wide > columns) {
      lines.push(line);
      [line, length] = ['', 0];
    }
    const before = length > 0 ? ' ' : lines.length === 0 ? '  ' : '    ';
    line += `${before}${isLast ? colours.bold(text) : text}${after}`;
    length += before.length + wide;
  }
  return [...lines, line];
}
