import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { InputError } from '@synod/tla';

/** A model in the corpus: a cfg file and its module. */
export interface CorpusModel {
  /** The path of the cfg file without `.cfg`, or the path of a module that embeds its cfg. It is also the cache key. */
  readonly name: string;
  readonly dir: string;
  /** Both paths are absolute or relative to `dir`. */
  readonly module: string;
  readonly cfg: string;
  /** TLC accepts `A \cdot B` only if a system property enables it. */
  readonly composesActions: boolean;
  /** TLC's `-workers`. If a model has several errors, a single worker always reports the same one. */
  readonly workers: 'auto' | '1';
}

/**
 * Lists the models of a clone of tlaplus/Examples, or of a plain directory tree.
 *
 * @param modules maps model names to module files, where the file names do not reveal the module
 * @throws InputError if `modules` names an unknown model or module
 */
export function findModels(
  collection: string,
  modules: ReadonlyMap<string, string>,
  select: ModelSelection = withStateCount,
): readonly CorpusModel[] {
  const files = readdirSync(collection, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .toSorted();
  const manifests = files.filter((file) => /^specifications\/[^/]+\/manifest\.json$/.test(file));
  const models =
    manifests.length > 0
      ? manifests.flatMap((file) => manifestModels(collection, file, select))
      : files.flatMap((file) => plainModel(collection, file) ?? []);
  for (const [name, module] of modules) {
    const model = models.find((candidate) => candidate.name === name);
    if (model === undefined) throw new InputError('corpus', `--module: no model ${name}`);
    if (!existsSync(join(model.dir, module))) {
      throw new InputError('corpus', `--module: no ${module} in the directory of ${name}`);
    }
  }
  return models.map((model) => {
    const module = modules.get(model.name);
    return module === undefined ? model : { ...model, module, name: `${model.name} with ${module}` };
  });
}

interface Manifest {
  readonly modules: readonly {
    readonly path: string;
    readonly features: readonly string[];
    readonly models: readonly ManifestEntry[];
  }[];
}

interface ManifestEntry {
  readonly path: string;
  readonly distinctStates?: number;
  /** TLC's run time as `HH:MM:SS`, or `unknown`. */
  readonly runtime?: string;
  readonly mode?: unknown;
}

/** Chooses among the models of one specification of tlaplus/Examples. */
export type ModelSelection = (entries: readonly ManifestEntry[]) => readonly ManifestEntry[];

/** The others may not terminate. */
const withStateCount: ModelSelection = (entries) =>
  entries.filter(({ distinctStates }) => distinctStates !== undefined);

function manifestModels(collection: string, file: string, select: ModelSelection): readonly CorpusModel[] {
  const { modules } = JSON.parse(readFileSync(join(collection, file), 'utf8')) as Manifest;
  const selected = select(modules.flatMap(({ models }) => models));
  return modules.flatMap(({ path, features, models }) =>
    models
      .filter((model) => selected.includes(model))
      .map((model) => ({
        name: model.path.replace(/^specifications\/|\.cfg$/g, ''),
        dir: join(collection, dirname(path)),
        module: basename(path),
        cfg: join(collection, model.path),
        composesActions: features.includes('action composition'),
        workers: 'auto',
      })),
  );
}

const embeddedCfg = /^-{4,}\s*CONFIG\s.*\r?\n([^]*?)(?:^={4}|(?![^]))/m;

function plainModel(collection: string, file: string): CorpusModel | undefined {
  const dir = join(collection, dirname(file));
  const cfg = basename(file);
  const common = { dir, cfg, composesActions: true, workers: '1' } as const;
  if (file.endsWith('.cfg')) {
    const name = file.slice(0, -'.cfg'.length);
    return { ...common, name, module: `${guessModule(dir, basename(name))}.tla` };
  }
  const embedsCfg = file.endsWith('.tla') && embeddedCfg.test(readFileSync(join(dir, cfg), 'utf8'));
  return embedsCfg ? { ...common, name: file, module: cfg } : undefined;
}

/**
 * Picks the module whose name is the longest prefix of the cfg file's name, or else the one that shares the longest prefix with it.
 * If the directory has no modules, returns the cfg file's name, and both TLC and Synod report the missing file.
 */
function guessModule(dir: string, cfgName: string): string {
  const names = readdirSync(dir)
    .filter((file) => file.endsWith('.tla'))
    .map((file) => basename(file, '.tla'))
    .toSorted();
  const prefixes = names.filter((name) => cfgName.startsWith(name));
  const shared = (name: string): number => {
    const mismatch = name.split('').findIndex((character, index) => character !== cfgName[index]);
    return mismatch < 0 ? name.length : mismatch;
  };
  const candidates = prefixes.length > 0 ? prefixes : names;
  return candidates.toSorted((a, b) => shared(b) - shared(a) || a.length - b.length)[0] ?? cfgName;
}

/** Disables a model's deadlock check, because stopping at a deadlock hides the state count and later violations. */
export function withoutDeadlockCheck(model: CorpusModel, scratch: string): CorpusModel {
  const original = cfgText(model);
  const cfg = join(scratch, 'NoDeadlockCheck.cfg');
  writeFileSync(cfg, `CHECK_DEADLOCK FALSE\n${original.replace(/CHECK_DEADLOCK\s+TRUE/g, '')}`);
  return { ...model, name: `${model.name} (no deadlock check)`, cfg };
}

const symmetry = /\bSYMMETRY\s+\w+/g;

/** Removes a model's SYMMETRY, under which TLC's liveness check is unsound. Undefined if the model has none. */
export function withoutSymmetry(model: CorpusModel, scratch: string): CorpusModel | undefined {
  const original = cfgText(model).replace(comments, '');
  const text = original.replace(symmetry, '');
  if (text === original) return undefined;
  const cfg = join(scratch, 'NoSymmetry.cfg');
  writeFileSync(cfg, text);
  return { ...model, name: `${model.name} (no symmetry)`, cfg };
}

function cfgText({ dir, cfg }: CorpusModel): string {
  const text = readFileSync(resolve(dir, cfg), 'utf8');
  return cfg.endsWith('.tla') ? (embeddedCfg.exec(text)?.[1] ?? '') : text;
}

const comments = /\\\*.*|\(\*[^]*?\*\)/g;
const imports = /\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)/g;
const randomOperator = /\bRandom(?:Element|Subset|SetOfSubsets|SubsetSet)\b/;

/** Returns the reason why TLC and Synod may legitimately differ on a model, if there is one. */
export function incomparableReason({ dir, module }: CorpusModel): string | undefined {
  const names = new Set([basename(module, '.tla')]);
  for (const name of names) {
    const file = join(dir, `${name}.tla`);
    if (!existsSync(file)) continue;
    if (['class', 'jar'].some((extension) => existsSync(join(dir, `${name}.${extension}`)))) {
      return `module ${name} has Java overrides`;
    }
    const text = readFileSync(file, 'utf8').replace(comments, '');
    const [random] = randomOperator.exec(text) ?? [];
    if (random !== undefined) return `random: ${name} uses ${random}`;
    for (const [, list = ''] of text.matchAll(imports)) {
      for (const imported of list.split(',')) names.add(imported.trim());
    }
  }
  return undefined;
}
