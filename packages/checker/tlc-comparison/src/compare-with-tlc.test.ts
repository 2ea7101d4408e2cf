import { explore, instantiate } from '@synod/spec';
import { InputError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { type CounterOverrides, constants, counter } from '../../state-space/test/counter.js';
import { check } from './compare-with-tlc.js';
import { evaluateOperators } from './operators/evaluate-typescript.js';
import type { TlcExport } from './sides/tlc-export.js';

/** A correct export of the counter. */
function exported(): TlcExport {
  const system = instantiate(counter(), constants);
  const { graph, states } = explore(system);
  return { graph, operators: evaluateOperators(system, states) };
}

function checked(change: CounterOverrides) {
  return check(instantiate(counter(change), constants), exported());
}

describe('check', () => {
  it('finds that a system conforms to itself, and counts what it compared', () => {
    const verdict = checked({});
    expect(verdict).toEqual({
      module: 'Counter',
      conforms: true,
      sides: ['expected', 'actual'],
      states: 5,
      steps: 7,
      depth: 3,
      operators: { count: 4, values: 25 },
      invariants: ['Small'],
      refinements: [{ name: 'L', above: 'Light', steps: 7, changing: 3, states: 2 }],
      divergences: [],
    });
  });

  it('reports an initial state that only one side has', () => {
    const { divergences } = checked({ start: [1] });
    expect(divergences.slice(0, 2)).toEqual([
      { type: 'initial', onlyIn: 'expected', state: { n: 0 } },
      { type: 'initial', onlyIn: 'actual', state: { n: 1 } },
    ]);
  });

  it('reports a missing transition with its shortest path and a count', () => {
    const { divergences } = checked({ add: (n, by, max) => (n + by < max ? [n + by] : []) });
    expect(divergences).toMatchObject([
      {
        type: 'step',
        onlyIn: 'expected',
        label: { key: 'Add(2)' },
        path: { initial: { n: 0 }, steps: [{ label: { key: 'Add(2)' }, state: { n: 2 } }] },
        target: { n: 4 },
        expectedTargets: [{ n: 4 }],
        actualTargets: [],
        count: 2,
      },
    ]);
  });

  it('reports a transition to an unexpected state, and the invariant violated there', () => {
    const { divergences } = checked({ add: (n, by, max) => (n < max ? [n + by] : []) });
    expect(divergences).toMatchObject([
      { type: 'step', onlyIn: 'actual', label: { key: 'Add(2)' }, target: { n: 5 }, count: 1 },
      { type: 'invariant', invariant: 'Small', count: 1 },
    ]);
  });

  it('reports both targets of a transition that leads to a different state', () => {
    const { divergences } = checked({ add: (n, by, max) => (n === 1 ? [n] : n + by <= max ? [n + by] : []) });
    expect(divergences).toMatchObject([
      { onlyIn: 'actual', label: { key: 'Add(1)' }, expectedTargets: [{ n: 2 }], actualTargets: [{ n: 1 }] },
      { onlyIn: 'expected', label: { key: 'Add(1)' }, count: 2 },
    ]);
  });

  it('compares stuttering steps too', () => {
    const { divergences } = checked({ add: (n, by, max) => (n + by <= max ? [n + by] : [n]) });
    expect(divergences).toMatchObject([{ type: 'step', onlyIn: 'actual', count: 3 }]);
  });

  it('reports an operator mismatch in the shallowest state', () => {
    const { divergences } = checked({ even: (n) => n % 2 === 0 || n === 3 });
    expect(divergences).toMatchObject([
      {
        type: 'operator',
        operator: 'Even',
        expected: 'FALSE',
        actual: 'TRUE',
        count: 1,
        path: { steps: [{}, {}] },
      },
    ]);
  });

  it('reports a step that the abstract specification does not allow', () => {
    const correct = counter();
    const broken = {
      ...correct,
      refinements: correct.refinements.map((r) => ({
        ...r,
        mapping: (_: unknown, s: unknown) => ({ on: (s as { n: number }).n === 2 }),
      })),
    };
    const { divergences } = check(instantiate(broken, constants), exported());
    expect(divergences).toMatchObject([
      { type: 'operator', operator: 'L!Bright' },
      {
        type: 'refinement',
        refinement: 'L',
        above: 'Light',
        mappedFrom: { on: true },
        mappedTo: { on: false },
      },
    ]);
  });

  it('terminates with a divergence if the TypeScript code has infinitely many states', () => {
    const { divergences } = checked({ add: (n, by) => [n + by] });
    expect(divergences[0]).toMatchObject({ type: 'step', onlyIn: 'actual' });
  });

  it('rejects an operator that only one side defines', () => {
    const { Even: _, ...operators } = counter().operators;
    const withoutOperators = { ...counter(), operators };
    expect(() => check(instantiate(withoutOperators, constants), exported())).toThrow(InputError);
    const correctExport = exported();
    const { signatures } = correctExport.operators;
    const withOneOperator = {
      ...correctExport,
      operators: { ...correctExport.operators, signatures: signatures.slice(0, 1) },
    };
    expect(() => check(instantiate(counter(), constants), withOneOperator)).toThrow(
      /which TLC did not evaluate/,
    );
  });
});
