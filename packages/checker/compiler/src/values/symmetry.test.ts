import { parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { compileModel, type EngineExploration, exploreEngine, loadModules } from '../index.js';

const modelValues = (prefix: string, count: number): string =>
  `{${Array.from({ length: count }, (_, index) => prefix + index).join(', ')}}`;

/**
 * Explores a model with the variables x and y, and the sets of model values A and B. If `symmetry` is omitted, the
 * symmetry set is inferred.
 */
async function explore(
  [a, b]: readonly [number, number],
  definitions: string,
  symmetry?: string,
): Promise<EngineExploration> {
  const text = `---- MODULE M ----
EXTENDS Naturals, FiniteSets, SequencesExt, TLC
CONSTANTS A, B
VARIABLES x, y
${definitions}
Symmetry == ${symmetry ?? '{}'}
====`;
  const constants = `CONSTANTS A = ${modelValues('a', a)} B = ${modelValues('b', b)}`;
  const cfg = `${constants} INIT Init NEXT Next CHECK_DEADLOCK FALSE ${symmetry ? 'SYMMETRY Symmetry' : ''}`;
  const modules = await loadModules('M', (name) => Promise.resolve(name === 'M' ? text : undefined));
  const options = { modules, root: 'M', config: parseConfig(cfg), constantsSymmetry: symmetry === undefined };
  return exploreEngine(compileModel(options).engine);
}

const withInitialStates = (xs: string, ys: string = '{0}'): string =>
  `Init == x \\in ${xs} /\\ y \\in ${ys}\nNext == FALSE /\\ x' = x`;
const both = String.raw`Permutations(A) \cup Permutations(B)`;
const rotation = '{LET s == SetToSeq(A) IN [a \\in A |-> s[((CHOOSE i \\in 1..6 : s[i] = a) % 6) + 1]]}';

// Each expected count is the known number of isomorphism classes.
describe('SYMMETRY keeps one state of each orbit', () => {
  it.each([
    ['graphs on 5 nodes', [5, 0], withInitialStates('SUBSET kSubset(2, A)'), 'Permutations(A)', 34],
    ['3 x 3 Boolean matrices', [3, 3], withInitialStates(String.raw`SUBSET (A \X B)`), both, 36],
    ['functions on 4 points', [4, 0], withInitialStates('[A -> A]'), 'Permutations(A)', 19],
    [
      'pairs of functions on 3 points',
      [3, 0],
      withInitialStates('[A -> A]', '[A -> A]'),
      'Permutations(A)',
      129,
    ],
    [
      'pairs of subsets of 5 points',
      [5, 0],
      withInitialStates('SUBSET A', 'SUBSET A'),
      'Permutations(A)',
      56,
    ],
    ['necklaces of 6 beads in 4 colours', [6, 0], withInitialStates('SUBSET A', 'SUBSET A'), rotation, 700],
    [
      'pairs of cells, under 518,400 permutations',
      [6, 6],
      withInitialStates(String.raw`A \X B`, String.raw`A \X B`),
      both,
      4,
    ],
    [
      'pairs of cells, with an inferred symmetry',
      [9, 9],
      withInitialStates(String.raw`A \X B`, String.raw`A \X B`),
      undefined,
      4,
    ],
  ] as const)('%s', async (_, sizes, definitions, symmetry, distinct) => {
    expect(await explore(sizes, definitions, symmetry)).toMatchObject({
      ending: { type: 'complete' },
      distinct,
    });
  });

  it('rejects a function that is not a permutation', async () => {
    const { ending } = await explore(
      [2, 0],
      withInitialStates('A'),
      String.raw`{[a \in A |-> CHOOSE b \in A : TRUE]}`,
    );
    expect(ending).toMatchObject({ error: { message: expect.stringContaining('is not a permutation') } });
  });
});
