// Runs a scenario under fast-check's scheduler, and validates it as `assertSchedules` does.
import assert, { AssertionError } from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import type { Scenario, ScenarioContext } from '@synod/schedules';
import { openValidator } from '@synod/schedules/internal';
import * as fc from 'fast-check';
import { constants } from './paxos-example.js';

/** How often a choice is drawn, instead of being the ordinary one. Always drawing would lose a third of the messages. */
const faultPercent = fc.constantFrom(5, 25, 100);
const draws = fc.noBias(fc.iterator(fc.nat(), { minLength: Infinity }));

/** Returns the number of the first failing run. */
export async function searchWithFastCheck(
  scenario: Scenario,
  seed: number,
  numRuns: number,
): Promise<number | undefined> {
  const settings = { cfg: undefined, libraries: undefined, maxStates: undefined, expired: undefined };
  const validator = await openValidator('Paxos', { constants }, settings);
  const property = fc.property(fc.scheduler(), faultPercent, draws, async (scheduler, percent, stream) => {
    const below = (bound: number): number => (stream.next().value as number) % bound;
    const events: ReturnType<typeof validator.table.intern>[] = [];
    await run(scenario, scheduler, {
      choose: <Value>(values: readonly Value[]) =>
        values[below(100) < percent ? below(values.length) : 0] as Value,
      log: (...event) => void events.push(validator.table.intern(...event)),
    });
    if (!events.every((event) => typeof event !== 'string')) throw new Error('an event is invalid');
    const report = validator.check(events);
    if (report?.verdict === 'could not tell') throw new Error(report.reason);
    assert.ok(report === undefined, 'the run diverges');
  });
  let failingRun: number | undefined;
  const onAllRunsComplete = <T>(result: fc.RunDetails<T>): void => {
    if (!result.failed) return;
    if (!(result.errorInstance instanceof AssertionError)) throw result.errorInstance;
    failingRun = result.numRuns;
  };
  const plugins = [() => ({ onAllRunsComplete })];
  await fc.assert(property, { seed, numRuns, endOnFailure: true, noDefaultPlugins: true, plugins });
  return failingRun;
}

/** Tasks, I/O and timers are all scheduled promises. The example's timers have one duration, so they fire in order. */
async function run(
  scenario: Scenario,
  scheduler: fc.Scheduler,
  context: Pick<ScenarioContext, 'choose' | 'log'>,
): Promise<void> {
  const pause = (label: string): Promise<void> => scheduler.schedule(Promise.resolve(), label);
  const errors: unknown[] = [];
  const spawn = <Result>(label: string, task: () => Result): Promise<Awaited<Result>> => {
    const result = pause(label).then(task);
    result.catch((error: unknown) => errors.push(error));
    return result as Promise<Awaited<Result>>;
  };
  const original = { setTimeout, clearTimeout };
  let lastTimer: Promise<unknown> = Promise.resolve();
  Object.assign(globalThis, {
    setTimeout(fire: () => void) {
      const timer = { isActive: true };
      lastTimer = lastTimer.then(() => timer.isActive && spawn('timer', () => timer.isActive && fire()));
      return timer;
    },
    clearTimeout: (timer: { isActive: boolean }) => void (timer.isActive = false),
  });
  try {
    scenario({ ...context, spawn, pause });
    while (scheduler.count() > 0) {
      await scheduler.waitNext(1);
      // All that a step causes is scheduled before the next is drawn.
      await setImmediate();
    }
  } finally {
    Object.assign(globalThis, original);
  }
  if (errors.length > 0) throw errors[0];
}
