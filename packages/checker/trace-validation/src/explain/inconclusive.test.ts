import { explore } from '@synod/spec';
import { graphSpace } from '@synod/state-space/internal';
import { modelValue, set } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { ticks } from '../../test/ticks.js';
import { tick, ticksTrace } from '../../test/ticks-trace.js';
import { validateTrace } from '../run/validate-trace.js';
import { explainTrace } from './explain.js';
import { boundHint, outOfBoundsReason } from './inconclusive.js';

const system = ticks(['a', 'b'], 3);
const space = graphSpace(explore(system).graph, {
  parameters: true,
  formals: new Map(system.actions.map(({ name }) => [name, ['p']])),
});
const constants = { Name: set(['a', 'b']), Other: set([modelValue('a'), 'b', 'z', 'x']), Hours: 3 };

const reasonFor = async (events: readonly object[], header: object = {}) =>
  outOfBoundsReason(validateTrace(await ticksTrace(events, header), space), constants);

const logged = (process: string, seq: number, clock: object, event: object) => ({
  process,
  seq,
  clock: { [process]: seq + 1, ...clock },
  ...event,
});

describe('a diverging trace', () => {
  it('is inconclusive if it leaves the bounds of the model, and the bound is named', async () => {
    expect(await reasonFor([tick('a', 1), tick('z', 1), tick('a', 2)])).toBe(
      'the trace exceeds the model\'s bounds at run.ndjson:3: Tick has p = z, but Name is {"a", "b"} in the model. It conforms up to that point. Validate it against a model with a larger Name or, for a bundled specification, use --engine model.',
    );
  });

  it('diverges if it fails within the bounds, whatever follows', async () => {
    expect(await reasonFor([tick('a', 2), tick('z', 1)])).toBeUndefined();
    expect(await reasonFor([tick('a', 1), tick('a', 1)])).toBeUndefined();
  });

  it('with several processes is validated on all events that are not causally after an out-of-bounds event', async () => {
    const outOfBounds = logged('p', 0, {}, tick('z'));
    const follower = logged('q', 1, { p: 1 }, tick('a', 2));
    const order = { order: 'clock' };
    const valid = logged('q', 0, {}, tick('a', 1));
    expect(await reasonFor([outOfBounds, valid, follower], order)).toContain('run.ndjson:2: Tick has p = z');
    const wrong = logged('q', 0, {}, tick('a', 2));
    expect(await reasonFor([outOfBounds, wrong, follower], order)).toBeUndefined();
  });
});

it('a numeric constant in the failing conjunct is suggested as the cause', async () => {
  const validation = validateTrace(
    await ticksTrace([{ action: 'Strike', params: ['a'] }, tick('a'), { action: 'Strike', params: ['a'] }]),
    space,
  );
  const withReason = (text: string) =>
    boundHint(
      explainTrace(validation, () => ({
        holds: false,
        satisfied: 0,
        conjuncts: [{ text, file: 'T.tla', line: 1 }],
      })),
      constants,
    );
  expect(withReason('hour < Hours')).toBe('Hours is 3 in the model; a different value may enable this step');
  expect(withReason('hour < OtherHours')).toBeUndefined();
});
