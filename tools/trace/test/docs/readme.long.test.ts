import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkedTable, rowsOf } from '../paxos/check-table.js';
import { root, synod } from '../synod.js';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const blocks = (file: string, language: string): readonly string[] =>
  Array.from(
    read(file).matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, 'gs')),
    (match) => match[1] ?? '',
  );

/** Normalizes timings, memory use and their column widths, which differ between runs. */
const withoutTimings = (text: string): string =>
  text
    .replaceAll(/ +\d+\.\d s/g, ' T')
    .replaceAll(/ +time/g, ' time')
    .replaceAll(/^ *(?:time|engine|memory) .*/gm, 'time');

/** Runs a command as a shell would in the repository root. */
async function output(command: string): Promise<string> {
  const args = /^\.\/synod (.*)$/.exec(command)?.[1];
  if (args === undefined) return execFileSync('sh', ['-c', command], { cwd: root, encoding: 'utf8' });
  return (await synod(Array.from(args.matchAll(/'([^']*)'|(\S+)/g), (m) => m[1] || m[2] || ''))).stdout;
}

describe.each([
  ['README.md', 2],
  ['docs/reference/checker-details.md', 1],
  ['docs/reference/verification.md', 1],
])('%s', (page, count) => {
  const commands = blocks(page, 'console').filter((block) => block.startsWith('$ '));

  it(`shows ${count} commands with their output`, () => {
    expect(commands).toHaveLength(count);
  });

  it.each(
    commands.map((block) => [block.slice(2, block.indexOf('\n')), block.slice(block.indexOf('\n') + 1)]),
  )('shows what `%s` prints', { timeout: 300_000 }, async (command, shown) => {
    // Checking all models is slow, and other tests assert the same rows.
    const isCheckCommand = command === './synod conform' || command === 'npm run conform';
    const rows = rowsOf(shown).filter((row) => row !== '…');
    const [printed, expected] = isCheckCommand
      ? [checkedTable.filter((row) => rows.includes(row)).join('\n'), rows.join('\n')]
      : [withoutTimings(await output(command)), withoutTimings(shown)];
    expect(printed).toContain(expected);
  });
});

describe('quoted text', () => {
  it('matches the current specification and code', () => {
    const [tla = ''] = blocks('docs/learn/7-code.md', 'tla');
    const [ts = ''] = blocks('docs/learn/7-code.md', 'ts');
    expect(read('specs/Paxos.tla')).toContain(tla);
    expect(read('packages/paxos/src/Phase1b.ts')).toContain(ts);
  });
});
