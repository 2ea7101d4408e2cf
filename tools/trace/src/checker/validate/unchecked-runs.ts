// The `not checked` lines of several runs.
import { dirname } from 'node:path';
import { type Unchecked, uncheckedLines } from '@synod/checklist/internal';
import type { TraceReport } from '@synod/conformance';
import { escapeInvisible, filesText } from '@synod/conformance/text/internal';
import { uncheckedOf } from '@synod/validate/internal';

interface Line {
  readonly run: string;
  readonly text: string;
  /** The first check that the line lists. The others have the same reason. */
  readonly check: Unchecked;
}

/** Lists each kind of line once, with the runs that it concerns. */
export function uncheckedByRun(reports: readonly TraceReport[], perDirectory = false): readonly string[] {
  const total = new Set(reports.map((report) => runName(report, perDirectory))).size;
  if (total === 1) return uncheckedLines(escapeInvisible(reports.flatMap(uncheckedOf)));
  const groups: [Line, ...Line[]][] = [];
  for (const line of reports.flatMap((report) => linesOf(report, runName(report, perDirectory)))) {
    const group = groups.find(([first]) => first.text === line.text || isAlike(first.check, line.check));
    if (group === undefined) groups.push([line]);
    else group.push(line);
  }
  return groups.map((group) => escapeInvisible(`${group[0].text} (${runsText(group, total)})`));
}

function runName({ files: [file = ''], covered }: TraceReport, perDirectory: boolean): string {
  if (perDirectory) return dirname(file);
  // One run of a store has a report for each configuration.
  return covered === undefined ? file : 'the store';
}

function linesOf(report: TraceReport, run: string): readonly Line[] {
  const checks = uncheckedOf(report);
  return checks.flatMap((check) => {
    const listed = checks.filter(({ reason }) => reason === check.reason);
    return listed[0] === check ? uncheckedLines(listed).map((text) => ({ run, text, check })) : [];
  });
}

/** A remark on a comparison cites the nodes, lines and ballots of its run in either its name or its reason. */
function isAlike(a: Unchecked, b: Unchecked): boolean {
  if (a.kind !== 'comparison' || b.kind !== 'comparison' || a.waiver !== b.waiver || a.status !== b.status)
    return false;
  // With these, another name or reason is another finding.
  if (a.waiver === 'order-dependent' || (a.waiver === undefined && a.status === 'undecided')) return false;
  return a.name === b.name || a.reason === b.reason;
}

function runsText(group: readonly Line[], total: number): string {
  const runs = [...new Set(group.map(({ run }) => run))];
  const isUniform = group.every(({ text }) => text === group[0]?.text);
  if (isUniform && runs.length === total) return `in all ${total} runs`;
  const note = isUniform ? '' : '; details differ, shown for the first';
  return `in ${runs.length} of ${total} runs: ${filesText({ files: runs })}${note}`;
}
