import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TraceReport, validateTraces } from '@synod/validate';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { pipe, splitByProcess } from '../src/inputs/concurrent-runs.js';
import {
  overdrawnBank,
  type Workload,
  workloads,
  writeModel,
  writeTrace,
} from '../src/inputs/long-traces.js';
import { bench, conforming, main, reportOf, validate } from './limited-heap.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-long-traces-'));
const [trace, cfg] = [join(dir, 'run.ndjson'), join(dir, 'run.cfg')];
afterAll(() => rmSync(dir, { recursive: true }));

/** Writes `trace` and `cfg`, and returns the options that select the model. */
function generate(workload: Workload, events: number): readonly string[] {
  writeTrace(trace, workload, events);
  return writeModel(cfg, workload, events);
}

function write(name: string, lines: readonly string[]): string {
  writeFileSync(join(dir, name), `${lines.join('\n')}\n`);
  return join(dir, name);
}

function expectDivergence(report: TraceReport | undefined, line: number, conjunct: RegExp): void {
  expect(report).toMatchObject({ verdict: 'diverges', matched: line - 2, divergence: { first: { line } } });
  expect(report?.divergence?.prefixes[0]?.next[0]?.conjuncts?.[0]?.text).toMatch(conjunct);
}

it.each([
  ['bank', 100_000, 100],
  ['oplog', 30_000, 150],
  ['files', 30_000, 150],
  ['store10000', 10_000, 150],
  ['clocks', 21_000, 150],
] as const)('%s conforms for %d events in a heap of %d MB', (name, events, heapMb) => {
  const model = generate(workloads[name], events);
  expect(validate(heapMb, ['-', ...model], readFileSync(trace))).toMatchObject(conforming(events));
});

// A scan for each event would take minutes, and be named in a warning.
it.each([
  ['forum', 30_000, {}, 'conforms'],
  ['forum', 30_000, { u: 1e6 }, 'diverges'],
  ['versions', 30_000, {}, 'conforms'],
  ['ids', 30_000, {}, 'conforms'],
  ['ids', 30_000, { i: 30_000 }, 'diverges'],
] as const)('%s needs no scans for %d events that end with %o', (name, events, lastParams, verdict) => {
  const report = validate(200, [trace, ...generate({ ...workloads[name], lastParams }, events)]);
  expect(report).toMatchObject({ verdict, warnings: [] });
  expect(report?.matched).toBeGreaterThanOrEqual(events - 1);
  for (const { message, explanation } of report?.invariants ?? []) {
    expect(message).toContain(`:${events + 1}:`);
    expect(JSON.stringify(explanation)).toContain('u.id = p.by');
  }
});

it.each([
  [100, 'INVARIANT Endless', 'the invariant Endless'],
  [12_000, 'PROPERTY Stays', 'the property Stays'],
])('names the formula that %d events time out in: %s', (events, check, name) => {
  generate(workloads.bank, events);
  const spec = write('Endless.tla', [
    '---- MODULE Endless ----',
    'EXTENDS Bank',
    'Endless == transfers > 5 => \\A a, b, c, d, e, f, g, h \\in 1..50 : a + b + c + d + e + f + g + h + transfers > 0',
    'Stays == [](transfers > 0 => []Endless)',
    '====',
  ]);
  write('Endless.cfg', [readFileSync(cfg, 'utf8'), check]);
  const options = ['--spec', spec, '--library', join(bench, 'specs'), '--timeout', '5'];
  const { stdout, stderr } = spawnSync(process.execPath, [main, 'validate', trace, ...options], {
    encoding: 'utf8',
  });
  expect(stdout + stderr).toContain(name);
});

describe('a divergence with vector clocks', () => {
  it('is explained at the end of a long trace', () => {
    const model = generate({ ...workloads.clocks, lastParams: { total: 1e6 } }, 60_000);
    expectDivergence(validate(80, ['-', ...model], readFileSync(trace)), 60_001, /^total <?= count/);
  });

  it('is reported while the trace is followed', async () => {
    writeModel(cfg, workloads.clocks, 0);
    const file = write('followed.ndjson', [
      '{"trace":1,"spec":"Gossip","order":"clock"}',
      '{"process":"p1","seq":0,"clock":{"p1":1},"action":"Add","params":[1,1]}',
      '{"process":"p2","seq":0,"clock":{"p1":1,"p2":1},"action":"Learn","params":[2,1,1]}',
      '{"process":"p1","seq":1,"clock":{"p1":2},"action":"Add","params":[1,9]}',
      '{"process":"p2","seq":1,"clock":{"p1":2,"p2":2},"action":"Learn","params":[2,1,9]}',
      '{"process":"p3","seq":0,"clock":{"p1":2,"p3":1},"action":"Learn","params":[3,1,9]}',
      '{"process":"p4","seq":0,"clock":{"p1":2,"p4":1},"action":"Learn","params":[4,1,9]}',
      '{"process":"p1","seq":2,"clock":{"p1":3},"action":"Add","params":[1,10]}',
    ]);
    // A fifth process could still appear and excuse the event, so a warning is enough.
    const stop = new AbortController();
    const onWarning = vi.fn<(message: string) => void>(() => stop.abort());
    const options = {
      spec: join(bench, 'specs/Gossip.tla'),
      cfg,
      follow: true,
      signal: stop.signal,
      onWarning,
    };
    const { executions } = await validateTraces([file], options);
    for (const [message] of onWarning.mock.calls) expect(message).toContain('followed.ndjson:4');
    expectDivergence(executions[0], 4, /^total = count/);
  });
});

describe('memory does not grow with the events', () => {
  // A leak of about 100 bytes per event fills this heap.
  const [events, heapMb] = [400_000, 64];
  const traceLines = () => readFileSync(trace, 'utf8').trimEnd().split('\n');
  const mapping = (fields: object) => ['--map', write('map.json', [JSON.stringify({ map: 1, ...fields })])];

  it.each([
    ['of a file', []],
    ['with --follow and --timeout', ['--follow', '--timeout', '1000']],
  ])('%s, up to a bad last line', (_, options) => {
    const report = validate(heapMb, [trace, ...generate(overdrawnBank, events), ...options]);
    expectDivergence(report, events + 1, /^amount <= balance/);
  });

  it('of a pipe, with ever new strings', () => {
    const model = generate(workloads.store100, events);
    expect(validate(heapMb, ['-', ...model], readFileSync(trace))).toMatchObject(conforming(events));
  });

  it('with hidden steps', () => {
    expect(validate(heapMb, [trace, ...generate(workloads.hidden, events)])).toMatchObject(
      conforming(events),
    );
  });

  it('of a mapped log', () => {
    const model = generate(workloads.queue, events);
    const lines = ['Enqueue', 'Dequeue'].map((action) => ({
      when: { '$.action': action },
      action,
      params: ['$.params.job'],
    }));
    const args = [write('queue.log', traceLines().slice(1)), ...mapping({ spec: 'Queue', lines }), ...model];
    expect(validate(heapMb, args)).toMatchObject(conforming(events));
  });

  it('of one file per process, whose clocks let one of them run ahead', () => {
    const model = generate(pipe, events);
    splitByProcess(trace, join(dir, 'parts'));
    const args = ['--together', join(dir, 'parts'), '--allow', 'order-dependent', ...model];
    expect(validate(heapMb, args)).toMatchObject(conforming(events));
  });

  it('with action and temporal properties', () => {
    generate(workloads.bank, events);
    const spec = write('Audited.tla', [
      '---- MODULE Audited ----',
      'EXTENDS Bank',
      "Counts == [][transfers' = transfers + 1]_balance",
      'StaysUsed == [](transfers > 5 => [](transfers > 0))',
      '====',
    ]);
    write('Audited.cfg', [readFileSync(cfg, 'utf8'), 'PROPERTIES Counts StaysUsed']);
    const report = validate(heapMb, [trace, '--spec', spec, '--library', join(bench, 'specs')]);
    expect(report).toMatchObject({ ...conforming(events), unchecked: [] });
  });

  it('in validateTraces', () => {
    generate(workloads.bank, events);
    const args = [[trace], { spec: 'specs/Bank.tla', cfg }];
    const program = `import { validateTraces } from '@synod/validate';
      console.log(JSON.stringify(await validateTraces(...${JSON.stringify(args)})));`;
    expect(reportOf(heapMb, ['--input-type=module', '-e', program])).toMatchObject(conforming(events));
  });
});
