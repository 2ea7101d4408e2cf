import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { examineHistory, searchHistory } from '@synod/linearizable/internal';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { exitCodeOf } from '../../terminal/conclusion.js';
import type { HistoryOptions } from './check-file.js';
import { historyCommand } from './handler.js';

vi.mock(import('@synod/linearizable/internal'), async (load) => {
  const real = await load();
  return {
    ...real,
    examineHistory: vi.fn<typeof real.examineHistory>(real.examineHistory),
    searchHistory: vi.fn<typeof real.searchHistory>(real.searchHistory),
  };
});

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-history-'));
afterAll(() => rmSync(dir, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

function file(name: string, content: string | Uint8Array): string {
  const path = join(dir, name);
  writeFileSync(path, content);
  return path;
}

/** Runs the command and returns its output, with relative paths, followed by its exit code. */
async function run(files: readonly string[], options: Partial<HistoryOptions> = {}): Promise<string> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line.replaceAll(`${dir}/`, ''));
  vi.spyOn(console, 'log').mockImplementation(print);
  vi.spyOn(console, 'error').mockImplementation(print);
  const exitCode = exitCodeOf(await historyCommand(files, { color: false, ...options }));
  return [...lines, `exit code ${exitCode}`].join('\n');
}

const staleReadHistory = `1\t:invoke\t:write\t<b>
1\t:ok\t:write\t<b>
2\t:invoke\t:write\t7
2\t:ok\t:write\t7
1\t:invoke\t:read\tnil
1\t:ok\t:read\t<b>
`;

it('reports and draws the offending response in a UTF-16 file with CRLF line endings', async () => {
  const utf16 = file(
    'stale.txt',
    Buffer.from(`\uFEFF${staleReadHistory.replaceAll('\n', '\r\n')}`, 'utf16le'),
  );
  const svgFile = join(dir, 'wrong.svg');
  expect(await run([utf16], { picture: svgFile })).toBe(
    `stale.txt:5: not linearizable: process 1: read → "<b>" cannot be linearized
  valid results: 7
  these 2 operations cannot be linearized, regardless of the others:
  process 2  ├ write 7 ┤
  process 1              ╞ read → "<b>" ╡
exit code 1`,
  );
  expect(readFileSync(svgFile, 'utf8')).toContain('>read → "&lt;b&gt;"</text>');
});

it('notes that the counterexample may not be minimal if minimization times out', async () => {
  const timedOut = file('hurried.txt', staleReadHistory);
  expect(await run([timedOut])).toContain(
    'these 2 operations cannot be linearized, regardless of the others:',
  );
  let now = 0;
  // Every reading of the clock advances it by an hour.
  vi.spyOn(Date, 'now').mockImplementation(() => (now += 3_600_000));
  expect(await run([timedOut])).toContain(
    'these 3 operations cannot be linearized, regardless of the others (may not',
  );
});

it('checks the remaining files if one is unreadable, and reports inconclusive results', async () => {
  const good = file('good.txt', staleReadHistory.replace(/<b>\n$/, '7\n'));
  const zero = file('zero.txt', '1 :invoke :read nil\n1 :ok :read 0\n');
  expect(await run([join(dir, 'none.edn'), good, zero])).toBe(
    `synod: none.edn: No such file.
good.txt: linearizable (3 operations on a register)
zero.txt: inconclusive: the history is linearizable only if each register is initially 0; specify --initial 0 if so, or else --initial nil
exit code 2`,
  );
  expect(await run([zero], { initial: '0' })).toContain('exit code 0');
  expect(await run([zero], { initial: 'nil' })).toContain('exit code 1');
});

it('shares one timeout between the checks for initial values nil and 0 if --initial is omitted', async () => {
  const early = file('early.txt', '1 :invoke :read nil\n1 :ok :read 0\n');
  const timeoutsPassed = async (clockStepMs: number): Promise<readonly (number | undefined)[]> => {
    vi.clearAllMocks();
    let now = 0;
    vi.spyOn(Date, 'now').mockImplementation(() => (now += clockStepMs));
    await run([early], { timeout: 30 });
    return [
      vi.mocked(examineHistory).mock.lastCall?.[3].seconds,
      vi.mocked(searchHistory).mock.lastCall?.[2]?.seconds,
    ];
  };
  const [first, second = 0] = await timeoutsPassed(1000);
  expect(first).toBe(30);
  expect(second).toBeGreaterThan(2);
  expect(second).toBeLessThan(30);
  expect(await timeoutsPassed(3_600_000)).toEqual([30, 2]);
});

it('is inconclusive for concatenated client histories that are not sorted by time', async () => {
  const operation = (process: number, f: string, value: number, time: number): string =>
    [
      { process, type: 'invoke', f, time },
      { process, type: 'ok', f, value, time: time + 2 },
    ]
      .map((event) => `${JSON.stringify(f === 'write' ? { ...event, value } : event)}\n`)
      .join('');
  const [first, second] = [
    operation(1, 'write', 1, 0) + operation(1, 'write', 2, 10),
    operation(2, 'read', 1, 5),
  ];
  expect(await run([file('clients.jsonl', first + second)])).toContain(
    'linearizable only in the order of the timestamps',
  );
  // Concurrent operations may appear in any order.
  const concurrent = operation(1, 'write', 2, 4) + second.replaceAll(':1,', ':2,');
  expect(await run([file('near.jsonl', concurrent)])).not.toContain('timestamps');
});

it('accepts a user-defined model', async () => {
  const model = file(
    'counter.mjs',
    'export default { init: 0, step: (n, f, _, answer) => answer === n + 1 || answer === undefined ? n + 1 : undefined };',
  );
  const events = [1, 2, 2].flatMap((value) => [
    { process: 0, type: 'invoke', f: 'next' },
    { process: 0, type: 'ok', f: 'next', value },
  ]);
  const twice = file('twice.json', JSON.stringify(events));
  expect(await run([twice], { object: model })).toContain('process 0: next → 2 cannot be linearized');
  await expect(run([twice])).rejects.toThrow('supports the operations "next"');
  await expect(run([twice], { object: 'counter' })).rejects.toThrow('unknown model "counter"');
});

it.each([
  ['failed', '1\t:invoke\t:write\t7\n1\t:fail\t:write\t7\n'],
  ['has an unknown outcome', '1\t:invoke\t:write\t7\n1\t:info\t:write\t7\n'],
])('doubts a history if every operation %s', async (_, history) => {
  const files = [file('vacuous.log', history)];
  expect(await run(files)).toMatch(
    /\ndoubt no-responses: history vacuous\.log: .*--allow no-responses.*\nexit code 2$/,
  );
  expect(await run(files, { json: true })).toContain('"waiver": "no-responses"');
});
