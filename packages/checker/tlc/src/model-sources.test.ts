import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { referencedModules, sourcesOf } from './model-sources.js';

const specs = fileURLToPath(new URL('../../../../specs', import.meta.url));

describe('referencedModules', () => {
  it.each([
    ['EXTENDS Integers', ['Integers']],
    ['EXTENDS A,\n  B , C\nCONSTANT D', ['A', 'B', 'C']],
    ['V == INSTANCE Voting WITH x <- y', ['Voting']],
    ['LOCAL INSTANCE Sequences\nI(x) == INSTANCE Sequences', ['Sequences']],
    ['\\* EXTENDS Nothing\n(* INSTANCE Nothing *) x == "INSTANCE Nothing"', []],
    ['MYEXTENDS == 1', []],
  ])('%j', (text, expected) => {
    expect(referencedModules(text)).toEqual(expected);
  });
});

describe('sourcesOf', () => {
  it('follows module references within the directory', async () => {
    const names = (await sourcesOf('MCPaxosOne', specs)).map(({ name }) => name);
    expect(names).toEqual(['Consensus.tla', 'MCPaxosOne.cfg', 'MCPaxosOne.tla', 'Paxos.tla', 'Voting.tla']);
  });

  it('normalizes byte-order marks and no-break spaces, at which TLC silently stops reading', async () => {
    const dir = await mkdtemp(join(tmpdir(), 'synod-sources-'));
    try {
      await writeFile(join(dir, 'M.tla'), Buffer.from('\ufeff---- MODULE M ----\n====', 'utf16le'));
      await writeFile(join(dir, 'M.cfg'), '\ufeffCONSTANT A = "\u00a0" \\* "\n\u00a0 INVARIANT B');
      const contents = (await sourcesOf('M', dir)).map(({ content }) => Buffer.from(content).toString());
      expect(contents).toEqual(['CONSTANT A = "\u00a0"     \n  INVARIANT B', '---- MODULE M ----\n====']);
    } finally {
      await rm(dir, { recursive: true });
    }
  });

  it('passes invalid bytes to TLC in comments and around the module, but not in a string', async () => {
    const dir = await mkdtemp(join(tmpdir(), 'synod-sources-'));
    const module = (value: string): string =>
      `Andr\u00e9 "\n---- MODULE M ----\n(* \u00e9 *) \\* \u00e8\nA == "${value}"\n====\nby Andr\u00e9`;
    try {
      await writeFile(join(dir, 'M.cfg'), '\\* \u00e9\nINIT A', 'latin1');
      await writeFile(join(dir, 'M.tla'), module('e'), 'latin1');
      expect(await sourcesOf('M', dir)).toHaveLength(2);
      await writeFile(join(dir, 'M.tla'), module('\u00e9'), 'latin1');
      await expect(sourcesOf('M', dir)).rejects.toMatchObject({ code: 'encoding', place: { line: 4 } });
    } finally {
      await rm(dir, { recursive: true });
    }
  });

  it('names a missing file', async () => {
    await expect(sourcesOf('MCPaxosTwo', specs)).rejects.toMatchObject({
      code: 'no-model',
      place: { file: expect.stringContaining('MCPaxosTwo.tla') },
    });
    await expect(sourcesOf('Paxos', specs)).rejects.toMatchObject({
      place: { file: expect.stringContaining('Paxos.cfg') },
    });
  });
});
