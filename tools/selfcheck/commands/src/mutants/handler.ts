import type { Project } from '@synod/models/internal';
import {
  catalogue,
  exitCode,
  type Kill,
  type Mutant,
  type Report,
  type Result,
  runMutants,
  witnesses,
} from '@synod/mutants';
import { InputError } from '@synod/tla';
import { counted, thousands } from '@synod/tla/internal';
import {
  type Colours,
  colours,
  keepArrayMethodsOutOfLine,
  plainList,
  plainTable,
  printResult,
  raiseOptimisationThreshold,
  resultJson,
  terminalProgress,
} from '@synod/trace/internal';
import type { MutantsOptions } from './command.js';
import { operatorLabel } from './operator-labels.js';
import { protocolMutantsCommand } from './protocol.js';

/**
 * Runs `selfcheck mutants`, which applies one mutation at a time to copies of the TypeScript specifications, and shows
 * which check kills each mutant.
 *
 * @returns the exit code: 1 if a mutant survives
 */
export async function mutantsCommand(project: Project, options: MutantsOptions): Promise<number> {
  raiseOptimisationThreshold();
  keepArrayMethodsOutOfLine();
  if (options.protocol === true) return protocolMutantsCommand(project, options);
  for (const option of ['seeds', 'markdown'] as const) {
    if (options[option] === undefined) continue;
    throw new InputError('needs-protocol', `--${option} requires --protocol`);
  }
  const all = await catalogue();
  const { only } = options;
  const selectedSet = new Set(only === undefined ? all : only.flatMap((text) => matchMutants(all, text)));
  const selected = all.filter((mutant) => selectedSet.has(mutant));
  if (options.list === true) {
    const rows = selected.map(({ id, damage: operator, source }) => [
      id,
      operatorLabel(operator),
      `${source.file}:${source.line}`,
    ]);
    const text = plainList(rows, colours(options.color));
    return printResult(options.json, 0, { mutants: selected.map(mutantJson) }, text);
  }
  const progress = terminalProgress();
  const report = await runMutants({
    mutants: selected,
    all,
    witnesses,
    project: project.root,
    onResult: ({ mutant }, done) => progress(`${done} of ${selected.length} mutants: ${mutant.id}`),
  }).finally(() => progress.done());
  if (options.json === true) console.log(resultJson(exitCode(report), reportJson(report)));
  else {
    const paint = colours(options.color);
    for (const result of report.results) console.log(mutantText(result, paint));
    console.log(`\n${mutantsSummary(report, paint)}`);
  }
  return exitCode(report);
}

function matchMutants(all: readonly Mutant[], only: string): readonly Mutant[] {
  const matches = all.filter(({ id }) => id.includes(only));
  // `Paxos!Send` should not also select `MultiPaxos!Send`.
  const atWordStart = matches.filter(
    ({ id }) => id.startsWith(only) || /\W/.test(id[id.indexOf(only) - 1] ?? ''),
  );
  if (matches.length > 0) return atWordStart.length > 0 ? atWordStart : matches;
  throw new InputError(
    'no-mutant',
    `no mutant ID contains "${only}"; run "npm run selfcheck -- mutants --list" for a list`,
  );
}

function reportJson(report: Report): object {
  const mutants = report.results.map(({ mutant, outcome, witness }) => ({
    ...mutantJson(mutant),
    outcome,
    ...(witness === undefined ? {} : { witness: { ...witness, mutants: undefined } }),
  }));
  return { seconds: report.seconds, unknown: report.unknown, mutants };
}

/** A mutant for JSON output, without its internal fields. */
function mutantJson({
  id,
  definition,
  damage: operator,
  source,
  conjunct,
  original,
  mutated,
}: Mutant): object {
  return { id, definition, damage: operator, ...source, conjunct, original, mutated };
}

/** Longer states are truncated. The conjunct that explains the mismatch is still printed, and `--json` has the full state. */
const maxStateLength = 160;

/** Formats one mutant: the mutation, its location, and the check that killed it. */
function mutantText(result: Result, paint: Colours): string {
  const { id, conjunct, source } = result.mutant;
  const location = [conjunct, `${source.file}:${source.line}`].filter((part) => part !== '').join('  ');
  return [`${paint.bold(id)}  ${location}`, ...outcomeText(result, paint)].join('\n');
}

const gaps = { models: "TLC's states do not show it", formulas: 'it is taken for the same formula' };

function outcomeText({ mutant, outcome, witness }: Result, paint: Colours): readonly string[] {
  switch (outcome.type) {
    case 'caught':
      return [...killText(outcome.by), ...(witness ? [`  changes no reachable step: ${witness.why}`] : [])];
    case 'equivalent':
      return [`  changes nothing: ${witness?.why}`];
    case 'stale':
      return [`  ${paint.red('killed by a model')}, so its witness is obsolete:`, ...killText(outcome.by)];
    case 'survived': {
      const gap = outcome.missedBy === undefined ? '' : ` (${gaps[outcome.missedBy]})`;
      return [`  ${paint.red('survived')}${gap}: ${mutant.original} → ${mutant.mutated}`];
    }
    case 'undecided':
      return [`  ${paint.yellow('inconclusive')}: ${outcome.reason}`];
  }
}

function killText(kill: Kill): readonly string[] {
  const { model, kind, what: subject, onlyIn, depth, state, decides: conjuncts } = kill;
  const side =
    onlyIn === undefined ? '' : ` only in ${onlyIn === 'the code' ? 'the TypeScript code' : onlyIn}`;
  const depthNote = depth === undefined ? '' : ` after ${counted(depth, 'step')}`;
  const values = Object.entries(state ?? {}).map(([variable, value]) => `${variable} = ${value}`);
  return [
    `  ${model}: ${kind} ${subject}${side}${depthNote}`,
    ...(values.length === 0 ? [] : [`  state: ${truncate(values.join(', '))}`]),
    ...conjuncts.map(
      ({ text, file, line }) => `  ${kind === 'formula' ? 'line' : 'conjunct'}: ${text} (${file}:${line})`,
    ),
  ];
}

function truncate(text: string): string {
  return text.length <= maxStateLength ? text : `${text.slice(0, maxStateLength)} …`;
}

/** Formats the number of mutants that each check killed, and a summary line. */
function mutantsSummary({ results, unknown, seconds }: Report, paint: Colours): string {
  const counts = new Map<string, number>();
  for (const result of results) counts.set(killedBy(result), (counts.get(killedBy(result)) ?? 0) + 1);
  const rows = [...counts].map(([by, count]) => [by, thousands(count)]);
  const failures = results.filter(({ outcome }) => !['caught', 'equivalent'].includes(outcome.type));
  const verdict = [
    `${counted(results.length, 'mutant')}, ${thousands(failures.length)} not killed, in ${seconds.toFixed(0)} s`,
    ...unknown.map((id) => `a witness refers to the unknown mutant ${id}`),
  ];
  return [plainTable(['killed by', 'mutants'], rows, paint), ...verdict].join('\n');
}

function killedBy({ outcome }: Result): string {
  switch (outcome.type) {
    case 'caught':
      return `${outcome.by.model}, ${outcome.by.kind}`;
    case 'equivalent':
      return 'nothing (equivalent)';
    case 'stale':
      return 'a model (obsolete witness)';
    case 'survived':
      return 'nothing (survived)';
    case 'undecided':
      return 'inconclusive';
  }
}
