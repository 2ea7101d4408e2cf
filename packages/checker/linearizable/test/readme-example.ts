import { checkLinearizability, drawText, type HistoryEvent, type Model, register } from '@synod/linearizable';

/** Two clients and a register. The first value is read after the second write has completed. */
const history: readonly HistoryEvent[] = [
  { process: 'ada', type: 'invoke', f: 'write', value: 1 },
  { process: 'ada', type: 'ok', f: 'write' },
  { process: 'bob', type: 'invoke', f: 'write', value: 2 },
  { process: 'bob', type: 'ok', f: 'write' },
  { process: 'ada', type: 'invoke', f: 'read' },
  { process: 'ada', type: 'ok', f: 'read', value: 1 },
];

/** A diagram of the counterexample, or the verdict. */
export function verdictOf(events: readonly HistoryEvent[] = history): string {
  const verdict = checkLinearizability(events, register(), { seconds: 10 });
  return verdict.type === 'not-linearizable' ? drawText(verdict) : verdict.type;
}

/** A custom model: a counter that returns its new value. */
export const counter: Model<number> = {
  name: 'counter',
  init: 0,
  step(count, _f, _args, result) {
    // The result is undefined if the outcome is unknown. If the operation took effect, it incremented the counter.
    return result === undefined || result === count + 1 ? count + 1 : undefined;
  },
};
