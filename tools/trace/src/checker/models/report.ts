// The output of `synod check` for several models.

import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import type { ReportContent } from '@synod/page/internal';
import { counted, thousands } from '@synod/tla/internal';
import type { ShardReport, TraceReport } from '@synod/validate';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours, wrapToTerminal } from '../../terminal/display.js';
import { escapeXml } from '../../terminal/junit-xml.js';
import { commandRemarks } from '../../terminal/left-out.js';
import { clearStatusLine } from '../../terminal/progress.js';
import { shardText } from '../../terminal/shard.js';
import type { ExploreFlags } from '../explore/flags.js';
import { preformatted } from '../reports/plain-page.js';
import { publishResult } from '../reports/publish.js';
import { repeatedNote, repeatedRuns } from '../validate/broken-rules.js';
import { uncheckedByRun } from '../validate/unchecked-runs.js';
import type { Fate } from './fates.js';
import { listFiles } from './find-models.js';
import { filesOf } from './job.js';
import type { Plan } from './plan.js';
import { detailText, type Row } from './row.js';

interface Result {
  readonly rows: readonly Row[];
  readonly plan: Plan;
  readonly shard: ShardReport | undefined;
  readonly conclusion: Conclusion;
}

const labels = { violated: 'failed', inconclusive: 'inconclusive', passed: 'passed' } as const;
const colourNames = { violated: 'red', inconclusive: 'yellow', passed: 'green' } as const;

const hasPassed = ({ conclusion }: Row): boolean => conclusion.verdict === 'passed';

/** Returns, for each row in turn, the earlier one that has the same reason. */
function repeatFinder(): (row: Row) => Row | undefined {
  const firsts = new Map<string | undefined, Row>();
  return (row) => {
    const first = firsts.get(row.reason);
    if (first === undefined && row.reason !== undefined) firsts.set(row.reason, row);
    return first;
  };
}

/** It names the module unless that is evident. */
function verdictText(
  { conclusion, outcome, reason, test, model: { cfg, module } = {} }: Row,
  repeated?: Row,
): string {
  const isEvident =
    module === undefined || test.name !== cfg || cfg.startsWith(module.slice(0, -'.tla'.length));
  const text = repeated ? `same reason as ${repeated.test.name}` : (reason?.split('\n', 1)[0] ?? outcome);
  return `${labels[conclusion.verdict]}: ${text}${isEvident ? '' : ` (${module})`}`;
}

/** Prints the heading, and then each row as soon as it is known. With --json, they are the progress on standard error. */
export function rowPrinter(jobs: Plan['jobs'], { json, color }: ExploreFlags): (row: Row) => void {
  const print = json === true ? console.error : console.log;
  const style = colours(color && json !== true);
  const width = jobs
    .flatMap(
      (job) =>
        (job.type === 'model' && job.name) ||
        filesOf(job)
          .flatMap(listFiles)
          .map(({ file }) => file),
    )
    .reduce((max, { length }) => Math.max(max, length), 'model'.length);
  const line = (name: string, states: string, time: string, verdict: string): string =>
    wrapToTerminal([name.padEnd(width), states.padStart(11), time.padStart(7), verdict].join('  '));
  if (jobs.length > 0) print(style.bold(line('model', 'states', 'time', 'verdict')));
  const repeated = repeatFinder();
  return (row) => {
    const verdict = style[colourNames[row.conclusion.verdict]](verdictText(row, repeated(row)));
    clearStatusLine();
    print(line(row.test.name, ...figures(row), verdict));
  };
}

function figures({ states, test }: Row): readonly [states: string, time: string] {
  return [states === undefined ? '–' : thousands(states), `${test.seconds.toFixed(1)} s`];
}

export async function printResult(result: Result, flags: ExploreFlags): Promise<void> {
  const { rows, conclusion } = result;
  console.log(flags.json === true ? resultJson(result) : resultText(result, flags));
  await publishResult('check', conclusion, flags, {
    // Some CI servers reject a report without a test case, which an empty shard would have.
    cases: () =>
      rows.length > 0 ? rows.map(({ test }) => test) : [{ name: planLines(result).join(', '), seconds: 0 }],
    annotations: () => Promise.resolve(rows.flatMap(({ annotations }) => annotations)),
    html: () => resultPage(result),
  });
}

function planLines({ plan, shard, conclusion }: Result): readonly string[] {
  const excluded = filesWith('excluded', plan).length;
  return [
    ...uncheckedLines(commandRemarks(conclusion)),
    ...(excluded === 0 ? [] : [`excluded: ${counted(excluded, 'file')}`]),
    ...(shard === undefined ? [] : [shardText(shard, 'files')]),
  ];
}

function filesWith(wanted: Fate, { files }: Plan): readonly string[] {
  return files.filter(({ fate }) => fate === wanted).map(({ file }) => file);
}

function totals(rows: readonly Row[]): string {
  const counts = Object.entries(labels).flatMap(([verdict, label]) => {
    const { length } = rows.filter(({ conclusion }) => conclusion.verdict === verdict);
    return length === 0 ? [] : [`${length} ${label}`];
  });
  return [...counts, `${rows.length} total`].join(', ');
}

const isAllSaid = (row: Row): boolean =>
  [row.outcome, `${row.test.name}: ${row.reason}`].includes(detailText(row));

function executionsOf(rows: readonly Row[]): readonly TraceReport[] {
  return rows.flatMap(({ model, result }) => (model === undefined ? [result as TraceReport] : []));
}

function resultText(result: Result, { color, coverage }: ExploreFlags): string {
  const { rows } = result;
  const { bold } = colours(color);
  const namesByNote = new Map<string, readonly string[]>();
  for (const row of rows.filter(hasPassed))
    for (const note of row.notes ?? [])
      namesByNote.set(note, [...(namesByNote.get(note) ?? []), row.test.name]);
  const notes = Array.from(namesByNote, ([note, names]) =>
    note.startsWith(`${names.join(', ')}:`) ? note : `${names.join(', ')}: ${note}`,
  );
  const runs = executionsOf(rows);
  if (runs.length > 1) notes.push(...uncheckedByRun(runs));
  const unexplained = repeatedRuns(runs);
  const repeated = repeatFinder();
  // Whoever checks one model that expects a violation wants to see it.
  const isOnlyModel = rows.length === 1 && rows[0]?.model?.expected !== undefined;
  const details = rows
    .filter((row) => !unexplained.has(row.result as TraceReport))
    .filter(
      (row) =>
        (!hasPassed(row) || coverage === true || isOnlyModel) &&
        repeated(row) === undefined &&
        !isAllSaid(row),
    )
    .map(
      (row) =>
        `${bold(`${labels[row.conclusion.verdict].toUpperCase()} ${row.test.name}`)}\n${detailText(row)}`,
    );
  if (unexplained.size > 0) details.push(repeatedNote);
  const sections = [[...notes, ...planLines(result)].join('\n'), ...details, bold(totals(rows))];
  return `\n${sections.filter(Boolean).join('\n\n')}`;
}

function resultJson({ rows, plan, shard, conclusion }: Result): string {
  const models = rows.flatMap(({ model, result, outcome, test, conclusion: own }) => {
    if ((model?.cfg ?? model?.module) === undefined) return [];
    return JSON.parse(
      conclusionJson(own, { format: undefined, ...model, says: outcome, error: test.error, result }),
    ) as unknown;
  });
  return conclusionJson(conclusion, {
    shard,
    models,
    executions: executionsOf(rows),
    ignoredFiles: filesWith('left out', plan),
    excludedFiles: filesWith('excluded', plan),
  });
}

/** The table is plain HTML, so that it can be read where a CI server blocks scripts. The web UI shows it as a view. */
async function resultPage(result: Result): Promise<string> {
  const rows = result.rows.toSorted((a, b) => Number(hasPassed(a)) - Number(hasPassed(b)));
  const repeats = rows.map(repeatFinder());
  const traces = rows.filter(({ viewed }) => viewed !== undefined);
  const entries = [...traces, ...rows.filter(({ viewed, viewedModel }) => !viewed && viewedModel)];
  const names = (await import('@synod/page/internal')).uniqueNames(entries.map(({ test }) => test.name));
  const links = new Map(entries.map((row, index) => [row, encodeURIComponent(names[index] ?? '')]));
  const lines = rows.map((row, i) => {
    const [name, entry] = [escapeXml(row.test.name), links.get(row)];
    const target =
      entry === undefined ? `row-${i}` : `${row.viewed ? 'logs' : 'specification'}?entry=${entry}`;
    const link = `<a href="#${target}">${name}</a>`;
    const verdict = `<td${row.conclusion.verdict === 'violated' ? ' class="violation"' : ''}>${escapeXml(verdictText(row, repeats[i]))}`;
    return `<tr><td>${[link, ...figures(row)].join('<td>')}${verdict}`;
  });
  const sharers = rows.filter(({ test }) => (test.failure ?? test.error) !== undefined).length || 1;
  const sections = rows.map((row, i) => {
    const summary = `<summary><b>${escapeXml(row.test.name)}</b> ${escapeXml(verdictText(row, repeats[i]))}</summary>`;
    return `<details${hasPassed(row) || repeats[i] ? '' : ' open'}>${summary}${preformatted(detailText(row), ` id="row-${i}"`, sharers)}</details>`;
  });
  const overview = [
    `<section id="overview" class="frame"><h1>synod check: ${totals(rows)}</h1>`,
    `<table><tr><th>model<th>states<th>time<th>verdict\n${lines.join('\n')}</table>`,
    preformatted(planLines(result).join('\n')),
    ...sections,
    '</section>',
  ];
  const content: ReportContent = {
    names,
    judged: traces.flatMap(({ viewed }) => viewed ?? []),
    models: entries.map(({ viewedModel }) => viewedModel),
  };
  const page = (await import('@synod/page')).pageText(content);
  return page.replace('<body>', () => `<body>\n${overview.join('\n')}`);
}
