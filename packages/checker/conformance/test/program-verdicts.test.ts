// Every way of testing a program gives the same verdict on the checks of a cfg file, and on each doubt.
import { writeFileSync } from 'node:fs';
import type { RemarkOptions } from '@synod/checklist/internal';
import { assertConforms, type SnapshotAdapter } from '@synod/model-testing/internal';
import { openSpecification } from '@synod/state-space/node/internal';
import { temporaryDir } from '@synod/testing';
import { readExecutionSync } from '@synod/trace-validation/schemas/internal';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { assertEquivalent } from '../src/assert-equivalent.js';
import { assertDriven, driven } from '../src/fast-check/assert-driven.js';
import '../src/vitest/index.js';
import { count, counterModule, outcome, writeModule } from './equivalence/module.js';

function counter(): SnapshotAdapter {
  let state = { n: 0 };
  return {
    reset: () => void (state = { n: 0 }),
    step: (type) => state !== (state = count(state, { type })),
    observe: () => state,
    snapshot: () => state,
  };
}

const random = { seed: 1, minLength: 30, numRuns: 10 };
const upAndDown = ['Up', 'Up', 'Up', 'Down', 'Down', 'Down'].map((action) => ({ action }));

const frontEnds: Record<string, (spec: string, options: RemarkOptions) => Promise<unknown>> = {
  assertConforms: (spec, options) => assertConforms(spec, counter(), { ...options, snapshot: false }),
  snapshots: (spec, options) => assertConforms(spec, counter(), { ...options, snapshot: true }),
  assertDriven: (spec, options) => assertDriven(spec, counter(), { ...options, ...random }),
  driven: async (spec, options) =>
    fc
      .assert(driven(await openSpecification({ spec }), counter(), { ...options, ...random }), random)
      .catch(({ cause }: Error) => Promise.reject(cause as Error)),
  toCover: async (spec, options) =>
    expect([upAndDown]).toCover(await openSpecification({ spec }), { ...options, actions: 100 }),
  assertEquivalent: (spec, options) => assertEquivalent(spec, { initial: { n: 0 }, reduce: count }, options),
};

const guarded = (guard: string): string =>
  counterModule.replace('Next == Up', String.raw`Next == (\E u \in {1, 2} : ${guard} /\ Up)`);

const translated = String.raw`(*--algorithm counter { variable n = 0; { a: n := n + 1 } } *)
\* BEGIN TRANSLATION
${counterModule}
\* END TRANSLATION`;

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

describe.each(Object.entries(frontEnds))('%s', (name, frontEnd) => {
  const check = (body: string, cfg: string, options: RemarkOptions = {}): Promise<string> =>
    outcome(frontEnd(writeModule(body, cfg), options));
  const withP = (formula: string): string => `${counterModule}\nP == ${formula}`;

  it.each([
    ['INVARIANT', 'n < 3', 'n < 4'],
    ['INVARIANT', 'n > 0', 'n >= 0'],
    ['PROPERTY', '[](n < 3)', '[](n < 4)'],
    ['PROPERTY', "[][n' > n]_n", "[][n' # n + 2]_n"],
    ['PROPERTY', '[](n = 2 => [](n > 1))', '[](n = 2 => [](n < 4))'],
    ['PROPERTY', 'n = 0 => [](n > 0)', 'n = 1 => [](n > 0)'],
    ['PROPERTY', '[](n = 2 => ([](n > 1) /\\ <>(n = 9)))', '[](n = 2 => ([](n < 4) /\\ <>(n = 2)))'],
  ])('fails on %s %s, and passes %s', async (section, faulty, correct) => {
    expect(await check(withP(faulty), `${section} P`)).toMatch(/^diverges.*\bP\b/s);
    expect(await check(withP(correct), `${section} P`)).toBe('passed');
  });

  // A trace that crosses a constraint is inconclusive.
  it.each([
    ['CONSTRAINT Bound INVARIANT', 'n < 2', 'n < 2', 'n < 3'],
    ['ACTION_CONSTRAINT Bound PROPERTY', "n' > 0", "[][n' > 0]_n", "[][n' # n + 2]_n"],
  ])('checks the step just beyond the bound: %s', async (sections, bound, faulty, correct) => {
    const bounded = (formula: string) => check(`${withP(formula)}\nBound == ${bound}`, `${sections} P`);
    const isTrace = name === 'toCover';
    expect(await bounded(faulty)).toMatch(isTrace ? /^beyond-model/ : /^diverges.*\bP\b/s);
    expect(await bounded(correct)).toMatch(isTrace ? /^beyond-model/ : /^passed$/);
  });

  it('does not pass an invariant that it cannot evaluate', async () => {
    expect(await check(withP(String.raw`6 \div (2 - n) # 9`), 'INVARIANT P')).not.toBe('passed');
  });

  it.each([
    ['initial-states-only', withP('n < 2'), withP('n < 4'), 'PROPERTY P'],
    ['dropped-parameter', guarded('u = 1'), guarded('TRUE'), ''],
    ['no-translator', translated, counterModule, ''],
    ['unused-override', counterModule, `${counterModule}\nMax == 9`, 'CONSTANT Max = 3'],
  ] as const)('doubts %s, unless it is allowed', async (doubt, faulty, correct, cfg) => {
    vi.stubEnv('TLA2TOOLS_JAR', '');
    vi.stubEnv('SYNOD_CACHE', temporaryDir());
    const line = `\\* synod: allow ${doubt}`;
    expect(await check(faulty, cfg)).toSatisfy(
      (text) => text.startsWith('inconclusive') && text.includes(line),
    );
    expect(await check(faulty, `${cfg}\n${line}\n`)).toBe('passed');
    expect(await check(faulty, cfg, { allow: [doubt] })).toBe('passed');
    expect(await check(correct, cfg, { deny: ['unused-allowance'] })).toBe('passed');
    expect(await check(correct, `${cfg}\n${line}\n`, { deny: ['unused-allowance'] })).toMatch(
      /^inconclusive.*remove it/s,
    );
  });
});

it('drive fails on a violation just beyond a constraint, if the program goes there', async () => {
  const spec = writeModule(
    "VARIABLE n Init == n = 0 Up == n' \\in {n + 1, n + 5} Next == Up Bound == n < 3 P == n < 5",
    'CONSTRAINT Bound INVARIANT P',
  );
  const check = (size: number, atBound = size) => {
    let n = 0;
    const step = (): boolean => n < (n += n < 2 ? size : atBound);
    const adapter = { reset: () => void (n = 0), step, observe: () => ({ n }) };
    return outcome(assertConforms(spec, adapter));
  };
  expect(await check(1)).toBe('passed');
  expect(await check(1, 0)).toBe('passed');
  expect(await check(5)).toMatch(/^diverges: invariant P/);
  expect(await check(1, 5)).toMatch(/^diverges: invariant P.*behaviour: Up, Up, Up$/s);
});

it('assertEquivalent fails on a deadlock only if the cfg file asks for that check', async () => {
  const program = { initial: { n: 0 }, reduce: () => ({ n: 1 }) };
  const spec = writeModule("VARIABLE n Init == n = 0 Up == n = 0 /\\ n' = 1 Next == Up");
  const check = (cfg: string) => {
    writeFileSync(spec.replace(/tla$/, 'cfg'), `INIT Init NEXT Next ${cfg}`);
    return outcome(assertEquivalent(spec, program));
  };
  expect(await check('')).toBe('passed');
  expect(await check('CHECK_DEADLOCK TRUE')).toMatch(/^diverges.*deadlock/s);
});

it('toCover judges skipped lines per trace, and steps for all traces', async () => {
  const model = await openSpecification({ spec: writeModule(counterModule) });
  const trace = readExecutionSync('{"trace":1,"spec":"M"}\n{"action":"Up"}\n', 'run');
  const skipping = { ...trace, leftOut: [{ file: 'run', count: 1, lines: [3], reason: 'unreadable' }] };
  const still = [{ state: { n: 0 } }];
  for (const [input, doubt] of [
    [skipping, 'skipped-lines'],
    [still, 'no-steps'],
  ] as const) {
    expect(() => expect([input]).toCover(model, { states: 1 })).toThrow(doubt);
    expect([input]).toCover(model, { states: 1, allow: [doubt] });
  }
  expect([still, upAndDown]).toCover(model, { states: 100 });
});

it.each(Object.entries(frontEnds))('%s does not pass a model without a step', async (_, frontEnd) => {
  const spec = writeModule(counterModule.replace('n < 3', 'n < 0'));
  expect(await outcome(frontEnd(spec, {}))).not.toBe('passed');
});

it('assertEquivalent checks the invariant of a theorem', async () => {
  const check = (bound: number) => {
    const body = `${counterModule}\nSpec == Init /\\ [][Next]_n\nTHEOREM Spec => [](n < ${bound})`;
    return outcome(assertEquivalent(writeModule(body), { initial: { n: 0 }, reduce: count }));
  };
  expect(await check(3)).toMatch(/^diverges.*behaviour: Up, Up, Up/s);
  expect(await check(4)).toBe('passed');
});

describe('assertEquivalent checks the temporal properties', () => {
  const check = (property: string, fairness: string, cfg = '', options = {}) =>
    assertEquivalent(
      writeModule(
        `${counterModule}\nSpec == Init /\\ [][Next]_n /\\ ${fairness}\nP == ${property}\nBound == n < 2`,
        `SPECIFICATION Spec PROPERTY P ${cfg}`,
      ),
      { initial: { n: 0 }, reduce: count },
      options,
    );

  it.each([
    ['<>(n = 3)', '<>(n = 1)'],
    ['n = 1 ~> n = 0', 'n = 3 ~> n = 2'],
    ['[]<>(n = 1)', '[]<>(n > 0)'],
  ])('fails %s, and passes %s', async (faulty, correct) => {
    await expect(check(faulty, 'WF_n(Next)')).rejects.toMatchObject({
      code: 'diverges',
      message: expect.stringMatching(/\bP\b.*behaviour: Up, .*again from state/s),
      events: expect.arrayContaining([{ type: 'Down' }]),
    });
    expect(await check(correct, 'WF_n(Next)')).toMatchObject({ properties: ['P'], unchecked: [] });
  });

  it('under the fairness of the module', async () => {
    expect(await outcome(check('<>(n = 1)', 'TRUE'))).toMatch(/^diverges.*no step forever/s);
  });

  it('and doubts one that holds for lack of a fair behaviour', async () => {
    const vacuous = (options?: object) =>
      outcome(check('<>(n = 9)', 'WF_n(Next) /\\ SF_n(n = 1 /\\ Up)', 'CONSTRAINT Bound', options));
    expect(await vacuous()).toMatch(/^inconclusive.*allow no-fair-behaviour/s);
    expect(await vacuous({ allow: ['no-fair-behaviour'], deny: ['unused-allowance'] })).toBe('passed');
  });
});
