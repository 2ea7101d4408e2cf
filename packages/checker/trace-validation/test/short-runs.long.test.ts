// A run of up to 10,000 events is matched in blocks, but its report must be that of validating it whole.
import { deadlineAt, renewalOf } from '@synod/state-space/core/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { random } from '../../tla/fuzz/random.js';
import { reportTrace } from '../src/run/check-trace.js';
import { reportRun } from '../src/run/report-run.js';
import { BlockMatcher } from '../src/stream/block-matcher.js';
import { modelOfText, traceOfLines } from './text-model.js';

const header = { trace: 1, spec: 'M' };
const text = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES stock, sold, cache
Init == stock = [k \in 1..40 |-> 0] /\ sold = {} /\ cache = <<>>
Deliver(k, n) == 10 \div n > 0 /\ stock' = [stock EXCEPT ![k] = @ + n] /\ UNCHANGED <<sold, cache>>
Sell(k, id) == id \notin sold /\ sold' = sold \cup {id} /\ stock' = [stock EXCEPT ![k] = @ - 1] /\ UNCHANGED cache
Lose(k) == stock' = [stock EXCEPT ![k] = @ - 2] /\ UNCHANGED <<sold, cache>>
Warm == cache' \in {<<>>, <<1>>} /\ UNCHANGED <<stock, sold>>
Next == Warm \/ \E k \in 1..40 : Lose(k) \/ \E n \in Int : Deliver(k, n) \/ Sell(k, n)
InStock == \A k \in 1..39 : stock[k] >= 0
Slowly == [][stock'[40] >= stock[40] - 1]_stock
Final == [](-1 \in sold => [](-2 \notin sold))
====`;

const faults: Record<string, readonly object[]> = {
  none: [],
  'several states': [{ action: 'Warm' }],
  'an empty object': [{ step: false, state: { cache: {} } }],
  'a false guard': [{ action: 'Sell', params: [40, 1] }],
  'a wrong state': [{ action: 'Deliver', params: [40, 1], state: { sold: { '#set': [] } } }],
  'a parameter outside its set': [{ action: 'Lose', params: [41] }],
  'an unknown action': [{ action: 'Steal' }],
  'an unknown action after a false guard': [{ action: 'Sell', params: [40, 1] }, { action: 'Steal' }],
  'an evaluation error': [{ action: 'Deliver', params: [40, 0] }],
  'a false invariant': [{ action: 'Sell', params: [39, -3] }],
  'a false action property': [{ action: 'Lose', params: [40] }],
  'a false temporal property': [-1, -2].map((id) => ({ action: 'Sell', params: [40, id] })),
};

it.each([
  ['Slowly', []],
  ['Final', []],
  ['Slowly', ['Warm']],
])('gives the report of the whole run with the property %s and hidden %j', async (property, hidden) => {
  const open = () => modelOfText(text, `INIT Init NEXT Next INVARIANT InStock PROPERTY ${property}`);
  const verdicts = new Set();
  for (const [index, [name, fault]] of Object.entries(faults).entries()) {
    const rng = random(147, index);
    const events = Array.from({ length: 260 + rng.below(600) }, (_, i): object => {
      const k = 1 + ((i >> 1) % 38);
      return i % 2 === 0
        ? { action: 'Deliver', params: [k, 1 + rng.below(3)] }
        : { action: 'Sell', params: [k, i] };
    });
    const trace = traceOfLines(
      { ...header, hidden },
      events.toSpliced(2 + rng.below(events.length), 0, ...fault),
    );
    const options = {};
    const whole = reportRun(trace, await open(), ['run'], options).report;
    expect({ ...reportTrace(trace, await open(), ['run'], options), seconds: 0 }, name).toEqual({
      ...whole,
      seconds: 0,
    });
    verdicts.add(whole.verdict);
  }
  expect(verdicts.size).toBe(3);
});

it('enumerates no other steps if a monitored property asks for those of a run again', async () => {
  const module = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Add(n) == x' = x + n
Next == \E n \in 1..800 : Add(n)
Stays == [](x > 0 => [](x > 0))
====`;
  const model = await modelOfText(module, 'INIT Init NEXT Next PROPERTY Stays');
  const trace = traceOfLines(
    header,
    Array.from({ length: 100 }, () => ({ action: 'Add', params: [1] })),
  );
  const { report, evidence } = reportRun(trace, model, ['run'], {});
  expect(report.verdict).toBe('conforms');
  expect(renewalOf(evidence?.space).stateCount()).toBe(101);
});

it.each([
  [50, 'Read is enabled in this state, but'],
  [10_500, 'too many possible steps to tell'],
])('does not call an enabled action disabled in a state with %i elements', async (size, message) => {
  const module = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES mail, seen
Init == mail = {[id |-> n] : n \in 1..${size}} /\ seen = 5
Read == \E m \in mail : m.id > seen /\ seen' = m.id /\ UNCHANGED mail
Next == Read
====`;
  const trace = traceOfLines(header, [{ action: 'Read', state: { seen: 3 } }]);
  const { divergence } = reportTrace(trace, await modelOfText(module, 'INIT Init NEXT Next'), ['run']);
  expect(divergence?.prefixes[0]?.next).toMatchObject([
    { kind: 'observation', message: expect.stringContaining(message) },
  ]);
});

it('leaves most of a time limit to the search for a divergence', async () => {
  const model = await modelOfText(text, 'INIT Init NEXT Next INVARIANT InStock');
  const deliveries = Array.from({ length: 3000 }, () => ({ action: 'Deliver', params: [1, 1] }));
  const trace = traceOfLines(header, [...deliveries, { action: 'Lose', params: [41] }]);
  // On this clock, each block takes a fifth of the limit.
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  const { advance } = Object.getOwnPropertyDescriptors(BlockMatcher.prototype);
  const blocks = vi.spyOn(BlockMatcher.prototype, 'advance').mockImplementation(function (
    this: BlockMatcher,
    ...args
  ) {
    now += 200_000;
    return advance.value?.apply(this, args);
  });
  onTestFinished(() => [clock, blocks].forEach((spy) => spy.mockRestore()));
  const report = reportTrace(trace, model, ['run'], { expired: deadlineAt(1_000_000) });
  expect([report.verdict, report.matched, now]).toEqual(['diverges', 3000, 200_000]);
});

it.each([
  ['(x + 1) % 50', [true, false, false, false, false, false]],
  ['x + 1', [true, false, false, false, true, true]],
])("matches the later runs of x' = %s in blocks only if they share few states", async (next, inBlocks) => {
  const module = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Step == x' = ${next}
Jump(n) == x' = n
Next == Step \/ \E n \in Nat : Jump(n)
====`;
  const model = await modelOfText(module, 'INIT Init NEXT Next');
  const blocks = vi.spyOn(BlockMatcher.prototype, 'advance');
  onTestFinished(() => blocks.mockRestore());
  const routes = inBlocks.map((_, run) => {
    blocks.mockClear();
    const events = [
      { action: 'Jump', params: [run * 10_000] },
      ...Array.from({ length: 8000 }, () => ({ action: 'Step' })),
    ];
    expect(reportTrace(traceOfLines(header, events), model, ['run']).verdict).toBe('conforms');
    return blocks.mock.calls.length > 0;
  });
  expect(routes).toEqual(inBlocks);
});
