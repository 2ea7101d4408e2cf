import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import type { TraceReport, ValidateTracesOptions } from '../src/index.js';
import { acceptors, type Line, ndjson, parse, split, trace } from './paxos/traces.js';

// Each state has a new value of 2 KB, so that a few events fill a small heap.
const model = {
  'Meter.tla': `---- MODULE Meter ----
EXTENDS Integers
VARIABLES last, padding
Init == last = 0 /\\ padding = <<>>
Put(v) == v > last /\\ last' = v /\\ padding' = [i \\in 1..250 |-> 250 * v + i]
Next == \\E v \\in Nat : Put(v)
Small == last < 1000000
====`,
  'Meter.cfg': 'INIT Init NEXT Next INVARIANT Small',
  'map.json': JSON.stringify({
    map: 1,
    spec: 'Meter',
    partitionBy: '$.id',
    lines: [
      { when: { '$.end': true }, action: 'Put', params: ['$.v'], final: true },
      { action: 'Put', params: ['$.v'] },
    ],
  }),
};
const partitioned = { spec: 'Meter.tla', map: 'map.json', timeoutMs: 3_600_000 };

function validateInSmallHeap(
  logs: Record<string, string>,
  options: ValidateTracesOptions,
  env = {},
): readonly TraceReport[] {
  const script = `import { validateTraces } from '${new URL('../dist/index.js', import.meta.url).href}';
    const { executions } = await validateTraces(...${JSON.stringify([Object.keys(logs), options])});
    console.log(JSON.stringify(executions));`;
  const cwd = writeFiles({ ...model, ...logs, 'main.mjs': script });
  const output = execFileSync(process.execPath, ['--max-old-space-size=128', join(cwd, 'main.mjs')], {
    cwd,
    env: { ...process.env, SYNOD_TEST_STRESS: '0', ...env },
    maxBuffer: 2 ** 26,
  });
  return JSON.parse(output.toString()) as readonly TraceReport[];
}

const times = <T>(length: number, create: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => create(index));

it('keeps the states of stragglers and of recent endings among many short instances', () => {
  const log = ndjson([
    { id: 'straggler', v: 5 },
    ...times(40_000, (i) => ({ id: i >> 2, v: i % 4 === 3 ? 50_000 : i + 1, end: i % 4 === 3 })),
    { id: 'straggler', v: 5 },
    { id: 0, v: 50_000 },
    { id: 1, v: 50_001 },
  ]);
  expect(validateInSmallHeap({ log }, partitioned)[0]?.instances?.reports).toMatchObject([
    { key: 'straggler', verdict: 'diverges', matched: 1 },
    { key: '0', verdict: 'diverges', afterFinal: true },
    { key: '1', verdict: 'could not tell', afterFinal: true },
  ]);
});

it.each([
  [12_000, {}],
  [30, { SYNOD_TEST_STRESS: '1' }],
])('reports on instances of %i events', (length, env) => {
  const log = ndjson([
    ...times(3 * length, (i) => ({ id: i % 3, v: i + 1, end: i === 3 * length - 1 })),
    { id: 1, v: 1 },
    { id: 0, v: 1_000_000 },
    { id: 2, v: 1 },
  ]);
  expect(validateInSmallHeap({ log }, partitioned, env)[0]?.instances?.reports).toMatchObject([
    { key: '1', events: length + 1, matched: length, divergence: { first: { line: 3 * length + 1 } } },
    { key: '0', verdict: 'diverges', invariants: [{ names: ['Small'], line: 3 * length + 2 }] },
    { key: '2', verdict: 'diverges', afterFinal: true },
  ]);
});

it('does not keep the states of earlier files', () => {
  const file = (first: number): string =>
    ndjson([{ trace: 1, spec: 'Meter' }, ...times(100, (i) => ({ action: 'Put', params: [first + i] }))]);
  const logs = Object.fromEntries(times(500, (i) => [`${i}.ndjson`, file(1 + 100 * i)]));
  const reports = validateInSmallHeap(logs, { spec: 'Meter.tla' });
  expect(reports.filter(({ verdict }) => verdict === 'conforms')).toHaveLength(500);
});

it('remembers the first slot of a long run of Paxos', () => {
  const slots = times(60_000, (slot): readonly Line[] => [
    ['Propose', 'a', slot, 1, slot],
    ['Accept', 'a', slot, 1, slot],
    ['Accept', 'b', slot, 1, slot],
  ]);
  const promises = acceptors.map((node): Line => ['PromiseAll', node, 1]);
  const log = trace([...promises, ...slots.flat(), ['Decide', 'c', 0, 0], ['Decide', 'c', 0, 1]]);
  expect(validateInSmallHeap({ 'run.ndjson': log }, {})).toMatchObject([
    { matched: 180_004, divergence: { rule: { name: 'ChosenByQuorum' } } },
  ]);
});

it.each([false, true])(
  'reports the same on Paxos when all is paged out, with a file per node: %s',
  (together) => {
    const slots = times(12, (slot): readonly Line[] => {
      const value = `\ud800${'é'.repeat(9 * slot)}`;
      const voters = slot < 6 ? ['a', 'b'] : ['b', 'd'];
      return [
        ['Request', 'k', value],
        ...voters.map((node): Line => ['PromiseAll', node, slot >> 1]),
        ['Propose', 'p', slot, slot >> 1, value],
        ...voters.map((node): Line => ['Accept', node, slot, slot >> 1, value]),
        ['Decide', 'c', slot, value],
      ];
    });
    for (const [last, verdict] of [
      ['Configure c 6 b,d', 'conforms'],
      ['Configure c 2 b,d', 'diverges'],
    ] as const) {
      const lines = [...parse('Configure p 6 b,d'), ...slots.flat(), ...parse(last)];
      const logs = together ? split(lines) : { 'run.ndjson': trace(lines) };
      const [plain, paged] = ['0', '1'].map((SYNOD_TEST_STRESS) => ({
        ...validateInSmallHeap(logs, { together }, { SYNOD_TEST_STRESS })[0],
        seconds: 0,
      }));
      expect(plain?.verdict).toBe(verdict);
      expect(paged).toEqual(plain);
    }
  },
);
