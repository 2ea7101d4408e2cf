// Decides whether a trial has passed.
import { labelOf } from './manifest.js';
import type { BugResult, ScenarioResult, SeedResult, Trial } from './trial.js';

export const isRejected = ({ oneFile }: SeedResult): boolean => oneFile.verdict === 'diverges';

export const isRejectedPerServer = ({ perServer }: SeedResult): boolean => perServer.verdict === 'diverges';

/** One sentence for each result that differs from what the manifest expects. */
export const problemsOf = ({ scenarios, bugs }: Pick<Trial, 'scenarios' | 'bugs'>): string[] => [
  ...scenarios.flatMap((result) =>
    scenarioProblems(result).map((text) => `${labelOf(result.scenario)}: ${text}`),
  ),
  ...bugs.flatMap((result) => bugProblems(result).map((text) => `seeded bug ${result.bug.name}: ${text}`)),
];

function scenarioProblems({ scenario: { exercises, knownBug }, runs }: ScenarioResult): string[] {
  return [
    ...runs.flatMap(({ seed, failure }) =>
      failure === undefined ? [] : [`seed ${seed}: the harness failed: ${failure}`],
    ),
    ...exercises
      .filter((feature) => !runs.some(({ counters }) => (counters[feature] ?? 0) > 0))
      .map((feature) => `no run exercised "${feature}"`),
    ...(knownBug === undefined ? runs.flatMap(alarms) : missedBug(runs, knownBug.intermittent !== true)),
    ...runs.flatMap(falsePasses),
  ];
}

function bugProblems({ bug, runs }: BugResult): string[] {
  return [...missedBug(runs, bug.missed === undefined), ...runs.flatMap(falsePasses)];
}

const isAccepted = ({ oneFile }: SeedResult): boolean => oneFile.verdict === 'conforms';

/** The real order is one way to merge the servers' files, so they must conform whenever it does, even with a bug. */
const missedBug = (runs: readonly SeedResult[], mustShow: boolean): string[] => [
  ...(runs.some(isRejected) || !mustShow ? [] : ['no run was rejected']),
  ...runs.filter(isAccepted).flatMap(alarms),
];

const falsePasses = ({ seed, wrongState, oneFile, perServer }: SeedResult): string[] =>
  wrongState !== undefined && [oneFile, perServer].some(({ verdict }) => verdict === 'conforms')
    ? [`seed ${seed}: the trace conforms, but ${wrongState}`]
    : [];

const alarms = ({ seed, oneFile, perServer }: SeedResult): string[] =>
  Object.entries({ 'one file': oneFile, 'one file per server': perServer })
    .filter(([, { verdict }]) => verdict !== 'conforms')
    .map(([layout, { verdict, reason }]) => `seed ${seed}, ${layout}: ${verdict} (${reason})`);
