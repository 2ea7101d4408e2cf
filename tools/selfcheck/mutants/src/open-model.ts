import type { Conjunct, Divergence, TlcExport } from '@synod/conformance/internal';
import { chooseModels, explainBundled, openModel, type Project } from '@synod/models/internal';
import type { Specification, TransitionSystem } from '@synod/spec';
import { committedExport } from '@synod/trace/internal';

/** A bounded model that mutants are tested on. */
export interface MutationModel {
  readonly name: string;
  /** The TLA+ module that the model instantiates. */
  readonly module: string;
  /** The name under which its package exports the model's specification. */
  readonly exportName: string;
  readonly isSampled: boolean;
  /** TLC's results for the model. */
  readonly expected: TlcExport;
  /**
   * Instantiates a mutated specification with the model's constants.
   *
   * @param url the JavaScript module that exports the specification under its TLA+ module's name
   * @throws SynodError if the specification rejects the constants
   */
  open(specification: Specification, url: string): Promise<MutatedModel>;
}

/** A mutated specification, instantiated for a model. */
export interface MutatedModel {
  readonly system: TransitionSystem;
  /** Returns the conjuncts that explain a divergence. */
  explain(divergence: Divergence): Promise<readonly Conjunct[]>;
}

/** @throws InputError if the project has no such model, or no TLC export of it */
export async function openMutationModel(project: Project, name: string): Promise<MutationModel> {
  const [entry] = chooseModels(project, [name], () => false);
  if (entry === undefined) throw new Error(`no model was selected for ${name}`);
  return {
    name,
    module: entry.module,
    exportName: entry.transcription ?? entry.module,
    isSampled: entry.sampled === true,
    expected: await committedExport(project, { entry }),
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
}
