import type { Project } from '@synod/models/internal';
import {
  type Detection,
  type ProtocolReport,
  type ProtocolResult,
  protocolExitCode,
  protocolMarkdown,
  runProtocolMutants,
  type SeededBug,
  type SimulationResult,
  seededBugs,
  type UndetectableBug,
  undetectableBugs,
} from '@synod/mutants';
import { InputError } from '@synod/tla';
import { counted, thousands } from '@synod/tla/internal';
import {
  type Colours,
  colours,
  plainList,
  plainTable,
  printResult,
  resultJson,
  terminalProgress,
} from '@synod/trace/internal';
import type { MutantsOptions } from './command.js';

/**
 * Runs `selfcheck mutants --protocol`, which seeds known bugs into copies of the production Paxos code, runs them in
 * simulated clusters, and shows which check detects each bug.
 *
 * @returns the exit code: 1 if a mutant survives, or the unmodified protocol fails a check
 */
export async function protocolMutantsCommand(project: Project, options: MutantsOptions): Promise<number> {
  const seeds = parseSeedCount(options.seeds);
  const filters = options.only ?? [''];
  const isSelected = ({ id }: SeededBug): boolean => filters.some((text) => id.includes(text));
  const selected = { mistakes: seededBugs.filter(isSelected), hidden: undetectableBugs.filter(isSelected) };
  const all = [...selected.mistakes, ...selected.hidden];
  const unknown = filters.find((text) => !all.some(({ id }) => id.includes(text)));
  if (unknown !== undefined) {
    const message = `no seeded bug ID contains "${unknown}"; run "npm run selfcheck -- mutants --protocol --list" for a list`;
    throw new InputError('no-mutant', message);
  }
  if (options.list === true) {
    const rows = all.map(({ id, mistake: description }) => [id, description]);
    const text =
      options.markdown === true ? protocolMarkdown().trimEnd() : plainList(rows, colours(options.color));
    return printResult(
      options.json === true && options.markdown !== true,
      0,
      { mutants: all.map(mutantJson) },
      text,
    );
  }
  const progress = terminalProgress();
  const report = await runProtocolMutants({
    ...selected,
    seeds,
    project: project.root,
    onResult: ({ mistake: bug }, done) => progress(`${done} of ${all.length} seeded bugs: ${bug.id}`),
  }).finally(() => progress.done());
  const exitCode = protocolExitCode(report);
  if (options.json === true) console.log(resultJson(exitCode, reportJson(report)));
  else {
    const paint = colours(options.color);
    for (const result of report.results) console.log(protocolMutantText(result, paint));
    console.log(`\n${protocolSummary(report, paint)}`);
  }
  return exitCode;
}

function parseSeedCount(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const seeds = Number(text);
  if (/^\d+$/.test(text) && seeds >= 1 && seeds <= 1_000_000) return seeds;
  throw new InputError('seeds', `--seeds: expected an integer from 1 to 1,000,000, got "${text}"`);
}

function mutantJson(bug: SeededBug | UndetectableBug): object {
  const { id, scenario, patches } = bug;
  const proof = 'proof' in bug ? { proof: bug.proof } : {};
  return { id, mistake: bug.mistake, scenario: scenario.name, patches, ...proof };
}

function reportJson({ results, deployed: baselines, seconds }: ProtocolReport): object {
  return {
    seconds,
    mutants: results.map(({ mistake: bug, ...result }) => ({ ...mutantJson(bug), ...result })),
    deployed: baselines.map(({ scenario, ...result }) => ({ scenario: scenario.name, ...result })),
  };
}

/** A label for each way in which a trace event can fail to match the specification. */
const mismatchLabels: Readonly<Record<NonNullable<SimulationResult['validation']>['kind'], string>> = {
  init: 'invalid initial state',
  action: 'action not enabled',
  parameters: 'parameter mismatch',
  observation: 'state mismatch',
};

/** Formats one seeded bug: its description, the checks that detected it, and after how many runs. */
function protocolMutantText(result: ProtocolResult, paint: Colours): string {
  const { id, scenario, mistake: description } = result.mistake;
  const head = [`${paint.bold(id)}  ${scenario.label ?? scenario.name}`, `  ${description}`];
  return [...head, ...outcomeText(result, paint)].join('\n');
}

function outcomeText(
  { mistake: bug, outcome, trial: simulation, witness }: ProtocolResult,
  paint: Colours,
): readonly string[] {
  switch (outcome) {
    case 'caught':
      // A scenario with its own `check` tests the services directly: it runs once and produces no trace.
      return bug.scenario.check === undefined
        ? checksText(simulation)
        : visibleViolations(simulation).map(([, { sentence: message }]) => `  detected: ${message}`);
    case 'survived':
      return [`  ${paint.red('survived')} ${runsText(simulation.runs)}`];
    case 'stale':
      return [
        `  ${paint.red('detected, despite a proof that it is undetectable')}:`,
        ...checksText(simulation),
      ];
    case 'refuted':
      return [
        `  ${paint.red('differs from the unmodified code, despite a proof that it is undetectable')}: ${witness?.difference ?? ''}`,
      ];
    case 'hidden': {
      const compared =
        witness === undefined ? '' : `; matches the unmodified code in ${thousands(witness.tried)} cases`;
      const proof = 'proof' in bug ? bug.proof : '';
      return [
        `  undetectable: ${proof}`,
        `  passed ${runsText(simulation.runs)}${compared}`,
        ...simulatorCheckLines(simulation),
      ];
    }
  }
}

function checksText(simulation: SimulationResult): readonly string[] {
  const { validation, runs } = simulation;
  const validationLines =
    validation === undefined
      ? [`  validation: no divergence in ${runsText(runs)}`]
      : [
          `  validation, run ${validation.seed}: ${mismatchLabels[validation.kind]}: ${validation.sentence}`,
          ...validation.decides.map(({ text, file, line }) => `    false: ${text} (${file}:${line})`),
        ];
  const visible = visibleViolations(simulation);
  const noViolationLines =
    visible.length === 0 ? [`  agreement check alone: no violation in ${runsText(runs)}`] : [];
  return [
    ...validationLines,
    ...visible.map(([name, { seed, sentence: message }]) => `  ${name}, run ${seed}: ${message}`),
    ...noViolationLines,
    ...simulatorCheckLines(simulation),
  ];
}

const runsText = (runs: number): string => counted(runs, 'run');

/**
 * The violations visible to clients and applications. For a replicated log, they include wrong command order, wrong
 * responses and lack of progress.
 */
function visibleViolations({
  violations,
}: SimulationResult): readonly (readonly [name: string, violation: Detection])[] {
  const { agreement, validity, execution, answer, progress } = violations;
  return Object.entries({ agreement, validity, execution, answer, progress }).flatMap(([name, violation]) =>
    violation === undefined ? [] : [[name, violation] as const],
  );
}

/** The violations that the simulator finds in the nodes' memory and write-ahead logs, and that traces do not reveal. */
function simulatorCheckLines({ violations }: SimulationResult): readonly string[] {
  const { durability, refinement, crash } = violations;
  return Object.entries({ durability, refinement, crash }).flatMap(([name, violation]) =>
    violation === undefined ? [] : [`  simulator, ${name}, run ${violation.seed}: ${violation.sentence}`],
  );
}

/** Formats the number of seeded bugs that each check detected, and a summary line. */
function protocolSummary({ results, deployed: baselines, seconds }: ProtocolReport, paint: Colours): string {
  const counts = new Map<string, number>();
  for (const result of results) counts.set(killedBy(result), (counts.get(killedBy(result)) ?? 0) + 1);
  const rows = [...counts].map(([by, count]) => [by, thousands(count)]);
  const detected = results.filter(({ outcome }) => outcome === 'caught');
  const maxRuns = Math.max(
    0,
    ...detected.map(({ trial: simulation }) => simulation.validation?.seed ?? simulation.runs),
  );
  const visibleToClients = detected.filter(
    ({ trial: simulation }) => visibleViolations(simulation).length > 0,
  );
  const failures = results.filter(({ outcome }) => outcome !== 'caught' && outcome !== 'hidden');
  const runs = baselines.reduce((sum, { trial: simulation }) => sum + simulation.runs, 0);
  const rejected = baselines.filter(({ isAccepted }) => !isAccepted);
  return [
    plainTable(['detected by', 'seeded bugs'], rows, paint),
    `client-visible failures alone, such as two chosen values, detected ${thousands(visibleToClients.length)} of ${thousands(detected.length)} within the runs shown`,
    `unmodified protocol: ${runsText(runs)} in ${counted(baselines.length, 'cluster')}, ${rejected.length === 0 ? 'all passed' : 'some failed'}`,
    ...rejected.flatMap(({ scenario, trial: simulation }) => [
      `  ${paint.red(scenario.label ?? scenario.name)}:`,
      ...checksText(simulation),
    ]),
    `${counted(results.length, 'seeded bug')}, ${thousands(failures.length)} missed, ${thousands(detected.length)} detected within ${runsText(maxRuns)}, in ${seconds.toFixed(0)} s`,
  ].join('\n');
}

function killedBy({ outcome, trial: { validation } }: ProtocolResult): string {
  switch (outcome) {
    case 'caught':
      return validation === undefined
        ? 'client-visible failure'
        : `validation: ${mismatchLabels[validation.kind]}`;
    case 'hidden':
      return 'nothing (proved undetectable)';
    case 'survived':
      return 'nothing (survived)';
    case 'stale':
      return 'a check (despite a proof of undetectability)';
    case 'refuted':
      return 'nothing (proof refuted)';
  }
}
