import { appendFileSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type ValidateTracesOptions, validateTraces } from '../src/index.js';

const file = (name: string): URL => new URL(`../../../${name}`, import.meta.url);
const good = file('traces/executions/consensus.ndjson');
const bad = file('traces/executions/consensus-two-values.ndjson');

function temporaryDirectory(): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-validate-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

it.each<[string, ValidateTracesOptions]>([
  ['spec', {}],
  ['spec', { spec: file('specs/MCConsensus.tla') }],
  ['graph', { graph: file('traces/tlc/MCConsensus') }],
  ['model', { model: 'MCConsensus', engine: 'model' }],
])('validates with the engine %s, and prints nothing: %j', async (engine, options) => {
  const printers = [vi.spyOn(console, 'log'), vi.spyOn(console, 'error'), vi.spyOn(console, 'warn')];
  onTestFinished(() => void vi.restoreAllMocks());
  expect((await validateTraces([good], options)).verdict).toBe('conforms');
  expect(await validateTraces([good, bad], options)).toMatchObject({
    verdict: 'diverges',
    executions: [
      { engine, verdict: 'conforms' },
      { engine, verdict: 'diverges', divergence: { first: { line: 3 } } },
    ],
  });
  expect(printers.flatMap(({ mock }) => mock.calls)).toEqual([]);
});

it('lists the files of a directory that it skips, and does not pass with them unless that is allowed', async () => {
  const dir = temporaryDirectory();
  const notes = join(dir, 'notes.md');
  copyFileSync(good, join(dir, 'run.ndjson'));
  writeFileSync(notes, 'notes');
  expect(await validateTraces([dir], { allow: ['skipped-lines'] })).toMatchObject({
    verdict: 'conforms',
    skippedFiles: [{ file: notes }],
    unchecked: expect.arrayContaining([expect.objectContaining({ name: notes, waiver: 'skipped-lines' })]),
  });
  expect((await validateTraces([dir])).verdict).toBe('could not tell');
  expect((await validateTraces([dir], { exclude: [notes] })).verdict).toBe('conforms');
});

it('is inconclusive if a trace is missing or has no events', async () => {
  const dir = temporaryDirectory();
  writeFileSync(join(dir, 'empty.ndjson'), `${readFileSync(good, 'utf8').split('\n')[0]}\n`);
  expect((await validateTraces([good, join(dir, 'missing.ndjson')])).verdict).toBe('could not tell');
  expect((await validateTraces([join(dir, 'empty.ndjson')])).verdict).toBe('could not tell');
});

it('lists an inconclusive trace with its reason', async () => {
  const { executions, unchecked } = await validateTraces([
    good,
    join(temporaryDirectory(), 'missing.ndjson'),
  ]);
  expect(unchecked.filter(({ kind }) => kind === 'trace')).toMatchObject([
    { name: expect.stringContaining('missing.ndjson'), status: 'undecided', reason: executions[1]?.reason },
  ]);
});

it('cannot check the invariants of a known cfg file on a graph without its module', async () => {
  const options = { graph: file('traces/tlc/MCConsensus') };
  const cfg = file('specs/MCConsensus.cfg');
  expect((await validateTraces([good], options)).verdict).toBe('conforms');
  expect((await validateTraces([good], { ...options, cfg })).verdict).toBe('could not tell');
  expect((await validateTraces([good], { ...options, cfg, invariants: false })).verdict).toBe('conforms');
  const spec = file('specs/MCConsensus.tla');
  expect((await validateTraces([good], { ...options, spec })).verdict).toBe('conforms');
});

it.each([
  ['Decide', []],
  ['Phase2b', [{ kind: 'decisions', status: 'waived' }]],
])('a %s step of another module named Paxos lists %j', async (action, unchecked) => {
  const dir = writeFiles({
    'Paxos.tla': `---- MODULE Paxos ----\nVARIABLE x\nInit == x = 0\n${action} == x' = 1\nNext == ${action}\n====`,
    'Paxos.cfg': 'INIT Init NEXT Next',
    'run.ndjson': `{"trace":1,"spec":"Paxos"}\n{"action":"${action}"}\n`,
  });
  const options = { spec: join(dir, 'Paxos.tla') };
  expect((await validateTraces([join(dir, 'run.ndjson')], options)).unchecked).toMatchObject(unchecked);
});

it.each<[unknown, object, string]>([
  [[good], { timeout: 5 }, 'unknown-option'],
  [[good], { engine: 'fast' }, 'options'],
  [[good], { strict: true }, 'unknown-option'],
  [[good], { model: 'MCConsensus', spec: 'Other.tla' }, 'options'],
  [[good], { signal: new AbortController().signal }, 'options'],
  [[good, bad], { follow: true }, 'options'],
  [[], { follow: true, together: true }, 'options'],
  ['run.ndjson', {}, 'options'],
  [[undefined], {}, 'options'],
  [[good], { model: 'MCConsensos' }, 'unknown-model'],
  [[good], { model: 'MCConsensus', project: file('docs') }, 'no-models'],
])('rejects %j with %j', async (paths, options, code) => {
  await expect(validateTraces(paths as string[], options)).rejects.toMatchObject({ code });
});

describe('following a trace', () => {
  it('ends with the verdict so far when the signal is aborted', async () => {
    const stop = new AbortController();
    const options = { follow: true, signal: stop.signal, onProgress: () => stop.abort() };
    expect((await validateTraces([good], options)).verdict).toBe('conforms');
    expect((await validateTraces([bad], options)).verdict).toBe('diverges');
  });

  it('ends by itself when a diverging event is appended', async () => {
    const path = join(temporaryDirectory(), 'run.ndjson');
    const [header, first, ...rest] = readFileSync(bad, 'utf8').split('\n');
    writeFileSync(path, `${header}\n${first}\n`);
    const onProgress = (): void => appendFileSync(path, rest.join('\n'));
    expect((await validateTraces([path], { follow: true, onProgress })).verdict).toBe('diverges');
  });
});
