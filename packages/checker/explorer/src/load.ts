import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadModules, type Modules } from '@synod/compiler/explore';
import { type Config, describeFileError, InputError, parseConfig } from '@synod/tla';
import { findModules, readText } from '@synod/tla/node';
import type { CheckModelOptions } from './options.js';

/** A parsed model: the root module, every module it depends on, and the cfg file. */
export interface ModelSource {
  /** The name of the root module. */
  readonly root: string;
  /** The path of the root module. */
  readonly file: string;
  /** The path of the cfg file. */
  readonly cfg: string;
  readonly modules: Modules;
  readonly config: Config;
}

/** @throws InputError if a file cannot be read or parsed */
export async function loadModel(spec: string | URL, options: CheckModelOptions): Promise<ModelSource> {
  const file = toPath(spec);
  if (!file.endsWith('.tla')) throw new InputError('no-file', 'expected the path of a .tla file', { file });
  const cfg = options.cfg === undefined ? file.replace(/\.tla$/, '.cfg') : toPath(options.cfg);
  const root = basename(file, '.tla');
  // A misspelled name makes both reads fail. Always report the module's error, regardless of which read fails first.
  const [moduleRead, cfgRead] = await Promise.allSettled([
    read(file, 'the module'),
    read(cfg, 'the cfg file (which specifies Init, Next and the constants)'),
  ]);
  const text = unwrap(moduleRead);
  const config = parseConfig(unwrap(cfgRead), cfg);
  const find = findModules(dirname(file), options.libraries?.map(toPath));
  const modules = await loadModules(
    root,
    async (name) => (name === root ? { text, file } : find(name)),
    find,
  );
  return { root, file, cfg, modules, config };
}

function toPath(location: string | URL): string {
  if (typeof location === 'string' && !location.startsWith('file://')) return location;
  try {
    return fileURLToPath(location);
  } catch (cause) {
    throw new InputError('no-file', `expected a path or a file URL, got ${String(location)}`, {}, { cause });
  }
}

async function read(file: string, description: string): Promise<string> {
  try {
    return await readText(file);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    const message = `cannot read ${description}: ${describeFileError(cause)}`;
    throw new InputError('no-file', message, { file }, { cause });
  }
}

function unwrap<T>(settled: PromiseSettledResult<T>): T {
  if (settled.status === 'rejected') throw settled.reason;
  return settled.value;
}
