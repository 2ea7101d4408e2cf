import type { Cut } from '../search/search.js';
import type { TraceEvent } from '../trace.js';
import { type Logs, passOf, take } from './passes.js';

/** The number of concurrent events that one attempt may add, and that all attempts together may. */
const maxAdded = 200;
const maxSteps = 4000;

/**
 * Finds concurrent events after which a rejected one is allowed: those of one process with their past or, as for a
 * quorum, those of several. The last one is the first that allows it.
 *
 * @param cut the events before the rejected one, which lead to `start`
 * @param step returns undefined if it rejects the event
 */
export function findUnheard<State>(
  logs: Logs,
  rejected: TraceEvent,
  { cut, start }: { readonly cut: Cut; readonly start: State },
  step: (state: State, event: TraceEvent) => State | undefined,
): readonly TraceEvent[] | undefined {
  const processes = [...logs.keys()];
  let steps = 0;
  const attempt = (senders: readonly string[]): readonly TraceEvent[] | undefined => {
    const added: TraceEvent[] = [];
    const reached = [...cut];
    let state = start;
    for (const sender of steps < maxSteps ? senders : []) {
      const next = take(passOf(logs, sender, reached), Math.ceil(maxAdded / senders.length));
      // Whatever follows the rejected event in this pass may depend on it.
      const end = next.findIndex(({ process }) => process === rejected.process);
      const concurrent = end < 0 ? next : next.slice(0, end);
      for (const event of concurrent.slice(
        0,
        concurrent.findLastIndex(({ process }) => process === sender) + 1,
      )) {
        steps += 1;
        const after = step(state, event);
        if (after === undefined) break;
        state = after;
        added.push(event);
        reached[processes.indexOf(event.process ?? '')] = (event.seq as number) + 1;
        if (step(state, rejected) !== undefined) return added;
      }
    }
    return undefined;
  };
  const others = processes.filter((process) => process !== rejected.process);
  const together = attempt(others);
  const found = [...others.map((sender) => attempt([sender])), together].filter(
    (added) => added !== undefined,
  );
  return found.toSorted((a, b) => a.length - b.length)[0];
}
