import { type EventKind, isAsObserved, stepKey } from '../search/bind.js';
import { nextEvents, type Validation } from '../validate.js';

const maxPrefixes = 20;

/** If an unmatched event would match as a repetition of an earlier one, says how to allow that. */
export function repeatedStepAdvice({ outcome, order, search }: Validation): string | undefined {
  const { kinds } = search.binder;
  for (const { cut, states } of outcome.maximal.slice(0, maxPrefixes)) {
    for (const { process, index } of nextEvents(order, cut)) {
      const ids = Array.from(search.kinds[process] ?? []);
      const kind = kinds[ids[index] as number] as EventKind;
      const action = kind.question?.action;
      if (action === undefined || !states.some((state) => isAsObserved(kind.checks, state))) continue;
      const step = stepKey(kind);
      const isSame = kinds.map((other) => other.question?.action === action && stepKey(other) === step);
      const earlier = ids.slice(0, index).findLastIndex((id) => isSame[id]);
      if (earlier < 0) continue;
      const [now, before] = [index, earlier].map((i) => order.event(process, i)?.place);
      const location = (place: typeof now): string => `${place?.file ?? 'line'}:${place?.line}`;
      return `${location(now)} has the same action and parameters as ${location(before)}. If it is a retransmission, add "repeatable": ["${action}"] to the header or mapping`;
    }
  }
  return undefined;
}
