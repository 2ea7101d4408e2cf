import { set } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { Lock } from '../../../conformance/test/lock/lock-specification.js';
import { lend, loans, type SeededBug } from '../../test/loans/loans.js';
import { checkTranscription } from './check.js';
import type { TranscriptionOptions } from './report.js';

const file = (name: string): URL => new URL(`../../test/${name}`, import.meta.url);
const lockFile = (name: string): URL => file(`../../conformance/test/lock/${name}`);

/** Returns the verdict and the report text, with directories removed from paths. */
async function reportText(bug: SeededBug, options?: TranscriptionOptions, module = 'Loans'): Promise<string> {
  const path = file(`loans/${module}.tla`);
  const { verdict, text } = await checkTranscription(loans(bug), path, options);
  return `${verdict}: ${text.replaceAll(/[^ (]*\/(?=\w+\.\w+)/g, '')}`;
}

describe('checkTranscription', () => {
  it('reports conformance and how much was compared', async () => {
    expect(await reportText({})).toBe(
      'conforms: Loans in TypeScript conforms to Loans.tla: 26 states, 75 transitions, 8 operators with 260 values, invariants WithinCopies, refinement mappings S\nnot checked: the formulas: without the option "source", the pass holds only for this model',
    );
  });

  it.each<[string, SeededBug, object]>([
    [
      'a missing step',
      {
        *lend(k, s, r) {
          if (s.lent.size === 0) yield* lend(k, s, r);
        },
      },
      { type: 'step', onlyIn: 'expected', label: { key: 'Lend(bob)' }, count: 12 },
    ],
    [
      'a wrong state',
      {
        *lend(k, s, r) {
          for (const next of lend(k, s, r)) yield { ...next, asked: s.asked };
        },
      },
      { type: 'step', onlyIn: 'actual', label: { key: 'Lend(ann)' }, count: 12 },
    ],
    [
      'a missing action',
      { without: 'Return' },
      { type: 'step', onlyIn: 'expected', label: { key: 'Return(ann)' }, count: 24 },
    ],
    [
      'a wrong operator with arguments',
      { mustWait: (_, s, r) => s.asked.has(r) },
      { type: 'operator', operator: 'MustWait', expected: '{}', actual: '{<<ann>>}', count: 16 },
    ],
    [
      'a wrong non-Boolean operator',
      { status: (s, r) => (s.lent.has(r) ? 2 : 0) },
      { type: 'operator', operator: 'Status(ann)', expected: '1', actual: '0', count: 9 },
    ],
    [
      'a wrong invariant',
      { withinCopies: (k, s) => s.lent.size < k.Copies },
      { type: 'operator', operator: 'WithinCopies', expected: 'TRUE', actual: 'FALSE', count: 6 },
    ],
    [
      'a wrong refinement mapping',
      { available: (k, s) => Math.min(1, k.Copies - s.lent.size) },
      { type: 'operator', operator: 'S!available', expected: '2', actual: '1', count: 8 },
    ],
  ])('detects %s and reports it first', async (_, bug, first) => {
    const { verdict, differences, text } = await checkTranscription(loans(bug), file('loans/Loans.tla'));
    expect([verdict, differences[0]?.divergence]).toMatchObject(['diverges', first]);
    const named =
      'label' in first
        ? (first.label as { readonly key: string }).key
        : (first as { operator: string }).operator;
    expect(text.split('\n')[0]).toContain(named);
  });

  it('reports a difference with a shortest path and the failing conjunct', async () => {
    const text = await reportText({
      *lend(k, s, r) {
        if (s.asked.has(r) && s.lent.size === k.Copies) yield { asked: set([]), lent: k.Reader };
        else yield* lend(k, s, r);
      },
    });
    expect(text.split('\n')[0]).toMatch(/differs from Loans\.tla: .*Lend\(cem\)/);
    expect(text).toMatch(/after 5 steps:\n( {4}\d\. (Ask|Lend)\(\w+\)\n){5}/);
    expect(text).toMatch(/: Free > 0 .*at Loans\.tla:14\n {6}r: cem\n/);
    expect(text).toMatch(/other differences:\n.* WithinCopies /);
  });

  it('applies the constraints and constants of the cfg file', async () => {
    // TLC finds the same counts.
    expect(await reportText({}, {}, 'MCLoans')).toMatch(/^conforms: .* 19 states, 30 transitions/);
  });
});

describe('parts that were not compared', () => {
  const bare: SeededBug = { specification: { operators: {}, invariants: [], refinements: [] } };

  it('make the verdict inconclusive and are listed', async () => {
    const text = await reportText(bare);
    expect(text).toMatch(
      /^could not tell: .* matches .*26 states, 75 transitions\), but the comparison is incomplete/,
    );
    expect(text.match(/(?<=^ {2})(operator \w+|instance S of Shelf)/gm)).toEqual([
      'operator MustWait',
      'operator Status',
      'operator WithinCopies',
      'instance S of Shelf',
    ]);
  });

  it('can be excluded by name, and an unknown name is rejected', async () => {
    expect(await reportText(bare, { except: ['MustWait', 'Status', 'WithinCopies', 'S'] })).toMatch(
      /^conforms: /,
    );
    expect(await reportText({}, { except: ['Stauts'] })).toMatch(/^could not tell: .*did you mean Status\?/);
  });

  it.each<[string, SeededBug, TranscriptionOptions, RegExp]>([
    [
      'a different module name',
      { specification: { name: 'Loan' } },
      {},
      /is named Loan, but this module is Loans/,
    ],
    [
      'different variables',
      { specification: { variables: ['lent'] } },
      {},
      /declares the variables asked, lent/,
    ],
    ['an extra constant', { specification: { constantNames: ['Readers'] } }, {}, /did you mean Reader\?/],
    ['more states than the limit', {}, { limit: 10 }, /more than 10 states/],
    ['no cfg file', {}, { cfg: 'nowhere.cfg' }, /nowhere\.cfg: No such file/],
    [
      'a predicate with a non-Boolean result',
      { mustWait: (_, s, r) => s.asked.has(r) && 5 },
      {},
      /cannot compare MustWait: it is Boolean/,
    ],
  ])('nothing is compared given %s', async (_, bug, options, reason) => {
    const text = await reportText(bug, options);
    expect(text).toMatch(/^could not tell: cannot determine whether Loans? in TypeScript conforms .*: /);
    expect(text).toMatch(reason);
  });
});

describe('a TLC export', () => {
  it('is compared too', async () => {
    const { verdict, text } = await checkTranscription(Lock, lockFile('Lock.tla'), {
      graph: lockFile('export'),
    });
    expect([verdict, text]).toEqual(['conforms', expect.stringMatching(/20 states, .* match TLC's$/m)]);
  });
});
