import { loadModules, type Modules } from '@synod/compiler';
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

/** Parses a model and passes it to `compile`. If that fails and no cfg file was opened, the error asks for one. */
export async function withModel<T>(
  { root, files, cfg, onlyProperties }: ModelSource,
  compile: (model: LoadedModel) => T | Promise<T>,
): Promise<T> {
  const modules = await loadModules(root, (name) => {
    const [file, text] = [`${name}.tla`, files[`${name}.tla`]];
    return Promise.resolve(text === undefined ? undefined : { text, file });
  });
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
