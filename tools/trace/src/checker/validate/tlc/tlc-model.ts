import { loadModules, type Modules, stepFormulas } from '@synod/compiler';
import { readConfig, type TraceModel } from '@synod/conformance/internal';
import { findModules } from '@synod/tla/node';

/** A model that traces are to be held against: modules in a folder, and a cfg file. */
export interface TlcModel {
  /** The folder of the `.tla` files. */
  readonly folder: string;
  /** The model's module: `MCPaxosTiny`. */
  readonly module: string;
  /** The path of its cfg file. */
  readonly cfg: string;
  /** Folders and archives with modules that are not in the folder. */
  readonly library?: readonly string[] | undefined;
  /** The name of the specification in messages (default: that of the module). */
  readonly spec?: string;
  /** Values for constants, as TLA+ texts, that stand before those of the cfg. */
  readonly constants?: ReadonlyMap<string, string>;
}

/** A model that has been read. */
export interface OpenModel {
  readonly model: TraceModel;
  /** The texts of its modules, by the names of their files. */
  readonly files: ReadonlyMap<string, string>;
}

/**
 * Reads a model.
 *
 * @throws InputError for files that are missing or cannot be read, and for a specification that cannot be taken apart
 */
export async function openModel({
  folder,
  module,
  cfg,
  library,
  spec,
  constants,
}: TlcModel): Promise<OpenModel> {
  const config = await readConfig(cfg);
  const files = new Map<string, string>();
  const find = findModules(folder, library);
  const modules = await loadModules(module, async (name) => {
    const found = await find(name);
    if (found !== undefined) files.set(`${name}.tla`, found.text);
    return found;
  });
  const taken = identifiersOf(modules);
  const formulas = stepFormulas(modules, module, config, taken);
  const model = {
    root: module,
    spec: spec ?? module,
    formulas,
    config,
    constants: constants ?? new Map(),
    taken,
  };
  return { model, files };
}

function identifiersOf(modules: Modules): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { code } of modules.values()) {
    for (const line of code) for (const [name] of line.matchAll(/\w*[A-Za-z]\w*/g)) names.add(name);
  }
  return names;
}
