// Runs one search on one bug, and prints as JSON the number of schedules for each seed that found it.
import assert from 'node:assert/strict';
import { assertSchedules } from '@synod/schedules';
import { searchWithFastCheck } from './fast-check.js';
import { constants, scenarioWith } from './paxos-example.js';

export interface Cell {
  readonly column: 'current' | 'fast-check';
  readonly bug: string;
  readonly seeds: readonly number[];
  readonly maxSchedules: number;
}

const { column, bug, seeds, maxSchedules } = JSON.parse(process.argv[2] as string) as Cell;
const scenario = await scenarioWith(bug);

/** An inconclusive search is an error of the trial, and not a miss. */
async function failureOf(search: Promise<unknown>): Promise<string | undefined> {
  try {
    await search;
    return undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'diverges') throw error;
    return (error as Error).message;
  }
}

async function searchWithCurrent(seed: number): Promise<number | undefined> {
  const message = await failureOf(assertSchedules('Paxos', scenario, { constants, seed, maxSchedules }));
  if (message === undefined) return undefined;
  const count = /Found in schedule ([\d,]+) of a random search/.exec(message)?.[1];
  assert.ok(count !== undefined, `expected the number of the schedule in: ${message}`);
  return Number(count.replaceAll(',', ''));
}

const searches = {
  current: searchWithCurrent,
  'fast-check': (seed: number) => searchWithFastCheck(scenario, seed, maxSchedules),
};

// Every miss would list what it did not check.
console.warn = () => {};
const counts: (number | undefined)[] = [];
for (const seed of seeds) counts.push(await searches[column](seed));
console.log(JSON.stringify(counts.filter((count) => count !== undefined)));
