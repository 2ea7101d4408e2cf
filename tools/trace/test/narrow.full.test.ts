import { afterEach, expect, it, vi } from 'vitest';
import { program } from '../dist/program.js';

const { isTTY, columns } = process.stdout;

afterEach(() => {
  vi.restoreAllMocks();
  Object.assign(process.stdout, { isTTY, columns });
});

const calls = [
  'models',
  'story',
  'story duel',
  'explore MCPaxosTiny',
  'study OneLeader',
  'valence Majority',
  'valence PhaseTwoAlone',
  'simulate --seeds 1..20 --workers 1',
  'simulate --seeds 1..3 --workers 1 --model MCPaxosTiny --coverage',
  'simulate --log --seeds 1..3 --workers 1',
  'simulate --savings',
  'generate --model MCPaxosTiny --cover actions',
  'generate --model MCPaxosTiny --cover steps --max-length 9',
];

it.each(calls)('the output of `%s` fits a terminal of 60 columns', async (call) => {
  let text = '';
  vi.spyOn(console, 'log').mockImplementation((line: string) => {
    text += `${line}\n`;
  });
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk, ...rest: readonly unknown[]) => {
    text += String(chunk);
    for (const done of rest) if (typeof done === 'function') done();
    return true;
  });
  Object.assign(process.stdout, { isTTY: true, columns: 60 });
  await program(() => {}).parseAsync(['--no-color', ...call.split(' ')], { from: 'user' });
  const lines = text.split('\n');
  expect(lines.length).toBeGreaterThan(5);
  expect(lines.filter((line) => line.length > 60)).toEqual([]);
});
