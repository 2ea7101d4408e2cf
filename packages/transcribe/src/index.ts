/**
 * Internal API: the generator behind `synod transcribe`, which also checks its result. It can change in any release.
 *
 * @packageDocumentation
 */

import { relative, resolve, sep } from 'node:path';
import { lower, lowerParametric } from '@synod/compiler/internal';
import { loadModel } from '@synod/compiler/node/internal';
import { writeFiles } from './file.js';

export interface TranscribeOptions {
  readonly cfg?: string | undefined;
  readonly libraries?: readonly string[] | undefined;
  /** The directory that the files are meant for. They refer to the module from there. */
  readonly out: string;
}

export interface Transcription {
  /** The specification, and then those that it refines. */
  readonly files: readonly { readonly name: string; readonly text: string }[];
  /** The name of the specification in the first file. */
  readonly exportName: string;
  /** The paths of the module and the cfg file that were read. */
  readonly module: string;
  readonly cfg: string;
  /** Sentences about what the code lacks, or has from the model. */
  readonly notes: readonly string[];
}

/**
 * Transcribes what the model of a cfg file needs. It writes nothing.
 *
 * @throws InputError with the name and the line of what cannot be transcribed
 */
export async function transcribe(
  path: string,
  { cfg: given, libraries, out }: TranscribeOptions,
): Promise<Transcription> {
  const { modules, root, config, file, cfg } = await loadModel(path, {
    cfg: given,
    libraries,
  });
  // A mistake in the model gets the checker's message.
  lower(modules, root, config);
  const module = lowerParametric(modules, root, config);
  const notes = [
    ...module.overrides.map(
      (override) =>
        `The cfg file's ${override} is written into the code, because only a value can be an argument.`,
    ),
    ...module.skipped.map(
      ({ name, reason }) => `${name} is not written, and is checked only on the module: ${reason}.`,
    ),
  ];
  const fromOut = (target: string): string => relative(resolve(out), resolve(target)).replaceAll(sep, '/');
  const files = writeFiles({
    module,
    name: root,
    source: { module: fromOut(file), cfg: fromOut(cfg) },
    notes,
  });
  return { files, exportName: files[0].exportName, module: file, cfg, notes };
}
