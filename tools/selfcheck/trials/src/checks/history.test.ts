import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readHistory } from '@synod/linearizable';
import { checkHistories, createFindings, createHistory, type Findings } from '@synod/trace/faults/internal';
import { expect, it, onTestFinished } from 'vitest';
import { type ServiceName, services } from '../workload/services.js';

type Outcome = readonly [f: string, answer: unknown, value?: string];

/** Records these responses as one client's sequential history, and checks it. */
async function check(
  name: ServiceName,
  ...responses: readonly Outcome[]
): Promise<Findings & { readonly dir: string }> {
  const dir = mkdtempSync(join(tmpdir(), 'synod-test-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const history = createHistory(name, services[name].model);
  const caller = { name: 'c', incarnation: 0 };
  for (const [f, answer, value] of responses) {
    const invoke = async (): Promise<unknown> => {
      if (answer instanceof Error) throw answer;
      return answer;
    };
    await history.call(caller, { f, key: 'k', value, invoke });
  }
  const findings = createFindings();
  checkHistories([history], dir, findings);
  return { ...findings, dir };
}

const errorWithCode = (code: string): Error => Object.assign(new Error(code), { code });

it('reports a command that executed twice, and saves its history', async () => {
  const { failures, dir } = await check('counter', ['add', 1], ['add', 3]);
  expect(failures).toEqual(['counter k: "add" by c.0 returned 3, expected 2']);
  expect(readHistory(readFileSync(join(dir, 'counter.jsonl'), 'utf8')).events).toHaveLength(4);
});

it.each([
  ['store', 'get', null, 0],
  ['variables', 'read', null, 0],
  ['counter', 'add', 1, 5],
] as const)('counts only writes in the maximum write latency: %s, %s', (name, f, value, latencyMs) => {
  const events = [
    { process: 0, type: 'invoke', f, key: 'k', time: 0 },
    { process: 0, type: 'ok', f, key: 'k', value, time: 5e6 },
  ] as const;
  const dir = mkdtempSync(join(tmpdir(), 'synod-test-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const findings = createFindings();
  checkHistories([{ ...createHistory(name, services[name].model), events }], dir, findings);
  expect(findings.maxWriteLatencyMs).toBe(latencyMs);
});

it('allows a command with an unknown outcome to take effect, but not a rejected one', async () => {
  const unknown = ['add', errorWithCode('outcome-unknown')] as const;
  const rejected = ['add', errorWithCode('not-executed')] as const;
  const passed = await check('counter', ['add', 1], unknown, ['add', 3], rejected, ['add', 4]);
  expect(passed.failures).toEqual([]);
  expect(passed.services.get('counter')).toEqual({ operations: 4, unknown: 1 });
  expect(readdirSync(passed.dir)).toEqual([]);
  expect((await check('counter', ['add', 1], rejected, ['add', 3])).failures).toHaveLength(1);
});

it.each<readonly [string, readonly Outcome[], string[]]>([
  [
    'never changes',
    [
      ['read', null],
      ['propose', 'A', 'A'],
      ['propose', 'A', 'B'],
      ['read', 'A'],
    ],
    [],
  ],
  [
    'changes',
    [
      ['propose', 'A', 'A'],
      ['read', 'B'],
    ],
    ['"read" by c.0 returned "B", expected "A"'],
  ],
  [
    'is lost',
    [
      ['propose', 'A', 'A'],
      ['read', null],
    ],
    ['"read" by c.0 returned null, expected "A"'],
  ],
  ['was never proposed', [['propose', 'C', 'A']], ['"propose" by c.0 returned "C", expected "A"']],
])('checks a history in which the chosen value %s', async (_, responses, failures) => {
  expect((await check('names', ...responses)).failures).toEqual(
    failures.map((failure) => `names k: ${failure}`),
  );
});
