import { nextEvents } from '../order.js';
import { type Validation } from '../run/validate.js';
import { type EventKind, satisfiesChecks } from '../search/bind.js';
import type { TraceEvent } from '../trace.js';

const maxPrefixes = 20;

/** How many events to look back for the event being repeated. Limited because each candidate must be materialized. */
const maxDistance = 100_000;

/** The action that an event names. `question` is the query for the steps that can match the event. */
const actionOf = (kind: EventKind | undefined): string | undefined => kind?.question?.action;

/** If an unmatched event would match as a repetition of an earlier one, returns advice on how to allow it. */
export function repeatedStepAdvice({ outcome, order, search }: Validation): string | undefined {
  const { kinds } = search.binder;
  for (const { cut, states } of outcome.maximal.slice(0, maxPrefixes)) {
    for (const { process, index } of nextEvents(order, cut)) {
      const ids = Array.from(search.kinds[process] ?? []);
      const kind = kinds[ids[index] as number] as EventKind;
      const action = actionOf(kind);
      if (action === undefined || !states.some((state) => satisfiesChecks(kind.checks, state))) continue;
      const stepAt = (i: number): string | undefined =>
        search.binder.stepKey(order.event(process, i) as TraceEvent);
      const step = stepAt(index);
      if (step === undefined) continue;
      const earlier = ids
        .slice(0, index)
        .findLastIndex(
          (id, i) => actionOf(kinds[id]) === action && i >= index - maxDistance && stepAt(i) === step,
        );
      if (earlier < 0) continue;
      const [current, original] = [index, earlier].map((i) => order.event(process, i)?.place);
      const location = (place: typeof current): string => `${place?.file ?? 'line'}:${place?.line}`;
      return `${location(current)} has the same action and parameters as ${location(original)}. If it is a retransmission, add "repeatable": ["${action}"] to the header or mapping`;
    }
  }
  return undefined;
}
