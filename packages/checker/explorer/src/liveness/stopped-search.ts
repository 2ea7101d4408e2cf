// Looks for a liveness violation in the graph that a search leaves when a limit or a signal stops it.
import { graphOfWalks } from '@synod/compiler/internal';
import { bestEffort } from '../best-effort.js';
import { compile, type Job } from '../job.js';
import type { Search } from '../search.js';
import { findViolation, type LivenessResult, type LivenessViolation } from './check.js';

/** Whoever aborts a run is waiting for it. */
const afterAbortMs = 3000;
const minAfterTimeoutMs = 1000;
/** A fraction of the time that the run has taken. */
const afterTimeoutShare = 0.1;

/** Finding no violation proves nothing, so neither an error nor a lack of time matters here. */
export function checkStoppedSearch(
  job: Job,
  { partialGraph, atomCache }: Search,
): LivenessResult | undefined {
  if (partialGraph === undefined) return undefined;
  const found: LivenessResult[] = [];
  const deadline = deadlineOf(job);
  bestEffort(deadline)(() => findViolation(partialGraph(), atomCache, (result) => found.push(result)));
  const result = found.at(-1);
  const violation = result?.violation;
  return violation !== undefined && bestEffort(deadline)(() => isConfirmed(job, violation)) === true
    ? result
    : undefined;
}

function deadlineOf({ deadline, startTime, options }: Job): number | undefined {
  const now = performance.now();
  if (options.signal?.aborted === true) return now + afterAbortMs;
  if (deadline === undefined) return undefined;
  return deadline + Math.max(minAfterTimeoutMs, (deadline - startTime) * afterTimeoutShare);
}

/** The search may have been stopped halfway through updating its engine's tables, so a new engine evaluates the lasso again. */
function isConfirmed(job: Job, { name, path, loopStart }: LivenessViolation): boolean {
  const engine = compile({ ...job, deadline: undefined })?.model.engine;
  const states = loopStart === undefined ? path : [...path, ...path.slice(loopStart, loopStart + 1)];
  const walk = states.flatMap((state) => (engine?.encode(state) === true ? [engine.successor.slice()] : []));
  if (engine === undefined || walk.length < states.length) return false;
  let isViolated = false;
  findViolation(graphOfWalks(engine, [walk]), undefined, ({ violation }) => {
    isViolated = violation?.name === name;
  });
  return isViolated;
}
