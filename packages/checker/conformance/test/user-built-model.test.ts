import type { Model } from '@synod/state-space/internal';
import { checkTrace, reportTrace } from '@synod/trace-validation/internal';
import { expect, it } from 'vitest';
import { modelOfText, traceOfLines } from '../../trace-validation/test/text-model.js';
import { toConformTo } from '../src/vitest/trace-matchers.js';

const model = await modelOfText(
  String.raw`---- MODULE Bit ----
VARIABLE on
Init == on = FALSE
Flip == on' = ~on
Next == Flip
Off == ~on
====`,
  'INIT Init NEXT Next INVARIANT Off',
);
const trace = traceOfLines({ trace: 1, spec: 'Bit' }, [{ action: 'Flip' }]);

it('a copy of a model with another state space is validated against that space', () => {
  const stuck = { ...model, space: { ...model.space, steps: () => [] } };
  expect(toConformTo(trace, stuck).pass).toBe(false);
  expect(reportTrace(trace, stuck, ['run']).verdict).toBe('diverges');
});

it('a model and options may have their members on a prototype', () => {
  const inherited = Object.create(model) as Model;
  const options = Object.create({ invariants: true }) as { invariants: true };
  expect(checkTrace(trace, inherited, ['run'], options).report.verdict).toBe('diverges');
  expect(toConformTo(trace, inherited, options).pass).toBe(false);
});
