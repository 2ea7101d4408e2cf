import { catalogue } from '@synod/mutants';

/** Lists the mutations of a definition, each as its original and its mutated code. */
export async function mutations(definition: string): Promise<readonly string[]> {
  const mutants = await catalogue();
  return mutants
    .filter((mutant) => mutant.definition === definition)
    .map(({ original, mutated }) => `${original} becomes ${mutated}`);
}
