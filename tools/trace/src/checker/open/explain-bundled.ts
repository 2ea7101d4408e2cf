import { join } from 'node:path';
import { type Evaluator, evaluator, loadModules, type Modules } from '@synod/compiler';
import {
  type Divergence,
  type ExplainGuards,
  explainContext,
  explainDivergences,
  guardsOf,
  located,
  type StateSpace,
} from '@synod/conformance/internal';
import type { ExplainedDivergence } from '@synod/conformance/text';
import { type Model, type Project, transcriptionOf } from '@synod/models/internal';
import { findModules } from '@synod/tla/node';

/** Finds the conjuncts that decide each divergence of a model. */
export async function explainBundled(
  project: Project,
  { entry, transcription, constants }: Model,
  divergences: readonly Divergence[],
): Promise<readonly ExplainedDivergence[]> {
  const { specification, url: source } = transcription;
  const modules = await modulesOf(project, entry.module);
  const text = evaluatorOf(modules, entry.module, { constants });
  return explainDivergences(divergences, explainContext(modules, text, { specification, constants, source }));
}

const loaded = new Map<string, Promise<Modules>>();

/** A module and those it needs, read once: who explains much explains it with the same text. */
function modulesOf(project: Project, module: string): Promise<Modules> {
  const place = join(project.specs, module);
  const modules = loaded.get(place) ?? loadModules(module, findModules(project.specs));
  loaded.set(place, modules);
  return modules;
}

/** The module with those of the model's constants that it declares. */
function evaluatorOf(modules: Modules, module: string, model: Pick<Model, 'constants'>): Evaluator {
  const { constantNames } = transcriptionOf(module).specification;
  const constants = Object.entries(model.constants).filter(([name]) => constantNames.includes(name));
  return evaluator(modules, module, Object.fromEntries(constants));
}

/** The guards of a bundled module, whatever its constants are. */
export async function guardsFor(
  project: Project,
  module: string,
): Promise<(constants: Model['constants'], space: StateSpace) => ExplainGuards> {
  const modules = await modulesOf(project, module);
  return (constants, space) => {
    const guards = guardsOf(evaluatorOf(modules, module, { constants }), space);
    return (...question) => {
      const found = guards(...question);
      return found && { ...found, conjuncts: found.conjuncts.map((conjunct) => located(conjunct)) };
    };
  };
}
