import type { Modules } from '@synod/compiler';
import { cachedParser, loadModulesWith } from '@synod/compiler/internal';
import { type Config, InputError, parseConfig } from '@synod/tla';
import type { ModelSource } from '../types.js';

/** A parsed model. */
export interface LoadedModel {
  readonly root: string;
  readonly modules: Modules;
  readonly config: Config;
}

const noChecks = {
  invariants: [],
  postcondition: undefined,
  postconditions: [],
  possible: [],
  checkDeadlock: false,
};

/** The page has no libraries. */
function withoutFlag(cause: unknown): never {
  if (!(cause instanceof InputError)) throw cause;
  const message = cause.message.replace(', or name its directory with --library', '');
  throw new InputError(cause.code, message, cause.place, { cause });
}

/** Parses a model and passes it to `compile`. If that fails and no cfg file was opened, the error asks for one. */
export async function withModel<T>(
  { root, files, own, cfg, onlyProperties }: ModelSource,
  compile: (model: LoadedModel) => T | Promise<T>,
): Promise<T> {
  const read = async (name: string): Promise<{ text: string; file: string } | undefined> => {
    const [file, text] = [`${name}.tla`, files[`${name}.tla`]];
    return text === undefined ? undefined : { text, file };
  };
  const readOwn: typeof read = async (name) =>
    own?.includes(`${name}.tla`) === false ? undefined : read(name);
  const bundled = { read, cfg: { text: cfg, file: `${root}.cfg` } };
  const modules = await loadModulesWith(root, readOwn, readOwn, cachedParser(), bundled).catch(withoutFlag);
  try {
    const config = parseConfig(cfg, `${root}.cfg`);
    const checks = onlyProperties && { ...noChecks, properties: onlyProperties };
    return await compile({ root, modules, config: { ...config, ...checks } });
  } catch (cause) {
    if (cfg !== '' || !(cause instanceof InputError)) throw cause;
    const message = `No cfg file was opened. Select ${root}.tla and its cfg file together. (${cause.message})`;
    throw new InputError(cause.code, message, cause.place, { cause });
  }
}
