// What every engine must make of compound ballots, and of values that are any JSON.
import { join } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { expect, it } from 'vitest';
import { validateTraces } from '../../src/index.js';
import { randomRun, reportsOf, round, step, verdictsOf } from '../own-names.js';

export const Acceptor = ['x', 'y', 'z'];
export const header = { constants: { Acceptor } };
export const chosen = (value: unknown) => ({ step: false, derived: { chosen: { '#set': [value] } } });
export const observe = (state: object) => ({ step: false, state });
export const put = { op: 'put', key: 'k' };
export const low = [9, 'y'];
export const high = [10, 'x'];

/** Values that a careless comparison takes for equal. */
const lookalikes: [unknown, unknown][] = [
  [put, { op: 'put' }],
  [put, {}],
  [[], {}],
  [1, '1'],
  [null, 'null'],
  [null, { json: 'null' }],
  [true, 'TRUE'],
  [0.5, 0.25],
  [['a'], { 1: 'a' }],
  [['a'], { '#set': ['a'] }],
  [{ '#map': [[0, 'a']] }, ['a']],
  [{ '#set': [1, 2] }, { '#contains': [1] }],
  [{ '#bigint': '9007199254740993' }, { '#bigint': '9007199254740992' }],
  [low, JSON.stringify(low)],
  [put, 'synodValue0'],
  [
    { bal: 1, val: null },
    { bal: 0, val: null },
  ],
];

export function testEngine(engine: 'model' | 'graph' | 'tlc'): void {
  const outcomes = async (runs: object[][]) =>
    (await verdictsOf(runs, { engine })).map(({ verdict, line, reason }) => line ?? reason ?? verdict);

  it('accepts pairs as ballots, and objects as values', async () => {
    const files = ['pairs', 'objects'].map((name) => join(import.meta.dirname, `${name}.ndjson`));
    const { executions } = await validateTraces(files, { engine });
    expect(executions.map(({ verdict }) => verdict)).toEqual(['conforms', 'conforms']);
  });

  it('compares values in full, wherever they are', async () => {
    const uses = (value: unknown) => [
      chosen(value),
      observe({ maxVal: { x: value } }),
      observe({ msgs: { '#contains': [{ type: '2b', bal: low, val: value }] } }),
      { step: false, derived: { votes: { x: { '#contains': [[low, value]] } } } },
    ];
    const runs = lookalikes.flatMap(([value, other], i) => {
      const start = [header, ...round(low, value, ['x', 'y'])];
      return [
        [...start, ...uses(value)],
        [...start, uses(other)[(i + 1) % 4] as object],
      ];
    });
    expect(await outcomes(runs)).toEqual(lookalikes.flatMap(() => ['conforms', 8]));
  });

  it('takes different spellings for the same ballot, value or name', async () => {
    const run = (last: number) => [
      { constants: { Acceptor: ['1', '2', ['host', 3]] }, repeatable: ['Phase2a'] },
      ...round(low, { a: null, b: { '#set': [1, 2] } }, ['1', 2, ['host', 3]]),
      step('Phase2a', { '#tup': low }, { b: { '#set': [2, last] }, a: null }),
    ];
    expect(await outcomes([run(1), run(3)])).toEqual(['conforms', 10]);
  });

  it('reads constants and init', async () => {
    const constants = { Acceptor, None: null, Value: [put, [0.5]], Ballot: [high, low] };
    const run = (initial: unknown, ballot: unknown, value: unknown) => [
      { constants, init: { maxVal: { x: initial } } },
      ...round(ballot, value, ['x', 'y']),
    ];
    const runs = [run(null, low, [0.5]), run(put, low, put), run(null, [1, 'x'], put), run(null, low, {})];
    const reasons = [/not in constants.Ballot/, /exceeds.*Value/].map((text) => expect.stringMatching(text));
    expect(await outcomes(runs)).toEqual(['conforms', 2, ...reasons]);
  });

  it('refuses ballots without an order, and null for an undeclared None', async () => {
    const events = [3, [3, 3], '3', { round: 3 }, null].map((ballot) => step('Phase1a', ballot));
    const runs = [...events, observe({ maxVal: { x: null } })].map((last) => [
      header,
      step('Phase1a', low),
      last,
    ]);
    const reasons = [
      ...Array(2).fill(/:3: .*cannot be compared/),
      ...Array(3).fill(/:3: .*must be/),
      /"None":null/,
    ];
    expect(await outcomes(runs)).toEqual(reasons.map((reason) => expect.stringMatching(reason)));
  });

  it('refuses text as a ballot, wherever it is', async () => {
    const runs = [
      [header, step('Phase1a', '3.n1')],
      [header, step('Phase1a', '3')],
      [header, observe({ maxVBal: { x: 'None' } })],
      [header, observe({ msgs: { '#contains': [{ type: '1a', bal: '3' }] } })],
      [{ ...header, spec: 'Voting' }, step('IncreaseMaxBal', 'x', '3.n1')],
    ];
    expect(await outcomes(runs)).toEqual(runs.map(() => expect.stringMatching(/:2: ballot .*an array/)));
  });

  it('reads the state of acceptors under any names', async () => {
    const forms: [unknown[], (first: number) => unknown][] = [
      [['東京', '大阪', 'a1'], (first) => ({ 東京: first, a1: -1 })],
      [['a3', 'a2', 'a1'], (first) => ({ '#exact': { a3: first, a2: 7, a1: -1 } })],
      [['bal', 5, ['host', 1]], (first) => ({ bal: first, 5: 7, '["host",1]': -1 })],
      [[2 ** 40, 5, 'x'], (first) => ({ '#map': [[2 ** 40, first]] })],
      [[1, 2, 3], (first) => [first, 7, -1]],
      [[0, 1, 2], (first) => [first, 7, -1]],
      [[0, 1, 2], (first) => (first === 7 ? { 0: 7 } : { '#tup': [7, 7, -1] })],
    ];
    const runs = forms.flatMap(([names, maxBal]) =>
      [7, -1].map((first) => [
        { constants: { Acceptor: names }, init: { maxBal: { '#map': [[names[0], -1]] } } },
        ...round(7, 'tea', names.slice(0, 2)),
        observe({ msgs: { '#contains': [{ type: '2b', acc: names[0] }] } }),
        { step: false, derived: { votes: { '#map': [[names[0], { '#set': [[7, 'tea']] }]] } } },
        observe({ maxBal: maxBal(first) }),
      ]),
    );
    expect(await outcomes(runs)).toEqual(forms.flatMap(() => ['conforms', 10]));
    const stranger = [header, observe({ maxBal: { a1: -1 } })];
    expect(await outcomes([stranger])).toEqual([expect.stringContaining('has the key a1')]);
  });

  it('rejects a second value without a search of the ballots between two unlogged prepares', async () => {
    const run = (first: unknown, second: unknown) => [
      { ...header, hidden: ['Phase1a'] },
      ...Acceptor.map((a) => step('Phase1b', a)),
      step('Phase2a', first, 'tea'),
      ...['x', 'y'].map((a) => step('Phase2b', a)),
      ...['y', 'z'].map((a) => step('Phase1b', a)),
      step('Phase2a', second, 'milk'),
    ];
    const found = await verdictsOf([run(0, 1), run(3, 9), run(11, 22), run(low, high)], {
      engine,
      maxFrontier: 300,
    });
    expect(found).toEqual(Array.from({ length: 4 }, () => ({ verdict: 'diverges', line: 10 })));
  });

  it('supposes an unlogged ballot only where one fits', async () => {
    const raise = (b?: unknown) => ({ action: 'IncreaseMaxBal', params: { a: 'x', b } });
    const run = (last: unknown) => [{ ...header, spec: 'Voting' }, raise([1, 1]), raise(), raise(last)];
    expect(await outcomes([run([1, 3]), run([2, 0]), run([1, 2])])).toEqual(['conforms', 'conforms', 4]);
  });

  it("reports only the run's own ballots and values", async () => {
    const run = (first: unknown, second: unknown) => [
      header,
      ...round(first, put, ['x', 'y']),
      ...round(second, null, ['y', 'z']),
    ];
    const reports = await reportsOf([run(low, high), run(701, 702), run(1, 2)], { engine });
    const prepares = reports.map(({ divergence }) =>
      divergence?.prefixes[0]?.enabled?.filter((label) => label.startsWith('Phase1a')).join(),
    );
    expect(prepares).toEqual([
      'Phase1a(<<10, "x">>),Phase1a(<<9, "y">>)',
      'Phase1a(701),Phase1a(702)',
      'Phase1a(1),Phase1a(2)',
    ]);
    expect(reports[0]?.divergence?.first.params).toEqual([high, null]);
    expect(JSON.stringify(reports[0]?.divergence?.prefixes[0]?.next[0]?.conjuncts)).toContain('put');
    expect(JSON.stringify(reports)).not.toMatch(/synodValue|[^.\d]\d{10}/);
  });

  it.each([
    ['Consensus', 1],
    ['Voting', 3],
    ['Paxos', 2],
  ])('gives a run of %s the verdict and line of its scalar twin', async (spec, count) => {
    const runs = (ballots: unknown[], valuePairs: unknown[][]) => {
      const random = randomNumbers(3);
      return valuePairs.map((values) =>
        randomRun(spec, { acceptors: [1, 2, 3], values, ballots }, count, random),
      );
    };
    const expected = await outcomes(
      runs(
        [0, 1, 2],
        lookalikes.map(() => ['tea', 'milk']),
      ),
    );
    expect(new Set(expected.map((outcome) => typeof outcome))).toEqual(new Set(['string', 'number']));
    expect(await outcomes(runs([[9, 'n10'], [9, 'n9'], high], lookalikes))).toEqual(expected);
  });
}
