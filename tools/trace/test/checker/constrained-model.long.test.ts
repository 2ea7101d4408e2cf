import { describe, expect, it } from 'vitest';
import { type Run, synod } from '../synod.js';
import { createFixture } from './validate/fixtures.js';

const { dir, write, read } = createFixture();
const run = (...args: readonly string[]): Promise<Run> => synod(args, { cwd: dir });

function writeModule(name: string, definitions: readonly string[], config: string): void {
  write(`${name}.tla`, [
    `---- MODULE ${name} ----`,
    'EXTENDS Integers',
    'VARIABLE n',
    ...definitions,
    '====',
  ]);
  write(`${name}.cfg`, [`INIT Init NEXT Next ${config}`]);
}

const counter = ['Init == n = 0', "Up == n' = n + 1", "Down == n > 0 /\\ n' = n - 1", 'Next == Up \\/ Down'];
writeModule(
  'Counter',
  [...counter, 'Bound == n < 3', 'Natural == n >= 0'],
  'CONSTRAINT Bound INVARIANT Natural',
);
writeModule('Absurd', ['ASSUME 1 > 2', ...counter, 'Bound == n < 3'], 'CONSTRAINT Bound');
writeModule('Endless', [...counter, 'Bound == \\A i, j \\in 1..1000000 : i + j + n > 0'], 'CONSTRAINT Bound');
// What TLC dumps for Counter.
write('Counter.dot', [
  'strict digraph DiskGraph {',
  'nodesep=0.35;',
  'subgraph cluster_graph {',
  'color="white";',
  '10 [label="n = 0",style = filled]',
  '10 -> 11 [label="Up",color="black",fontcolor="black"];',
  '11 [label="n = 1"];',
  '11 -> 12 [label="Up",color="black",fontcolor="black"];',
  '12 [label="n = 2"];',
  '11 -> 10 [label="Down",color="black",fontcolor="black"];',
  '12 -> 11 [label="Down",color="black",fontcolor="black"];',
  '}',
  '}',
]);
write('counter.mjs', [
  "import { createInterface } from 'node:readline';",
  'let n = 0;',
  'for await (const line of createInterface({ input: process.stdin })) {',
  '  const { reset, step, observe } = JSON.parse(line);',
  "  const ok = step !== 'Down' || n > 0 || process.argv[2] === 'unguarded';",
  '  if (reset) n = reset.n;',
  "  if (step && ok) n += step === 'Up' ? 1 : -1;",
  '  console.log(JSON.stringify(observe ? { state: { n } } : { ok }));',
  '}',
]);
const ups = (count: number): string[] => [
  '{"trace":1,"spec":"Counter"}',
  ...Array.from({ length: count }, () => '{"action":"Up"}'),
];
write('within.ndjson', ups(2));
write('beyond.ndjson', ups(3));

const program = ['--', process.execPath, 'counter.mjs'];
const compiled = ['--spec', 'Counter.tla'];
const exported = ['--graph', 'Counter.dot', '--cfg', 'Counter.cfg'];

describe.each([
  ['compiled', compiled],
  ['exported by TLC', [...exported, ...compiled]],
])('a constrained model, %s', (_, model) => {
  it('drive accepts a program without the bound, and names what it did not check', async () => {
    const { status, stdout } = await run('drive', ...model, ...program);
    expect(status).toBe(0);
    expect(stdout).not.toContain('Natural');
    expect(stdout).toContain('not checked: the steps beyond CONSTRAINT Bound');
    expect(stdout).not.toContain('disabled steps');
  });

  it('drive rejects a program that takes a disabled step', async () => {
    expect((await run('drive', ...model, ...program, 'unguarded')).status).toBe(1);
  });

  it('coverage is inconclusive for a trace that crosses the constraint', async () => {
    const { status, stderr } = await run('coverage', 'within.ndjson', 'beyond.ndjson', ...model);
    expect([status, stderr]).toEqual([2, expect.stringContaining('CONSTRAINT Bound')]);
  });
});

it('drive expects no refusals of an export without its module, and says so', async () => {
  write('Bounded.cfg', ['INIT Init NEXT Next CONSTRAINT Bound']);
  const { status, stdout } = await run(
    'drive',
    '--graph',
    'Counter.dot',
    '--cfg',
    'Bounded.cfg',
    '--json',
    ...program,
  );
  expect(status).toBe(0);
  expect(JSON.parse(stdout).unchecked).toContainEqual(
    expect.objectContaining({ name: 'the disabled steps', status: 'waived' }),
  );
});

it('drive does not pass the invariants of a cfg file without their module', async () => {
  expect((await run('drive', ...exported, ...program)).status).toBe(2);
});

it('drive names the option that left transitions out', async () => {
  const { status, stdout } = await run('drive', ...compiled, '--max-length', '1', ...program);
  expect([status, stdout]).toEqual([0, expect.stringContaining('left out by --max-length 1')]);
});

it('coverage lists what it did not check, also after a merge', async () => {
  const first = await run('coverage', 'within.ndjson', ...compiled, '--out', 'report.json');
  expect([first.status, first.stdout]).toEqual([0, expect.stringContaining('not checked: the steps beyond')]);
  const merged = await run('coverage', ...compiled, '--json', '--merge', 'report.json');
  expect(JSON.parse(merged.stdout).unchecked).toEqual(JSON.parse(read('report.json')).unchecked);
});

it('coverage --timeout ends the exploration of the model', async () => {
  const { status, stderr } = await run(
    'coverage',
    'within.ndjson',
    '--spec',
    'Endless.tla',
    '--timeout',
    '1',
  );
  expect([status, stderr]).toEqual([2, expect.stringContaining('timed out')]);
});

it('generate names the constraint', async () => {
  expect((await run('generate', ...compiled, '--cover', 'steps')).stdout).toContain('CONSTRAINT Bound');
});

it.each([
  ['generate', '--cover', 'steps'],
  ['coverage', 'within.ndjson'],
  ['drive', ...program],
])('%s refuses a false ASSUME', async (command, ...args) => {
  const { status, stderr } = await run(command, '--spec', 'Absurd.tla', ...args);
  expect([status, stderr]).toEqual([2, expect.stringContaining('is false')]);
});
