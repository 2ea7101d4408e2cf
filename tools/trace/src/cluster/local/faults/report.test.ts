import { expect, it } from 'vitest';
import { formatReport } from './report.js';

const report = {
  title: '3 rounds, seed 7',
  lines: [['faults', 'kill 2'] as const, ['time', '1 s'] as const],
  folder: 'F',
  failures: [],
  inconclusive: [],
  advice: ['Do it again.'],
};

it('reports a pass, even if the test was interrupted', () => {
  const text = '3 rounds, seed 7: passed\n  faults   kill 2\n  time     1 s';
  expect(formatReport(report)).toEqual({ exitCode: 0, text });
  expect(formatReport({ ...report, interrupted: '3 of 5 rounds completed' })).toEqual({
    exitCode: 0,
    text: `${text}\ninterrupted: 3 of 5 rounds completed, with no failures.`,
  });
});

it('reports the first ten failures, with advice', () => {
  const { exitCode, text } = formatReport({
    ...report,
    failures: Array.from({ length: 12 }, (_, at) => `${at}.`),
  });
  expect(exitCode).toBe(1);
  expect(text).toMatch(/^3 rounds, seed 7: FAILED\n/);
  expect(text).toMatch(/\n {2}9\.\n {2}… and 2 more\n\nDo it again\.\nThe files are in F\.$/);
});

it('never passes if a check was inconclusive or too little was tested', () => {
  expect(formatReport({ ...report, inconclusive: ['too hard'] })).toMatchObject({
    exitCode: 2,
    text: expect.stringMatching(/: inconclusive\n[^]*too hard/),
  });
  expect(formatReport({ ...report, isIncomplete: true }).exitCode).toBe(2);
});
