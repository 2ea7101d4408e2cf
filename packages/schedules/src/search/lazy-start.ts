// A library may start a timer on first use, so that the first run differs from all others.
import { locationText } from '../run/location.js';
import type { Run, Setup } from '../run/run.js';
import { withoutUuids } from '../run/sandbox.js';

/** The repeating timers that ended with such a run. Their libraries will not start them again, in any search. */
export const stoppedTimers: Set<string> = new Set();

/** Whether two runs differ only in timers, other than the test's own. It notes those that have stopped. */
export function isLazyStart(cold: Run, warm: Run, isInTest: Setup['isInTest']): boolean {
  const { timerOrigins, loop } = cold.sandbox;
  const recurring = new Set(Array.from(warm.sandbox.timerOrigins.values(), locationText));
  for (const [timer, origin] of timerOrigins) {
    const hasStopped = loop.timers.includes(timer) && !recurring.has(locationText(origin));
    if (hasStopped) stoppedTimers.add(`the ${timer.kind}${locationText(origin)}`);
  }
  const stepsOf = ({ story, sandbox }: Run): string => {
    const steps = story.flatMap((entry) => {
      if (!('job' in entry)) return 'line' in entry && entry.parsed.action !== 'Idle' ? [entry.line] : [];
      const { kind, label } = entry.job;
      const isOwnTimer = isInTest(sandbox.timerOrigins.get(entry.job));
      return kind === 'task' || kind === 'pause' || isOwnTimer ? [label] : [];
    });
    return steps.map(withoutUuids).toSorted().join();
  };
  return stepsOf(cold) === stepsOf(warm);
}
