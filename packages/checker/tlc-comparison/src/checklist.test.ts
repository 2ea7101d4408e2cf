import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Specification } from '@synod/spec';
import { openEngine } from '@synod/state-space/node/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { checkWithoutSource } from '../test/without-source.js';
import { exploreCompiled } from './sides/compiled.js';
import type { TlcExport } from './sides/tlc-export.js';
import type { TranscriptionOptions, TranscriptionReport } from './transcription/report.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-checklist-'));
afterAll(() => rmSync(dir, { recursive: true }));

const Count: Specification<unknown, { readonly n: number }> = {
  name: 'Count',
  constantNames: [],
  variables: ['n'],
  constants: () => ({}),
  Init: () => [{ n: 0 }],
  Next: (_, { n }) => (n < 3 ? [{ action: 'Up', parameters: [], state: { n: n + 1 } }] : []),
  actions: { Up: { formals: {}, next: (_, { n }) => (n < 3 ? [{ n: n + 1 }] : []) } },
  operators: {},
  invariants: [],
  refinements: [],
};

const noDeadlock = 'CHECK_DEADLOCK FALSE';

/** Writes Count.tla with more definitions, and its cfg file with more sections. */
function write(definitions: string, sections: string): string {
  const file = join(mkdtempSync(join(dir, 'model-')), 'Count.tla');
  const base = "EXTENDS Naturals\nVARIABLE n\nInit == n = 0\nUp == n < 3 /\\ n' = n + 1\nNext == Up";
  writeFileSync(file, `---- MODULE Count ----\n${base}\n${definitions}\n====\n`);
  writeFileSync(file.replace(/tla$/, 'cfg'), `INIT Init NEXT Next ${sections}`);
  return file;
}

const check = (
  definitions: string,
  sections: string,
  options?: TranscriptionOptions,
): Promise<TranscriptionReport> => checkWithoutSource(Count, write(definitions, sections), options);

describe('the checks that a model supplies', () => {
  it('all pass for a correct model', async () => {
    const definitions = "ASSUME 1 < 2\nSmall == n <= 3\nGrows == [][n' > n]_n /\\ [](n = 1 => [](n > 0))";
    const operators = { Small: { formals: {}, value: (_: unknown, { n }: { n: number }) => n <= 3 } };
    const file = write(definitions, `INVARIANT Small PROPERTY Grows ${noDeadlock}`);
    expect(await checkWithoutSource({ ...Count, operators }, file)).toMatchObject({
      verdict: 'conforms',
      unchecked: [],
    });
  });

  it.each([
    ['a false ASSUME', 'ASSUME Ordered == 2 < 1', '', /assumption Ordered is false/],
    ['an unnamed false ASSUME', 'ASSUME 2 < 1', '', /the assumption on line 7 is false/],
    ['an ASSUME that cannot be evaluated', 'ASSUME Odd == 1 \\div 0 = 1', '', /assumption Odd: /],
    ['a liveness property', 'Ends == <>(n = 3)', 'PROPERTY Ends', /property Ends: applies to whole/],
    ['an invariant that the transcription lacks', 'Small == n <= 3', 'INVARIANT Small', /operator Small: /],
  ])('%s is inconclusive, and is named', async (_, definitions, sections, message) => {
    const { verdict, text, unchecked } = await check(definitions, `${sections} ${noDeadlock}`);
    expect([verdict, text]).toEqual(['could not tell', expect.stringMatching(message)]);
    expect(unchecked).toMatchObject([{ status: 'undecided' }]);
  });

  const bound = 'Bound == n < 2\n';

  it.each([
    ['an invariant that the transcription lacks', 'P == n < 3', 'INVARIANT P', 'invariant'],
    ['a safety property', "P == [][n' < 3]_n", 'PROPERTY P', 'property'],
    ['a nested safety property', 'P == [](n = 1 => [](n < 3))', 'PROPERTY P', 'property'],
    [
      'an invariant, just beyond a constraint',
      `${bound}P == n < 2`,
      'CONSTRAINT Bound INVARIANT P',
      'invariant',
    ],
    [
      'a property, just beyond a constraint',
      `${bound}P == [][n' < 2]_n`,
      'CONSTRAINT Bound PROPERTY P',
      'property',
    ],
  ])('a violation of %s diverges', async (_, definitions, sections, type) => {
    expect(await check(definitions, `${sections} ${noDeadlock}`)).toMatchObject({
      verdict: 'diverges',
      differences: [{ divergence: { type, [type]: 'P' } }],
    });
  });

  it.each([
    ['a deadlock', '', '', {}, { kind: 'deadlock' }],
    ['a postcondition', 'P == FALSE', `POSTCONDITION P ${noDeadlock}`, {}, { name: 'P' }],
    ['an excluded property', 'P == <>(n = 9)', `PROPERTY P ${noDeadlock}`, { except: ['P'] }, { name: 'P' }],
  ])('%s is waived, and is listed', async (_, definitions, sections, options, waived) => {
    expect(await check(definitions, sections, options)).toMatchObject({
      verdict: 'conforms',
      text: expect.stringContaining('\nnot checked: '),
      unchecked: [waived],
    });
  });

  it('a deadlock diverges if the cfg file asks for that check', async () => {
    expect(await check('', 'CHECK_DEADLOCK TRUE')).toMatchObject({
      verdict: 'diverges',
      text: expect.stringContaining('deadlock'),
    });
  });

  it('a state predicate that becomes false is a doubt, unless that is allowed', async () => {
    const [doubt, faulty, correct] = ['initial-states-only', 'P == n = 0', 'P == n >= 0'] as const;
    const cfg = `PROPERTY P ${noDeadlock}`;
    const except = ['P'];
    const line = `\\* synod: allow ${doubt} P`;
    expect(await check(faulty, cfg, { except })).toMatchObject({
      verdict: 'could not tell',
      text: expect.stringContaining(line),
    });
    expect((await check(faulty, `${cfg}\n${line}\n`, { except })).verdict).toBe('conforms');
    expect((await check(faulty, cfg, { except, allow: [doubt] })).verdict).toBe('conforms');
    expect(await check(correct, cfg, { except })).toMatchObject({ verdict: 'conforms' });
    expect((await check(correct, cfg, { except, allow: [doubt] })).unchecked).toMatchObject([
      { kind: 'operator' },
      { waiver: 'unused-allowance' },
    ]);
  });

  it('a step that a constraint excludes is no deadlock', async () => {
    expect(await check(bound, 'CONSTRAINT Bound')).toMatchObject({
      verdict: 'conforms',
      unchecked: [{ name: 'the steps that violate Bound', status: 'waived' }],
    });
  });
});

describe('a comparison with an export', () => {
  /** Stands for an export without operator values. */
  async function exportOf(file: string, verifiedProperties?: readonly string[]): Promise<TlcExport> {
    const { engine } = await openEngine({ spec: file });
    const { graph, operators } = exploreCompiled(engine, { expected: 4, operators: [], domain: () => [] });
    return { graph, operators, verifiedProperties };
  }

  it.each([
    ['TLC verified', ['Ends'], 'conforms', undefined],
    ['the manifest omits', [], 'could not tell', { status: 'undecided' }],
    ['TLC was not asked to check', undefined, 'conforms', { status: 'waived' }],
  ])('names a liveness property that %s', async (_, verified, verdict, outcome) => {
    const file = write('Ends == <>(n = 3)', `PROPERTY Ends ${noDeadlock}`);
    expect(await checkWithoutSource(Count, file, { tlc: await exportOf(file, verified) })).toMatchObject({
      verdict,
      unchecked: outcome === undefined ? [] : [{ name: 'Ends', ...outcome }],
    });
  });

  it('diverges on a deadlock', async () => {
    const file = write('', '');
    expect(await checkWithoutSource(Count, file, { tlc: await exportOf(file) })).toMatchObject({
      verdict: 'diverges',
      text: expect.stringMatching(/deadlock in the compiled specification .*\n {2}after 3 steps/),
    });
  });

  it.each([
    [
      'lists an operator that neither the module nor the export has',
      '',
      'conforms',
      /warning not-in-module: operator Small/,
    ],
    [
      'rejects an export that lacks an operator of the module',
      'Small == n <= 3',
      'could not tell',
      /Small, which TLC did not/,
    ],
  ])('%s', async (_, definitions, verdict, message) => {
    const file = write(definitions, noDeadlock);
    const specification = { ...Count, operators: { Small: { formals: {}, value: () => true } } };
    expect(await checkWithoutSource(specification, file, { tlc: await exportOf(file) })).toMatchObject({
      verdict,
      text: expect.stringMatching(message),
    });
  });
});

it('a cached result that does not say what it evaluated is computed again', async () => {
  const keep: TranscriptionOptions['keep'] = async (_, compute) => {
    const { evaluated: __, ...earlier } = compute();
    return earlier;
  };
  expect(await check('ASSUME 1 < 2', noDeadlock, { keep })).toMatchObject({
    verdict: 'conforms',
    unchecked: [],
  });
});

it.each([
  [{ exept: ['P'] }, 'unknown-option'],
  [{ except: 'P' }, 'options'],
])('checkTranscription rejects the options %j', async (options, code) => {
  await expect(check('', '', options as never)).rejects.toMatchObject({ code });
});
