// The tables of docs/reference/raft-results.md.
import { thousands } from '@synod/tla';
import { type Cells, markdownTable } from '../output/tables.js';
import { isRejected, isRejectedPerServer } from './problems.js';
import type { SeedResult, Trial } from './trial.js';

export function libraryTables(trials: readonly Trial[]): string {
  const results = markdownTable(
    ['Library', 'Version', 'Specification', 'Scenarios', 'Runs', 'Events', 'Result'],
    trials.flatMap(libraryRows),
  );
  const bugs = trials.flatMap((trial) => trial.bugs);
  if (bugs.length === 0) return results;
  const caught = (test: (run: SeedResult) => boolean): number =>
    bugs.filter(({ runs }) => runs.some(test)).length;
  return [
    results,
    `Of ${bugs.length} seeded bugs, ${caught(isRejected)} are caught with one file for all servers, and ${caught(isRejectedPerServer)} with one file per server.`,
    markdownTable(
      ['Library', 'Seeded bug', 'Runs', 'Rejected, one file', 'Rejected, file per server', 'Rule'],
      trials.flatMap(bugRows),
    ),
  ].join('\n\n');
}

/** One row for the scenarios that must conform, and one for each known bug. */
function libraryRows({ library, scenarios }: Trial): Cells[] {
  const correct = scenarios.filter(({ scenario }) => scenario.knownBug === undefined);
  const groups = [
    correct,
    ...scenarios.filter((result) => !correct.includes(result)).map((result) => [result]),
  ];
  return groups
    .filter((group) => group.length > 0)
    .map((group) => {
      const runs = group.flatMap((result) => result.runs);
      return [
        `${library.name} (${library.language})`,
        library.version,
        [...new Set(runs.map(({ spec }) => spec))].join(', '),
        group.map(({ scenario }) => scenario.name).join(', '),
        String(runs.length),
        thousands(runs.reduce((sum, { events }) => sum + events, 0)),
        resultText(runs, group[0]?.scenario.knownBug),
      ];
    });
}

function resultText(runs: readonly SeedResult[], knownBug: string | undefined): string {
  const conforming = runs.filter(
    (run) => run.oneFile.verdict === 'conforms' && run.perServer.verdict === 'conforms',
  );
  if (conforming.length === runs.length) return 'all conform';
  if (knownBug === undefined) return `only ${conforming.length} conform`;
  return `${runs.filter(isRejected).length} rejected (${rulesOf(runs)}). ${knownBug}`;
}

const bugRows = ({ library, bugs }: Trial): Cells[] =>
  bugs.map(({ bug, runs }) => [
    library.name,
    bug.description,
    String(runs.length),
    String(runs.filter(isRejected).length),
    String(runs.filter(isRejectedPerServer).length),
    runs.some(isRejected) ? rulesOf(runs) : `not caught${bug.missed === undefined ? '' : `: ${bug.missed}`}`,
  ]);

/** The violated rules, the most frequent first. */
function rulesOf(runs: readonly SeedResult[]): string {
  const rules = runs.filter(isRejected).map(({ oneFile }) => oneFile.reason);
  const count = (rule: string): number => rules.filter((each) => each === rule).length;
  return [...new Set(rules)].toSorted((a, b) => count(b) - count(a)).join(', ');
}
