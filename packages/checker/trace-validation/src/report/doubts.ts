// Notices a run that conforms only because so little happens in it.
import type { Remark } from '@synod/checklist/internal';
import type { StateSpace, TraceHeader } from '@synod/state-space/internal';
import { EvaluationError, InputError } from '@synod/tla';
import { formatLocation } from '../explain/inconclusive.js';
import type { Activity } from '../run/activity.js';
import { Binder, satisfiesChecks } from '../search/bind.js';
import { hasClocks } from '../stamps.js';

/** Something that a conforming run does not show. */
export interface Doubt {
  readonly name: string;
  readonly waiver: Remark;
  readonly reason: string;
}

/** @param space is needed only if the activity has `observations` */
export function doubtsOf(
  activity: Activity,
  header: TraceHeader,
  space: StateSpace | undefined,
): readonly Doubt[] {
  const doubts: Doubt[] = [];
  if (space !== undefined && isIdle(activity, header, space))
    doubts.push({
      name: `the run${formatLocation(activity.first?.place)}`,
      waiver: 'no-steps',
      reason:
        'every event matches the initial state, so the specification takes no step. Log each "action", or a copy of the state after each step',
    });
  if (hasClocks(header.order) && activity.otherProcess !== undefined && !activity.hasMergedClock)
    doubts.push({
      name: `the order of the processes${formatLocation(activity.otherProcess)}`,
      waiver: 'unordered-processes',
      reason: `no clock counts an event of another process, so ${header.order === 'clock' ? 'any interleaving is accepted' : 'only a few interleavings were tried'}. Merge the clock of each received message, or use "order": "interval"`,
    });
  return doubts;
}

function isIdle({ observations }: Activity, header: TraceHeader, space: StateSpace): boolean {
  if (observations === undefined) return false;
  try {
    const binder = new Binder(space, header);
    const checks = [
      ...binder.observation(header.init, header.place),
      ...[...observations.values()].flatMap((event) => binder.resolve(event).checks),
    ];
    return space.initial.some((state) => satisfiesChecks(checks, state));
  } catch (error) {
    // An observed operator may be undefined in an initial state. The run has then left that state.
    if (error instanceof EvaluationError || (error instanceof InputError && error.code !== 'limit'))
      return false;
    throw error;
  }
}
