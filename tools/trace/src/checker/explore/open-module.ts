import { basename, dirname, join } from 'node:path';
import { loadModules, type Modules } from '@synod/compiler/explore';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import { type Config, InputError, parseConfig, whyUnreadable } from '@synod/tla';
import { findModules, readText } from '@synod/tla/node';

/** The specification to explore: a module with everything that it needs, and its cfg file. */
export interface Opened {
  readonly root: string;
  /** The paths of the module and of the cfg file. */
  readonly file: string;
  readonly cfg: string;
  readonly modules: Modules;
  readonly config: Config;
  /** The figures that TLC finds, where they are known. */
  readonly expected: ModelEntry | undefined;
}

/**
 * Reads a model of the project by its name, or a module by its file.
 *
 * @param configFile the cfg file, if it is not the one beside the module
 * @param library where modules lie that are not beside it
 * @throws InputError if there is no such model or file, or one cannot be understood
 */
export async function openForExploring(
  openProject: () => Promise<Project>,
  what: string,
  configFile: string | undefined,
  library?: readonly string[],
): Promise<Opened> {
  const isFile = what.endsWith('.tla');
  const project = isFile ? undefined : await openProject();
  const entry = project?.models.find(({ name }) => name === what);
  if (project !== undefined && entry === undefined) await unknownModel(project, what);
  const file =
    project === undefined || entry === undefined ? what : join(folderOf(project, entry), `${what}.tla`);
  const cfg = configFile ?? file.replace(/\.tla$/, '.cfg');
  const root = basename(file, '.tla');
  // Both at once: the module's error is told first, as a wrong name is one of both.
  const [module, configText] = await Promise.allSettled([
    textOf(file, 'the module'),
    textOf(cfg, 'the cfg file, which names Init and Next and gives each constant a value,'),
  ]);
  const rootText = valueOf(module);
  const config = parseConfig(valueOf(configText), cfg);
  const find = findModules(dirname(file), library);
  const modules = await loadModules(
    root,
    async (name) => (name === root ? { text: rootText, file } : find(name)),
    find,
  );
  return { root, file, cfg, modules, config, expected: configFile === undefined ? entry : undefined };
}

/** @throws InputError that there is no such model */
export async function unknownModel(project: Project, name: string): Promise<never> {
  const { chooseModels } = await import('../open/named-specification.js');
  try {
    chooseModels(project, [name], () => false);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(
      error.code,
      `${error.message.replace(/[^?]$/, '$&.')} A module is named by its file: FILE.tla`,
    );
  }
  throw new Error('the model is there');
}

async function textOf(file: string, what: string): Promise<string> {
  try {
    return await readText(file);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    throw new InputError('no-file', `${what} cannot be read: ${whyUnreadable(cause)}`, { file }, { cause });
  }
}

/** The value of a settled promise. @throws the reason if it was rejected */
function valueOf<T>(settled: PromiseSettledResult<T>): T {
  if (settled.status === 'rejected') throw settled.reason;
  return settled.value;
}
