import { describe, expect, it } from 'vitest';
import { definitions, sourceFiles } from '../compiled-source.js';
import { specificMutationsFor } from './specific.js';

const files = await sourceFiles('paxos');
const file = files.find((candidate) => candidate.file === 'Phase2a.js');
const specific = { definition: 'Paxos!Phase2a', name: 'name', replacement: 'x', to: 'x' };

describe('a definition-specific mutation', () => {
  it.each([
    ['k.Quorums', 'k.Quorums in Paxos!Phase2a, found 0'],
    ['Q1bv', 'Q1bv in Paxos!Phase2a, found 4'],
  ])('throws unless its text occurs exactly once: %s', (find, message) => {
    const [definition] = file === undefined ? [] : definitions(file);
    if (file === undefined || definition === undefined) throw new Error('Phase2a.js not found');
    expect(() => specificMutationsFor(file, 'Paxos!Phase2a', definition, [{ ...specific, find }])).toThrow(
      message,
    );
    const once = specificMutationsFor(file, 'Paxos!Phase2a', definition, [{ ...specific, find: 'k.Quorum' }]);
    expect(once).toHaveLength(1);
  });
});
