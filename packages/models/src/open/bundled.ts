import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Model } from '@synod/conformance';
import type { ResultCache } from '@synod/conformance/internal';
import { assertConstantsMatch, closestMatch } from '@synod/conformance/internal';
import { InputError } from '@synod/tla';
import { type Manifest, verifySources } from '@synod/tla/node';
import { readManifest } from '@synod/tla/node/internal';
import { declareImpliedActions } from '../implied-actions.js';
import { folderOf, type ModelEntry, type Project } from '../project.js';

/** What a front end adds to the opening of a bundled model. */
export interface BundledModelHooks {
  /** Returns the cache for the files of a model. */
  readonly cacheFor?: ((model: string) => ResultCache) | undefined;
  /** Extends a `stale-export` error with what has changed. */
  readonly explainStaleExport?:
    | ((error: InputError, model: string, project: Project) => Promise<InputError>)
    | undefined;
}

/**
 * Opens a bundled model from its TLC export.
 *
 * @throws InputError if the model is unknown, or its export is missing or belongs to another model
 */
export async function openBundled(project: Project, name: string, hooks: BundledModelHooks): Promise<Model> {
  const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
  const graph = join(project.traces, name);
  if (!existsSync(join(graph, 'manifest.json'))) {
    const message = `the export of ${name} is not bundled; create it with "synod export ${name} --out DIR", then use --graph DIR/${name} instead of --model`;
    throw new InputError('no-export', message);
  }
  await verifyFreshness(await readManifest(graph), project, hooks);
  const { openSpecification } = await import('@synod/conformance');
  const file = (extension: string): string => join(folderOf(project, entry), `${name}.${extension}`);
  const model = await openSpecification({
    graph,
    spec: file('tla'),
    cfg: file('cfg'),
    name,
    keep: hooks.cacheFor?.(name),
  });
  return restrictToBundled(model, entry);
}

/**
 * Checks that an export matches the current specifications.
 *
 * @throws InputError `stale-export`
 */
export async function verifyFreshness(
  manifest: Manifest,
  project: Project,
  { explainStaleExport }: BundledModelHooks,
): Promise<void> {
  try {
    const entry = project.models.find(({ name }) => name === manifest.model) ?? {};
    await verifySources(manifest, folderOf(project, entry));
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'stale-export') throw error;
    throw (await explainStaleExport?.(error, manifest.model, project)) ?? error;
  }
}

/**
 * Restricts a bundled model to traces of its own module and constants.
 *
 * @throws InputError for a sampled model
 */
export function restrictToBundled(model: Model, { name, module, sampled }: ModelEntry): Model {
  if (sampled === true) {
    const message = `${name} has only single steps from sampled states, and no behaviours; choose another model of ${module}`;
    throw new InputError('options', message);
  }
  declareImpliedActions(model.space, module);
  return {
    ...model,
    spec: module,
    checkHeader(trace) {
      const { spec = module, place } = trace.header;
      if (spec !== module && spec !== name) {
        const message = `spec: the trace is for ${spec}, but is being validated against ${module}. Pass a model or a graph of ${spec}.`;
        throw new InputError('other-spec', message, place);
      }
      if (model.constants === undefined) return [];
      const { constants } = model;
      // Only the model knows the definitions to which its cfg file gives a value.
      const namesOthers = [...trace.header.constants.keys()].some((key) => !Object.hasOwn(constants, key));
      try {
        if (namesOthers && model.checkHeader !== undefined)
          return model.checkHeader({ ...trace, header: { ...trace.header, spec: model.spec } });
      } catch (error) {
        // The next line reports it under the module that the trace names.
        if (!(error instanceof InputError) || error.code !== 'unknown-constant') throw error;
      }
      assertConstantsMatch(trace, constants, name);
      return [];
    },
  };
}

/**
 * Returns the named models or, without names, those that match `isDefault`. Models marked `explored` are excluded:
 * they are too large for any command except `synod explore`.
 *
 * @throws InputError if a name is unknown (suggesting the closest one) or a model is too large
 */
export function chooseModels(
  { models }: Project,
  names: readonly string[],
  isDefault: (model: ModelEntry) => boolean,
): readonly ModelEntry[] {
  if (names.length === 0) return models.filter((model) => !model.explored && isDefault(model));
  return names.map((name) => {
    const model = models.find((candidate) => candidate.name === name);
    if (model?.explored === true) {
      const message = `model ${name} is too large for this command; model-check it with "synod explore ${name}"`;
      throw new InputError('too-large', message);
    }
    if (model !== undefined) return model;
    const suggestion = closestMatch(
      name,
      models.map((candidate) => candidate.name),
    );
    const hint =
      suggestion === undefined
        ? 'run "synod models" to list the bundled models'
        : `did you mean ${suggestion}?`;
    throw new InputError('unknown-model', `unknown model ${name}; ${hint}`);
  });
}
