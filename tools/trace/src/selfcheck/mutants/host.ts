import { chooseModels, explainBundled, openModel, openProject } from '@synod/models/internal';
import type { Host } from '@synod/mutants';
import { committedExport } from '../../checker/open/tlc-export.js';

/** Provides the models to the mutation workers. */
export const host: Host = {
  async model(dir, name) {
    const project = await openProject(dir);
    const [entry] = chooseModels(project, [name], () => false);
    if (entry === undefined) throw new Error(`no model was selected for ${name}`);
    return {
      name,
      module: entry.module,
      expected: await committedExport(project, await openModel(project, entry)),
      async open(specification, url) {
        const model = await openModel(project, entry, { specification, url });
        return {
          system: model.system,
          async explain(divergence) {
            const explained = await explainBundled(project, model, [divergence]);
            return explained.flatMap(({ conjuncts }) => conjuncts);
          },
        };
      },
    };
  },
};
