import { expect, it } from 'vitest';
import { modelOfText, traceOfLines } from '../../test/text-model.js';
import { reportTrace } from '../index.js';

it('is inconclusive if Boolean keys are logged as strings', async () => {
  const model = await modelOfText(
    String.raw`---- MODULE M ----
VARIABLE votes
Init == votes = [b \in BOOLEAN |-> 0]
Next == votes' = [votes EXCEPT ![TRUE] = 1]
====`,
    'INIT Init NEXT Next',
  );
  const validate = (votes: object) =>
    reportTrace(traceOfLines({ trace: 1, spec: 'M' }, [{ state: { votes } }]), model, ['run'], {});
  expect(
    validate({
      '#map': [
        [true, 1],
        [false, 0],
      ],
    }).verdict,
  ).toBe('conforms');
  expect(validate({ true: 1, false: 0 })).toMatchObject({
    verdict: 'could not tell',
    reason: expect.stringContaining('cannot compare a logged value'),
  });
});
