import type { Model } from '@synod/conformance';
import {
  type BundledModelHooks,
  type ModelCatalogue,
  openSelected,
  type Project,
  type SpecificationSelection,
} from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { createModelCache } from './cache.js';

/** The command-line options that select a specification. */
export interface SpecificationOptions {
  readonly model?: string;
  readonly graph?: string;
  readonly spec?: string;
  readonly cfg?: string;
  /** Alias of `cfg`. */
  readonly config?: string;
  readonly constant?: readonly string[];
  readonly library?: readonly string[];
  readonly events?: readonly string[];
  readonly tlcOutput?: string;
  readonly variables?: string;
  /** Ignore cached data for a bundled model. */
  readonly fresh?: boolean;
}

/** Explains a stale export. The code for that is imported lazily, because it loads every TypeScript specification. */
export const staleExportHook: BundledModelHooks = {
  explainStaleExport: async (...args) => (await import('./stale-export.js')).explainStaleExport(...args),
};

/** The bundled models of a project, with the command line's cache. */
export function catalogueOf(
  openProject: () => Promise<Project>,
  { fresh }: SpecificationOptions,
): ModelCatalogue {
  return { ...staleExportHook, openProject, cacheFor: (model) => createModelCache(model, fresh === true) };
}

export function selectionOf(options: SpecificationOptions): SpecificationSelection {
  const { model, graph, spec, constant, library: libraries, events, tlcOutput } = options;
  const variables = options.variables?.split(',').map((name) => name.trim());
  return { model, graph, spec, cfg: cfgOf(options), constant, libraries, events, tlcOutput, variables };
}

/**
 * Opens the specification that the options select.
 *
 * @throws InputError if no specification is selected, or a file cannot be read
 */
export async function openFromOptions(
  openProject: () => Promise<Project>,
  options: SpecificationOptions,
  expired?: () => boolean,
): Promise<Model> {
  return openSelected(catalogueOf(openProject, options), selectionOf(options), expired);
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
  if (options.constant !== undefined && spec === undefined) rejectOptions('--constant requires --spec');
  if (options.events !== undefined && (spec === undefined || graph !== undefined))
    rejectOptions('--events requires --spec without --graph, because TLC has its own labels');
  if (graph === undefined && (tlcOutput ?? variables) !== undefined)
    rejectOptions('--tlc-output and --variables require --graph');
}
