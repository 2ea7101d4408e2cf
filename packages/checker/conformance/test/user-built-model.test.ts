import type { Model } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { checkTrace, reportTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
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

const reject = (): never => {
  throw new InputError('other-spec', 'rejected by the copy');
};
const otherTrace = traceOfLines({ trace: 1, spec: 'Other' }, [{ action: 'Flip' }]);
const { spec, name, space, graph, guards, warnings } = model;
const built: Model = { spec, name, space, graph, guards, warnings };

describe('the header check', () => {
  it('is a member of a model that Synod opens', () => {
    expect(() => model.checkHeader?.(otherTrace)).toThrow('the trace is for Other');
  });

  it.each([
    ['a copy', { ...model, checkHeader: reject }],
    ['a model built from its parts', { ...built, checkHeader: reject }],
    ['a prototype', Object.create({ ...model, checkHeader: reject }) as Model],
  ])('can be set in %s', (_, custom) => {
    expect(reportTrace(trace, custom, ['run']).reason).toContain('rejected by the copy');
    expect(() => checkTrace(trace, custom, ['run'])).toThrow('rejected by the copy');
  });

  it('can be removed in a copy', () => {
    expect(reportTrace(otherTrace, { ...model }, ['run']).verdict).toBe('could not tell');
    expect(
      reportTrace(otherTrace, { ...model, checkHeader: undefined }, ['run'], { invariants: false }).verdict,
    ).toBe('conforms');
  });
});

it('the on-demand state space can be replaced', () => {
  const onDemand = { space: { ...space, steps: () => [] }, guards: undefined };
  expect(model.onDemand?.space.initial).toHaveLength(1);
  expect(reportTrace(trace, { ...model, onDemand }, ['run']).verdict).toBe('diverges');
  expect(reportTrace(trace, { ...built, onDemand }, ['run']).verdict).toBe('diverges');
});
