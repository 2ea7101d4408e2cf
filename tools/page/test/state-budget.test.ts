import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { stateAfter } from '../src/describe/trace.js';
import { checkedRun, observedRun } from '../src/run/given-run.js';
import { withinBudget } from '../src/state-budget.js';
import type { SpecificationViewState, StateText, ValidatedTrace } from '../src/types.js';
import { TraceResult } from '../src/views/traces.js';
import { doors } from './long-traces.js';
import { open, showReport } from './render-trace.js';

const large = (index: number, bytes = 100_000): StateText => ({
  x: String(index),
  pad: `"${'a'.repeat(bytes)}"`,
});
const { result: small } = await open(doors(700));

function enlarged(trace: ValidatedTrace, bytes?: number): ValidatedTrace {
  return {
    ...trace,
    steps: trace.steps.map((step, i) => (step.state ? { ...step, state: large(i, bytes) } : step)),
  };
}

const keptOf = ({ steps }: ValidatedTrace): number[] => steps.flatMap(({ state }, i) => (state ? i : []));
const fit = (...judged: ValidatedTrace[]): readonly ValidatedTrace[] => withinBudget({ judged }).judged ?? [];

it('changes nothing in a report that fits', () => {
  expect(small.omittedStates).toBeUndefined();
  expect(fit(small)[0]).toBe(small);
});

it('keeps the states before a divergence and around its cause, and counts the others', () => {
  const [trace] = fit(enlarged(small)) as [ValidatedTrace];
  const kept = keptOf(trace);
  expect(kept).toHaveLength(79);
  expect(kept.slice(0, 2)).toEqual([19, 20]);
  expect(kept.at(-1)).toBe(small.allowed - 1);
  expect(trace.omittedStates).toBe(keptOf(small).length + 1 - 79);
  expect(stateAfter(trace, 0)).toBeUndefined();
  expect(observedRun(trace)?.steps).toHaveLength(77);
  expect(render(h(TraceResult, { result: trace, controls: {} }))).toContain(
    `leaves out ${trace.omittedStates} states`,
  );
});

it('keeps the state at a failure, whatever its size', () => {
  const steps = small.steps.with(small.allowed - 1, { text: 'Up', state: large(0, 9_000_000) });
  expect(fit({ ...small, steps }).map(keptOf)).toEqual([[small.allowed - 1]]);
});

it('shares the budget among failures, before a trace that conforms', () => {
  const { divergence: _, ...report } = small.report;
  const conforming = {
    ...enlarged(small, 10_000),
    report: { ...report, verdict: 'conforms' },
  } as ValidatedTrace;
  const partitioned = { ...small, steps: [], instances: [enlarged(small)] };
  const [passed, first, second, third] = fit(conforming, enlarged(small), partitioned, small);
  expect(third).toBe(small);
  expect(keptOf(first as ValidatedTrace).length).toBeGreaterThan(35);
  expect(keptOf(second?.instances?.[0] as ValidatedTrace).length).toBeGreaterThan(35);
  expect(keptOf(passed as ValidatedTrace).length).toBeLessThan(10);
});

function counterexample(loopStart?: number): SpecificationViewState {
  const states = Array.from({ length: 200 }, (_, index) => large(index));
  const loop = loopStart === undefined ? {} : { loop: { start: loopStart, stuttering: false, action: 'Up' } };
  const specification: SpecificationViewState = {
    source: { root: 'M', files: { 'M.tla': '' }, cfg: '' },
    path: states.map((_, index) => `Up(${index})`),
    states,
    verdict: 'violated',
    violation: { headline: 'Inv is violated.', conditions: [], reasons: [], ...loop },
  };
  return withinBudget({ specification }).specification as SpecificationViewState;
}

it('keeps the end of a counterexample', () => {
  const model = counterexample();
  expect([model.omittedStates, model.path[0], model.states?.[0]?.['x']]).toEqual([121, 'Up(121)', '121']);
  expect(checkedRun(model)?.steps[0]?.label).toBe('after 121 steps');
  expect(showReport(model)).toContain('leaves out the first 121 states');
});

it.each([150, 50])('keeps a loop from state %i', (start) => {
  const { states, violation } = counterexample(start);
  expect(states?.[violation?.loop?.start ?? -1]?.['x']).toBe(String(start));
});
