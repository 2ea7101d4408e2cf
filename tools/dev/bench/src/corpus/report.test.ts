import { describe, expect, it } from 'vitest';
import type { CheckerResult } from './checkers.js';
import { type Comparison, classify, formatReport, recheckedWithoutSymmetry } from './report.js';

const holds: CheckerResult = { seconds: 4, verdict: 'holds', distinct: 5, generated: 9, depth: 3 };
const error: CheckerResult = { seconds: 1, verdict: 'error', reason: 'division by zero' };
const unsupported: CheckerResult = {
  seconds: 1,
  verdict: 'error',
  reason: '`-+->` is not supported',
  isUnsupported: true,
};
const timeout: CheckerResult = { seconds: 9, timeout: 9, reason: 'timed out after 9 s' };
const violation = (verdict: string, violated?: string): CheckerResult => ({ seconds: 1, verdict, violated });

describe('classify', () => {
  it.each<[string, CheckerResult, CheckerResult, Comparison['category']]>([
    ['equal counts', holds, holds, 'agrees'],
    ['no states', { ...holds, distinct: 0, depth: 0 }, { ...holds, distinct: 0, depth: 1 }, 'agrees'],
    ['two errors', error, { ...error, reason: 'another message' }, 'agrees'],
    ['input that both reject', unsupported, error, 'agrees'],
    [
      'a property that TLC calls an invariant',
      violation('property', 'P'),
      violation('invariant', 'P'),
      'agrees',
    ],
    ['an unsupported construct', unsupported, holds, 'unsupported'],
    ['a different state count', { ...holds, distinct: 6 }, holds, 'disagrees'],
    ['a different depth', { ...holds, depth: 4 }, holds, 'disagrees'],
    ['a different violation', violation('property', 'P'), violation('invariant', 'Q'), 'disagrees'],
    ['a pass on input that TLC rejects', holds, error, 'disagrees'],
    ['an error where TLC has a verdict', error, holds, 'disagrees'],
    ['an unchecked property', { ...holds, verdict: undefined }, holds, 'disagrees'],
    ['a hang on input that TLC rejects', timeout, error, 'disagrees'],
    ['a TLC timeout', holds, timeout, 'not comparable'],
  ])('classifies %s', (_, synod, tlc, category) => {
    expect(classify(synod, tlc).category).toBe(category);
  });

  it('tolerates different results for a randomized model, but not a hang', () => {
    expect(classify(holds, holds, 'random').category).toBe('agrees');
    expect(classify({ ...holds, distinct: 6 }, holds, 'random').category).toBe('not comparable');
    expect(classify(timeout, holds, 'random').category).toBe('disagrees');
  });
});

describe('a model with SYMMETRY', () => {
  const property = violation('property');
  const recheck = (
    synod: CheckerResult,
    tlc: CheckerResult,
    unreduced?: CheckerResult,
  ): Promise<Comparison> =>
    recheckedWithoutSymmetry({ name: 'M', synod, tlc, ...classify(synod, tlc) }, async () => unreduced);

  it.each([
    ['a false alarm', holds, property, { ...holds, distinct: 20 }],
    ['a missed violation', property, holds, property],
  ])('agrees if TLC corrects %s without the symmetry', async (_, synod, tlc, unreduced) => {
    expect(await recheck(synod, tlc, unreduced)).toEqual({
      name: 'M (TLC without symmetry)',
      synod,
      tlc: unreduced,
      category: 'agrees',
    });
  });

  it.each([
    ['TLC confirms its verdict', holds, property, property],
    ['neither checker has a verdict without it', timeout, property, timeout],
    ['it has no symmetry to remove', holds, property, undefined],
    ['the difference is in an invariant', holds, violation('invariant', 'I'), holds],
    ['the difference is in the counts', { ...holds, distinct: 6 }, holds, holds],
  ])('still disagrees if %s', async (_, synod, tlc, unreduced) => {
    expect(await recheck(synod, tlc, unreduced)).toMatchObject({ name: 'M', tlc, category: 'disagrees' });
  });
});

it('reports each reason and the tally', () => {
  const compare = (name: string, synod: CheckerResult, tlc: CheckerResult): Comparison => ({
    name,
    synod,
    tlc,
    ...classify(synod, tlc),
  });
  const text = formatReport([
    compare('One', { ...holds, seconds: 1 }, holds),
    compare('Two', unsupported, holds),
    compare('Three', { ...holds, distinct: 6 }, holds),
    compare('Four', holds, error),
  ]);
  expect(text).toMatch(/^Three +6 \(TLC: 5\) +3 +holds .*DISAGREES$/m);
  expect(text).toContain('unsupported:\n  Two: `-+->` is not supported');
  expect(text).toContain('  Four: false pass: Synod: holds; TLC: error: division by zero');
  expect(text).toContain('4 models: agrees 1, unsupported 1, not comparable 0, disagrees 2');
  expect(text).toContain('0 slower than TLC; median speedup 4.0x');
});
