import { join } from 'node:path';
import { type Evaluator, evaluator, type Modules } from '@synod/compiler';
import { loadSpecification } from '@synod/compiler/node/internal';
import {
  type Divergence,
  type ExplainGuards,
  explainContext,
  explainDivergences,
  type StateSpace,
  withRelativePath,
} from '@synod/conformance/internal';
import type { ExplainedDivergence } from '@synod/conformance/text/internal';
import type { Model } from '../model.js';
import type { Project } from '../project.js';
import { transcriptionOf } from '../transcriptions.js';
import type { ScalarRun } from './scalar-run.js';
import { guardsWithStandIns } from './stand-ins.js';

/** Explains each divergence in a model that ships with Synod, by finding the conjuncts that cause it. */
export async function explainBundled(
  project: Project,
  { entry, transcription, constants }: Model,
  divergences: readonly Divergence[],
): Promise<readonly ExplainedDivergence[]> {
  const { specification, url: source } = transcription;
  const modules = await loadModulesOnce(project, entry.module);
  const specEvaluator = createEvaluator(modules, entry.module, { constants });
  return explainDivergences(
    divergences,
    explainContext(modules, specEvaluator, { specification, constants, source }),
  );
}

const loaded = new Map<string, Promise<Modules>>();

/** Loads a module and its dependencies once, so that all explanations use the same source. */
function loadModulesOnce(project: Project, module: string): Promise<Modules> {
  const path = join(project.specs, `${module}.tla`);
  const modules =
    loaded.get(path) ?? loadSpecification(path, { searchForRoot: true }).then((spec) => spec.modules);
  loaded.set(path, modules);
  return modules;
}

/** Creates an evaluator for a module. Model constants that the module does not declare are ignored. */
function createEvaluator(modules: Modules, module: string, model: Pick<Model, 'constants'>): Evaluator {
  const { constantNames } = transcriptionOf(module).specification;
  const constants = Object.entries(model.constants).filter(([name]) => constantNames.includes(name));
  return evaluator(modules, module, Object.fromEntries(constants));
}

/** Returns a factory for a bundled module's guard explainers, which find the false guards of a disabled step. */
export async function guardExplainerFactory(
  project: Project,
  module: string,
): Promise<(constants: Model['constants'], space: StateSpace, show?: ScalarRun['show']) => ExplainGuards> {
  const modules = await loadModulesOnce(project, module);
  return (constants, space, show) => {
    const guards = guardsWithStandIns(
      (given) => createEvaluator(modules, module, { constants: given }),
      constants,
      space,
      show,
    );
    return (...query) => {
      const explanation = guards(...query);
      return (
        explanation && {
          ...explanation,
          conjuncts: explanation.conjuncts.map((conjunct) => withRelativePath(conjunct)),
        }
      );
    };
  };
}
