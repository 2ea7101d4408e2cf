// Tries steps on an adapter under other names than the model's, so that a failure can suggest the option `events`.
import {
  type Deadline,
  matches,
  type StateSpace,
  type StateValues,
  type Trial,
  type TrialStep,
  trialEvent,
  ValueLayout,
} from '@synod/state-space/internal';
import { type TlaValue, toJson } from '@synod/tla';
import type { UntypedAdapter } from './adapter.js';
import { createObserver } from './observer.js';
import { callInTime } from './time-limit.js';

export function adapterTrial(
  adapter: UntypedAdapter,
  space: StateSpace,
  expired: Deadline | undefined,
): Trial {
  const observer = createObserver(space);
  const stateOf = (state: StateValues): unknown => {
    if (adapter.nativeValues !== true)
      return Object.fromEntries(Object.entries(state).map(([name, value]) => [name, toJson(value)]));
    const layout = new ValueLayout();
    layout.add(state);
    return layout.toNative(state);
  };
  const paramsOf = (step: TrialStep): object => {
    const { type: _, ...params } = trialEvent(step);
    if (adapter.nativeValues === true) return params;
    return Object.fromEntries(step.formals.map((name, i) => [name, toJson(step.parameters[i] as TlaValue)]));
  };
  const follows: Trial = async (initial, steps) => {
    await adapter.reset(stateOf(initial));
    for (const step of steps)
      if ((await adapter.step(step.action, paramsOf(step), stateOf(step.after))) === false) return false;
    const { after } = steps.at(-1) as TrialStep;
    const { checks } = observer.read(await adapter.observe());
    return checks.every(({ name, pattern }) => matches(pattern, after[name] as TlaValue));
  };
  // An adapter may throw for a name that it does not know.
  return (...trial) => callInTime(expired, 'a trial', () => follows(...trial)).catch(() => false);
}
