import { explore, instantiate } from '@synod/spec';
import { expect, it } from 'vitest';
import { type CounterOverrides, constants, counter } from '../../state-space/test/counter.js';
import { compareSides } from './compare-graphs.js';
import { compareResults } from './compare-with-tlc.js';
import type { Divergence } from './divergence.js';
import { packCompiledResult, packSideResult, unpackCompiledResult, unpackSideResult } from './sides/pack.js';
import type { CompiledResult, TypeScriptResult } from './sides/result.js';
import { exploreTypeScript } from './sides/typescript.js';

const system = instantiate(counter(), constants);

function explored(change: CounterOverrides): TypeScriptResult {
  const options = { expected: 5, startsAnywhere: false };
  return exploreTypeScript(instantiate(counter(change), constants), options);
}

/** A stand-in for the result of the compiled specification. */
function asCompiled(change: CounterOverrides): CompiledResult {
  const { graph, operators, expanded } = explored(change);
  return { graph, operators, expanded, broken: [] };
}

/** Compares three sides: TLC's export, the compiled TLA+ specification and the TypeScript code. */
function compared({
  tlc = {},
  compiled = {},
  code = {},
}: {
  tlc?: CounterOverrides;
  compiled?: CounterOverrides;
  code?: CounterOverrides;
} = {}): readonly Divergence[] {
  return compareResults(system, explored(tlc), explored(code), asCompiled(compiled)).divergences;
}

const missingStep: CounterOverrides = { add: (n, by, max) => (n + by < max ? [n + by] : []) };

it('three identical sides conform', () => {
  const verdict = compareResults(system, explored({}), explored({}), asCompiled({}));
  expect(verdict).toMatchObject({ conforms: true, sides: ['expected', 'compiled', 'actual'] });
});

it.each<[string, Parameters<typeof compared>[0], object]>([
  [
    'the TypeScript code',
    { code: missingStep },
    { onlyIn: 'expected', sides: { has: ['expected', 'compiled'], lacks: ['actual'] } },
  ],
  [
    'the compiled specification',
    { compiled: missingStep },
    { onlyIn: 'expected', sides: { has: ['expected', 'actual'], lacks: ['compiled'] } },
  ],
  [
    'the TLC export',
    { tlc: missingStep },
    { onlyIn: 'actual', sides: { has: ['compiled', 'actual'], lacks: ['expected'] } },
  ],
])('a transition divergence identifies %s as the outlier', (_, changes, sides) => {
  expect(compared(changes)[0]).toMatchObject({ type: 'step', label: { key: 'Add(2)' }, ...sides });
});

it('transitions of one action that the same sides lack are reported once, with a count', () => {
  // Both transitions to the maximum are missing: Add(1) and Add(2).
  expect(compared({ code: missingStep }).filter(({ type }) => type === 'step')).toMatchObject([{ count: 2 }]);
});

it('a transition that only the compiled specification has is reported with the targets on all sides', () => {
  const wrapsAround: CounterOverrides = {
    add: (n, by, max) => (n + by <= max ? [n + by] : n === max ? [0] : []),
  };
  const [first] = compared({ compiled: wrapsAround });
  expect(first).toMatchObject({
    onlyIn: 'compiled',
    sides: { has: ['compiled'], lacks: ['expected', 'actual'] },
    expectedTargets: [],
    compiledTargets: [{ n: 0 }],
    actualTargets: [],
  });
});

it('an initial state divergence lists the sides that have the state', () => {
  expect(compared({ compiled: { start: [0, 1] } })[0]).toMatchObject({
    type: 'initial',
    onlyIn: 'compiled',
    sides: { has: ['compiled'], lacks: ['expected', 'actual'] },
  });
});

it('a state that the export lacks is matched across the other two sides', () => {
  const extraInitial: CounterOverrides = { start: [0, 7] };
  const comparison = compared({ compiled: extraInitial, code: extraInitial });
  expect(comparison.filter(({ type }) => type === 'initial')).toMatchObject([
    { type: 'initial', sides: { has: ['compiled', 'actual'], lacks: ['expected'] }, state: { n: 7 } },
  ]);
});

it('an operator divergence reports all three values', () => {
  const odd: CounterOverrides = { even: (n) => n % 2 === 1 };
  const none: CounterOverrides = { even: () => 'none' };
  const values = (changes: Parameters<typeof compared>[0]): readonly object[] =>
    compared(changes).filter(({ type }) => type === 'operator');
  expect(values({ code: odd })).toMatchObject([
    { expected: 'TRUE', compiled: 'TRUE', actual: 'FALSE', count: 5 },
  ]);
  expect(values({ compiled: odd })).toMatchObject([
    { expected: 'TRUE', compiled: 'FALSE', actual: 'TRUE', count: 5 },
  ]);
  expect(values({ compiled: odd, code: odd })).toMatchObject([
    { expected: 'TRUE', compiled: 'FALSE', actual: 'FALSE', count: 5 },
  ]);
  expect(values({ compiled: odd, code: none })).toMatchObject([
    { expected: 'TRUE', compiled: 'FALSE', actual: '"none"', count: 5 },
  ]);
});

it('an operator that differs in two ways in different states is reported twice', () => {
  const oddUpTo = (last: number): CounterOverrides => ({ even: (n) => (n % 2 === 0) !== n <= last });
  const comparison = compared({ code: oddUpTo(1), compiled: oddUpTo(3) });
  expect(comparison.filter(({ type }) => type === 'operator')).toMatchObject([
    { expected: 'TRUE', compiled: 'FALSE', actual: 'FALSE', count: 2 },
    { expected: 'TRUE', compiled: 'FALSE', actual: 'TRUE', count: 2 },
  ]);
});

it('unexpanded states of a truncated side are not compared', () => {
  const { graph } = explored({});
  const truncated = explore(system, { limit: 2 });
  expect(truncated.expanded).toBeLessThan(truncated.graph.size);
  const { divergences } = compareSides(graph, [
    { side: 'actual', ...truncated },
    { side: 'compiled', graph },
  ]);
  expect(divergences).toEqual([]);
});

it('results give the same verdict after a structured clone', () => {
  const changes: readonly CounterOverrides[] = [{}, missingStep, { small: (n) => n < 2 }, { start: [1] }];
  for (const change of changes) {
    const [code, compiled] = [explored(change), asCompiled(change)];
    const afterClone = compareResults(
      system,
      unpackSideResult(structuredClone(packSideResult(explored({})))),
      unpackSideResult(structuredClone(packSideResult(code))) as typeof code,
      unpackCompiledResult(structuredClone(packCompiledResult(compiled))),
    );
    expect(afterClone).toEqual(compareResults(system, explored({}), code, compiled));
  }
});
