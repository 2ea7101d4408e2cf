import { type Check, type Checklist, type Waiver, waivers } from '@synod/checklist/internal';
import type { ScheduleOptions } from './options.js';
import { locationText } from './run/location.js';
import type { Search } from './search/search.js';
import { waive } from './validator.js';

export const schedulesCheck: Check = { kind: 'search', name: 'the schedules' };

/** Decides the checks of a finished search. */
export function checklistOf(search: Search, options: ScheduleOptions): Checklist {
  const { setup, validator, failure, undecided, hasLogged } = search;
  const checklist = validator.checklist();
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
    waiveUnexplored(checklist, search, options);
    validator.conclude(checklist);
    for (const path of validator.table.droppedPaths)
      waive(checklist, { kind: 'comparison', name: `the value of ${path}` }, 'dropped-value');
  }
  return checklist;
}

function waiveUnexplored(
  checklist: Checklist,
  { setup, schedules }: Search,
  { seed, replay }: ScheduleOptions,
): void {
  const { clockRead, randomDraw, timerBound, retainsState } = setup.doubts;
  const skip = (name: string, waiver: Waiver, reason?: string): void =>
    waive(checklist, { kind: 'search', name }, waiver, reason);
  if (replay !== undefined) skip('the other schedules', 'not-reproduced');
  else if (seed !== undefined)
    skip('the other schedules', 'simulation', `only ${schedules} random ones were run, with seed ${seed}`);
  if (clockRead !== undefined)
    skip(`the other times that the clock could show${locationText(clockRead)}`, 'virtual-time');
  if (randomDraw !== undefined) skip(`the other random values${locationText(randomDraw)}`, 'random-values');
  if (timerBound !== undefined)
    skip(
      'the later timers',
      'timer-bound',
      `${waivers['timer-bound']} ("${timerBound}" is ${setup.bounds[timerBound]})`,
    );
  if (retainsState === true) skip('the schedules from a fresh state', 'retained-state');
}
