// Races that a release has found. Add to this corpus, and never change a scenario to make a test pass.
import type { ScenarioContext } from '../src/index.js';

type Enter = (job: string) => Promise<void>;
type Callers = (enter: Enter, context: ScenarioContext) => unknown;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** A lock for `Limiter` that is taken only some time after it was found to be free. */
const racy = (callers: Callers, gap: (context: ScenarioContext) => unknown) => (context: ScenarioContext) => {
  let isHeld = false;
  return callers(async (job) => {
    if (isHeld) return;
    await gap(context);
    isHeld = true;
    context.log('Submit', { job });
    context.log('Start', { job });
    await context.pause(job);
    context.log('Finish', { job });
    isHeld = false;
  }, context);
};

const gaps: Record<string, (context: ScenarioContext) => unknown> = {
  pause: ({ pause }) => pause('check'),
  microtask: () => undefined,
  timeout: () => sleep(5),
  immediate: () => new Promise((resolve) => setImmediate(resolve)),
};

async function inTurn(add: (job: string) => unknown) {
  for (const job of 'ab') await add(job);
}

const callers: Record<string, Callers> = {
  'two tasks': (enter, { spawn }) => ['a', 'b'].map((job) => spawn(job, () => enter(job))),
  'a scenario that awaits spawn': (enter, { spawn }) => inTurn((job) => spawn(job, () => enter(job))),
  'a mock that returns spawn': (enter, { spawn }) =>
    spawn('request', () => inTurn((job) => spawn(job, () => enter(job)))),
  'an async mock that returns spawn': (enter, { spawn }) =>
    spawn('request', () => inTurn(async (job) => spawn(job, () => enter(job)))),
  'tasks beside a heartbeat'(enter, { spawn }) {
    setInterval(() => undefined, 3);
    for (const job of 'ab') spawn(job, () => enter(job));
  },
};

export const releasedRaces = Object.entries(callers).flatMap(([name, call]) =>
  Object.entries(gaps).map(([between, gap]) => ({
    name: `${name}, across a ${between}`,
    scenario: racy(call, gap),
  })),
);
