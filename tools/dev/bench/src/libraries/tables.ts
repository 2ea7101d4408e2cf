// The tables of examples/consensus-libraries/results.md.
import { thousands } from '@synod/tla/internal';
import { type Cells, markdownTable } from '../output/tables.js';
import type { KnownBug } from './manifest.js';
import { isRejected, isRejectedPerServer } from './problems.js';
import type { ScenarioResult, SeedResult, Trial } from './trial.js';

export const libraryTables = (trials: readonly Trial[]): string =>
  [...trials.flatMap(librarySection), ...bugSection(trials)].join('\n\n');

function librarySection({ library, scenarios }: Trial): string[] {
  const specs = new Set(scenarios.flatMap(({ runs }) => runs.map(({ spec }) => spec)));
  return [
    `## ${library.name} ${library.version}`,
    `The [harness](${library.id}/README.md) is in ${library.language}, and records traces of \`${[...specs].join(', ')}\`.`,
    markdownTable(
      ['Scenario', 'Runs', 'Events', 'Wrong states', 'Result', 'Conditions', 'Not checked'],
      scenarios.map(scenarioRow),
    ),
  ];
}

const scenarioRow = ({ scenario, runs }: ScenarioResult): Cells => [
  `\`${scenario.name}\``,
  String(runs.length),
  thousands(runs.reduce((sum, { events }) => sum + events, 0)),
  wrongStates(runs),
  [resultText(runs), ...(scenario.knownBug === undefined ? [] : [bugText(scenario.knownBug)])].join(' '),
  `${scenario.patched ? '**Patched library.** ' : ''}${scenario.conditions}`,
  [...new Set(runs.flatMap(({ unchecked }) => unchecked))].join(', '),
];

function resultText(runs: readonly SeedResult[]): string {
  const conforming = runs.filter(
    (run) => run.oneFile.verdict === 'conforms' && run.perServer.verdict === 'conforms',
  );
  if (conforming.length === runs.length) return 'All conform.';
  if (!runs.some(isRejected)) return `Only ${conforming.length} conform.`;
  return `${runs.filter(isRejected).length} rejected (${rulesOf(runs)}).`;
}

function bugText({ description, reports }: KnownBug): string {
  if (reports.length === 0) return description;
  return `${description} Upstream: ${reports.map((url) => `[#${url.split('/').at(-1)}](${url})`).join(', ')}.`;
}

function bugSection(trials: readonly Trial[]): string[] {
  const bugs = trials.flatMap((trial) => trial.bugs);
  if (bugs.length === 0) return [];
  const caught = (test: (run: SeedResult) => boolean): number =>
    bugs.filter(({ runs }) => runs.some(test)).length;
  return [
    '## Seeded bugs',
    `Of ${bugs.length} seeded bugs, ${caught(isRejected)} are caught with one file for all servers, and ${caught(isRejectedPerServer)} with one file per server.`,
    markdownTable(
      [
        'Library',
        'Seeded bug',
        'Runs',
        'Wrong states',
        'Rejected, one file',
        'Rejected, file per server',
        'Rule',
      ],
      trials.flatMap(bugRows),
    ),
  ];
}

const bugRows = ({ library, bugs }: Trial): Cells[] =>
  bugs.map(({ bug, runs }) => [
    library.name,
    bug.description,
    String(runs.length),
    wrongStates(runs),
    String(runs.filter(isRejected).length),
    String(runs.filter(isRejectedPerServer).length),
    runs.some(isRejected) ? rulesOf(runs) : `not caught${bug.missed === undefined ? '' : `: ${bug.missed}`}`,
  ]);

function wrongStates(runs: readonly SeedResult[]): string {
  const wrong = runs.filter(({ wrongState }) => wrongState !== undefined).length;
  const crashed = runs.filter(({ failure }) => failure !== undefined).length;
  return crashed === 0 ? String(wrong) : `${wrong} (${crashed} crashed)`;
}

/** The violated rules, the most frequent first. */
function rulesOf(runs: readonly SeedResult[]): string {
  const rules = runs.filter(isRejected).map(({ oneFile }) => oneFile.reason);
  const count = (rule: string): number => rules.filter((each) => each === rule).length;
  return [...new Set(rules)].toSorted((a, b) => count(b) - count(a)).join(', ');
}
