import { expect, it } from 'vitest';
import { traceOfLines } from '../../test/text-model.js';
import { passOf } from './passes.js';
import { ProcessLogs } from './process-logs.js';

const { events } = traceOfLines({ trace: 1, spec: 'S', order: 'causal' }, [
  { process: 'b', seq: 0, clock: { a: 1, b: 1 }, action: 'Receive' },
  { process: 'a', seq: 0, clock: { a: 1 }, action: 'Send' },
  { process: 'c', seq: 0, clock: { c: 1 }, action: 'Other' },
  { process: 'a', seq: 1, clock: { a: 2 }, action: 'Later' },
]);

it.each([
  ['a', 'Send Later Other Receive'],
  ['b', 'Send Receive Other Later'],
  ['c', 'Other Send Later Receive'],
  [null, 'Send Receive Other Later'],
])('the pass of %s is %s', (observer, order) => {
  const pass = passOf(new ProcessLogs([]).add(events).open(), observer);
  expect(Array.from(pass, ({ action }) => action).join(' ')).toBe(order);
});

it('waits for the processes of each clock, whatever the order of its entries', () => {
  const run = traceOfLines({ trace: 1, spec: 'S', order: 'causal' }, [
    { process: 'a', seq: 0, clock: { a: 1, b: 1 }, action: 'Second' },
    { process: 'a', seq: 1, clock: { c: 1, a: 2 }, action: 'Fourth' },
    { process: 'b', seq: 0, clock: { b: 1 }, action: 'First' },
    { process: 'c', seq: 0, clock: { c: 1 }, action: 'Third' },
  ]);
  const pass = passOf(new ProcessLogs([]).add(run.events).open(), null);
  expect(Array.from(pass, ({ action }) => action)).toEqual(['First', 'Second', 'Third', 'Fourth']);
});
