import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Keep, Model } from '@synod/conformance';
import { nearest, refuseOtherConstants } from '@synod/conformance/judge';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { type Manifest, readManifest, verifySources } from '@synod/tla/node';
import { keeper } from './cache.js';

/** A specification, as options name it. */
export interface SpecificationOptions {
  readonly model?: string;
  readonly graph?: string;
  readonly spec?: string;
  readonly cfg?: string;
  /** Another name of `cfg`. */
  readonly config?: string;
  readonly library?: readonly string[];
  readonly log?: string;
  readonly variables?: string;
  /** Whether nothing of a bundled model is taken over from earlier runs. */
  readonly fresh?: boolean;
}

/**
 * Opens the specification that options name, with all of its states: a bundled model and another graph as TLC exported them, a module
 * compiled and explored.
 *
 * @throws InputError if none is named, or a file cannot be read
 */
export async function openNamed(
  openProject: () => Promise<Project>,
  options: SpecificationOptions,
): Promise<Model> {
  const { model, graph, spec, library, log, variables } = options;
  if (model !== undefined)
    return openBundled(await openProject(), model, keeper(model, options.fresh === true));
  const cfg = cfgOf(options);
  const { openSpecification } = await import('@synod/conformance');
  if (graph !== undefined) {
    const order = variables?.split(',').map((name) => name.trim());
    return openSpecification({ graph, spec, cfg, library, log, variables: order });
  }
  if (spec !== undefined) return openSpecification({ spec, cfg, library });
  throw nothingNamed('is meant');
}

/** Says how a specification is named, where none is. @param file the trace that is to be checked */
export function nothingNamed(which: string, file?: string): InputError {
  const message = `say which specification ${which}: give --model NAME for a bundled model ("synod models" lists them), --graph FILE for an export of TLC, or --spec FILE.tla for a specification of your own`;
  return new InputError('options', message, { file });
}

/** A bundled model with the states that TLC exported. @throws InputError if there is none, or its export is not there or is another one's */
export async function openBundled(project: Project, name: string, keep?: Keep): Promise<Model> {
  const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
  const graph = join(project.traces, name);
  if (!existsSync(join(graph, 'manifest.json'))) {
    const message = `the export of ${name} does not come with synod: let TLC write it with "synod export ${name} --out DIR", then give --graph DIR/${name} instead of --model`;
    throw new InputError('no-export', message);
  }
  await verifyFreshness(await readManifest(graph), project);
  const { openSpecification } = await import('@synod/conformance');
  const file = (ending: string): string => join(folderOf(project, entry), `${name}.${ending}`);
  const model = await openSpecification({ graph, spec: file('tla'), cfg: file('cfg'), name, keep });
  return bundled(model, entry);
}

/**
 * Holds an export to the specifications as they are now.
 *
 * @throws InputError `stale-export`
 */
export async function verifyFreshness(manifest: Manifest, project: Project): Promise<void> {
  try {
    const entry = project.models.find(({ name }) => name === manifest.model) ?? {};
    await verifySources(manifest, folderOf(project, entry));
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'stale-export') throw error;
    // This loads all specifications in TypeScript.
    const { withChange } = await import('./stale-export.js');
    throw await withChange(error, manifest.model, project);
  }
}

/** A bundled model, which takes the traces of its module alone, and with its own constants. */
export function bundled(model: Model, { name, module }: ModelEntry): Model {
  return {
    ...model,
    spec: module,
    admit(trace) {
      const { spec = module, place } = trace.header;
      if (spec !== module && spec !== name) {
        const message = `spec: this trace is one of ${spec}, but is checked against ${module}: name the model or the graph of ${spec}.`;
        throw new InputError('other-spec', message, place);
      }
      if (model.constants !== undefined) refuseOtherConstants(trace, model.constants, name);
      return [];
    },
  };
}

/** The cfg file, under either name. */
export function cfgOf({ cfg, config }: Pick<SpecificationOptions, 'cfg' | 'config'>): string | undefined {
  if (cfg !== undefined && config !== undefined && cfg !== config) {
    throw new InputError('options', '--cfg and --config are the same: give one of them');
  }
  return cfg ?? config;
}

/**
 * Refuses options that say something of a graph or a module where none is named.
 *
 * @throws InputError
 */
export function refuseCombinations(options: SpecificationOptions): void {
  const { model, graph, spec, log, variables } = options;
  const cfg = cfgOf(options);
  if (model !== undefined && graph !== undefined) refuse('give either --model or --graph, not both');
  if (model !== undefined && (spec ?? cfg) !== undefined)
    refuse('--spec and --cfg are for a specification of your own: a bundled model has its module');
  if (graph === undefined && spec === undefined && cfg !== undefined)
    refuse('--cfg is for --spec or --graph: name that too');
  if (graph === undefined && (log ?? variables) !== undefined)
    refuse('--tlc-output and --variables are for --graph');
}

/** @throws InputError that says what is wrong with the options */
export function refuse(message: string): never {
  throw new InputError('options', message);
}

/**
 * The models of these names, or those that `otherwise` picks if there are no names; none that only `synod explore` takes.
 *
 * @throws InputError for a name that no model has, with the nearest one that there is, and for a model that is too large
 */
export function chooseModels(
  { models }: Project,
  names: readonly string[],
  otherwise: (model: ModelEntry) => boolean,
): readonly ModelEntry[] {
  if (names.length === 0) return models.filter((model) => !model.explored && otherwise(model));
  return names.map((name) => {
    const model = models.find((candidate) => candidate.name === name);
    if (model?.explored === true) {
      const message = `the model ${name} is too large for this; synod explore ${name} finds and checks its states`;
      throw new InputError('too-large', message);
    }
    if (model !== undefined) return model;
    const suggestion = nearest(
      name,
      models.map((candidate) => candidate.name),
    );
    const hint = suggestion === undefined ? 'synod models lists them' : `did you mean ${suggestion}?`;
    throw new InputError('unknown-model', `there is no model ${name}; ${hint}`);
  });
}
