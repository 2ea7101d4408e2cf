import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { splitInstances } from '../src/partition/instances.js';
import { reportTrace } from '../src/run/check-trace.js';
import { traced } from './mapping-log.js';
import { modelOfText } from './text-model.js';

// Nondeterministic, so that an invariant or a property can be violated by only some of the matching behaviours.
const text = `---- MODULE Spec ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Up == x < 4 /\\ x' \\in {x + 1, x + 2}
Down == x > 0 /\\ x' = x - 1
Reset == x > 0 /\\ x' = 0
Next == Up \\/ Down \\/ Reset
Small == x < 5
Gentle == [][x' + 3 > x]_x
====`;

const event = fc.record(
  {
    id: fc.integer({ min: 1, max: 8 }),
    do: fc.constantFrom('Up', 'Up', 'Up', 'Up', 'Down', 'Reset'),
    x: fc.option(fc.integer({ min: 0, max: 4 }), { nil: undefined, freq: 2 }),
  },
  { requiredKeys: ['id', 'do'] },
);
const header = fc.constantFrom({}, {}, { hidden: ['Down'] }, { repeatable: ['Reset'] }, { init: { x: 0 } });

it('gives each instance the verdict that it would get alone', async () => {
  const model = await modelOfText(text, 'INIT Init NEXT Next INVARIANT Small PROPERTY Gentle');
  const lines = [{ action: '$.do', state: { x: { '#from': '$.x', optional: true } } }];
  const events = fc.array(event, { minLength: 10, maxLength: 24 });
  const property = fc.property(
    header,
    events,
    fc.constantFrom(true, true, false, undefined),
    async (fields, log, invariants) => {
      const trace = await traced({ ...fields, partitionBy: '$.id', lines }, ...log);
      const alone = splitInstances(trace).map((instance) =>
        reportTrace(instance, model, ['log'], { invariants }),
      );
      const count = (verdict: string): number => alone.filter((report) => report.verdict === verdict).length;
      const problemsOf = (reports: typeof alone): ReadonlySet<string> =>
        new Set(
          reports
            .flatMap((report) => report.invariants ?? [])
            .map(({ status, names }) => `${status} ${names.join()}`),
        );
      const together = reportTrace(trace, model, ['log'], { invariants });
      expect(together).toMatchObject({
        verdict: ['diverges', 'could not tell', 'conforms'].find((verdict) => count(verdict) > 0),
        matched: alone.reduce((sum, { matched }) => sum + matched, 0),
        instances: {
          total: alone.length,
          diverging: count('diverges'),
          inconclusive: count('could not tell'),
        },
      });
      expect(problemsOf([together])).toEqual(problemsOf(alone));
    },
  );
  await fc.assert(property, { seed: 58, numRuns: 100, endOnFailure: true });
});
