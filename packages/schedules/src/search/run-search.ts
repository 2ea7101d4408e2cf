import type { RemarkOptions } from '@synod/checklist/internal';
import type { ModelSettings } from '@synod/state-space/node/internal';
import { boundsOf, type ScheduleOptions } from '../options.js';
import { locationText } from '../run/location.js';
import { firstImport } from '../run/real-work.js';
import type { Setup } from '../run/run.js';
import { Turns } from '../run/turns.js';
import type { Validator } from '../validator.js';
import { ModelValidator } from '../validators/model.js';
import { searchExhaustively } from './exhaustive.js';
import type { Failure } from './failure.js';
import { isLazyStart } from './lazy-start.js';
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

/**
 * Runs the search that the options select. The random values of `crypto` are real at first, because a scenario may rely
 * on new IDs to isolate its runs, and repeated ones could hide a race. It seeds them if reruns differ, or to reproduce a failure.
 */
export async function runSearch(
  test: Pick<Setup, 'scenario' | 'isInTest'>,
  validator: Validator,
  options: ScheduleOptions,
  settings: ModelSettings & RemarkOptions,
): Promise<SearchResult> {
  const { replay, budgetMs, seed = budgetMs === undefined ? undefined : 1, maxLatenessMs = 0 } = options;
  const plan = replay === undefined ? undefined : replayPlan(replay);
  // A module may bound its ticks, so without a time budget a timer repeats only a few times.
  const hasFewRepeats = validator instanceof ModelValidator && budgetMs === undefined;
  const rules = plan?.rules ?? { isRandom: seed !== undefined, hasFewRepeats };
  const bounds = boundsOf(options, rules);
  const { table, idle } = validator;
  const setup = { ...test, bounds, maxLatenessMs, table, idle, turns: new Turns() };
  const initializations: string[] = [];

  /** After one-time initialization it starts again, so no judged run has escaped. */
  async function searchWith(seedsCrypto: boolean, boundsPolls = false): Promise<SearchResult> {
    const search = new Search({ ...setup, seedsCrypto, doubts: {} }, validator, settings);
    let sample: ScheduleSample | undefined;
    if (replay !== undefined) await search.replay(replay);
    else {
      if (seed === undefined) await searchExhaustively(search, options.maxSchedules, { boundsPolls });
      else sample = await searchAtRandom(search, seed, rules, options);
      await search.finish();
    }
    // Bounding the polls from the start would hide a race that takes several retries.
    const isStarved = search.isStarved === true && !search.isOver && seed === undefined && plan === undefined;
    if (isStarved && !boundsPolls) return searchWith(seedsCrypto, true);
    const work = search.initialization;
    const isNew = work !== undefined && (work === firstImport || !initializations.includes(work));
    if (!isNew || initializations.length === maxInitializations) return { search, sample, initializations };
    initializations.push(work);
    return searchWith(seedsCrypto);
  }

  async function warmedUp(cold: SearchResult): Promise<SearchResult> {
    const { first, schedules, failure } = cold.search;
    const differsAtOnce = cold.search.setup.doubts.isNondeterministic === true && schedules === 1;
    if (first === undefined || !differsAtOnce) return cold;
    const warm = await searchWith(false);
    const isLazy = warm.search.first !== undefined && isLazyStart(first, warm.search.first, test.isInTest);
    const losesFailure = failure !== undefined && warm.search.failure === undefined;
    if (!isLazy || losesFailure) return cold;
    initializations.push('the start of a library');
    return warm;
  }

  const real = await warmedUp(await searchWith(plan?.seedsCrypto === true));
  const { failure } = real.search;
  const { cryptoDraw, isNondeterministic } = real.search.setup.doubts;
  const needsSeed = cryptoDraw !== undefined && (failure !== undefined || isNondeterministic === true);
  if (plan !== undefined || !needsSeed) return real;
  const seeded = await searchWith(true);
  return failure === undefined || reproduces(seeded.search, failure) ? seeded : real;
}

function signatureOf({ kind, cause }: Failure): string {
  return kind + locationText(cause);
}

function reproduces({ failure, setup }: Search, original: Failure): boolean {
  return (
    failure !== undefined &&
    setup.doubts.escape === undefined &&
    signatureOf(failure) === signatureOf(original)
  );
}
