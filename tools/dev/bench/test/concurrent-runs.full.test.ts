import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type ValidateTracesOptions, validateTraces } from '@synod/validate';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { broadcasts, jobs, pipe, splitByProcess } from '../src/inputs/concurrent-runs.js';
import { type Workload, writeModel, writeTrace } from '../src/inputs/long-traces.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-concurrent-'));
afterAll(() => rmSync(dir, { recursive: true }));

type Edit = (text: string) => string;

/** A search of every order exceeds the frontier, so a verdict shows that it was not needed. */
async function reportOf(workload: Workload, events: number, edit: Edit, options: ValidateTracesOptions = {}) {
  const trace = join(dir, 'run.ndjson');
  const spec = join(dir, `${workload.module}.tla`);
  const text = readFileSync(resolve(import.meta.dirname, `../specs/${workload.module}.tla`), 'utf8');
  writeFileSync(spec, edit(text.replace('Integers', 'Integers, FiniteSets')));
  writeModel(spec.replace(/tla$/, 'cfg'), workload, events);
  writeTrace(trace, workload, events);
  splitByProcess(trace, join(dir, 'parts'));
  const input = options.together ? join(dir, 'parts') : trace;
  const { executions } = await validateTraces([input], {
    spec,
    maxFrontier: 2000,
    ...options,
  });
  return executions[0];
}

const plain: Edit = (text) => text;
const withCapacity: Edit = (text) => text.replace('Start(job) ==', '$& Cardinality(running) < 99 /\\');
const withChecksum: Edit = (text) => text.replace('done + 1', '(31 * done + job) % 1000003');

describe.each([
  ['independent jobs', plain],
  ['a guard on a whole set', withCapacity],
  ['a variable that depends on the order', withChecksum],
])('twelve workers and %s', (_, edit) => {
  it('conform', async () => {
    expect(await reportOf(jobs(12), 120, edit)).toMatchObject({ verdict: 'conforms' });
  });

  it('diverge at a job that nobody started', async () => {
    const report = await reportOf(jobs(12, { action: 'Finish', index: 110 }), 120, edit);
    expect(report?.divergence).toMatchObject({
      first: { line: 112 },
      prefixes: [{ next: [{ conjuncts: [{ text: String.raw`job \in running` }] }] }],
    });
  });

  it('diverge at either start of one job', async () => {
    const report = await reportOf(jobs(12, { action: 'Start', index: 110 }), 300, edit);
    const blocked = report?.divergence?.prefixes.flatMap(({ next }) => next.map(({ event }) => event)) ?? [];
    expect(blocked.map(({ line }) => line)).toContain(112);
    expect(blocked.map(({ text }) => text)).toEqual([blocked[0]?.text, blocked[0]?.text]);
  });
});

describe('a streamed run of sixteen workers', () => {
  it('diverges at its wrong event, and says why it stopped streaming', async () => {
    const onWarning = vi.fn<(message: string) => void>();
    const report = await reportOf(jobs(16, { action: 'Finish', index: 11_000 }), 12_000, withCapacity, {
      onWarning,
    });
    expect(report?.divergence?.first).toMatchObject({ line: 11_002, index: 11_000 });
    expect(onWarning.mock.calls).toEqual([
      [expect.stringMatching(/run\.ndjson:11002: streaming stops.*no order/)],
    ]);
  });

  it('violates its invariant in every order', async () => {
    const report = await reportOf(jobs(16, { action: 'Submit', index: 11_000 }), 12_000, plain);
    expect(report?.invariants).toMatchObject([
      { status: 'violated', line: 11_002, explanation: { event: { line: 11_002 } } },
    ]);
  });
});

describe.each(['Channels', 'MessageBag'] as const)('causal broadcasts in %s', (module) => {
  it('conform', async () => {
    expect(await reportOf(broadcasts(module, 'causal'), 400, plain)).toMatchObject({
      verdict: 'conforms',
      unchecked: [{ name: 'the order of concurrent events', status: 'waived' }],
    });
  });

  it('diverge at a wrong version, with no search for an order', async () => {
    const report = await reportOf(broadcasts(module, 'causal', 299), 400, plain, { maxFrontier: 1 });
    expect(report?.divergence).toMatchObject({
      first: { line: 301 },
      prefixes: [{ next: [{ kind: 'observation' }] }],
    });
  });
});

it('keeps streaming files whose timestamps order nothing', async () => {
  const onWarning = vi.fn<(message: string) => void>();
  const events: Workload['events'] = function* (below) {
    for (const { clock, ...event } of pipe.events(below))
      yield { ...event, start: clock?.['consumer'] ? 1 : 0, end: 1 };
  };
  const report = await reportOf({ ...pipe, header: { order: 'interval' }, events }, 50_000, plain, {
    together: true,
    onWarning,
  });
  expect(report).toMatchObject({ verdict: 'conforms' });
  expect(onWarning).not.toHaveBeenCalled();
});

it('names the unmatched event, its guard and a race if the search reaches a limit', async () => {
  const opaque: Edit = (text) =>
    text.replace(String.raw`job \in running`, String.raw`Cardinality(running \cap {job}) = 1`);
  const report = await reportOf(jobs(12, { action: 'Finish', index: 110 }), 120, opaque, { maxFrontier: 50 });
  expect(report?.verdict).toBe('could not tell');
  expect(report?.failedPass?.divergence?.first.line).toBe(112);
  expect(report?.reason).toMatch(
    /Finish\(99999999\) at \S+:112 \(false: Cardinality.*both orders of \w+\(\d+\) .* and \w+\(\d+\)/,
  );
});
