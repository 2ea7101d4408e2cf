import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { type ValidateTracesOptions, validateTraces } from '../../src/index.js';
import { reportsOf, round, step, verdictsOf } from '../own-names.js';
import { Acceptor, chosen, header, high, low, observe, put, testEngine } from './cases.js';

const lines = (items: object[]) => items.map((item) => `${JSON.stringify(item)}\n`).join('');
const value = { weight: 0.5, previous: null };
const run = (decided: unknown) => [...round(low, value, ['x', 'y']), chosen(decided)];

async function reportOf(files: Record<string, string>, options: Partial<ValidateTracesOptions>) {
  const dir = writeFiles(files);
  const paths = Object.keys(files)
    .filter((name) => name.endsWith('.log'))
    .map((name) => join(dir, name));
  const map = options.map && join(dir, options.map);
  return (await validateTraces(paths, { ...options, map })).executions[0];
}

describe.each(['model', 'graph'] as const)('any JSON on the %s engine', (engine) => {
  testEngine(engine);

  describe.each([
    [value, 'conforms'],
    [{ weight: 0.5 }, 'diverges'],
  ])('deciding %j %s', (decided, verdict) => {
    it('through a mapping', async () => {
      const rules = [
        { when: { '$.action': { exists: true } }, action: '$.action', params: '$.params' },
        { step: false, derived: { chosen: '$.derived.chosen' } },
      ];
      const mapping = { map: 1, spec: 'Paxos', constants: { Acceptor, None: null }, lines: rules };
      const files = { 'a.log': lines(run(decided)), 'map.json': JSON.stringify(mapping) };
      expect(await reportOf(files, { engine, map: 'map.json' })).toMatchObject({ verdict });
    });

    it.each(['causal', 'clock'])('in %s order, with a file per process', async (order) => {
      const first = {
        trace: 1,
        spec: 'Paxos',
        order,
        constants: { Acceptor, None: null },
        init: { maxVal: { x: null } },
      };
      const events = run(decided).map((event, i) => ({
        ...event,
        process: 'pq'[i % 2],
        seq: Math.floor(i / 2),
        clock: { p: Math.floor(i / 2) + 1, q: Math.ceil(i / 2) },
      }));
      const log = (name: string) => lines([first, ...events.filter(({ process }) => process === name)]);
      const report = await reportOf({ 'p.log': log('p'), 'q.log': log('q') }, { engine, together: true });
      expect(report).toMatchObject({ verdict });
    });

    it('in a long run', async () => {
      const prepares = Array<object>(10_001).fill(step('Phase1a', low));
      expect(await verdictsOf([[header, ...prepares, ...run(decided)]], { engine })).toMatchObject([
        { verdict },
      ]);
    });
  });
});

it('names the event that a process had not heard of', async () => {
  const events = [
    { ...step('Phase1a', low), process: 'p', seq: 0, clock: { p: 1 } },
    { ...round(low, put, ['x'])[1], process: 'q', seq: 0, clock: { q: 1 } },
  ];
  const [report] = await reportsOf([[{ ...header, order: 'causal' }, ...events]], {});
  expect(report?.divergence?.causal?.unheard).toMatchObject([{ line: 2 }]);
});

it.each([
  ['null', '1e999', 'could not tell'],
  ['1', '1.00000000000000000001', 'diverges'],
])('tells %s from %s', async (right, wrong, verdict) => {
  const votes = [observe({ maxVal: { x: '@' } }), observe({ maxVal: { x: '%' } })];
  const text = lines([{ trace: 1, spec: 'Paxos', ...header }, ...round(low, '@', Acceptor), ...votes]);
  expect(await reportOf({ 'a.log': text.replaceAll('"@"', right).replace('"%"', wrong) }, {})).toMatchObject({
    verdict,
  });
});

it("still refuses null for a user's module of the same name", async () => {
  const files = {
    'Paxos.tla': "---- MODULE Paxos ----\nVARIABLE n\nInit == n = 0\nNext == n' = 1\n====\n",
    'Paxos.cfg': 'INIT Init NEXT Next',
    'a.log': lines([{ trace: 1, spec: 'Paxos' }, { state: { n: null } }]),
  };
  expect((await reportOf(files, {}))?.reason).toContain(':2: state.n: null is not a TLA+ value');
});

it('does not advise TLC for a partitioned log that exceeds the export', async () => {
  const mapping = { map: 1, spec: 'Paxos', ...header, partitionBy: '$.key', lines: [step('Phase1a', '$.b')] };
  const files = {
    'a.log': lines([low, high, [11, 'x']].map((b) => ({ key: 1, b }))),
    'map.json': JSON.stringify(mapping),
  };
  expect(JSON.stringify(await reportOf(files, { engine: 'graph', map: 'map.json' }))).toContain(
    '--engine model',
  );
  expect(await reportOf(files, { engine: 'model', map: 'map.json' })).toMatchObject({ verdict: 'conforms' });
});

it('says what to do with a pair as a ballot of MultiPaxos', async () => {
  const first = { spec: 'MultiPaxos', model: 'MCMultiPaxosOne' };
  const [report] = await reportsOf([[first, step('Phase1a', low)]], { engine: 'model' });
  expect(report?.reason).toMatch(/not an integer.*ObservedPaxos/);
});

it.each(['model', 'graph'] as const)('marks the value that the %s engine supposes', async (engine) => {
  const events = [...round(low, put, ['x', 'y']).slice(0, 3), step('Phase2b', 'x')];
  const runs = [header, { constants: { Acceptor, Value: ['tea'] } }].map((first) => [first, ...events]);
  const reports = await reportsOf(runs, { engine });
  expect(reports.map(({ divergence }) => divergence?.prefixes[0]?.enabled?.at(-1))).toEqual([
    'Phase2a(<<9, "y">>, unloggedValue)',
    'Phase2a(<<9, "y">>, tea)',
  ]);
});

it.each([null, 'None'])('says that %j cannot be proposed if it is None', async (none) => {
  const runs = [none, 'nil'].map((None) => [
    { constants: { Acceptor, None } },
    ...round(low, none, Acceptor),
  ]);
  const [refused, twin] = await reportsOf(runs, {});
  expect(refused?.reason).toContain('cannot be proposed');
  expect(twin?.verdict).toBe('conforms');
});
