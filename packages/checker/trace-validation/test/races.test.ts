import { expect, it } from 'vitest';
import { reportTrace } from '../src/run/check-trace.js';
import { headline } from '../src/text/headline.js';
import { modelOfText, traceOfLines } from './text-model.js';

const modelOf = (init: string, actions: string, next: string, checks = '') =>
  modelOfText(
    String.raw`---- MODULE M ----
EXTENDS Integers, Sequences
VARIABLES x, y
Init == x = ${init} /\ y = 1
Skip == UNCHANGED <<x, y>>
${actions}
Next == Skip \/ ${next}
====`,
    `INIT Init NEXT Next ${checks}`,
  );

/** Processes that never hear of each other. The idle ones exhaust the first depth-first search. */
function concurrent(...logs: readonly (readonly (string | object)[])[]) {
  const events = [...logs, ['Skip', 'Skip'], ['Skip', 'Skip'], ['Skip', 'Skip']].flatMap((log, i) =>
    log.map((event, seq) => ({
      ...(typeof event === 'string' ? { action: event } : event),
      process: `p${i}`,
      seq,
      clock: { [`p${i}`]: seq + 1 },
    })),
  );
  return traceOfLines({ trace: 1, spec: 'M', order: 'clock' }, events);
}

// Each run conforms, but not in the order of its lines.
it.each([
  {
    race: 'an argument that is read from the state',
    init: '0',
    actions: String.raw`A == x' = x + 1 /\ y' = y  B(v) == x' = x /\ y' = y`,
    next: String.raw`A \/ B(x)`,
    logs: [['A'], [{ action: 'B', params: [0] }]],
  },
  {
    race: 'a primed key',
    init: '<<5, 0>>',
    actions: String.raw`A == y' = 2 /\ x' = [x EXCEPT ![y'] = x[y]]  B == x[2] = 0 /\ Skip`,
    next: String.raw`A \/ B`,
    logs: [['A'], ['B']],
  },
  {
    race: 'an item that Tail moves',
    init: '<<0, 0>>',
    actions: String.raw`A == y' = 2 /\ x' = x  B == y = 1 /\ x' = Tail(x) /\ y' = y  C == x' = [x EXCEPT ![2] = 5] /\ y' = y`,
    next: String.raw`A \/ B \/ C`,
    logs: [['A'], [{ action: 'B', state: { x: { 1: 5 } } }], ['C']],
  },
  {
    race: 'a step that is undefined in the other order',
    init: '<<>>',
    actions: String.raw`A == x' = <<1>> /\ y' = y  B == x' = Tail(x) /\ y' = y  C == y' = 2 /\ x' = x  D == y = 1 /\ Skip`,
    next: String.raw`A \/ B \/ C \/ D`,
    logs: [['A'], ['B'], ['C'], ['D']],
  },
])('finds the order of $race', async ({ init, actions, next, logs }) => {
  const report = reportTrace(concurrent(...logs), await modelOf(init, actions, next), ['run'], {
    patience: 200,
    allow: ['order-dependent'],
  });
  expect(report).toMatchObject({ verdict: 'conforms' });
});

it('names the wrong event of a process that holds a lock, and not only one that waits for it', async () => {
  const actions = String.raw`Lock == x = 0 /\ x' = 1 /\ y' = y  Unlock(v) == v = y /\ x' = 0 /\ y' = y`;
  const model = await modelOf('0', actions, String.raw`Lock \/ \E v \in Nat : Unlock(v)`);
  const trace = traceOfLines({ trace: 1, spec: 'M', order: 'interval' }, [
    { action: 'Lock', process: 'b', seq: 0, start: 0, end: 1 },
    { action: 'Lock', process: 'a', seq: 0, start: 2, end: 5 },
    { action: 'Unlock', params: [7], process: 'b', seq: 1, start: 3, end: 4 },
  ]);
  const report = reportTrace(trace, model, ['run']);
  expect(report.divergence).toMatchObject({ first: { line: 3 }, earliest: { line: 4 } });
  expect(headline(report)).toContain('Unlock(7) at run:4');
});

it('conforms although hidden steps are endless in another order', async () => {
  const actions = String.raw`Up == x' = 1 /\ y' = y  Call == x' = 2 - x /\ y' = y  Retry == x > 1 /\ x' = x + 1 /\ y' = y
    C == y' = 2 /\ x' = x  D == y = 1 /\ Skip`;
  const model = await modelOf('0', actions, String.raw`Up \/ Call \/ Retry \/ C \/ D`);
  const { header, events } = concurrent(['Up'], ['Call'], ['C'], ['D']);
  const trace = { header: { ...header, hidden: ['Retry'] }, events, warnings: [] };
  expect(
    reportTrace(trace, model, ['run'], { patience: 200, maxFrontier: 500, allow: ['order-dependent'] })
      .verdict,
  ).toBe('conforms');
});
