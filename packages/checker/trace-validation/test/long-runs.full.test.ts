import { describe, expect, it, vi } from 'vitest';
import { joinTraces } from '../src/read/join.js';
import { readTrace } from '../src/read/parser.js';
import { checkTrace, reportTrace } from '../src/run/check-trace.js';
import { modelOfText, traceOfLines } from './text-model.js';

const length = 10_500;

async function reportOf(body: string, header: object, events: readonly object[], checks = '') {
  const model = await modelOfText(
    `---- MODULE M ----\nEXTENDS Integers\n${body}\n====`,
    `INIT Init NEXT Next ${checks}`,
  );
  return reportTrace(traceOfLines({ trace: 1, spec: 'M', ...header }, events), model, ['run'], {});
}

const eventsOf = (create: (index: number) => object) => Array.from({ length }, (_, index) => create(index));

describe('a run that is longer than its window', () => {
  it('may nest its state as deeply as it is long', async () => {
    const body = `VARIABLE head
Init == head = [n |-> 0]
Add(k) == k = head.n + 1 /\\ head' = [n |-> k, prev |-> head]
Next == \\E k \\in Nat : Add(k)`;
    const events = eventsOf((i) => ({ action: 'Add', params: [i + 1] }));
    expect(await reportOf(body, {}, events)).toMatchObject({ verdict: 'conforms', matched: length });
  });

  it('revises a guess of endless hidden steps, also where {} must be exact', async () => {
    const body = `VARIABLES t, b, c, f
Init == t = 0 /\\ b = 0 /\\ c = 0 /\\ f = <<>>
Tick == t' = t + 1 /\\ UNCHANGED <<b, c, f>>
Flip == b' = 1 - b /\\ UNCHANGED <<t, c, f>>
Read == c' = b /\\ UNCHANGED <<t, b, f>>
Reply(v) == c = v % 2 /\\ UNCHANGED <<t, b, c, f>>
Next == Tick \\/ Flip \\/ Read \\/ \\E v \\in Nat : Reply(v)`;
    const events = eventsOf((i) =>
      i % 3 === 0 ? { action: 'Read', state: { f: {} } } : { action: 'Reply', params: [Math.floor(i / 3)] },
    );
    expect(await reportOf(body, { hidden: ['Tick', 'Flip'] }, events)).toMatchObject({
      verdict: 'conforms',
      warnings: [],
    });
  });

  const table = `VARIABLES f, n
Init == f = [k \\in 1..1000 |-> 0] /\\ n = 0
Next == f' = [f EXCEPT ![1 + (n % 1000)] = n] /\\ n' = n + 1
Local == \\A k \\in 1..1000 : f[k] >= 0
Global == \\A k \\in 1..1000 : (f[k] * n) % 2 < 2
Summed == LET F == INSTANCE Functions IN F!FoldFunction(+, 0, f) >= 0`;

  it.each([
    ['Local', []],
    ['Global', [expect.stringMatching(/^M\.tla:7: validation is slow.*too much work/)]],
    ['Summed', [expect.stringMatching(/^M\.tla:8: validation is slow.*FoldFunction\(\+, 0, f\)/)]],
  ])('names only an invariant that scans the state: %s', async (name, warnings) => {
    const events = eventsOf(() => ({ action: 'Next' }));
    expect(await reportOf(table, {}, events, `INVARIANT ${name}`)).toMatchObject({
      verdict: 'conforms',
      warnings,
    });
  });
});

it.each([
  [1, 'conforms'],
  [0, 'diverges'],
])('applies a primed operator argument in the next state: a change of %i %s', async (change, verdict) => {
  const body = `VARIABLE n
Init == n = 0
Next == n' = n + 1
Level(x) == n + x
Primed(Op(_)) == Op(0)'
Change(Op(_)) == Primed(Op) - Op(0)
Steady == [][Change(Level) = ${change}]_n`;
  expect(await reportOf(body, {}, [{ action: 'Next' }], 'PROPERTY Steady')).toMatchObject({ verdict });
});

it('leaves the events of a long trace in their compact form', async () => {
  const text = `---- MODULE M ----\nVARIABLE x\nInit == x = TRUE\nNext == x' = ~x\n====`;
  const model = await modelOfText(text, 'INIT Init NEXT Next');
  const chunks = ['{"trace":1,"spec":"M"}\n', '{"action":"Next"}\n'.repeat(length)];
  const trace = await readTrace({ file: 'run', chunks });
  const materialized = vi.spyOn(trace, 'events', 'get');
  const conforming = { verdict: 'conforms', matched: length };
  expect(checkTrace(trace, model, ['run']).report).toMatchObject(conforming);
  expect(reportTrace(trace, model, ['run'])).toMatchObject(conforming);
  expect(materialized.mock.calls.length).toBe(0);
});

it('numbers the events of standard input by its position among the files', async () => {
  const text = `---- MODULE M ----\nVARIABLE x\nInit == x = TRUE\nNext == x' = ~x\n====`;
  const read = (file: string, events: readonly object[]) => {
    const lines = [{ trace: 1, spec: 'M', order: 'interval' }, ...events];
    return readTrace({ file, chunks: lines.map((line) => `${JSON.stringify(line)}\n`) });
  };
  const steps = eventsOf((seq) => ({ action: 'Next', process: 'a', seq, start: seq, end: seq }));
  const wrong = { action: 'Next', state: { x: true }, process: 'b', seq: 0, start: length, end: length };
  const trace = joinTraces([await read('a', steps), await read('standard input', [wrong])]);
  const { divergence } = reportTrace(trace, await modelOfText(text, 'INIT Init NEXT Next'), ['a', '-']);
  expect(divergence?.first).toMatchObject({ process: 'b', index: length });
});

it('finds commuting events by their states, also if one of them is a repetition', async () => {
  const body = String.raw`VARIABLE x
Init == x = 0
Turn == x' = (x + 1) % 3
Ping == x' = x
Stop == x = 7 /\ x' = x
Next == Turn \/ Ping \/ Stop`;
  const events = eventsOf((i) => {
    const seq = Math.floor(i / 3);
    const action = i < 6 ? 'Ping' : i < length - 1 ? 'Turn' : 'Stop';
    return { action, process: `p${i % 3}`, seq, clock: { [`p${i % 3}`]: seq + 1 } };
  });
  const report = await reportOf(body, { order: 'clock', repeatable: ['Ping'] }, events);
  expect(report).toMatchObject({ verdict: 'diverges', matched: length - 1 });
});

it('does not take a constraint for a divergence of concurrent events', async () => {
  const body = `VARIABLE x\nInit == x = 0\nNext == x' = x + 1\nSmall == x < 5`;
  const events = eventsOf((seq) => ({ action: 'Next', process: 'p', seq, clock: { p: seq + 1 } }));
  const report = await reportOf(body, { order: 'clock' }, events, 'CONSTRAINT Small');
  expect(report).toMatchObject({ verdict: 'could not tell', reason: expect.stringContaining('Small') });
});
