import { randomNumbers } from '@synod/spec/internal';
import type { ScheduleOptions } from '../options.js';
import type { Plan, Rules } from '../run/plan.js';
import type { Run } from '../run/run.js';
import { retimedPlan } from './plans.js';
import type { Search } from './search.js';
import { drawStrategy, type Random } from './strategies.js';

/** The share of the schedules that stall I/O, if tickers or clock readings may hide an order. */
const stallShare = 0.25;
const retimeShare = 0.75;
/** Stalls may take this many ticks in all, and that many more for each schedule. */
const [initialTicks, ticksPerSchedule] = [500_000, 100];

/** What a random search covered. */
export interface ScheduleSample {
  readonly seed: number;
  readonly elapsedMs: number;
  /** The most turns in one schedule. */
  readonly longest: number;
  /** The last schedule that reached a new state of the specification, or 0. If it is near the end, search for longer. */
  readonly lastNewState: number;
}

/** The seed alone determines the sequence of schedules. The budget only decides where it ends. */
export async function searchAtRandom(
  search: Search,
  seed: number,
  rules: Rules,
  { budgetMs = Infinity, maxSchedules = budgetMs === Infinity ? 1000 : Infinity }: ScheduleOptions,
): Promise<ScheduleSample> {
  const { validator, setup } = search;
  const random = randomNumbers(seed);
  const start = performance.now();
  let [turns, ticks, longest, lastNewState] = [0, 0, 0, 0];
  let hasTickers = false;
  let previous: Run | undefined;
  do {
    const { maxTurns } = setup.bounds;
    // The deep schedules may be rare, so the mean length alone would underestimate them.
    const length = random() < 0.5 ? (turns + 10) / (search.schedules + 1) : longest + 1;
    const pick = drawStrategy(random, Math.min(maxTurns, length), maxTurns);
    const mayStall =
      (hasTickers || setup.doubts.hasFixedTime === true) &&
      ticks < initialTicks + ticksPerSchedule * search.schedules;
    const retimed =
      mayStall && previous !== undefined && random() < retimeShare ? retimedPlan(previous, pick) : undefined;
    const plan: Plan = retimed ?? {
      pick,
      rules: drawRules(rules, random, mayStall ? search.tickers : undefined),
    };
    const { stateCount } = validator;
    const run: Run = await search.execute(plan);
    await search.visit(run);
    if (validator.stateCount > stateCount) lastNewState = search.schedules;
    turns += run.scheduler.turns;
    ticks += run.sandbox.loop.turn - run.scheduler.turns;
    longest = Math.max(longest, run.sandbox.loop.turn);
    hasTickers ||=
      setup.doubts.timerBound !== undefined ||
      run.story.some((entry) => 'job' in entry && entry.job.isRepeat);
    previous = run;
  } while (!search.isStopped && search.schedules < maxSchedules && performance.now() - start < budgetMs);
  return { seed, elapsedMs: Math.round(performance.now() - start), longest, lastNewState };
}

function drawRules(rules: Rules, random: Random, tickers: ReadonlySet<string> | undefined): Rules {
  if (tickers === undefined || random() >= stallShare) return rules;
  const foreground = random() < 0.5 ? [] : [...tickers].filter(() => random() < 0.5);
  return { ...rules, foreground, awaitsTicks: random() < 0.5 };
}
