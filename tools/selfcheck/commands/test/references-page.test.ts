import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { compareTree, root } from '../../../../packages/quotes/test/support.js';
import { markdownPage, summary } from '../src/specrefs/references-page.js';

describe('this repository', () => {
  it('quotes every definition exactly or has an exception for it', async () => {
    const comparison = await compareTree(root);
    expect(comparison.problems).toEqual([]);
    expect(summary(comparison)).toBe('217 definitions: 149 transcribed, 68 exceptions');
  });

  it('locates each definition and its counterpart', async () => {
    const { references } = await compareTree(root);
    expect(references).toContainEqual({
      module: 'Paxos',
      name: 'Phase2b',
      specFile: join(root, 'specs/Paxos.tla'),
      specLine: 114,
      counterpart: 'Phase2b',
      file: join(root, 'packages/paxos/src/Phase2b.ts'),
      line: 9,
    });
  });

  it('has an up-to-date specs/spec-to-code.md (regenerate with npm run selfcheck -- specrefs --write)', async () => {
    const page = markdownPage(await compareTree(root), root, join(root, 'specs'));
    expect(readFileSync(join(root, 'specs/spec-to-code.md'), 'utf8')).toBe(page);
    // The production functions that implement each action of Paxos.
    const implementations = Array.from(
      page.matchAll(/^\| `(Phase\w+)` .* \| (`.*) \|$/gm),
      ([, action, cell]) => [action, cell?.replaceAll(/`(\w+)` \[[^\]]*\]\([^)]*\)/g, '$1')],
    );
    expect(implementations).toEqual([
      ['Phase1a', 'startBallot, raiseAcceptorBallot'],
      ['Phase1b', 'promise'],
      ['Phase2a', 'propose'],
      ['Phase2b', 'vote'],
      // The functions that implement each action of ReplicatedLog.
      ['Phase1a', 'startPhase1, handleRejection'],
      ['Phase1b', 'promise, startPhase1'],
      ['Phase2a', 'propose'],
      ['Phase2b', 'vote, propose'],
    ]);
  });
});
