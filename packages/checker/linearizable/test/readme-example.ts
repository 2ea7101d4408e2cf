import { drawText, type HistoryEvent, judge, type Model, register } from '@synod/linearizable';

/** Two clients and a register: the second write has returned, and then the first value is read. */
const history: readonly HistoryEvent[] = [
  { process: 'ada', type: 'invoke', f: 'write', value: 1 },
  { process: 'ada', type: 'ok', f: 'write' },
  { process: 'bob', type: 'invoke', f: 'write', value: 2 },
  { process: 'bob', type: 'ok', f: 'write' },
  { process: 'ada', type: 'invoke', f: 'read' },
  { process: 'ada', type: 'ok', f: 'read', value: 1 },
];

/** The part of a history that cannot be explained, or the verdict. */
export function verdictOn(events: readonly HistoryEvent[] = history): string {
  const verdict = judge(events, register(), { seconds: 10 });
  return verdict.type === 'not-linearizable' ? drawText(verdict) : verdict.type;
}

/** A model of your own: a counter that answers with the number it has reached. */
export const counter: Model<number> = {
  name: 'counter',
  init: 0,
  step(count, _f, _args, answer) {
    // Nobody knows the answer of a call that was lost. If it took effect, it counted too.
    return answer === undefined || answer === count + 1 ? count + 1 : undefined;
  },
};
