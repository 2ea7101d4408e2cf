import type { CheckFormula } from './check-formula.js';
import { checkMutantOnModel, type Kill } from './check-model.js';
import type { Mutant } from './mutant.js';
import type { MutationModel } from './open-model.js';
import { withMutatedTree } from './tree.js';

/** A job for a worker: test one mutant. */
export interface Task {
  readonly mutant: Mutant;
  /** The names of the models to run it against. */
  readonly models: readonly string[];
  /** Whether the mutated code transcribes a definition, so that it has a formula to be compared with. */
  readonly hasFormula: boolean;
  /** Whether a witness says why no model can kill the mutant. */
  readonly hasWitness: boolean;
}

export type Verdict =
  /** A model kills the mutant or, if none has to, the comparison of formulas does. */
  | { readonly type: 'caught'; readonly by: Kill }
  /** The mutant changes nothing: it is the same formula as the TLA+, and its witness says why. */
  | { readonly type: 'equivalent' }
  /** A check that must kill the mutant does not. If the other one does, `missedBy` names the check with the gap. */
  | { readonly type: 'survived'; readonly missedBy?: 'models' | 'formulas' }
  /** A model kills the mutant, so its witness is unnecessary. */
  | { readonly type: 'stale'; readonly by: Kill };

export interface Checks {
  readonly loadModel: (name: string) => Promise<MutationModel>;
  readonly checkFormula: CheckFormula;
}

/** Tests a mutant with both halves of `synod conform`, so that neither can hide a gap in the other. */
export async function evaluateMutant(task: Task, checks: Checks, scratch: string): Promise<Verdict> {
  const { mutant, hasFormula, hasWitness } = task;
  const byModel = await withMutatedTree([mutant], scratch, async (tree) => {
    for (const name of task.models) {
      const kill = await checkMutantOnModel(await checks.loadModel(name), mutant, tree);
      if (kill !== undefined) return kill;
    }
    return undefined;
  });
  const byFormula = hasFormula ? await checks.checkFormula(mutant) : undefined;
  if (byModel !== undefined) {
    if (hasFormula && byFormula === undefined) return { type: 'survived', missedBy: 'formulas' };
    return { type: hasWitness ? 'stale' : 'caught', by: byModel };
  }
  if (byFormula !== undefined) {
    const needsModel = mutant.reach.what === 'steps' && !hasWitness;
    return needsModel ? { type: 'survived', missedBy: 'models' } : { type: 'caught', by: byFormula };
  }
  // Without a stated reason, "the same formula" could be the very gap that this command looks for.
  if (!hasFormula || !hasWitness) return { type: 'survived' };
  return { type: 'equivalent' };
}
