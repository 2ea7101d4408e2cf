import type { ModelSettings } from '@synod/state-space/node/internal';
import { boundsOf, type ScheduleOptions } from '../options.js';
import { firstImport } from '../run/real-work.js';
import { Turns } from '../run/turns.js';
import type { Scenario } from '../scenario.js';
import type { Validator } from '../validator.js';
import { searchExhaustively } from './exhaustive.js';
import { type ScheduleSample, searchAtRandom } from './random.js';
import { Search } from './search.js';
import { replayPlan } from './token.js';

const maxInitializations = 20;

export interface SearchResult {
  readonly search: Search;
  readonly sample: ScheduleSample | undefined;
  /** The real work that happened once, before that search. */
  readonly initializations: readonly string[];
}

/** Runs the search that the options select. After one-time initialization it starts again, so no judged run has escaped. */
export async function runSearch(
  scenario: Scenario,
  validator: Validator,
  options: ScheduleOptions,
  settings: ModelSettings,
): Promise<SearchResult> {
  const { replay, budgetMs, seed = budgetMs === undefined ? undefined : 1, maxLatenessMs = 0 } = options;
  const isRandom = replay === undefined ? seed !== undefined : replayPlan(replay).rules.isRandom === true;
  const { table, idle } = validator;
  const setup = {
    scenario,
    bounds: boundsOf(options, isRandom),
    maxLatenessMs,
    table,
    idle,
    turns: new Turns(),
  };
  const initializations: string[] = [];
  let cryptoSeed: number | undefined = 2;
  for (;;) {
    const search: Search = new Search({ ...setup, cryptoSeed, doubts: {} }, validator, settings);
    let sample: ScheduleSample | undefined;
    if (replay !== undefined) await search.replay(replay);
    else {
      if (seed === undefined) await searchExhaustively(search, options.maxSchedules);
      else sample = await searchAtRandom(search, seed, options);
      await search.finish();
    }
    const work = search.initialization;
    const isNew = work !== undefined && (work === firstImport || !initializations.includes(work));
    // A token that fits runs only once.
    const mayRerun = replay === undefined || search.undecided !== undefined;
    if (isNew && initializations.length < maxInitializations) initializations.push(work);
    else if (mayRerun && (await search.needsUniqueValues())) cryptoSeed = undefined;
    else return { search, sample, initializations };
  }
}
