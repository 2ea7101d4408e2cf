// Runs one search on one bug, and prints as JSON the number of schedules for each seed that found it.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { assertSchedules } from '@synod/schedules';
import { searchWithFastCheck } from './fast-check.js';
import { constants, scenarioWith } from './paxos-example.js';

export interface Cell {
  readonly column: 'current' | '1.1.0' | 'fast-check';
  readonly bug: string;
  readonly seeds: readonly number[];
  readonly maxSchedules: number;
  /** A built clone of release 1.1.0. */
  readonly release: string;
}

const { column, bug, seeds, maxSchedules, release } = JSON.parse(process.argv[2] as string) as Cell;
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

interface ReleasedSearch {
  readonly schedules: number;
  explore: (this: ReleasedSearch, ...args: unknown[]) => Promise<void>;
}

async function searchWithRelease(seed: number): Promise<number | undefined> {
  const load = (file: string): Promise<unknown> =>
    import(pathToFileURL(join(release, 'packages/checker/schedules/dist', file)).href);
  const released = (await load('index.js')) as { assertSchedules: typeof assertSchedules };
  // Its failures give no count, and the calls of the scenario would include reruns and shrinking.
  const { prototype } = ((await load('search/search.js')) as { Search: { prototype: ReleasedSearch } })
    .Search;
  const { explore } = prototype;
  let count = 0;
  prototype.explore = async function (...args) {
    prototype.explore = explore;
    await explore.apply(this, args);
    count = this.schedules;
  };
  const cfg = new URL('../../src/schedules/Paxos.cfg', import.meta.url);
  const search = released.assertSchedules(join(release, 'specs/Paxos.tla'), scenario, {
    cfg,
    seed,
    maxSchedules,
  });
  return (await failureOf(search)) === undefined ? undefined : count;
}

const searches = {
  current: searchWithCurrent,
  '1.1.0': searchWithRelease,
  'fast-check': (seed: number) => searchWithFastCheck(scenario, seed, maxSchedules),
};

// Every miss would list what it did not check.
console.warn = () => {};
const counts: (number | undefined)[] = [];
for (const seed of seeds) counts.push(await searches[column](seed));
console.log(JSON.stringify(counts.filter((count) => count !== undefined)));
