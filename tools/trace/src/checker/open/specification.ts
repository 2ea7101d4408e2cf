import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Model, ResultCache } from '@synod/conformance';
import {
  refuseOtherConstants as assertConstantsMatch,
  nearest as closestMatch,
} from '@synod/conformance/judge';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { type Manifest, readManifest, verifySources } from '@synod/tla/node';
import { createModelCache } from './cache.js';

/** The command-line options that select a specification. */
export interface SpecificationOptions {
  readonly model?: string;
  readonly graph?: string;
  readonly spec?: string;
  readonly cfg?: string;
  /** Alias of `cfg`. */
  readonly config?: string;
  readonly library?: readonly string[];
  readonly tlcOutput?: string;
  readonly variables?: string;
  /** Ignore cached data for a bundled model. */
  readonly fresh?: boolean;
}

/**
 * Opens the specification that the options select, with its full state graph. Bundled models and `--graph` use a TLC
 * export; `--spec` alone is compiled and explored.
 *
 * @throws InputError if no specification is selected, or a file cannot be read
 */
export async function openFromOptions(
  openProject: () => Promise<Project>,
  options: SpecificationOptions,
  expired?: () => boolean,
): Promise<Model> {
  const { model, graph, spec, library, tlcOutput, variables } = options;
  if (model !== undefined)
    return openBundled(await openProject(), model, createModelCache(model, options.fresh === true));
  const cfg = cfgOf(options);
  const { openSpecification } = await import('@synod/conformance');
  if (graph !== undefined) {
    const variableNames = variables?.split(',').map((name) => name.trim());
    return openSpecification({
      graph,
      spec,
      cfg,
      library,
      log: tlcOutput,
      variables: variableNames,
      expired,
    });
  }
  if (spec !== undefined) return openSpecification({ spec, cfg, library, expired });
  throw noSpecificationError('given');
}

/**
 * Creates the error for a missing specification option.
 *
 * @param qualifier the words after "no specification" in the message, such as `given`
 * @param file the trace being validated
 */
export function noSpecificationError(qualifier: string, file?: string): InputError {
  const message = `no specification ${qualifier}: use --spec FILE.tla for your own, --graph FILE for a TLC export, or --model NAME for a bundled model ("synod models" lists them)`;
  return new InputError('options', message, { file });
}

/**
 * Opens a bundled model from its TLC export.
 *
 * @throws InputError if the model is unknown, or its export is missing or belongs to another model
 */
export async function openBundled(project: Project, name: string, cache?: ResultCache): Promise<Model> {
  const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
  const graph = join(project.traces, name);
  if (!existsSync(join(graph, 'manifest.json'))) {
    const message = `the export of ${name} is not bundled; create it with "synod export ${name} --out DIR", then use --graph DIR/${name} instead of --model`;
    throw new InputError('no-export', message);
  }
  await verifyFreshness(await readManifest(graph), project);
  const { openSpecification } = await import('@synod/conformance');
  const file = (extension: string): string => join(folderOf(project, entry), `${name}.${extension}`);
  const model = await openSpecification({ graph, spec: file('tla'), cfg: file('cfg'), name, keep: cache });
  return restrictToBundled(model, entry);
}

/**
 * Checks that an export matches the current specifications.
 *
 * @throws InputError `stale-export`
 */
export async function verifyFreshness(manifest: Manifest, project: Project): Promise<void> {
  try {
    const entry = project.models.find(({ name }) => name === manifest.model) ?? {};
    await verifySources(manifest, folderOf(project, entry));
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'stale-export') throw error;
    // Imported lazily, because it loads every TypeScript specification.
    const { explainStaleExport } = await import('./stale-export.js');
    throw await explainStaleExport(error, manifest.model, project);
  }
}

/** Restricts a bundled model to traces of its own module and constants. */
export function restrictToBundled(model: Model, { name, module }: ModelEntry): Model {
  return {
    ...model,
    spec: module,
    admit(trace) {
      const { spec = module, place } = trace.header;
      if (spec !== module && spec !== name) {
        const message = `spec: the trace is for ${spec}, but is being validated against ${module}. Pass a model or a graph of ${spec}.`;
        throw new InputError('other-spec', message, place);
      }
      if (model.constants !== undefined) assertConstantsMatch(trace, model.constants, name);
      return [];
    },
  };
}

/** Returns the cfg file from `--cfg` or its alias `--config`. */
export function cfgOf({ cfg, config }: Pick<SpecificationOptions, 'cfg' | 'config'>): string | undefined {
  if (cfg !== undefined && config !== undefined && cfg !== config) {
    throw new InputError('options', '--config is an alias of --cfg: specify only one');
  }
  return cfg ?? config;
}

/**
 * Rejects conflicting specification options, and options given without the `--graph` or `--spec` that they require.
 *
 * @throws InputError
 */
export function assertSpecificationOptions(options: SpecificationOptions): void {
  const { model, graph, spec, tlcOutput, variables } = options;
  const cfg = cfgOf(options);
  if (model !== undefined && graph !== undefined)
    rejectOptions('specify either --model or --graph, not both');
  if (model !== undefined && (spec ?? cfg) !== undefined)
    rejectOptions('--spec and --cfg cannot be used with --model: a bundled model has its own module');
  if (graph === undefined && spec === undefined && cfg !== undefined)
    rejectOptions('--cfg requires --spec or --graph');
  if (graph === undefined && (tlcOutput ?? variables) !== undefined)
    rejectOptions('--tlc-output and --variables require --graph');
}

/** @throws InputError with the code `options` */
export function rejectOptions(message: string): never {
  throw new InputError('options', message);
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
