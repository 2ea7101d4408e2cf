// Every kind of trace, through every way in: each gives the verdict of the plain file, or names the real limit.
import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { temporaryDir } from '@synod/testing';
import { type ValidateTracesOptions, type ValidateTracesResult, validateTraces } from '@synod/validate';
import { describe, expect, it, onTestFinished } from 'vitest';
import { expectOneLine, main, synod } from '../../synod.js';
import { linesOf, slow, validate } from './fixtures.js';

type Content = string | Uint8Array;

const textOf = (lines: readonly string[]): string => `${lines.join('\n')}\n`;
const ndjson = (values: readonly object[]): string => textOf(values.map((value) => JSON.stringify(value)));

function file(content: Content, name = 'run.ndjson', dir = temporaryDir()): string {
  writeFileSync(join(dir, name), content);
  return join(dir, name);
}

/** A named pipe. Without content, nothing opens it for writing. */
function pipe(content?: Content): string {
  const path = join(temporaryDir(), 'pipe');
  execFileSync('mkfifo', [path]);
  if (content !== undefined) void writeFile(path, content);
  return path;
}

/** A pipe whose writer falls silent without closing it. */
function openPipe(content: string): string {
  const path = pipe();
  const descriptor = openSync(path, 'r+');
  onTestFinished(() => closeSync(descriptor));
  writeFileSync(descriptor, content);
  return path;
}

function summary({ executions }: ValidateTracesResult): readonly object[] {
  return executions.map(({ verdict, engine, matched, reason, divergence }) => ({
    verdict,
    engine,
    matched,
    reason,
    line: divergence?.first.line,
  }));
}

async function check(path: string, options?: ValidateTracesOptions): Promise<readonly object[]> {
  return summary(await validateTraces([path], options));
}

const logHeader = { trace: 1, spec: 'ReplicatedLog', constants: { Acceptor: ['a1'], Quorum: [['a1']] } };
const prepare = (b: number): object => ({ action: 'Phase1a', params: { b } });
const promise = (b: number): object => ({ action: 'Phase1b', params: { a: 'a1', b } });
const log = ndjson([logHeader, prepare(1), promise(1)]);
const wrongLog = ndjson([logHeader, prepare(1), promise(2)]);
const twoLeaders = linesOf('observed-raft/ElectionSafety.ndjson');
const raft = textOf(linesOf('observed-raft/CommitNeverDecreases.ndjson').slice(0, -1));
const paxos = textOf(linesOf('paxos.ndjson'));

it.each([
  ['Paxos', 'conforms', paxos],
  ['Paxos', 'diverges', textOf(linesOf('paxos-other-value.ndjson'))],
  ['ObservedRaft', 'conforms', raft],
  ['ObservedRaft', 'diverges', textOf(twoLeaders)],
  ['ReplicatedLog', 'conforms', log],
  ['ReplicatedLog', 'diverges', wrongLog],
])('a trace of %s %s however it arrives', slow, async (_, verdict, text) => {
  const expected = await check(file(text));
  expect(expected).toMatchObject([{ verdict }]);
  // A divergence must end the following by itself.
  const signal = verdict === 'conforms' ? AbortSignal.abort() : undefined;
  const followedPipe = verdict === 'conforms' ? pipe : openPipe;
  const cells = {
    gzip: await check(file(gzipSync(text))),
    'standard input': summary(JSON.parse((await validate(['-', '--json'], { input: text })).stdout)),
    pipe: await check(pipe(text)),
    'compressed UTF-16 in a pipe': await check(pipe(gzipSync(Buffer.from(`\ufeff${text}`, 'utf16le')))),
    'followed file': await check(file(text), { follow: true, signal }),
    'followed gzip': await check(file(gzipSync(text)), { follow: true }),
    'followed pipe': await check(followedPipe(text), { follow: true }),
  };
  for (const [name, found] of Object.entries(cells)) expect(found, name).toEqual(expected);
});

const segmentName = 'a1.c1.000001.ndjson';

/** A segment of several chunks, whose last event executes the given value. */
function segment(lastValue: string): string {
  const header = {
    segment: 1,
    cluster: 'shop',
    configuration: 1,
    members: ['a1'],
    member: 'a1',
    disk: 'd1',
    time: '2026-12-01T00:00:00.000Z',
    cause: 'start',
    recovered: 0,
    untraced: [],
    checkpoint: { maxBal: -1, base: 0, done: 0, votes: [] },
  };
  const slots = Array.from({ length: 1000 }, (_, index) => index + 1).flatMap((s) => [
    { action: 'Phase2a', b: 1, s, v: `1.${s}` },
    { action: 'Phase2b', b: 1, s, v: `1.${s}` },
    { action: 'Execute', s, v: s === 1000 ? lastValue : `1.${s}`, digest: 7 },
  ]);
  const lines = [header, { action: 'Phase1a', b: 1 }, { action: 'Phase1b', b: 1 }, ...slots];
  return ndjson(lines.map((line, index) => ({ ...line, clock: [1000 + index] })));
}

const followedStore = { together: true, follow: true, signal: AbortSignal.abort() };

describe.each([
  ['conforms', segment('1.1000')],
  ['diverges', segment('2.1000')],
])('a segment that %s', slow, (verdict, text) => {
  it('does so compressed, and followed', async () => {
    const plain = dirname(file(text, segmentName));
    const compressed = dirname(file(gzipSync(text), `${segmentName}.gz`));
    const expected = await check(plain, { together: true });
    expect(expected).toMatchObject([{ verdict }]);
    expect(await check(compressed, { together: true })).toEqual(expected);
    expect(await check(compressed, followedStore)).toEqual(expected);
    file(gzipSync(text).subarray(0, 100), `${segmentName}.gz`, plain);
    expect(await check(plain, followedStore), 'while it is being compressed').toEqual(expected);
  });

  it('needs its name and all of its bytes', async () => {
    const start = text.slice(0, 1000);
    const limit = /cannot be piped or renamed: pass their directory/;
    expectOneLine(await validate(['-'], { input: text }), limit);
    expectOneLine(await validate([pipe(start)]), limit);
    expectOneLine(await validate([file(text)]), limit);
    expectOneLine(await validate([pipe(start), '--follow']), /pass their directory/);
    expectOneLine(await validate([file(gzipSync(text).subarray(0, -1), `${segmentName}.gz`)]), /truncated/);
  });
});

it.each([
  [1, 0],
  [2, 1],
])('a history that writes 1 and reads %i exits with %i however it arrives', slow, async (value, status) => {
  const text = ndjson([
    { process: 1, type: 'invoke', f: 'write', value: 1 },
    { process: 1, type: 'ok', f: 'write', value: 1 },
    { process: 2, type: 'invoke', f: 'read', value: null },
    { process: 2, type: 'ok', f: 'read', value },
  ]);
  for (const path of [file(text), file(gzipSync(text)), pipe(text)])
    expect(await synod(['history', path])).toMatchObject({ status, stderr: '' });
  expect(await synod(['history', '-'], { input: text })).toMatchObject({ status, stderr: '' });
});

describe('pipes', slow, () => {
  it('may come from process substitution and /dev/stdin', () => {
    const script = '"$0" "$1" validate --json <(cat "$2") /dev/stdin';
    const { stdout } = spawnSync('bash', ['-c', script, process.execPath, main, file(log)], {
      input: wrongLog,
      encoding: 'utf8',
    });
    expect(summary(JSON.parse(stdout))).toMatchObject([{ verdict: 'conforms' }, { verdict: 'diverges' }]);
  });

  it('may each hold a part of one run, or all parts one after another', async () => {
    const header = { ...logHeader, order: 'clock' };
    const ballots = Array.from({ length: 2000 }, (_, index) => index + 1);
    const leader = ballots.map((b) => ({ ...prepare(b), process: 'p', seq: b - 1, clock: { p: b } }));
    const acceptor = ballots.map((b) => ({
      ...promise(b),
      process: 'a1',
      seq: b - 1,
      clock: { p: b, a1: b },
    }));
    const expected = [{ verdict: 'conforms', matched: 4000 }];
    const parts = [acceptor, leader].map((events) => pipe(ndjson([header, ...events])));
    expect(summary(await validateTraces(parts, { together: true }))).toMatchObject(expected);
    expect(await check(pipe(ndjson([header, ...acceptor, ...leader])))).toMatchObject(expected);
  });

  it('do not outlast the timeout, with a silent writer or with none', async () => {
    const run = await validate([openPipe(log), pipe(), '--timeout', '0.2', '--json'], { input: '' });
    const timedOut = { verdict: 'could not tell', reason: expect.stringContaining('timed out') };
    expect(summary(JSON.parse(run.stdout))).toMatchObject([timedOut, timedOut]);
  });

  it('cannot be passed twice', async () => {
    await expect(validateTraces(['-', '/dev/stdin'])).rejects.toThrow('can be read only once');
  });
});

describe('each file of a directory has a report or is skipped', slow, () => {
  it('with traces for every engine', async () => {
    const dir = temporaryDir();
    const traces = [
      file(raft, 'raft.ndjson', dir),
      file(segment('1.1000'), segmentName, dir),
      file(log, 'log.ndjson', dir),
      file(paxos, 'paxos.ndjson', dir),
    ];
    expect(await validateTraces([dir])).toMatchObject({
      verdict: 'conforms',
      executions: traces.map((trace) => ({ files: [trace] })),
    });
    const { skippedFiles } = await validateTraces([dir], followedStore);
    expect(skippedFiles.map((skipped) => skipped.file)).toEqual(traces.toSpliced(1, 1).toSorted());
  });

  it.each([false, true])("with notes beside a monitor's trace (together: %s)", async (together) => {
    const dir = dirname(file(log));
    const skippedFiles = [{ file: file('ReplicatedLog', 'notes.txt', dir) }];
    expect(await validateTraces([dir], { together })).toMatchObject({
      verdict: 'could not tell',
      skippedFiles,
    });
  });
});

it('a monitor declines, rejects or warns about an option that it cannot apply', slow, async () => {
  expect(await check(file(log), { model: 'MCConsensus' })).toMatchObject([{ engine: 'spec' }]);
  const store = file(segment('2.1000'), segmentName);
  await expect(check(store, { ballots: 1 })).rejects.toThrow('omit --ballots');
  const verdicts = async (options: object) => (await check(store, options)).map(({ verdict }) => verdict);
  expect(await verdicts({})).toEqual(await verdicts({}));
  const { executions } = await validateTraces([store], {
    suggestHidden: true,
    invariants: false,
    engine: 'window',
  });
  expect(executions).toMatchObject([{ warnings: [expect.stringContaining('--suggest-hidden was ignored')] }]);
});
