import { expect, test } from 'vitest';
import { Script } from './segment-script.js';

const correct = {
  watch: 4,
  protocol: 'etcd',
  start: 5,
  from: 10,
  through: 20,
  matched: [10, [12, 3], 20],
  sent: [10, [12, 3], 20],
};

const validate = (fields: object) =>
  new Script()
    .configuration(1, { records: ['watches'] })
    .event('a2', 'Watch', { ...correct, ...fields })
    .validate();

test('a watch that is sent what it matched conforms', async () => {
  const { verdict, covered } = await validate({});
  expect(verdict).toBe('conforms');
  expect(covered?.records).toContainEqual(
    expect.objectContaining({ name: 'watches', status: 'checked', examined: 5 }),
  );
});

test.each([
  ['NoSkip', 'a revision is missing', [10, 20]],
  ['NoSkip', 'the last revision is missing', [10, [12, 3]]],
  ['NoSkip', 'an event of a revision is missing', [10, [12, 2], 20]],
  ['NoRepeat', 'an event is sent twice', [[10, 2], [12, 3], 20]],
  ['NoRepeat', 'revisions are out of order', [[12, 3], 10, 20]],
  ['NoRepeat', 'a revision of an earlier record is sent', [9, 10, [12, 3], 20]],
  ['OnlyMatching', 'another revision is sent', [10, 11, [12, 3], 20]],
  ['OnlyMatching', 'a revision before the start is sent', [4, 10, [12, 3], 20]],
])('%s is violated if %s', async (condition, _, sent) => {
  const report = await validate({ sent });
  expect(report.verdict).toBe('diverges');
  expect(JSON.stringify(report)).toMatch(new RegExp(`${condition}.*etcd watch 4 on a2`));
});

test.each([{ sent: undefined }, { sent: [[12, 0]] }, { matched: [12, 10] }, { matched: [21] }, { from: 22 }])(
  'a record with %o is not accepted',
  async (fields) => {
    expect((await validate(fields)).verdict).toBe('could not tell');
  },
);
