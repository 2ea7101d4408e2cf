import type { ExtendedSpace } from '@synod/state-space/internal';
import { reportTrace } from '@synod/trace-validation/internal';
import { describe, expect, it } from 'vitest';
import { modelOfText, traceOfLines } from '../../trace-validation/test/text-model.js';
import { invariantCases, tillConfig, tillModule } from './till.js';
import '../src/vitest/index.js';

const model = await modelOfText(tillModule, tillConfig);
const { checks }: ExtendedSpace = model.space;
const header = { trace: 1, spec: 'Till', init: { cash: 2 } };
const overdraw = { action: 'Pay', params: [3] };

describe.each([
  ['spec', model],
  ['graph', { ...model, onDemand: undefined }],
])('invariants with the engine %s', (_, target) => {
  it.each(invariantCases)('$title', ({ header: headerFields, events, verdict, reason: message = '' }) => {
    const trace = traceOfLines({ ...header, ...headerFields }, events);
    const enforced = reportTrace(trace, target, ['run']);
    expect([enforced.verdict, enforced.reason ?? '']).toEqual([verdict, expect.stringContaining(message)]);
    for (const { status, explanation } of enforced.invariants ?? [])
      expect(explanation?.conjuncts.length).toBe(status === 'violated' ? 1 : undefined);
    expect(reportTrace(trace, target, ['run'], { invariants: false }).warnings).toEqual([]);
  });
});

it('is inconclusive if an enforced invariant cannot be evaluated', async () => {
  const partial = await modelOfText(tillModule, 'INIT Init NEXT Next INVARIANT Partial');
  const trace = traceOfLines({ ...header, init: { cash: 10 } }, [{ action: 'Pay', params: [1] }]);
  expect(reportTrace(trace, partial, ['run'])).toMatchObject({
    verdict: 'could not tell',
    reason: expect.stringContaining('run:2: invariant Partial could not be checked'),
  });
});

it('is inconclusive if invariants are enforced but the model does not provide them', () => {
  const bare = { ...model, onDemand: undefined, space: { ...model.space, invariants: undefined } };
  expect(reportTrace(traceOfLines(header, [overdraw]), bare, ['run']).verdict).toBe('could not tell');
});

it.each([
  ['there is no module', undefined],
  ['the explanation fails', { ...checks, root: 'Missing' }],
])('keeps the verdict, the event and the variables if %s', (_, broken) => {
  const target = { ...model, onDemand: undefined, space: { ...model.space, checks: broken } };
  const report = reportTrace(traceOfLines(header, [overdraw]), target, ['run']);
  expect(report.verdict).toBe('diverges');
  expect(report.invariants?.[0]?.explanation).toMatchObject({
    event: { text: 'Pay(3)' },
    conjuncts: [],
    reads: [{ expression: 'cash', value: '-1', previous: '2' }],
    unexplained: expect.any(String),
  });
});

it('fails toConformTo if invariants are enforced', () => {
  expect(() => expect([header, overdraw]).toConformTo(model)).toThrow(
    /NeverNegative is violated.*Pay\(3\).*false: cash >= 0 .*Till.tla:8.*cash = -1, changed from 2/s,
  );
});
