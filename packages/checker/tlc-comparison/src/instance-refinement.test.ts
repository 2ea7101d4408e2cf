import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Constants, type RefinementDefinition, type Specification, steps } from '@synod/spec';
import { openModule } from '@synod/state-space/node/internal';
import type { Config } from '@synod/tla';
import { describe, expect, it, onTestFinished } from 'vitest';
import { checkWithoutSource } from '../test/without-source.js';
import { evaluateChecks, exploredChecklist } from './checklist.js';
import { checkEquivalence } from './equivalence/check.js';
import { compileWithRefinements } from './instance-refinement.js';
import { exploreCompiled } from './sides/compiled.js';
import type { CompiledResult } from './sides/result.js';
import type { TranscriptionOptions } from './transcription/report.js';

type Counter = Specification<Constants, { n: number }>;

const adds = (by: number | string, init = 0): string =>
  `Init == n = ${init}\nNext == n < 4 /\\ n' = n + ${by}\n`;

/** Writes Fast.tla, which adds 2, and the given modules. All have the variable n. */
function fast(instances: string, others: Record<string, string>): string {
  const directory = mkdtempSync(join(tmpdir(), 'synod-instance-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, body] of Object.entries({ ...others, Fast: `CONSTANTS a, Id\n${adds(2)}${instances}` }))
    writeFileSync(
      join(directory, `${name}.tla`),
      `---- MODULE ${name} ----\nEXTENDS Naturals\nVARIABLE n\n${body}\n====\n`,
    );
  writeFileSync(
    join(directory, 'Fast.cfg'),
    'CONSTANTS a = a Id = {a, b} INIT Init NEXT Next CHECK_DEADLOCK FALSE',
  );
  return join(directory, 'Fast.tla');
}

/** A transcription that adds 2, whatever its module does. */
function counter(
  name: string,
  ...refinements: Pick<RefinementDefinition, 'name' | 'above' | 'formals'>[]
): Counter {
  const next = (_: Constants, { n }: { n: number }): { n: number }[] => (n < 4 ? [{ n: n + 2 }] : []);
  return {
    name,
    constantNames: ['Id'],
    variables: ['n'],
    constants: (k) => k,
    Init: () => [{ n: 0 }],
    Next: (k, s) => steps('Next', [], next(k, s)),
    actions: { Next: { formals: {}, next } },
    operators: {},
    invariants: [],
    refinements: refinements.map((refinement) => ({
      ...refinement,
      constants: (k) => k,
      mapping: (_, s) => s,
    })),
  };
}

const S = { name: 'S', above: counter('Slow') };
const withSlow = (Slow: string): string => fast('S == INSTANCE Slow', { Slow });

describe('checkTranscription checks a refinement against the instantiated module', () => {
  it.each<[string, Parameters<typeof counter>[1], (by: number) => string, string, string]>([
    ['a step', S, (by) => withSlow(adds(by)), 'S', "n' = n + 1"],
    ['an initial state', S, (by) => withSlow(adds(2, 2 - by)), 'S', 'n = 1'],
    [
      'a specification with other names, and fairness',
      S,
      (by) => withSlow(`Add == n' = n + ${by}\nSafe == n = 0 /\\ [][Add]_n\nFair == Safe /\\ WF_n(Add)`),
      'S',
      "n' = n + 1",
    ],
    [
      'another next-state relation',
      { name: 'S', above: { ...S.above, nextName: 'Other' } },
      (by) => withSlow(`${adds(2)}Spec == Init /\\ [][Next]_n\nOther == n' = n + ${by}`),
      'S',
      "n' = n + 1",
    ],
    [
      'a nested instance under a parameterized one',
      { name: 'M', formals: { i: 'Id' }, above: counter('Middle', S) },
      (by) =>
        fast(`M(i) == INSTANCE Middle WITH By <- IF i = a THEN 2 ELSE ${by}`, {
          Middle: `CONSTANT By\n${adds(2)}S == INSTANCE Slow`,
          Slow: `CONSTANT By\n${adds('By')}`,
        }),
      'M(b)!S',
      "n' = n + By",
    ],
  ])('%s', async (_, claim, module, refinement, conjunct) => {
    const correct = await checkWithoutSource(counter('Fast', claim), module(2));
    expect(correct).toMatchObject({ verdict: 'conforms', unchecked: [] });
    const wrong = await checkWithoutSource(counter('Fast', claim), module(1));
    expect(wrong).toMatchObject({
      verdict: 'diverges',
      differences: [{ divergence: { refinement, above: 'Slow', mappedFrom: { n: 0 } } }],
    });
    expect(wrong.text).toContain(conjunct);
  });

  it("names the abstract action that has the step's effect", async () => {
    const slow = "Init == n = 0\nAdd(k) == k < 2 /\\ n' = n + k\nNext == \\E k \\in 1..2 : Add(k)";
    const { text, differences } = await checkWithoutSource(counter('Fast', S), withSlow(slow));
    expect(differences).toMatchObject([
      { abstractStep: { action: 'Add(2)' }, conjuncts: [{ text: 'k < 2' }] },
    ]);
    expect(text).toContain('has the effect of Add(2)');
  });

  it.each([
    ['has no specification', 'Start == n = 0'],
    ['cannot be compiled', "Init == n = 0\nNext == \\E k : n' = k"],
    ['cannot be evaluated', "Init == n = 0\nNext == \\E k \\in Nat : n' = n + k"],
  ])('lists an instance that %s, and still checks the others', async (_, Slow) => {
    const claims = counter('Fast', S, { name: 'T', above: counter('Third') });
    const module = (by: number): string =>
      fast('S == INSTANCE Slow\nT == INSTANCE Third', { Slow, Third: adds(by) });
    const unchecked = [{ kind: 'refinement', name: 'S', status: 'waived' }];
    expect(await checkWithoutSource(claims, module(2))).toMatchObject({ verdict: 'conforms', unchecked });
    expect(await checkWithoutSource(claims, module(1))).toMatchObject({ verdict: 'diverges', unchecked });
  });

  it('lists a parameterized instance that has no refinement mapping', async () => {
    const report = await checkWithoutSource(
      counter('Fast'),
      fast('S(i) == INSTANCE Slow', { Slow: adds(1) }),
    );
    expect(report).toMatchObject({ verdict: 'conforms', unchecked: [{ name: 'S', status: 'waived' }] });
  });

  it('finds a violation after a step that cannot be evaluated', async () => {
    const report = await checkWithoutSource(counter('Fast', S), withSlow(adds('(2 \\div n)')));
    expect(report.differences).toMatchObject([{ divergence: { mappedFrom: { n: 2 }, mappedTo: { n: 4 } } }]);
  });

  it('does not use a result that was cached for another claim', async () => {
    const file = withSlow(`${adds(2)}Other == n' = n + 1`);
    let cached: CompiledResult | undefined;
    const keep: TranscriptionOptions['keep'] = async (_, compute) => (cached ??= compute());
    const other = counter('Fast', { name: 'S', above: { ...S.above, nextName: 'Other' } });
    expect((await checkWithoutSource(counter('Fast', S), file, { keep })).verdict).toBe('conforms');
    expect((await checkWithoutSource(other, file, { keep })).verdict).toBe('diverges');
  });
});

it.each([
  ['0', ['no-abstract-step']],
  ['n', []],
])('the refinement mapping n <- %s has the doubts %j', async (mapping, expected) => {
  const file = fast(`S == INSTANCE Slow WITH n <- ${mapping}`, { Slow: adds(2) });
  const code = counter('Fast', S);
  const refinements = code.refinements.map((refinement) =>
    mapping === 'n' ? refinement : { ...refinement, mapping: () => ({ n: 0 }) },
  );
  const transcribed = await checkWithoutSource({ ...code, refinements }, file);
  const program = {
    initialStates: [{ n: 0 }],
    successors: ({ n }: { n: number }) => (n < 4 ? [{ n: n + 2 }] : []),
  };
  const { conclusion } = await checkEquivalence(file, program, { refines: ['S'] });
  const unchecked = expected.map((waiver) => ({ name: 'S', waiver }));
  expect(transcribed).toMatchObject({ verdict: mapping === 'n' ? 'conforms' : 'could not tell', unchecked });
  expect(conclusion).toMatchObject({ verdict: mapping === 'n' ? 'passed' : 'inconclusive', unchecked });
  const allow = ['no-abstract-step'] as const;
  expect((await checkWithoutSource({ ...code, refinements }, file, { allow })).verdict).toBe('conforms');
  expect((await checkEquivalence(file, program, { refines: ['S'], allow })).conclusion.verdict).toBe(
    'passed',
  );
});

describe('a required refinement', () => {
  async function verdictOf(name: string): Promise<string> {
    const file = withSlow(`One == n = 0 /\\ [][n' = n + 1]_n
Two == n = 0 /\\ [][n' = n + 2]_n
Any == n = 0 /\\ [][\\E k \\in Nat : n' = n + k]_n
Small == n < 9`);
    const spec = await openModule(file, file.replace(/tla$/, 'cfg'));
    const { engine, lowered, instances } = compileWithRefinements(
      { ...spec, config: spec.config as Config, labels: true },
      [{ name }],
    );
    const result = evaluateChecks({ engine, lowered, spec }, () =>
      exploreCompiled(engine, { expected: 3, operators: [], domain: () => [], instances }),
    );
    return exploredChecklist(spec, result, undefined).conclude().verdict;
  }

  it.each([
    ['S!Two', 'passed'],
    ['S!One', 'violated'],
    ['S!Any', 'inconclusive'],
  ])('%s is %s', async (name, verdict) => {
    expect(await verdictOf(name)).toBe(verdict);
  });

  it.each([
    ['T', 'module Fast has no INSTANCE named T; it has S'],
    ['S!T', 'module Slow has no INSTANCE named T'],
    ['S(1)!Two', 'expects 0 arguments, got 1'],
    ['S', 'several specifications: S!One, S!Two, S!Any'],
    ['S!Small', 'does not have the form'],
  ])('%s is rejected', async (name, message) => {
    await expect(verdictOf(name)).rejects.toThrow(message);
  });
});

it('lets an operator use the whole state as a record', async () => {
  const All = { formals: {}, value: (_: Constants, s: { n: number }) => s };
  const report = await checkWithoutSource(
    { ...counter('Fast'), operators: { All } },
    fast('All == [n |-> n]', {}),
  );
  expect(report.verdict).toBe('conforms');
});
