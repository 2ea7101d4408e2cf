import { describe, expect, it } from 'vitest';
import type { Answer } from './corpus-answers.js';
import { type Comparison, formatReport, judge } from './corpus-report.js';

const holds: Answer = { seconds: 4, verdict: 'holds', distinct: 5, generated: 9, depth: 3 };
const error: Answer = { seconds: 1, verdict: 'error', why: 'division by zero' };
const refusal: Answer = { seconds: 1, verdict: 'error', why: '`-+->` is not supported', isRefusal: true };
const timeout: Answer = { seconds: 9, timeout: 9, why: 'timed out after 9 s' };
const violation = (verdict: string, violated?: string): Answer => ({ seconds: 1, verdict, violated });

describe('judge', () => {
  it.each<[string, Answer, Answer, Comparison['category']]>([
    ['equal counts', holds, holds, 'agrees'],
    ['no states', { ...holds, distinct: 0, depth: 0 }, { ...holds, distinct: 0, depth: 1 }, 'agrees'],
    ['two errors', error, { ...error, why: 'other words' }, 'agrees'],
    ['input that both reject', refusal, error, 'agrees'],
    [
      'a property that TLC calls an invariant',
      violation('property', 'P'),
      violation('invariant', 'P'),
      'agrees',
    ],
    ['a refusal', refusal, holds, 'refused'],
    ['a different state count', { ...holds, distinct: 6 }, holds, 'disagrees'],
    ['a different depth', { ...holds, depth: 4 }, holds, 'disagrees'],
    ['a different violation', violation('property', 'P'), violation('invariant', 'Q'), 'disagrees'],
    ['a pass of rejected input', holds, error, 'disagrees'],
    ['an error where TLC has a verdict', error, holds, 'disagrees'],
    ['an unchecked property', { ...holds, verdict: undefined }, holds, 'disagrees'],
    ['a hang on rejected input', timeout, error, 'disagrees'],
    ['a timeout of TLC', holds, timeout, 'not comparable'],
  ])('classifies %s', (_, own, tlc, category) => {
    expect(judge(own, tlc).category).toBe(category);
  });

  it('excuses different answers of a random model, but not a hang', () => {
    expect(judge(holds, holds, 'random').category).toBe('agrees');
    expect(judge({ ...holds, distinct: 6 }, holds, 'random').category).toBe('not comparable');
    expect(judge(timeout, holds, 'random').category).toBe('disagrees');
  });
});

it('reports each reason and the tally', () => {
  const compare = (name: string, own: Answer, tlc: Answer): Comparison => ({
    name,
    own,
    tlc,
    ...judge(own, tlc),
  });
  const text = formatReport([
    compare('One', { ...holds, seconds: 1 }, holds),
    compare('Two', refusal, holds),
    compare('Three', { ...holds, distinct: 6 }, holds),
    compare('Four', holds, error),
  ]);
  expect(text).toMatch(/^Three +6 \(TLC: 5\) +3 +holds .*DISAGREES$/m);
  expect(text).toContain('refused:\n  Two: `-+->` is not supported');
  expect(text).toContain('  Four: false pass: Synod: holds; TLC: error: division by zero');
  expect(text).toContain('4 models: agrees 1, refused 1, not comparable 0, disagrees 2');
  expect(text).toContain('0 slower than TLC; the median is 4.0 times');
});
