import { describe, expect, it } from 'vitest';
import { reportTrace } from '../src/run/check-trace.js';
import { modelOfText, partitionedTrace, traceOfLines } from './text-model.js';

const open = (assumption: string, guard = 'TRUE') =>
  modelOfText(
    String.raw`---- MODULE M ----
EXTENDS Integers, TLC
ASSUME ${assumption}
VARIABLE n
Init == n = 0
Arm == TLCSet(1, TRUE) /\ n' = n + 1
Fire == ${guard} /\ n' = n + 10
Next == Arm \/ Fire
====`,
    'INIT Init NEXT Next CHECK_DEADLOCK FALSE',
  );

const eventsOf = (run: string) => run.split(' ').map((action) => ({ action }));
const traceOf = (run: string) => traceOfLines({ trace: 1, spec: 'M' }, eventsOf(run));

describe('an ASSUME', () => {
  it.each([
    ['STRING # {}', 'conforms', []],
    [String.raw`\A k \in Nat : k + 1 > k`, 'conforms', [{ kind: 'assumption', status: 'waived' }]],
    [String.raw`1 \div 0 = 0`, 'could not tell', [{ status: 'undecided' }]],
    [String.raw`STRING # {} /\ 1 \div 0 = 0`, 'could not tell', [{ status: 'undecided' }]],
  ])('%s gives the verdict "%s"', async (assumption, verdict, unchecked) => {
    expect(reportTrace(traceOf('Arm'), await open(assumption), ['run'])).toMatchObject({
      verdict,
      unchecked,
    });
  });

  it.each(['STRING = {}', String.raw`(\A k \in Nat : k + 1 > k) /\ 1 = 2`])(
    '%s is false',
    async (assumption) => {
      await expect(open(assumption)).rejects.toMatchObject({ code: 'assumption' });
    },
  );
});

describe('TLCSet registers', () => {
  it('are not shared by traces', async () => {
    const model = await open('TLCSet(1, FALSE)', 'TLCGet(1)');
    const verdicts = ['Arm Fire', 'Fire', 'Arm Fire Fire'].map(
      (run) => reportTrace(traceOf(run), model, ['run']).verdict,
    );
    expect(verdicts).toEqual(['conforms', 'diverges', 'conforms']);
  });

  it.each([
    ['Fire', 'diverges'],
    ['Arm Fire', 'conforms'],
  ])('are not shared by the instances of a log: %s %s', async (second, verdict) => {
    const trace = partitionedTrace({ trace: 1, spec: 'M' }, ['Arm Fire', second].map(eventsOf));
    expect(reportTrace(trace, await open('TLCSet(1, FALSE)', 'TLCGet(1)'), ['run']).verdict).toBe(verdict);
  });
});
