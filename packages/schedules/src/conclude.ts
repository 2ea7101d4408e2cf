import { type Check, type Checklist, type Remark, reasonFor } from '@synod/checklist/internal';
import { thousands } from '@synod/tla/internal';
import { shorten } from '@synod/trace-validation/internal';
import type { ScheduleOptions } from './options.js';
import { locationText } from './run/location.js';
import { stoppedTimers } from './search/lazy-start.js';
import type { ScheduleSample } from './search/random.js';
import type { SearchResult } from './search/run-search.js';
import type { Search } from './search/search.js';

export const schedulesCheck: Check = { kind: 'search', name: 'the schedules' };

const maxListed = 8;

/** Decides the checks of a finished search. */
export function decideSearch(checklist: Checklist, result: SearchResult, options: ScheduleOptions): void {
  const { search } = result;
  const { setup, validator, failure, undecided, hasLogged } = search;
  checklist.add(schedulesCheck);
  const { escape } = setup.doubts;
  // Escaped work can also cause a failure, such as a hang, that Node would not produce.
  if (escape !== undefined) checklist.leaveUndecided(schedulesCheck, escape);
  else if (failure !== undefined) checklist.fail(schedulesCheck);
  else if (undecided !== undefined) checklist.leaveUndecided(schedulesCheck, undecided.reason);
  else if (validator.needsEvents && !hasLogged)
    checklist.leaveUndecided(schedulesCheck, 'the scenario logged no step of the specification');
  else {
    checklist.pass(schedulesCheck, { unit: 'runs', count: search.schedules });
    listUnexplored(checklist, result, options);
    listUnshown(checklist, search);
    validator.conclude(checklist);
  }
}

function listUnexplored(
  checklist: Checklist,
  { search, sample, initializations }: SearchResult,
  { replay, maxLatenessMs }: ScheduleOptions,
): void {
  const { setup, unfinishedStalls } = search;
  const { clockRead, randomDraw, cryptoDraw, timerBound, lateTimers, retainsState, caughtFailures } =
    setup.doubts;
  const skip = (name: string, waiver: Remark, reason?: string): void =>
    checklist.remark({ kind: 'search', name }, waiver, reason);
  if (replay !== undefined) skip('the other schedules', 'option', 'only one was replayed');
  else if (sample !== undefined) skip('the other schedules', 'simulation', sampleText(search, sample));
  if (replay === undefined) doubtRaces(checklist, search);
  for (const failure of caughtFailures?.values() ?? []) skip(`the failure of ${failure}`, 'caught-failure');
  if (clockRead !== undefined && !search.review.ignoresClock)
    skip(`the other times that the clock could show${locationText(clockRead)}`, 'virtual-time');
  for (const draw of [randomDraw, cryptoDraw])
    if (draw !== undefined) skip(`the other random values${locationText(draw)}`, 'random-values');
  if (timerBound !== undefined)
    skip(
      'the later timers',
      'timer-bound',
      `${reasonFor('timer-bound')} ("${timerBound}" is ${setup.bounds[timerBound]})`,
    );
  if (unfinishedStalls !== undefined)
    skip(
      'the other schedules with slow I/O',
      timerBound === undefined ? 'virtual-time' : 'timer-bound',
      unfinishedStalls,
    );
  if (lateTimers !== undefined && maxLatenessMs === undefined)
    skip('the orders of late timers', 'late-timers', `${lateTimers}. Set "maxLatenessMs" to explore that`);
  if (setup.seedsCrypto && replay === undefined)
    skip(
      'the state that outlives a run',
      'retained-state',
      'reruns differed, so the search began again with the same IDs in every run. Reset whatever stores them',
    );
  if (retainsState === true) skip('the schedules from a fresh state', 'retained-state');
  for (const work of initializations)
    skip(`the races during ${work}`, 'retained-state', 'it happens only once, so the search began after it');
}

/** These concern all schedules, so a replay of one cannot raise them. */
function doubtRaces(checklist: Checklist, { isSerial, hasDecided, endsEarly, validator }: Search): void {
  const races = { kind: 'search', name: 'the races' } as const;
  if (isSerial)
    checklist.remark(
      races,
      'no-concurrency',
      'each task was spawned after the last had finished. Await them together',
    );
  if (validator.needsEvents) return;
  if (!hasDecided) checklist.remark(races, 'no-concurrency');
  if (endsEarly) checklist.remark({ kind: 'search', name: 'the final state' }, 'unawaited-tasks');
}

/** What the scenario itself has kept the search from finding. */
function listUnshown(checklist: Checklist, { review, setup }: Search): void {
  const skip = (name: string, waiver: Remark, reason?: string): void =>
    checklist.remark({ kind: 'search', name }, waiver, reason);
  const { atomicAwaits, joins } = review.observer;
  const places = atomicAwaits.map((place) => place.replace(' at ', ''));
  if (places.length > 0) skip(`the races across the awaits at ${listText(places)}`, 'not-interleaved');
  for (const [place, { text, isSerial }] of joins.found)
    skip(`the races after spawn()${place}`, isSerial ? 'no-concurrency' : 'not-interleaved', text);
  // Unless it is allowed, it has failed the search.
  if (review.caughtAssertion !== undefined)
    skip(`the failed assertion${review.caughtAssertion}`, 'caught-assertion');
  if (setup.doubts.promptReply !== undefined)
    skip(`the late replies to "${setup.doubts.promptReply}"`, 'ordered-replies');
  for (const timer of stoppedTimers) skip(`the ticks of ${timer}`, 'stopped-timer');
}

export function atomicStepsText(labels: readonly string[]): string {
  const names = labels.map((label) => JSON.stringify(shorten(label.trim().replaceAll(/\s+/g, ' '), 80)));
  return `each perform() ran as one step: ${listText(names)}`;
}

function listText(items: readonly string[]): string {
  const distinct = [...new Set(items)];
  const rest = distinct.length > maxListed ? ` and ${distinct.length - maxListed} more` : '';
  return distinct.slice(0, maxListed).join(', ') + rest;
}

function sampleText(
  { schedules, validator }: Search,
  { seed, longest, lastNewState }: ScheduleSample,
): string {
  const text = `only ${thousands(schedules)} random ones were run, of up to ${thousands(longest)} turns, with seed ${seed}`;
  if (lastNewState === 0) return text;
  return `${text}. They reached ${thousands(validator.stateCount)} states, the last in schedule ${thousands(lastNewState)}`;
}
