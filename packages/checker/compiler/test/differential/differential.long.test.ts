// @module-tag tlc
import { describe, expect, it } from 'vitest';
import { random } from '../../../tla/fuzz/random.js';
import type { Tlc } from '../../../tlc/src/index.js';
import { compareVerdicts, type Difference, difference } from './compare.js';
import { compilerResults, compilerVerdict } from './compiler-results.js';
import { evaluatorMismatches } from './evaluator-mismatches.js';
import { expression } from './generate/expression.js';
import { specification } from './generate/specification.js';
import { anyType } from './generate/type.js';
import { textOf } from './modules.js';
import { type EvalResult, formatResult } from './result.js';
import { subexpressionsOf } from './shrink.js';
import { installedTlc } from './tlc/tlc.js';
import { tlcResults } from './tlc-results.js';
import { tlcVerdicts } from './tlc-verdicts.js';
import type { Verdict } from './verdict.js';

// Compares the results of TLC and of this compiler on small generated expressions and specifications: values, errors,
// states and steps. `SYNOD_DIFFERENTIAL=2000` generates that many expressions, and a tenth as many specifications.
const count = Number(process.env['SYNOD_DIFFERENTIAL'] ?? 300);
const seed = Number(process.env['SYNOD_DIFFERENTIAL_SEED'] ?? 1);
/** Every Nth specification gets its own TLC run, without the instrumentation of a batch. */
const standaloneInterval = 50;
const timeoutMs = 30 * 60_000;
const tlc = await installedTlc();

function expressions(isWellTyped: boolean, length: number): readonly string[] {
  return Array.from({ length }, (_, run) => {
    const rng = random(isWellTyped ? seed : -seed, run);
    const [depth, illTypedOneIn] = [1 + rng.below(3), isWellTyped ? 0 : 8];
    const writer = { random: rng, terms: [], depth, illTypedOneIn, avoidsErrors: false, names: { count: 0 } };
    return expression(writer, anyType(rng, 2));
  });
}

describe.skipIf(tlc === undefined)(`seed ${seed}: comparison with TLC`, { timeout: timeoutMs }, () => {
  describe('well-typed expressions', async () => {
    const all = expressions(true, count);
    const expected = tlc === undefined ? [] : await tlcResults(tlc, all);

    it('cover many values and kinds of errors', () => {
      const errors = new Set(expected.flatMap((result) => ('error' in result ? [result.error] : [])));
      expect(errors.size).toBeGreaterThan(3);
      expect(new Set(expected.map(formatResult)).size).toBeGreaterThan(count / 3);
    });

    it('have the same results in the compiler', async () => {
      expect(await differences(all, expected, wellTypedTolerance)).toBe('');
    });
  });

  describe('ill-typed expressions', async () => {
    const all = expressions(false, Math.ceil(count / 2));
    const expected = tlc === undefined ? [] : await tlcResults(tlc, all);

    it('cover many kinds of errors', () => {
      const errors = expected.flatMap((result) => ('error' in result ? [result.error] : []));
      expect(errors.length).toBeGreaterThan(all.length / 10);
      expect(new Set(errors).size).toBeGreaterThan(4);
    });

    it('have the same results in the compiler', async () => {
      expect(await differences(all, expected, illTypedTolerance)).toBe('');
    });
  });

  describe('specifications', async () => {
    const all = Array.from({ length: Math.ceil(count / 10) }, (_, number) => specification(seed, number));
    /** The specifications that get their own run: those that stop TLC with an error, and a sample of the others. */
    const standalone = new Set<number>();
    for (const item of tlc === undefined ? [] : all) {
      const verdict = await compilerVerdict(item, false);
      if (item.number % standaloneInterval === 0 || !('steps' in verdict)) standalone.add(item.number);
    }
    const expected = tlc === undefined ? new Map<number, Verdict>() : await tlcVerdicts(tlc, all, standalone);

    it('all have a verdict, and many have more than a few steps', () => {
      const verdicts = [...expected.values()];
      expect(verdicts.filter((item) => 'steps' in item && item.steps.length > 5).length).toBeGreaterThan(
        all.length / 3,
      );
      expect(verdicts.length).toBe(all.length);
    });

    it('have the same verdicts in the compiler', async () => {
      const mismatches: string[] = [];
      for (const item of all) {
        const a = expected.get(item.number) as Verdict;
        const b = await compilerVerdict(item, standalone.has(item.number));
        const report = compareVerdicts(a, b, item.enclosingLabels);
        if (report !== undefined) mismatches.push(`${textOf(item)}\n${report}`);
      }
      expect(
        mismatches.slice(0, 3).join('\n'),
        `${mismatches.length} of ${all.length} differ (seed ${seed})`,
      ).toBe('');
    });

    it('have the same steps and invariant values in the evaluator', async () => {
      for (const item of all) {
        const verdict = expected.get(item.number);
        if (verdict === undefined || !('steps' in verdict)) continue;
        const mismatches = await evaluatorMismatches(item, verdict);
        expect(mismatches.slice(0, 3).join('\n'), textOf(item)).toBe('');
      }
    });
  });
});

/** The differences that are allowed, in percent of the expressions. */
type Tolerated = Partial<Readonly<Record<Difference, number>>>;

/** If there are several errors, a different one may be found first. */
const wellTypedTolerance: Tolerated = { 'a different error': 0.5 };

/**
 * The compiler may hit an error that TLC does not reach, or skip one that TLC hits, such as an error in a quantifier
 * that also ranges over an empty set.
 */
const illTypedTolerance: Tolerated = {
  'a different error': 5,
  'an error instead of a value': 4,
  'a value instead of an error': 0.5,
};

/** The first few differences, each shrunk to the smallest subexpression that shows one. */
async function differences(
  all: readonly string[],
  expected: readonly EvalResult[],
  tolerated: Tolerated,
): Promise<string> {
  const actual = await compilerResults(all);
  const found = all.flatMap((text, index) => {
    const [a, b] = [expected[index] as EvalResult, actual[index] as EvalResult];
    const kind = difference(a, b);
    return kind === undefined ? [] : [{ text, a, b, kind }];
  });
  const mismatches = found.filter(({ kind }) => {
    const maxCount = Math.max(1, ((tolerated[kind] ?? 0) * all.length) / 100);
    return tolerated[kind] === undefined || found.filter((item) => item.kind === kind).length > maxCount;
  });
  const shown = await Promise.all(
    mismatches.slice(0, 10).map(async (item) => (await smallest(item.text)) ?? item),
  );
  const lines = shown.map(
    ({ text, a, b }) => `${text}\n  TLC: ${formatResult(a)}\n  here: ${formatResult(b)}`,
  );
  return mismatches.length === 0
    ? ''
    : `${mismatches.length} of ${all.length} differ (seed ${seed}):\n${lines.join('\n')}`;
}

async function smallest(source: string): Promise<{ text: string; a: EvalResult; b: EvalResult } | undefined> {
  const parts = subexpressionsOf(source);
  const results = parts.length === 0 ? [] : await compilerResults(parts);
  const candidates = parts.flatMap((text, index) => {
    const b = results[index] as EvalResult;
    return 'rejected' in b ? [] : [{ text, b }];
  });
  if (candidates.length === 0) return undefined;
  const expected = await tlcResults(
    tlc as Tlc,
    candidates.map(({ text }) => text),
  ).catch(() => []);
  const found = candidates.map(({ text, b }, index) => ({ text, a: expected[index] ?? b, b }));
  return found.find(({ a, b }) => difference(a, b) !== undefined);
}
