import { type Check, type Checklist, type Waiver, waivers } from '@synod/checklist/internal';
import { modelChecklist, waiveDroppedGuards } from '@synod/state-space/internal';
import { validatePolicy } from '@synod/trace-validation/internal';
import type { ScheduleOptions } from './options.js';
import { locationText } from './run/location.js';
import type { Search } from './search/search.js';
import { definesIdle } from './specifications.js';

export const schedulesCheck: Check = { kind: 'search', name: 'the schedules' };

/** Decides the checks of a finished search. */
export function checklistOf(search: Search, options: ScheduleOptions): Checklist {
  const { setup, validator, failure, undecided, hasLogged } = search;
  const checklist = modelChecklist(validator, validatePolicy);
  checklist.add(schedulesCheck);
  const { escape } = setup.doubts;
  // Escaped work can also cause a failure, such as a hang, that Node would not produce.
  if (escape !== undefined) checklist.leaveUndecided(schedulesCheck, escape);
  else if (failure !== undefined) checklist.fail(schedulesCheck);
  else if (undecided !== undefined) checklist.leaveUndecided(schedulesCheck, undecided.reason);
  else if (!hasLogged)
    checklist.leaveUndecided(schedulesCheck, 'the scenario logged no step of the specification');
  else {
    for (const { waiver, reason, ...check } of validator.sample?.unchecked ?? [])
      if (waiver !== undefined && waiver !== 'dropped-parameter') waive(checklist, check, waiver, reason);
    checklist.pass(schedulesCheck, { unit: 'runs', count: search.schedules });
    // They held in every run, but only the sample's states were counted.
    for (const check of checklist.pending('invariant', 'property'))
      checklist.pass(check, { unit: 'states', count: validator.sample?.matched ?? 0 });
    waiveUnexplored(checklist, search, options);
    waiveActions(checklist, search, options);
    for (const path of validator.table.droppedPaths)
      waive(checklist, { kind: 'comparison', name: `the value of ${path}` }, 'dropped-value');
    waiveDroppedGuards(checklist, validator.space, 'any', validator.actions);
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

function waiveActions(checklist: Checklist, { setup, validator }: Search, { idle }: ScheduleOptions): void {
  const { missedActions } = validator.coverage();
  for (const name of missedActions)
    waive(checklist, { kind: 'action', name }, name === 'Idle' && idle === false ? 'option' : 'not-logged');
  if (idle !== false && setup.idle === undefined && definesIdle(validator.space))
    waive(
      checklist,
      { kind: 'action', name: 'Idle' },
      'not-logged',
      'it is defined, but is not an action of Next',
    );
}

function waive(checklist: Checklist, check: Check, waiver: Waiver, reason?: string): void {
  checklist.add(check);
  checklist.waive(check, waiver, reason);
}
