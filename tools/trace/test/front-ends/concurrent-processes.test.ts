// Two holders of one chair pass in no front end, whether they have a file each or only concurrent clocks.
import { join } from 'node:path';
import { openSpecification } from '@synod/conformance/vitest';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

const model = {
  'Chair.tla': String.raw`---- MODULE Chair ----
VARIABLE chair
Init == chair = {}
Claim(n) == chair = {} /\ chair' = {n}
Resign(n) == chair = {n} /\ chair' = {}
Next == \E n \in {"a", "b"} : Claim(n) \/ Resign(n)
====`,
  'Chair.cfg': 'INIT Init NEXT Next',
};

const trace = (order: string, ...events: readonly object[]) =>
  [{ trace: 1, spec: 'Chair', order }, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
const step = (process: string, seq: number) => ({
  process,
  seq,
  action: seq % 2 === 0 ? 'Claim' : 'Resign',
  params: [process],
});
const timed = (process: string, ...times: number[]) =>
  trace('interval', ...times.map((start, seq) => ({ ...step(process, seq), start, end: start })));
const split = (...times: number[]) => ({ 'a.ndjson': timed('a', ...times), 'b.ndjson': timed('b', 3, 5) });
const causal = (a: number) => ({
  'run.ndjson': trace(
    'causal',
    ...[0, 1, 2, 3].map((seq) => ({ ...step('a', seq), clock: { a: seq + 1 } })),
    ...[0, 1].map((seq) => ({ ...step('b', seq), clock: { a, b: seq + 1 } })),
  ),
});

it.each([
  ['a split brain', split(0, 10), false, 2],
  ['a split brain that is declared to be two runs', split(0, 10), true, 0],
  ['files that take turns', split(0, 1, 8, 10), false, 0],
  ['a restart that cannot be joined', { ...split(0, 3), 'again.ndjson': timed('a', 4, 10) }, false, 2],
  ['concurrent sections', causal(2), false, 1],
  ['ordered sections', causal(4), false, 0],
])('%s', async (_, files, separately, status) => {
  const cwd = writeFiles({ ...model, ...files });
  const names = Object.keys(files);
  const flags = separately ? ['--separately'] : [];
  for (const args of [
    ['check', '.'],
    ...['validate', 'coverage'].map((name) => [name, ...names, '--spec', 'Chair.tla']),
  ])
    expect((await synod([...args, ...flags], { cwd })).status, args[0]).toBe(status);
  const opened = await openSpecification({ spec: join(cwd, 'Chair.tla') });
  const paths = names.map((name) => join(cwd, name));
  const cover = Promise.try(() => expect(paths).toCover(opened, { actions: 100, separately }));
  const messages = [/^$/, /does not allow Claim/, /separately: true/];
  expect(await cover.then(() => '', String)).toMatch(messages[status] as RegExp);
});

it.each([
  [split(0, 10), 2, '--separately'],
  [split(0, 1, 8, 10), 0, ''],
])('reads a pipe both ways %#', async ({ 'a.ndjson': input, ...files }, status, advice) => {
  const cwd = writeFiles({ ...model, ...files });
  const run = await synod(['check', '-', 'b.ndjson', '--spec', 'Chair.tla'], { cwd, input });
  expect(run).toMatchObject({ status, stderr: expect.stringContaining(advice) });
});
