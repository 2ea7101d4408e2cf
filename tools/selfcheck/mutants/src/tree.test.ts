import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Specification } from '@synod/spec';
import { InputError, parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { catalogue } from './catalogue.js';
import { packageDir } from './compiled-source.js';
import type { Mutant } from './mutant.js';
import { applyMutation, createMutatedTree } from './tree.js';

const mutants = await catalogue();

function mutant(id: string): Mutant {
  const match = mutants.find((mutant) => mutant.id === id);
  if (match === undefined) throw new Error(`unknown mutant ${id}`);
  return match;
}

const votedFor = mutant('Voting!VotedFor:return at(s.votes,a).has([b,v])→TRUE');

/**
 * Evaluates `VotedFor` for an acceptor that has not voted, in the Voting specification that the Paxos package at
 * `url` refines.
 */
async function evaluateVotedFor(url: string): Promise<unknown> {
  const { Paxos } = (await import(/* @vite-ignore */ url)) as { Paxos: Specification };
  const operator = Paxos.refinements.at(0)?.above.operators['VotedFor'];
  const state = { votes: parseValue('(a1 :> {} @@ a2 :> {})'), maxBal: parseValue('(a1 :> 0 @@ a2 :> 0)') };
  return operator?.value({}, state, Symbol.for('a1'), 0, Symbol.for('v1'));
}

describe('createMutatedTree', () => {
  it('makes a mutation visible in the copied packages that import the mutated one, and leaves the originals unchanged', async () => {
    const before = readFileSync(join(packageDir('voting'), 'dist', votedFor.file), 'utf8');
    const tree = await createMutatedTree([votedFor]);
    try {
      expect(await evaluateVotedFor(tree.urlOf('Paxos'))).toBe(true);
      expect(await evaluateVotedFor(import.meta.resolve('@synod/paxos'))).toBe(false);
      expect(readFileSync(join(packageDir('voting'), 'dist', votedFor.file), 'utf8')).toBe(before);
    } finally {
      await tree.remove();
    }
    expect(existsSync(tree.dir)).toBe(false);
  });

  it('applies several mutations to one file', async () => {
    const ids = [
      'Voting!BallotAssumption:forAll(range(0,b))→exists',
      'Voting!BallotAssumption:range(0,b)→without its last',
    ];
    const tree = await createMutatedTree(ids.map(mutant));
    try {
      const file = join(tree.dir, 'node_modules/@synod/voting/dist/assumptions.js');
      expect(readFileSync(file, 'utf8')).toContain('$exists(range(0, b - 1), (c) =>');
    } finally {
      await tree.remove();
    }
  });
});

describe('applyMutation', () => {
  it('appends the imports that the mutation needs', () => {
    const quantifier = mutant('Paxos!Phase2a:forAll(Q)→exists');
    const text = readFileSync(join(packageDir('paxos'), 'dist', quantifier.file), 'utf8');
    expect(applyMutation(text, quantifier)).toMatch(
      /import \{ exists as \$exists \} from 'file:.+\/tla\/dist\/index.js';\n\/\/# sourceMappingURL/,
    );
  });

  it('rejects a file that has changed since the mutant was created', () => {
    expect(() => applyMutation('export {};', votedFor)).toThrow(InputError);
  });
});
