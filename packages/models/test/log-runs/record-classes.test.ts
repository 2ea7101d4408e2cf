import { expect, test } from 'vitest';
import { recordClasses } from '../../src/log-runs/segments/records/classes.js';
import { fromStart, Script } from './segment-script.js';

test('traces without records conform, and the report lists each class as not recorded', async () => {
  const { verdict, unchecked = [] } = await fromStart().validate();
  expect(verdict).toBe('conforms');
  const waived = (waiver: string): string[] =>
    unchecked.flatMap((check) => (check.waiver === waiver ? check.name : []));
  expect(waived('not-recorded')).toEqual(recordClasses.map(({ subject }) => subject));
  expect(waived('out-of-reach')).toContain('the correctness of results');
});

test('an unknown class or record is inconclusive', async () => {
  const report = await new Script().configuration(1, { records: ['later'] }).validate();
  expect(report).toMatchObject({ verdict: 'could not tell', reason: expect.stringContaining('"later"') });
  expect(await fromStart().event('a1', 'Later', {}).outcome()).toBe('could not tell');
});
