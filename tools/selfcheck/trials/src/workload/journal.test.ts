import { expect, test } from 'vitest';
import { journalProblem } from './journal.js';

test.each([
  ['[[1, 10], [2, 20]]', undefined],
  ['[]', 'payment 1 was acknowledged as 10, but is now missing'],
  ['[[1, 11]]', 'payment 1 was acknowledged as 10, but is now 11'],
  ['[[1, 10], [5, 20]]', 'payment 5 was acknowledged as declined, but is now 20'],
  ['[[1, 10], [2, 20], [2, 30]]', 'a payment was applied twice'],
])('judges the journal %s', (journal, problem) => {
  const acknowledged = new Map<number, number | undefined>().set(1, 10).set(5, undefined);
  expect(journalProblem(JSON.parse(journal), acknowledged)).toBe(problem);
});
