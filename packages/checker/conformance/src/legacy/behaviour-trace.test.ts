import { randomBehaviour } from '@synod/model-testing/internal';
import { openSpecification } from '@synod/state-space/node/internal';
import { readExecution, reportTrace } from '@synod/trace-validation/internal';
import { expect, it } from 'vitest';
import { behaviourTrace } from './behaviour-trace.js';

it('a behaviour written as a trace conforms', async () => {
  const model = await openSpecification({ spec: new URL('../../test/lock/Lock.tla', import.meta.url) });
  const lines = behaviourTrace(
    model,
    randomBehaviour(model.space, 20, (bound) => bound - 1),
  );
  expect(lines).toHaveLength(21);
  const trace = await readExecution({ chunks: [lines.join('\n')], file: 'behaviour' });
  expect([trace.header.spec, reportTrace(trace, model, ['behaviour']).verdict]).toEqual(['Lock', 'conforms']);
});
