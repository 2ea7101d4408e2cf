import { expect, test } from 'vitest';
import type { Entry } from '../protocol/entry.js';
import { ReplayCheck } from './replay-check.js';
import { memberNumber } from './reports.js';

const computed = { digest: 7, recentDigest: 7 };

function report(id: string, results: number, checkpoint = 1): Entry {
  const member = memberNumber(id);
  return {
    type: 'report',
    member,
    checkpoint,
    version: 1,
    supported: 1,
    results,
    legacyResults: 9,
    origins: [],
  };
}

function legacy(id: string, results: number): Entry {
  return { type: 'digest', member: memberNumber(id), checkpoint: 1, results };
}

test.each([
  ['it has recorded other results', [report('a1', 8)], true],
  ['a majority shared its recorded results', [report('a1', 8), report('a2', 8), report('a3', 7)], true],
  ['it has recorded other results under 1.0.0', [legacy('a1', 8), legacy('a2', 8)], true],
  ['only the wording differs', [report('a1', 7), legacy('a1', 9)], false],
  ['it was down at that time', [report('a2', 8), report('a3', 8)], false],
  ['its recorded results were the wrong ones', [report('a1', 8), report('a2', 7)], false],
  ['it has replayed with this code under 1.0.0', [legacy('a1', 8), legacy('a1', 7)], false],
])('whether a1 stops if %s', (_, reports, stops) => {
  const check = new ReplayCheck('a1', () => false);
  check.onApplied(1, { type: 'compare', state: false }, computed);
  for (const [i, entry] of reports.entries()) check.onApplied(i + 2, entry, computed);
  expect(check.conclude()?.code).toBe(stops ? 'replay-mismatch' : undefined);
});

test.each([
  ['no member reported it, and the running digest differs', [], 7, true],
  ['the others recorded other results', [report('a2', 8)], 7, true],
  ['no member reported it, and the running digest is equal', [], 9, false],
  ['another member confirms it', [report('a2', 7)], 7, false],
])('whether a1 stops after an interval that it did not report, if %s', (_, reports, digest, stops) => {
  const check = new ReplayCheck('a1', () => false);
  check.onApplied(1, { type: 'compare', state: false }, computed);
  for (const entry of reports) check.onApplied(2, entry, computed);
  check.onApplied(3, { type: 'compare', state: false }, { digest, recentDigest: 7 });
  check.onApplied(4, report('a1', 7, 3), computed);
  expect(check.conclude()?.code).toBe(stops ? 'replay-mismatch' : undefined);
});

test.each([
  ['confirms the interval', report('a1', 7), false],
  ['contradicts the replay', report('a1', 8), true],
  ['is from another member, which may have run the new rules', report('a2', 7), true],
])('whether a1 stops if a report that was overtaken %s', (_, late, stops) => {
  const check = new ReplayCheck('a1', () => false);
  check.onApplied(1, { type: 'compare', state: true }, computed);
  check.onApplied(2, { type: 'compare', state: false }, computed);
  check.onApplied(3, report('a1', 7, 2), computed);
  expect(check.hasDoubt).toBe(true);
  check.onApplied(4, late, computed);
  expect(check.conclude()?.code).toBe(stops ? 'replay-mismatch' : undefined);
});

test.each([
  [{ recent: 3, total: 4 }, false],
  [{ recent: 3, total: 5 }, true],
  [{ recent: 5, total: 5 }, true],
  [undefined, true],
])('whether a1 stops after a gap and other bytes, if its unordered digests were %j', (unordered, stops) => {
  const check = new ReplayCheck('a1', () => false);
  const replayed = { ...computed, unordered: { recent: 3, total: 4 } };
  for (const index of [1, 2]) check.onApplied(index, { type: 'compare', state: false }, replayed);
  check.onApplied(3, { ...report('a1', 8, 2), unordered } as Entry, replayed);
  expect(check.conclude()?.code).toBe(stops ? 'replay-mismatch' : undefined);
});
