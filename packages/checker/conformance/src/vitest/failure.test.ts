import { expect, it } from 'vitest';
import { constants, counter } from '../../../state-space/test/counter.js';
import { openSpecification } from './index.js';

const model = await openSpecification({ model: counter(), constants });
const right = [{ action: 'Add', params: { by: 1 }, state: { n: 1 } }];
const wrong = [...right, { state: { n: 1 } }, { action: 'Add', params: [2], state: { n: 2 } }, ...right];
const events = [
  { type: 'Add', by: 1 },
  { type: 'Add', by: 2 },
];

function errorOf(assertion: () => void): Readonly<Record<string, unknown>> {
  try {
    assertion();
  } catch (error) {
    const { code, events: found, message } = error as Record<string, unknown>;
    return { code, events: found, message };
  }
  return {};
}

it('gives a divergence a code, and the events that lead to it', () => {
  expect(errorOf(() => expect(wrong).toConformTo(model))).toMatchObject({ code: 'diverges', events });
  expect(errorOf(() => expect([wrong]).toCover(model, { steps: 1 }))).toMatchObject({
    code: 'diverges',
    events,
  });
});

it('gives a missed threshold no events', () => {
  const error = errorOf(() => expect([right]).toCover(model, { steps: 100 }));
  expect(error).toMatchObject({ code: 'diverges', events: [] });
});

it('keeps the message that expect was given', () => {
  expect(() => expect(wrong, 'seed 7').toConformTo(model)).toThrow(/^seed 7: /);
});

it('keeps negation and asymmetric matching', () => {
  expect(wrong).not.toConformTo(model);
  expect(() => expect(right).not.toConformTo(model)).toThrow('not to conform');
  expect({ right, wrong }).toEqual({
    right: expect.toConformTo(model),
    wrong: expect.not.toConformTo(model),
  });
  expect({ wrong }).not.toEqual({ wrong: expect.toConformTo(model) });
});

it('lets a test continue after a soft assertion', ({ task }) => {
  expect.soft(wrong).toConformTo(model);
  const errors = task.result?.errors?.splice(0);
  Object.assign(task.result ?? {}, { state: 'run' });
  expect(errors).toMatchObject([{ code: 'diverges' }]);
});
