import { guardExplainerFactory, openProject } from '@synod/models/internal';
import type { GuardsOf } from '@synod/mutants';

/** Provides the guards of Paxos.tla to the workers that test protocol mutants. */
export async function guards(dir: string): Promise<GuardsOf> {
  return guardExplainerFactory(await openProject(dir), 'Paxos');
}
