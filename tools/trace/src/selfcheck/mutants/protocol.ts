import type { Project } from '@synod/models/internal';
import type { Found, HiddenMistake, Mistake, ProtocolReport, ProtocolResult, Trial } from '@synod/mutants';
import { counted, InputError, thousands } from '@synod/tla';
import { type Colours, colours, terminalProgress } from '../../terminal/display.js';
import { printResult, resultJson } from '../../terminal/json-frame.js';
import { plainList, plainTable } from '../../terminal/table.js';
import type { MutantsOptions } from './command.js';

/**
 * `synod mutants --protocol`: makes known mistakes in copies of the deployed roles, runs them in simulated clusters, and shows
 * what gives each away.
 *
 * @returns the exit code: 1 if one survives, or if the protocol without mistakes is not accepted
 */
export async function protocolMutantsCommand(project: Project, options: MutantsOptions): Promise<number> {
  const { hiddenMistakes, mistakes, protocolExitCode, protocolMarkdown, runProtocolMutants } = await import(
    '@synod/mutants'
  );
  const seeds = readSeeds(options.seeds);
  const texts = options.only ?? [''];
  const wanted = ({ id }: Mistake): boolean => texts.some((text) => id.includes(text));
  const chosen = { mistakes: mistakes.filter(wanted), hidden: hiddenMistakes.filter(wanted) };
  const all = [...chosen.mistakes, ...chosen.hidden];
  const unknown = texts.find((text) => !all.some(({ id }) => id.includes(text)));
  if (unknown !== undefined) {
    const message = `no mistake's id contains "${unknown}"; synod mutants --protocol --list lists them`;
    throw new InputError('no-mutant', message);
  }
  if (options.list === true) {
    const rows = all.map(({ id, mistake }) => [id, mistake]);
    const text =
      options.markdown === true ? protocolMarkdown().trimEnd() : plainList(rows, colours(options.color));
    return printResult(
      options.json === true && options.markdown !== true,
      0,
      { mutants: all.map(plainly) },
      text,
    );
  }
  const progress = terminalProgress();
  const report = await runProtocolMutants({
    ...chosen,
    seeds,
    host: new URL('./protocol-host.js', import.meta.url).href,
    project: project.root,
    onResult: ({ mistake }, done) => progress(`${done} of ${all.length} mistakes: ${mistake.id}`),
  }).finally(() => progress.done());
  const exitCode = protocolExitCode(report);
  if (options.json === true) console.log(resultJson(exitCode, reportJson(report)));
  else {
    const coloured = colours(options.color);
    for (const result of report.results) console.log(protocolMutantText(result, coloured));
    console.log(`\n${protocolSummary(report, coloured)}`);
  }
  return exitCode;
}

function readSeeds(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const seeds = Number(text);
  if (/^\d+$/.test(text) && seeds >= 1 && seeds <= 1_000_000) return seeds;
  throw new InputError('seeds', `--seeds takes a number from 1 to 1,000,000, and this is "${text}"`);
}

function plainly(mistake: Mistake | HiddenMistake): object {
  const { id, scenario, patches } = mistake;
  const proof = 'proof' in mistake ? { proof: mistake.proof } : {};
  return { id, mistake: mistake.mistake, scenario: scenario.name, patches, ...proof };
}

function reportJson({ results, deployed, seconds }: ProtocolReport): object {
  return {
    seconds,
    mutants: results.map(({ mistake, ...result }) => ({ ...plainly(mistake), ...result })),
    deployed: deployed.map(({ scenario, ...result }) => ({ scenario: scenario.name, ...result })),
  };
}

/** The part of an event that does not match, for people. */
const kinds: Readonly<Record<NonNullable<Trial['validation']>['kind'], string>> = {
  init: 'initial state not possible',
  action: 'action not possible',
  parameters: 'parameters not possible',
  observation: 'logged state not possible',
};

/** One mistake: what it is, what gave it away, and after how many runs. */
function protocolMutantText(result: ProtocolResult, paint: Colours): string {
  const { id, scenario, mistake } = result.mistake;
  const head = [`${paint.bold(id)}  ${scenario.name}`, `  ${mistake}`];
  return [...head, ...outcomeText(result, paint)].join('\n');
}

function outcomeText(
  { mistake, outcome, trial, witness }: ProtocolResult,
  paint: Colours,
): readonly string[] {
  switch (outcome) {
    case 'caught':
      // A check of the services is made once, and there is no trace.
      return mistake.scenario.check === undefined
        ? checksText(trial)
        : noticedIn(trial).map(([, { sentence }]) => `  noticed: ${sentence}`);
    case 'survived':
      return [`  ${paint.red('survives')} ${runsText(trial.runs)}`];
    case 'stale':
      return [`  ${paint.red('is caught, and there is a proof that it is not')}:`, ...checksText(trial)];
    case 'refuted':
      return [`  ${paint.red('its witness refutes its proof')}: ${witness?.difference ?? ''}`];
    case 'hidden': {
      const compared =
        witness === undefined ? '' : `; the same as deployed in ${thousands(witness.tried)} cases`;
      const proof = 'proof' in mistake ? mistake.proof : '';
      return [
        `  cannot be caught: ${proof}`,
        `  accepted in ${runsText(trial.runs)}${compared}`,
        ...ownChecks(trial),
      ];
    }
  }
}

function checksText(trial: Trial): readonly string[] {
  const { validation, runs } = trial;
  const byTrace =
    validation === undefined
      ? [`  validation: accepts ${runsText(runs)}`]
      : [
          `  validation, run ${validation.seed}: ${kinds[validation.kind]}: ${validation.sentence}`,
          ...validation.decides.map(({ text, file, line }) => `    false: ${text} (${file}:${line})`),
        ];
  const noticed = noticedIn(trial);
  const silent = noticed.length === 0 ? [`  agreement alone: nothing in ${runsText(runs)}`] : [];
  return [
    ...byTrace,
    ...noticed.map(([name, { seed, sentence }]) => `  ${name}, run ${seed}: ${sentence}`),
    ...silent,
    ...ownChecks(trial),
  ];
}

const runsText = (runs: number): string => counted(runs, 'run');

/** Everything that clients and programs would notice: of a log, also the order of its commands, answers, and standing still. */
function noticedIn({ violations }: Trial): readonly (readonly [name: string, found: Found])[] {
  const { agreement, validity, execution, answer, progress } = violations;
  return Object.entries({ agreement, validity, execution, answer, progress }).flatMap(([name, found]) =>
    found === undefined ? [] : [[name, found] as const],
  );
}

/** The checks that the simulator makes with the nodes' memory and ledgers, which no trace shows. */
function ownChecks({ violations }: Trial): readonly string[] {
  const { durability, refinement, crash } = violations;
  return Object.entries({ durability, refinement, crash }).flatMap(([name, found]) =>
    found === undefined ? [] : [`  simulator, ${name}, run ${found.seed}: ${found.sentence}`],
  );
}

/** How many mistakes were given away by what, and one line that says how it ended. */
function protocolSummary({ results, deployed, seconds }: ProtocolReport, paint: Colours): string {
  const counts = new Map<string, number>();
  for (const result of results) counts.set(catcher(result), (counts.get(catcher(result)) ?? 0) + 1);
  const rows = [...counts].map(([by, count]) => [by, thousands(count)]);
  const caught = results.filter(({ outcome }) => outcome === 'caught');
  const most = Math.max(0, ...caught.map(({ trial }) => trial.validation?.seed ?? trial.runs));
  const alone = caught.filter(({ trial }) => noticedIn(trial).length > 0);
  const bad = results.filter(({ outcome }) => outcome !== 'caught' && outcome !== 'hidden');
  const runs = deployed.reduce((sum, { trial }) => sum + trial.runs, 0);
  const wrong = deployed.filter(({ isAccepted }) => !isAccepted);
  return [
    plainTable(['caught by', 'mistakes'], rows, paint),
    `what clients and programs notice, such as two values, would alone have caught ${thousands(alone.length)} of ${thousands(caught.length)}, in as many runs as are shown`,
    `the protocol without mistakes: ${runsText(runs)} in ${counted(deployed.length, 'cluster')}, ${wrong.length === 0 ? 'all accepted' : 'not all accepted'}`,
    ...wrong.flatMap(({ scenario, trial }) => [`  ${paint.red(scenario.name)}:`, ...checksText(trial)]),
    `${counted(results.length, 'mistake')}, ${thousands(bad.length)} of them not caught, the others within ${runsText(most)}, in ${seconds.toFixed(0)} s`,
  ].join('\n');
}

function catcher({ outcome, trial: { validation } }: ProtocolResult): string {
  switch (outcome) {
    case 'caught':
      return validation === undefined
        ? 'what clients and programs notice'
        : `validation: ${kinds[validation.kind]}`;
    case 'hidden':
      return 'nothing, as is proved';
    case 'survived':
      return 'nothing';
    case 'stale':
      return 'a check, though there is a proof that none can';
    case 'refuted':
      return 'nothing, and the proof is wrong';
  }
}
