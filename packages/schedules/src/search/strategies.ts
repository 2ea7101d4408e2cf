// A uniform choice at every turn almost never delays one message for long, and puts every fault at the start. These
// strategies draw once per job or per schedule instead.
import type { Job } from '../run/event-loop.js';
import type { Branch, Plan } from '../run/plan.js';

export type Random = () => number;

/** @param length the expected number of turns */
type Strategy = (random: Random, length: number) => (jobs: readonly Job[], turn: number) => number;

function oneOf<Value>(random: Random, values: readonly Value[]): Value {
  return values[below(random, values.length)] as Value;
}

function below(random: Random, count: number): number {
  return Math.floor(random() * count);
}

function least(jobs: readonly Job[], scoreOf: (job: Job) => number): number {
  const scores = jobs.map(scoreOf);
  return scores.indexOf(scores.reduce((a, b) => Math.min(a, b)));
}

const uniform: Strategy = (random) => (jobs) => below(random, jobs.length);

/** Basic partial-order sampling (POS): a job keeps its random priority until it runs. */
const partialOrderSampling: Strategy = (random) => {
  const priorities = new Map<Job, number>();
  return (jobs) => {
    const option = least(jobs, (job) => priorities.getOrInsertComputed(job, random));
    priorities.delete(jobs[option] as Job);
    return option;
  };
};

/** Probabilistic concurrency testing (PCT): threads have random priorities, and a few turns demote the running one. */
const pct: Strategy = (random, length) => {
  const priorities = new Map<Job, number>();
  const changePoints = new Set(Array.from({ length: below(random, 4) }, () => 1 + below(random, length)));
  return (jobs, turn) => {
    const option = least(jobs, ({ thread }) => priorities.getOrInsertComputed(thread, random));
    const { thread, kind, isRepeat } = jobs[option] as Job;
    if (changePoints.has(turn)) priorities.set(thread, turn);
    // A ticker never ends, so it would starve every thread below it.
    else if (kind === 'interval' || isRepeat) priorities.delete(thread);
    return option;
  };
};

/** Most I/O is quick and some is very slow. Tasks are spread over the run, and timers wait. */
const delays: Strategy = (random, length) => {
  const dueTimes = new Map<Job, number>();
  const slowShare = oneOf(random, [0.05, 0.2, 0.4]);
  const horizon = length * oneOf(random, [0.4, 1, 2]);
  const patience = length * oneOf(random, [0.2, 0.8, 3.2]);
  const tick = oneOf(random, [1, 4, 16]);
  const maxDelay = (job: Job): number => {
    if (job.isTimer) return job.kind === 'interval' || job.isRepeat ? tick : patience;
    return job.kind === 'task' || random() < slowShare ? horizon : 3;
  };
  let now = 0;
  return (jobs) => {
    const option = least(jobs, (job) =>
      dueTimes.getOrInsertComputed(job, () => now + random() * maxDelay(job)),
    );
    now = Math.max(now, dueTimes.get(jobs[option] as Job) as number);
    dueTimes.delete(jobs[option] as Job);
    return option;
  };
};

/** Relative to the ordinary value. */
const faultWeights = [0.01, 0.1, 0.5, 3];
const mixture = [uniform, partialOrderSampling, pct, pct, delays, delays, delays, delays];

/**
 * Swarm testing: each schedule draws the weight of each value of each `choose`. So some have no loss and many duplicates,
 * and others the reverse.
 */
function faults(random: Random, isUniform: boolean): (branch: Branch) => number {
  const overlapRate = isUniform ? 0.25 : oneOf(random, [0, 0, 0.02, 0.25]);
  const weights = new Map<string, readonly number[]>();
  return (branch) => {
    const { kind, count } = branch;
    if (kind === 'overlap') return random() < overlapRate ? below(random, count) : 0;
    if (isUniform) return below(random, count);
    // The options stand for the call site, which would be slow to find.
    const first = kind === 'value' && Object(branch.first) !== branch.first ? branch.first : kind;
    const drawn = weights.getOrInsertComputed(`${count} ${String(first)}`, () =>
      Array.from({ length: count }, (_, option) => (option === 0 ? 1 : oneOf(random, faultWeights))),
    );
    return weighted(random, drawn);
  };
}

function weighted(random: Random, weights: readonly number[]): number {
  let rest = random() * weights.reduce((a, b) => a + b);
  return Math.max(
    0,
    weights.findIndex((weight) => (rest -= weight) < 0),
  );
}

/** Draws the strategy of one schedule. */
export function drawStrategy(random: Random, length: number, maxTurns: number): Plan['pick'] {
  const strategy = oneOf(random, mixture);
  const pickJob = strategy(random, length);
  const pickOther = faults(random, strategy === uniform);
  return (branch, _, turn) => {
    if (turn <= maxTurns) return branch.kind === 'job' ? pickJob(branch.jobs, turn) : pickOther(branch);
    // The run must finish now. A protocol needs prompt I/O for that, and a polling loop may need a timer or another value.
    const isCalm = Math.floor((turn - 1) / maxTurns) % 4 !== 2;
    return isCalm ? 0 : below(random, branch.count);
  };
}
