import type { Model } from '@synod/conformance';
import { InputError } from '@synod/tla';
import type { Project } from '../project.js';
import { type BundledModelHooks, openBundled } from './bundled.js';

/** Selects a bundled model, a TLC export or a module. */
export interface SpecificationSelection {
  readonly model?: string | undefined;
  readonly graph?: string | undefined;
  readonly spec?: string | undefined;
  readonly cfg?: string | undefined;
  readonly constant?: readonly string[] | undefined;
  readonly libraries?: readonly string[] | undefined;
  readonly events?: readonly string[] | undefined;
  readonly tlcOutput?: string | undefined;
  readonly variables?: readonly string[] | undefined;
}

/** Where the bundled models come from. */
export interface ModelCatalogue extends BundledModelHooks {
  /** Called only if a bundled model is needed. */
  readonly openProject: () => Promise<Project>;
}

/**
 * Opens the selected specification. A bundled model and `graph` use a TLC export; `spec` alone is compiled.
 *
 * @throws InputError if no specification is selected, or a file cannot be read
 */
export async function openSelected(
  catalogue: ModelCatalogue,
  { model, graph, spec, cfg, constant, libraries, events, tlcOutput, variables }: SpecificationSelection,
  expired?: () => boolean,
): Promise<Model> {
  if (model !== undefined) return openBundled(await catalogue.openProject(), model, catalogue);
  const { openSpecification } = await import('@synod/conformance');
  const common = { cfg, constant, libraries, events, expired };
  if (graph !== undefined) return openSpecification({ ...common, graph, spec, log: tlcOutput, variables });
  if (spec !== undefined) return openSpecification({ ...common, spec });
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
