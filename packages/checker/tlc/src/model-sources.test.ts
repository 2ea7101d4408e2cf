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
  it('follows the modules as far as the folder goes', async () => {
    const names = (await sourcesOf('MCPaxosOne', specs)).map(({ name }) => name);
    expect(names).toEqual(['Consensus.tla', 'MCPaxosOne.cfg', 'MCPaxosOne.tla', 'Paxos.tla', 'Voting.tla']);
  });

  it('gives TLC what it reads: it stops at a byte-order mark, at a no-break space, and says nothing', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'synod-sources-'));
    try {
      await writeFile(join(folder, 'M.tla'), Buffer.from('\ufeff---- MODULE M ----\n====', 'utf16le'));
      await writeFile(join(folder, 'M.cfg'), '\ufeffCONSTANT A = "\u00a0" \\* "\n\u00a0 INVARIANT B');
      const contents = (await sourcesOf('M', folder)).map(({ content }) => Buffer.from(content).toString());
      expect(contents).toEqual(['CONSTANT A = "\u00a0"     \n  INVARIANT B', '---- MODULE M ----\n====']);
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  it('names the file that a model lacks', async () => {
    await expect(sourcesOf('MCPaxosTwo', specs)).rejects.toMatchObject({
      code: 'no-model',
      place: { file: expect.stringContaining('MCPaxosTwo.tla') },
    });
    await expect(sourcesOf('Paxos', specs)).rejects.toMatchObject({
      place: { file: expect.stringContaining('Paxos.cfg') },
    });
  });
});
