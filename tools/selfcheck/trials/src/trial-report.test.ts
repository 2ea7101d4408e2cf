import { expect, it } from 'vitest';
import { resultOf } from './trial-report.js';

const report = {
  title: '3 rounds, seed 7',
  lines: [['faults', 'kill 2'] as const, ['time', '1 s'] as const],
  folder: 'F',
  failures: [],
  doubts: [],
  advice: ['Do it again.'],
};

it('says that all is well, also if it was interrupted', () => {
  const text = '3 rounds, seed 7: as it must be\n  faults   kill 2\n  time     1 s';
  expect(resultOf(report)).toEqual({ exitCode: 0, text });
  expect(resultOf({ ...report, stopped: '3 of 5 rounds were made' })).toEqual({
    exitCode: 0,
    text: `${text}\nstopped: 3 of 5 rounds were made, and nothing in them is wrong.`,
  });
});

it('says what is wrong, and how to go on; of many things some', () => {
  const { exitCode, text } = resultOf({
    ...report,
    failures: Array.from({ length: 12 }, (_, at) => `${at}.`),
  });
  expect(exitCode).toBe(1);
  expect(text).toMatch(/^3 rounds, seed 7: NOT as it must be\n/);
  expect(text).toMatch(/\n {2}9\.\n {2}… and 2 more\n\nDo it again\.\nThe files are in F\.$/);
});

it('is never green where something could not be judged, or nothing was done', () => {
  expect(resultOf({ ...report, doubts: ['too hard'] })).toMatchObject({
    exitCode: 2,
    text: expect.stringMatching(/: could not tell\n[^]*too hard/),
  });
  expect(resultOf({ ...report, isTooLittle: true }).exitCode).toBe(2);
});
