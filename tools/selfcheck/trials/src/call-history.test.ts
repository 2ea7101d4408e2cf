import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readHistory } from '@synod/linearizable';
import { expect, it, onTestFinished } from 'vitest';
import { judgeHistories, newHistory } from './call-history.js';
import { type ServiceName, services } from './service-calls.js';
import { type Findings, noFindings } from './trial-report.js';

type Told = readonly [f: string, answer: unknown, value?: string];

/** Judges what callers of a service were told, one after the other. */
async function judged(
  name: ServiceName,
  ...all: readonly Told[]
): Promise<Findings & { readonly folder: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const history = newHistory(name, services[name].model);
  const caller = { name: 'c', life: 0 };
  for (const [f, answer, value] of all) {
    const work = async (): Promise<unknown> => {
      if (answer instanceof Error) throw answer;
      return answer;
    };
    await history.call(caller, { f, key: 'k', value, work });
  }
  const findings = noFindings();
  judgeHistories([history], folder, findings);
  return { ...findings, folder };
}

const coded = (code: string): Error => Object.assign(new Error(code), { code });

it('a command that counted twice is named, and its history is kept', async () => {
  const { failures, folder } = await judged('counter', ['add', 1], ['add', 3]);
  expect(failures).toEqual(['counter k: "add" by c.0 was answered 3, and only 2 was possible']);
  expect(readHistory(readFileSync(join(folder, 'counter.jsonl'), 'utf8')).events).toHaveLength(4);
});

it('one of unknown outcome may have counted, and one that was not executed must not', async () => {
  const unknown = ['add', coded('outcome-unknown')] as const;
  const refused = ['add', coded('not-executed')] as const;
  const well = await judged('counter', ['add', 1], unknown, ['add', 3], refused, ['add', 4]);
  expect(well.failures).toEqual([]);
  expect(well.services.get('counter')).toEqual({ operations: 4, unknown: 1 });
  expect(readdirSync(well.folder)).toEqual([]);
  expect((await judged('counter', ['add', 1], refused, ['add', 3])).failures).toHaveLength(1);
});

it.each<readonly [string, readonly Told[], string[]]>([
  [
    'the same any number of times',
    [
      ['read', null],
      ['propose', 'A', 'A'],
      ['propose', 'A', 'B'],
      ['read', 'A'],
    ],
    [],
  ],
  [
    'another',
    [
      ['propose', 'A', 'A'],
      ['read', 'B'],
    ],
    ['"read" by c.0 was answered "B", and only "A" was possible'],
  ],
  [
    'lost',
    [
      ['propose', 'A', 'A'],
      ['read', null],
    ],
    ['"read" by c.0 was answered null, and only "A" was possible'],
  ],
  [
    'one that nobody proposed',
    [['propose', 'C', 'A']],
    ['"propose" by c.0 was answered "C", and only "A" was possible'],
  ],
])('a chosen value that is %s', async (_, told, failures) => {
  expect((await judged('names', ...told)).failures).toEqual(failures.map((failure) => `names k: ${failure}`));
});
