import { thousands } from '@synod/tla/internal';
import type { Plan, Rules } from '../run/plan.js';
import type { Run } from '../run/run.js';
import { allSchedules, executeInTime, pollingPlan } from './plans.js';
import type { Search } from './search.js';

const defaultMaxSchedules = 100_000;
/** After this many, one run finds out whether a polling loop ever gives up. */
const manyPolls = 10;
/** The search of stalls may cost this many times as much as the main search, and at least that much. */
const [stallFactor, minStallCost] = [3, 10_000];

/** Runs every schedule within the bounds, and then those that tickers or clock readings may have hidden. */
export async function searchExhaustively(
  search: Search,
  maxSchedules: number | undefined,
  rules: Rules,
): Promise<void> {
  const limit = maxSchedules ?? defaultMaxSchedules;
  let counted = 0;
  let mayPollForever = rules.boundsPolls !== true;
  let pollsForever = false;
  for await (const run of allSchedules(rules, search.execute, () => search.isStopped)) {
    // Overlaps with a timer multiply the schedules of a small scenario, so they do not count against the limit.
    if (!run.hasTimerOverlap && ++counted > limit) {
      search.undecided ??= {
        reason: `there are more than ${thousands(limit)}. Use a smaller scenario, raise "maxSchedules", or set "seed" or "budgetMs" for a random search`,
      };
      break;
    }
    await search.visit(run);
    if (search.isStopped) break;
    if (!mayPollForever || run.scheduler.polls.length < manyPolls) continue;
    mayPollForever = false;
    const longest = await search.execute(pollingPlan(run));
    if (!longest.scheduler.isStarved) continue;
    await search.visit(longest);
    // The search goes on, because a race may need more polls than the bounded one will allow.
    pollsForever = search.isStarved === true;
  }
  if (pollsForever) search.isStarved = true;
  else await searchStalls(search, Math.max(minStallCost, maxSchedules ?? 0));
}

async function searchStalls(search: Search, minCost: number): Promise<void> {
  const { cost, fullCost } = search;
  /** The share of the budget that is used. Only the minimum discounts ticks, so that a small scenario can stall for long. */
  const spent = (): number =>
    Math.min((search.cost - cost) / minCost, (search.fullCost - fullCost) / (stallFactor * fullCost));
  const isOver = (): boolean => search.isOver;
  // The times of the previous run may differ, so its history need not be a prefix of this one's.
  const execute = (plan: Plan): Promise<Run> =>
    executeInTime({ ...plan, expected: undefined }, search.execute, (run) => search.isFinal(run));
  for (const rules of stallRules(search)) {
    if (isOver()) return;
    // One large search must leave something for the others.
    const ownEnd = (spent() + 1) / 2;
    const isStopped = (): boolean => isOver() || spent() > ownEnd;
    for await (const run of allSchedules(rules, execute, isStopped)) {
      await search.visit(run);
      if (!isStopped()) continue;
      search.unfinishedStalls ??=
        'there are too many. Raise "maxSchedules", or add a random search with "seed"';
      break;
    }
    if (spent() > 1) return;
  }
}

/** Which tickers matter is unknown. So it tries none, all but one, and only one, as the runs discover them. */
function* stallRules({ setup, tickers }: Search): Generator<Rules> {
  const { doubts, bounds } = setup;
  const hasCutTicks = doubts.timerBound !== undefined && bounds.maxRepeats > 0;
  if (!hasCutTicks && doubts.hasFixedTime !== true) return;
  yield { foreground: [] };
  if (tickers.size === 0) return;
  yield { foreground: [], awaitsTicks: true };
  const names = [...tickers];
  if (names.length > 1)
    for (const name of names) yield { foreground: names.filter((other) => other !== name) };
  if (doubts.hasFixedTime === true) yield { foreground: names };
  if (names.length > 2) for (const name of names) yield { foreground: [name] };
}
