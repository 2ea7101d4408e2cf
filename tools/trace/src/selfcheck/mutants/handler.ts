import type { Project } from '@synod/models/internal';
import type { Catch, Mutant, Report, Result } from '@synod/mutants';
import { counted, InputError, thousands } from '@synod/tla';
import { type Colours, colours, terminalProgress } from '../../terminal/display.js';
import { printResult, resultJson } from '../../terminal/json-frame.js';
import { plainList, plainTable } from '../../terminal/table.js';
import type { MutantsOptions } from './command.js';
import { protocolMutantsCommand } from './protocol.js';

/**
 * `synod mutants`: damages the transcriptions one place at a time, in copies of them, and shows what gives each mutant
 * away.
 *
 * @returns the exit code: 1 if one survives
 */
export async function mutantsCommand(project: Project, options: MutantsOptions): Promise<number> {
  if (options.protocol === true) return protocolMutantsCommand(project, options);
  for (const option of ['seeds', 'markdown'] as const) {
    if (options[option] === undefined) continue;
    throw new InputError(
      'needs-protocol',
      `--${option} is for mistakes in the protocol: give --protocol, too`,
    );
  }
  // Loaded only here: it brings a parser that no other command needs.
  const { catalogue, exitCode, runMutants, witnesses } = await import('@synod/mutants');
  const all = await catalogue();
  const { only } = options;
  const wanted = new Set(only === undefined ? all : only.flatMap((text) => choose(all, text)));
  const chosen = all.filter((mutant) => wanted.has(mutant));
  if (options.list === true) {
    const rows = chosen.map(({ id, damage, source }) => [id, damage, `${source.file}:${source.line}`]);
    const text = plainList(rows, colours(options.color));
    return printResult(options.json, 0, { mutants: chosen.map(plainly) }, text);
  }
  const progress = terminalProgress();
  const report = await runMutants({
    mutants: chosen,
    all,
    witnesses,
    host: new URL('./host.js', import.meta.url).href,
    project: project.root,
    onResult: ({ mutant }, done) => progress(`${done} of ${chosen.length} mutants: ${mutant.id}`),
  }).finally(() => progress.done());
  if (options.json === true) console.log(resultJson(exitCode(report), reportJson(report)));
  else {
    const coloured = colours(options.color);
    for (const result of report.results) console.log(mutantText(result, coloured));
    console.log(`\n${mutantsSummary(report, coloured)}`);
  }
  return exitCode(report);
}

function choose(all: readonly Mutant[], only: string): readonly Mutant[] {
  const chosen = all.filter(({ id }) => id.includes(only));
  // `Paxos!Send` is not meant to choose MultiPaxos!Send too.
  const whole = chosen.filter(({ id }) => id.startsWith(only) || /\W/.test(id[id.indexOf(only) - 1] ?? ''));
  if (chosen.length > 0) return whole.length > 0 ? whole : chosen;
  throw new InputError('no-mutant', `no mutant's id contains "${only}"; synod mutants --list lists them`);
}

function reportJson(report: Report): object {
  const mutants = report.results.map(({ mutant, outcome, witness }) => ({
    ...plainly(mutant),
    outcome,
    ...(witness === undefined ? {} : { witness: { ...witness, mutants: undefined } }),
  }));
  return { seconds: report.seconds, unknown: report.unknown, mutants };
}

/** A mutant for a program, without what only the run needs. */
function plainly({ id, definition, damage, source, conjunct, original, mutated }: Mutant): object {
  return { id, definition, damage, ...source, conjunct, original, mutated };
}

/** A state longer than this is cut: what decides stands beside it, and `--json` has all of it. */
const longest = 160;

/** One mutant: what is damaged where, and what gave it away. */
export function mutantText(result: Result, paint: Colours): string {
  const { id, conjunct, source } = result.mutant;
  const damaged = [conjunct, `${source.file}:${source.line}`].filter((part) => part !== '').join('  ');
  return [`${paint.bold(id)}  ${damaged}`, ...outcomeText(result, paint)].join('\n');
}

function outcomeText({ mutant, outcome, witness }: Result, paint: Colours): readonly string[] {
  switch (outcome.type) {
    case 'caught':
      return catchText(outcome.by);
    case 'equivalent': {
      const { call, why, test } = witness ?? { call: '', why: '', test: undefined };
      return [
        `  no model: ${why}`,
        `  ${call} in a state of its own: ${cut(outcome.specified)} as specified, ${cut(outcome.damaged)} as damaged`,
        ...(test === undefined ? [] : [`  test: ${test.title} (${test.file})`]),
      ];
    }
    case 'stale':
      return [
        `  ${paint.red('is caught by a model')}, and needs no witness any more:`,
        ...catchText(outcome.by),
      ];
    case 'survived':
      return [`  ${paint.red('survives')}: ${mutant.original} → ${mutant.mutated}`];
    case 'undecided':
      return [`  ${paint.yellow('could not be judged')}: ${outcome.reason}`];
  }
}

function catchText(caught: Catch): readonly string[] {
  const { model, kind, what, onlyIn, depth, state, decides } = caught;
  const side = onlyIn === undefined ? '' : ` only in ${onlyIn}`;
  const way = depth === undefined ? '' : ` after ${counted(depth, 'step')}`;
  const values = Object.entries(state ?? {}).map(([variable, value]) => `${variable} = ${value}`);
  return [
    `  ${model}: ${kind} ${what}${side}${way}`,
    ...(values.length === 0 ? [] : [`  in ${cut(values.join(', '))}`]),
    ...decides.map(({ text, file, line }) => `  decided by: ${text} (${file}:${line})`),
  ];
}

function cut(text: string): string {
  return text.length <= longest ? text : `${text.slice(0, longest)} …`;
}

/** How many mutants were given away by what, and one line that says how it ended. */
export function mutantsSummary({ results, unknown, seconds }: Report, paint: Colours): string {
  const counts = new Map<string, number>();
  for (const result of results) counts.set(catcher(result), (counts.get(catcher(result)) ?? 0) + 1);
  const rows = [...counts].map(([by, count]) => [by, thousands(count)]);
  const bad = results.filter(({ outcome }) => !['caught', 'equivalent'].includes(outcome.type));
  const verdict = [
    `${counted(results.length, 'mutant')}, ${thousands(bad.length)} of them not caught, in ${seconds.toFixed(0)} s`,
    ...unknown.map((id) => `a witness names ${id}, and there is no such mutant`),
  ];
  return [plainTable(['caught by', 'mutants'], rows, paint), ...verdict].join('\n');
}

function catcher({ outcome }: Result): string {
  switch (outcome.type) {
    case 'caught':
      return `${outcome.by.model}, ${outcome.by.kind}`;
    case 'equivalent':
      return 'its witness, and no model';
    case 'stale':
      return 'a model, though it has a witness';
    case 'survived':
      return 'nothing';
    case 'undecided':
      return 'could not be judged';
  }
}
