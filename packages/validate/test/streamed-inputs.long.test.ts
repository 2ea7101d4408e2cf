// @module-tag linux
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { formatError } from '@synod/tla';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type ValidateTracesOptions, validateTraces } from '../src/index.js';
import { type ReadResult, readExecutions } from '../src/run/executions.js';

const length = 10_800;
const counter = String.raw`---- MODULE Counter ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Add(n) == n = x + 1 /\ x' = n
Next == \E n \in Nat : Add(n)
====`;

type Lines = readonly (object | string)[];
type Logs = { readonly [name: string]: Lines };

const header = { trace: 1, spec: 'Counter' };
const clockHeader = { ...header, order: 'clock' };
const steps = Array.from({ length }, (_, i) => ({ action: 'Add', params: { n: i + 1 } }));

/** The events of one of several processes that take turns. */
function turns(index: number, processes = 2): readonly object[] {
  const own = steps.filter((_, i) => i % processes === index);
  return own.map((step, seq) => ({
    ...step,
    process: `p${index}`,
    seq,
    ...(processes === 2
      ? { clock: { p0: seq + 1, p1: seq + index } }
      : { start: step.params.n, end: step.params.n }),
  }));
}

const [first, second] = [turns(0), turns(1)];

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'synod-streamed-'));
  write('Counter.tla', [counter]);
  write('Counter.cfg', ['INIT Init NEXT Next']);
});
afterEach(() => rmSync(directory, { recursive: true }));

function textOf(lines: Lines): string {
  return lines.map((line) => `${typeof line === 'string' ? line : JSON.stringify(line)}\n`).join('');
}

function write(name: string, lines: Lines): string {
  const path = join(directory, name);
  writeFileSync(path, name.endsWith('.gz') ? gzipSync(textOf(lines)) : textOf(lines));
  return path;
}

function writeMapping(fields: object = {}): string {
  const rules = ['Add', 'Unused'].map((name) => ({
    when: { '$.action': name },
    action: 'Add',
    params: { n: '$.params.n' },
  }));
  return write('map.json', [{ map: 1, spec: 'Counter', lines: [...rules, { ignore: true }], ...fields }]);
}

async function reportOf(files: readonly string[], options: ValidateTracesOptions = {}) {
  const { executions } = await validateTraces(files, { spec: join(directory, 'Counter.tla'), ...options });
  return executions[0];
}

/** Validates logs, and checks that the report agrees with what is found by reading them whole. */
async function verdictOf(
  logs: Logs,
  given: Pick<ValidateTracesOptions, 'onProgress'> & { readonly map?: string } = {},
): Promise<string | undefined> {
  const files = Object.entries(logs).map(([name, lines]) => write(name, lines));
  const options = { ...given, together: files.length > 1 };
  const report = await reportOf(files, options);
  const [whole] = (await readExecutions(files, options)) as [ReadResult];
  const expected =
    'error' in whole
      ? { events: 0, reason: formatError(whole.error) }
      : { events: whole.trace.events.length, warnings: whole.trace.warnings };
  expect(report).toMatchObject({ files: whole.files, ...expected });
  expect(report?.records).toEqual('trace' in whole ? whole.trace.records : undefined);
  return 'error' in whole ? whole.error.code : report?.verdict;
}

describe('a long trace', () => {
  it.each<[string, string, Logs]>([
    ['is compressed', 'conforms', { 'a.gz': [header, ...steps] }],
    ['has a wrong step', 'diverges', { a: [header, ...steps.toSpliced(10_500, 1)] }],
    ['is malformed after a wrong step', 'json', { a: [header, ...steps.slice(1), 'oops'] }],
  ])('that %s: %s', async (_, verdict, logs) => {
    expect(await verdictOf(logs)).toBe(verdict);
  });

  it.skipIf(process.platform === 'win32')('is validated before its pipe is closed', async () => {
    const path = join(directory, 'pipe');
    execFileSync('mkfifo', [path]);
    let onProgress: ((status: string) => void) | undefined;
    const status = new Promise<string>((resolve) => void (onProgress = resolve));
    async function* chunks(): AsyncGenerator<string> {
      yield textOf([header, ...steps]);
      await status;
    }
    const [report] = await Promise.all([reportOf([path], { onProgress }), writeFile(path, chunks())]);
    expect(report).toMatchObject({ verdict: 'conforms', matched: length });
    expect(await status).toMatch(/pipe: [\d,]+ events/);
  });

  it('finds the module that it names', async () => {
    const report = await reportOf([write('a', [header, ...steps])], { spec: undefined });
    expect(report).toMatchObject({ verdict: 'conforms', matched: length });
  });

  it('is counted although it names no known specification', async () => {
    const report = await reportOf([write('a', ['{"trace":1,"spec":"Unknown"}', ...steps])], {
      spec: undefined,
    });
    expect(report).toMatchObject({ verdict: 'could not tell', events: length });
  });

  it('fails the command if the specification cannot be opened', async () => {
    write('Counter.tla', ['oops']);
    await expect(reportOf([write('a', [header, ...steps])])).rejects.toMatchObject({ name: 'InputError' });
  });
});

describe('the traces of a long run', () => {
  const [a, b] = [
    [clockHeader, ...first],
    [clockHeader, ...second],
  ];

  it.each<[string, string, Logs]>([
    ['silent logs', 'conforms', { a, b, c: [clockHeader], d: [] }],
    ['a process in two files', 'conforms', { a: a.toSpliced(1, 99), b, c: a.slice(0, 100) }],
    ['errors in two files', 'json', { a: [...a, 'oops'], b: b.with(500, { action: 1 }) }],
    ['a repeated seq', 'trace-seq', { a, b: [...b, first[7] as object] }],
    ['a missing seq', 'trace-seq', { a: a.toSpliced(5300, 1), b }],
    ['different headers', 'together', { a, b: b.with(0, { ...clockHeader, spec: 'Other' }) }],
    ['a file that is no trace', 'unknown-format', { a, b, c: ['oops'] }],
    ['no order', 'together', { a: a.with(0, header), b: b.with(0, header) }],
  ])('with %s: %s', async (_, verdict, logs) => {
    expect(await verdictOf(logs)).toBe(verdict);
  });

  it.skipIf(!existsSync('/proc/self/fd'))('hold no descriptors if they are many', async () => {
    const logs = Array.from({ length: 40 }, (_, i): [string, Lines] => [
      i % 2 === 0 ? `p${i}` : `p${i}.gz`,
      [{ ...header, order: 'interval' }, ...turns(i, 40)],
    ]);
    const counts: number[] = [];
    const onProgress = (): void => void counts.push(readdirSync('/proc/self/fd').length);
    onProgress();
    expect(await verdictOf(Object.fromEntries(logs), { onProgress })).toBe('conforms');
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThan(10);
  });
});

describe('long logs with a mapping', () => {
  const clocked = { order: 'clock', every: { process: '$.process', clock: '$.clock', seq: 'count' } };
  const noise = steps.map(() => ({ message: 'idle' }));

  it.each<[string, object, Logs]>([
    ['one log', {}, { a: [...steps, 'prose'] }],
    ['a rotated log', {}, { 'a.log': steps.slice(5000), 'a.log.1.gz': steps.slice(0, 5000) }],
    ['a log that must be sorted', { orderBy: '$.params.n' }, { a: steps.toReversed() }],
    ['several processes', clocked, { a: first, b: [...second, 'prose'], c: noise }],
    [
      'a process that is counted across files',
      clocked,
      { a: first.slice(0, 5300), b: second, c: first.slice(5300) },
    ],
    ['few events among many lines', clocked, { a: [...first.slice(0, 3), ...noise], b: second.slice(0, 3) }],
  ])('conform: %s', async (_, fields, logs) => {
    expect(await verdictOf(logs, { map: writeMapping(fields), allow: ['skipped-lines'] })).toBe('conforms');
  });
});
