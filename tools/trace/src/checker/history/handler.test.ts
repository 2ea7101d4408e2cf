import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { judge } from '@synod/linearizable';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import type { HistoryOptions } from './check-file.js';
import { historyCommand } from './handler.js';

vi.mock(import('@synod/linearizable'), async (load) => {
  const real = await load();
  return { ...real, judge: vi.fn<typeof real.judge>(real.judge) };
});

const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-history-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

function file(name: string, content: string | Uint8Array): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

/** The exit code and what is printed, without the folder. */
async function run(files: readonly string[], options: Partial<HistoryOptions> = {}): Promise<string> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line.replaceAll(`${folder}/`, ''));
  vi.spyOn(console, 'log').mockImplementation(print);
  vi.spyOn(console, 'error').mockImplementation(print);
  const exitCode = await historyCommand(files, { color: false, ...options });
  return [...lines, `exit code ${exitCode}`].join('\n');
}

const stale = `1\t:invoke\t:write\t<b>
1\t:ok\t:write\t<b>
2\t:invoke\t:write\t7
2\t:ok\t:write\t7
1\t:invoke\t:read\tnil
1\t:ok\t:read\t<b>
`;

it('shows which answer is wrong, whatever the file was written with, and draws it', async () => {
  const utf16 = file('stale.txt', Buffer.from(`\uFEFF${stale.replaceAll('\n', '\r\n')}`, 'utf16le'));
  const picture = join(folder, 'wrong.svg');
  expect(await run([utf16], { picture })).toBe(
    `stale.txt:5: not linearizable: process 1: read → "<b>" fits into no order of the operations
  possible: 7
  these 2 operations cannot all be right, whatever the others did:
  process 2  ├ write 7 ┤
  process 1              ╞ read → "<b>" ╡
exit code 1`,
  );
  expect(readFileSync(picture, 'utf8')).toContain('>read → "&lt;b&gt;"</text>');
});

it('says that fewer operations may be enough if there was no time to leave any out', async () => {
  const hurried = file('hurried.txt', stale);
  expect(await run([hurried])).toContain('these 2 operations cannot all be right, whatever the others did:');
  let now = 0;
  // Whenever somebody looks at the clock, an hour has passed.
  vi.spyOn(Date, 'now').mockImplementation(() => (now += 3_600_000));
  expect(await run([hurried])).toContain(
    'these 3 operations cannot all be right, whatever the others did (perhaps',
  );
});

it('judges the other files when one cannot be read, and says what it could not tell', async () => {
  const good = file('good.txt', stale.replace(/<b>\n$/, '7\n'));
  const zero = file('zero.txt', '1 :invoke :read nil\n1 :ok :read 0\n');
  expect(await run([join(folder, 'none.edn'), good, zero])).toBe(
    `synod: none.edn: There is no such file.
good.txt: linearizable (3 operations on a register)
zero.txt: could not tell: each register would have to be 0 at first: say --initial 0 if it is, or --initial nil
exit code 2`,
  );
  expect(await run([zero], { initial: '0' })).toContain('exit code 0');
  expect(await run([zero], { initial: 'nil' })).toContain('exit code 1');
});

it('judges a history twice in the time for one, if nobody names the initial value', async () => {
  const early = file('early.txt', '1 :invoke :read nil\n1 :ok :read 0\n');
  const given = async (passing: number): Promise<readonly (number | undefined)[]> => {
    vi.mocked(judge).mockClear();
    let now = 0;
    vi.spyOn(Date, 'now').mockImplementation(() => (now += passing));
    await run([early], { timeout: 30 });
    return vi.mocked(judge).mock.calls.map(([, , limits]) => limits?.seconds);
  };
  const [first, second = 0] = await given(1000);
  expect(first).toBe(30);
  expect(second).toBeGreaterThan(2);
  expect(second).toBeLessThan(30);
  expect(await given(3_600_000)).toEqual([30, 2]);
});

it('says where the logs of many clients stand one after another', async () => {
  const log = (process: number, f: string, value: number, time: number): string =>
    [
      { process, type: 'invoke', f, time },
      { process, type: 'ok', f, value, time: time + 2 },
    ]
      .map((event) => `${JSON.stringify(f === 'write' ? { ...event, value } : event)}\n`)
      .join('');
  const [first, second] = [log(1, 'write', 1, 0) + log(1, 'write', 2, 10), log(2, 'read', 1, 5)];
  expect(await run([file('clients.jsonl', first + second)])).toContain(
    'synod: clients.jsonl:5: by its time, this came before what stands above it',
  );
  // What happened at once may stand in any order.
  const near = log(1, 'write', 2, 4) + second.replaceAll(':1,', ':2,');
  expect(await run([file('near.jsonl', near)])).not.toContain('by its time');
});

it('takes a model of your own', async () => {
  const model = file(
    'counter.mjs',
    'export default { init: 0, step: (n, f, _, answer) => answer === n + 1 || answer === undefined ? n + 1 : undefined };',
  );
  const events = [1, 2, 2].flatMap((value) => [
    { process: 0, type: 'invoke', f: 'next' },
    { process: 0, type: 'ok', f: 'next', value },
  ]);
  const twice = file('twice.json', JSON.stringify(events));
  expect(await run([twice], { model })).toContain('process 0: next → 2 fits into no order');
  await expect(run([twice])).rejects.toThrow('no model has the operations "next"');
  await expect(run([twice], { model: 'counter' })).rejects.toThrow('there is no model "counter"');
});
