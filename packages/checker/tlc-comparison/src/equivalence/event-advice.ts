// What to tell the user when a difference may be due to the names or the parameters of the events.
import {
  type Deadline,
  eventsOptionText,
  interruptible,
  otherEventsText,
  type StateValues,
  suggestEvents,
  type Trial,
  trialEvent,
} from '@synod/state-space/internal';
import { key, SynodError, type TlaValue } from '@synod/tla';
import type { Explored, Failure } from './explain.js';
import type { Observed } from './runner.js';

/** The paragraphs to append to a failure. Empty if the events are not its cause. */
export async function eventAdvice(
  explored: Explored,
  { events, ambiguous }: Omit<Failure, 'text'>,
  expired: Deadline | undefined,
): Promise<string> {
  const { spec } = explored.reference;
  const failed = events.at(-1)?.type;
  if (failed === undefined) return '';
  const suggested = await suggestEvents(spec, 'no-helpers', failed, reducerTrial(explored, expired));
  const advice = suggested === undefined ? '' : `\n\n${otherEventsText} ${eventsOptionText(suggested)}`;
  if (ambiguous === undefined) return advice;
  const withChoices = suggested === undefined ? spec.events?.withChoices(failed) : undefined;
  const example = withChoices === undefined ? '' : `, as in ${eventsOptionText(withChoices)}`;
  return `\n\n${ambiguous.label} has ${ambiguous.results} results here, so no "reduce" can be equivalent. If the caller chooses, add the choice to the event${example}. If the program chooses, use mode: 'refinement', or return every result from "successors".${advice}`;
}

function reducerTrial(
  { reference: { graph }, runner, search }: Explored,
  expired: Deadline | undefined,
): Trial {
  const withView = (states: readonly Observed[], values: StateValues): readonly Observed[] => {
    const wanted = key(Object.fromEntries(graph.variables.map((name) => [name, values[name] as TlaValue])));
    return states.filter(({ view }) => key(search.index.layout.fromNative(view)) === wanted);
  };
  const follows: Trial = (initial, steps) => {
    let states = withView(runner.initialStates(), initial);
    for (const step of steps) {
      const [state] = states;
      if (state === undefined) return false;
      runner.enter(runner.observe(state.state));
      const results = runner.step(trialEvent(step));
      states = withView(results.length === 0 ? [state] : results, step.after);
    }
    return states.length > 0;
  };
  return (...trial) => {
    try {
      return interruptible(expired, () => follows(...trial));
    } catch (error) {
      // A reducer may throw for a name that it does not know.
      if (error instanceof SynodError) return false;
      throw error;
    }
  };
}
