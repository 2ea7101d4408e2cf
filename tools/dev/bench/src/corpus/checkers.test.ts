import { describe, expect, it } from 'vitest';
import type { Run } from '../measure/process.js';
import { type CheckerResult, parseSynodResult, parseTlcResult } from './checkers.js';

function finishedRun(code: number | undefined, stdout: string, stderr = ''): Run {
  return { code, stdout, stderr, seconds: 2, peakBytes: undefined };
}

const counts = { distinct: 5, generated: 9, depth: 3 };

describe('parseTlcResult', () => {
  const read = (code: number | undefined, stdout: string): CheckerResult =>
    parseTlcResult(finishedRun(code, stdout), { timeout: 7 });

  it('reads the counts of a complete search', () => {
    const text =
      '9 states generated, 5 distinct states found, 0 states left on queue.\nThe depth of the complete state graph search is 3.\n';
    expect(read(0, text)).toEqual({ seconds: 2, verdict: 'holds', ...counts });
  });

  it.each([
    [12, 'Error: Invariant Low is violated.', { verdict: 'invariant', violated: 'Low' }],
    [12, 'Error: Temporal property Live was violated.', { verdict: 'property' }],
    [10, 'Error: Assumption line 3 is false.', { verdict: 'assumption' }],
    [10, 'Error: Evaluating assumption line 3 failed.', { verdict: 'error' }],
    [13, 'Error: Evaluating action property Grows failed.', { verdict: 'error' }],
    [151, 'Error: no Next', { verdict: 'error', reason: 'no Next' }],
  ])('classifies exit code %i with "%s"', (code, stdout, expected) => {
    expect(read(code, stdout)).toMatchObject(expected);
  });

  it('has no verdict after a timeout or a crash', () => {
    expect(read(undefined, '')).toEqual({ seconds: 2, timeout: 7, reason: 'timed out after 7 s' });
    expect(read(255, 'Error: This was a Java StackOverflowError.').verdict).toBeUndefined();
    expect(read(77, 'Error: Temporal formula is a tautology').verdict).toBeUndefined();
    expect(read(1, '').verdict).toBeUndefined();
  });
});

describe('parseSynodResult', () => {
  const read = (code: number, json: object, stderr = ''): CheckerResult =>
    parseSynodResult(finishedRun(code, JSON.stringify(json), stderr), {});
  const complete = { outcome: 'complete', ...counts };

  it('reads verdicts and counts', () => {
    expect(read(0, complete)).toEqual({ seconds: 2, verdict: 'holds', ...counts });
    expect(read(1, { ...counts, outcome: 'invariant', name: 'Low' })).toEqual({
      seconds: 2,
      verdict: 'invariant',
      violated: 'Low',
    });
    expect(read(1, { outcome: 'error', error: 'Assert: no', assertion: 'no' }).verdict).toBe('assertion');
  });

  it('classifies a construct as unsupported only before exploration', () => {
    const error = '`-+->` is not supported';
    expect(read(2, { error })).toMatchObject({ verdict: 'error', isUnsupported: true });
    expect(read(2, { outcome: 'error', error })).toMatchObject({ verdict: 'error', isUnsupported: false });
    expect(read(2, { error: 'unknown name' })).toMatchObject({ verdict: 'error', isUnsupported: false });
  });

  it('has no verdict after a crash or with an unchecked property', () => {
    const message = 'internal error: please report this bug';
    expect(read(2, { error: message }, `TypeError: oops\n  at f\nsynod: ${message}`)).toEqual({
      seconds: 2,
      reason: 'crashed with exit code 2: TypeError: oops',
    });
    expect(parseSynodResult(finishedRun(134, '', 'Aborted'), {}).reason).toBe(
      'crashed with exit code 134: Aborted',
    );
    expect(read(2, { ...complete, unchecked: [{ name: 'Live', why: 'too large' }] })).toEqual({
      seconds: 2,
      reason: 'Live was not checked: too large',
      ...counts,
    });
  });
});
