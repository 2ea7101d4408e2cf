import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkedTable, rowsOf } from '../paxos/checked.js';
import { root, synod } from '../synod.js';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const blocks = (file: string, language: string): readonly string[] =>
  Array.from(
    read(file).matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, 'gs')),
    (match) => match[1] ?? '',
  );

/** Times and memory differ from run to run, and the width of their column with them. */
const timeless = (text: string): string =>
  text
    .replaceAll(/ +\d+\.\d s/g, ' T')
    .replaceAll(/ +time/g, ' time')
    .replaceAll(/^ *(?:time|memory) .*/gm, 'time');

/** A command as a shell runs it in the clone. */
async function output(command: string): Promise<string> {
  const own = /^\.\/synod (.*)$/.exec(command)?.[1];
  if (own === undefined) return execFileSync('sh', ['-c', command], { cwd: root, encoding: 'utf8' });
  return (await synod(Array.from(own.matchAll(/'([^']*)'|(\S+)/g), (m) => m[1] || m[2] || ''))).stdout;
}

describe.each([
  ['README.md', 1],
  ['docs/tour.md', 6],
  ['docs/explore.md', 4],
  ['docs/paxos-checks.md', 2],
])('%s', (page, count) => {
  const commands = blocks(page, 'console').filter((block) => block.startsWith('$ '));

  it(`shows ${count} commands with their output`, () => {
    expect(commands).toHaveLength(count);
  });

  it.each(
    commands.map((block) => [block.slice(2, block.indexOf('\n')), block.slice(block.indexOf('\n') + 1)]),
  )('shows what `%s` prints', { timeout: 300_000 }, async (command, shown) => {
    // All models take long, and other tests expect the same rows.
    const isKnown = command === './synod check';
    const [printed, wanted] = isKnown
      ? [checkedTable.join('\n'), rowsOf(shown).join('\n')]
      : [timeless(await output(command)), timeless(shown)];
    expect(printed).toContain(wanted);
  });
});

describe('what is quoted', () => {
  it('is the divergence that the test of Phase2b sees', () => {
    const divergence =
      blocks('docs/paxos-checks.md', 'console').find((block) => block.startsWith('MCPaxosTiny')) ?? '';
    expect(read('tools/trace/test/paxos/check.long.test.ts').replaceAll('\\\\', '\\')).toContain(
      divergence.trimEnd(),
    );
  });

  it('is the specification and the code as they are', () => {
    const [tla = ''] = blocks('docs/tour.md', 'tla');
    const [ts = ''] = blocks('docs/tour.md', 'ts');
    expect(read('specs/Paxos.tla')).toContain(tla);
    expect(read('packages/paxos/src/Phase1b.ts')).toContain(ts);
  });
});
