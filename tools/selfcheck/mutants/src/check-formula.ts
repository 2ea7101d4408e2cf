import { readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { compareFormulas } from '@synod/formula-comparison/internal';
import { formulaSources, type Project } from '@synod/models/internal';
import type { Kill } from './check-model.js';
import { moduleOf, packageDir } from './compiled-source.js';
import { notEvaluatedError } from './errors.js';
import type { Mutant } from './mutant.js';
import { applyMutation } from './tree.js';

/** Compares the mutated code with its TLA+ as formulas, and returns undefined if they are the same. */
export type CheckFormula = (mutant: Mutant) => Promise<Kill | undefined>;

export function createFormulaCheck(project: Project): CheckFormula {
  const sameWithoutMutant = new Set<string>();
  return async (mutant) => {
    const module = moduleOf(mutant);
    const sources = await formulaSources(project, [module]);
    if (!sameWithoutMutant.has(module)) {
      const different = compareFormulas(sources).differences.map(({ definition }) => definition);
      if (different.length > 0)
        throw notEvaluatedError(
          `${module} differs from its TLA+ even without the mutant`,
          different.join(', '),
        );
      sameWithoutMutant.add(module);
    }
    const path = join(packageDir(mutant.transcription), 'dist', mutant.file);
    const overlay = new Map([[path, applyMutation(await readFile(path, 'utf8'), mutant)]]);
    const [first] = compareFormulas(sources, overlay).differences;
    if (first === undefined) return undefined;
    const decides = [first.code, first.spec].map((quoted) => ({
      ...quoted,
      file: relative(project.root, quoted.file),
    }));
    return { model: module, kind: 'formula', what: first.definition, decides };
  };
}
