// Turns the arguments of `synod check` into jobs.
import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { readTextSync } from '@synod/tla/node';
import { referencedModules } from '@synod/tlc';
import type { Shard, ShardReport } from '@synod/validate';
import { filesOfShard, isCompanionFile } from '@synod/validate/internal';
import { expandPatterns, isDirectory } from '../../terminal/patterns.js';
import type { ExploreFlags } from '../explore/flags.js';
import {
  defaultCfg,
  type Entry,
  isCfg,
  isCfgReassigned,
  isModule,
  listFiles,
  type Model,
  ModelFinder,
  nameOf,
} from './find-models.js';
import { errorRow, type Row } from './row.js';

/** A model, a row that needs no search, or all traces, which share their compiled modules. */
export type Job = Model | Row | { readonly traces: readonly string[]; readonly library: readonly string[] };

export interface Plan {
  readonly jobs: readonly Job[];
  /** The files that no argument names and no job reads, although they might have been meant. */
  readonly ignoredFiles: readonly string[];
  readonly shard: ShardReport | undefined;
}

export function filesOf(job: Job): readonly string[] {
  if ('traces' in job) return job.traces;
  return ['cfg' in job ? job.cfg : job.test.name];
}

/** @throws InputError if a path is missing, or holds nothing to check */
export async function planChecks(
  operands: readonly string[],
  { config: cfg, library }: ExploreFlags,
  shard: Shard | undefined,
): Promise<Plan> {
  const paths = expandPatterns(operands);
  for (const path of paths) statSync(path, { bigint: true });
  const listings = new Map(paths.map((path) => [path, listFiles(path)]));
  const entries = [...listings.values()].flat();
  const only = onlyModel(operands, cfg);
  const modules = distinct(entries.map(({ file }) => file).filter(isModule));
  const { jobs, ignored } =
    only === undefined
      ? findModels(paths, entries, new ModelFinder(modules, library))
      : { jobs: [only], ignored: [] };
  const found = await Promise.all(Array.from(listings, ([path, files]) => tracesOf(path, files)));
  const traces = distinct(found.flatMap((selection) => selection.traces));
  const files = [...jobs.flatMap(filesOf), ...traces];
  if (files.length === 0) throw new InputError('no-models', `no cfg file or trace in ${operands.join(', ')}`);
  const namesInDirectory = new Map(entries.toReversed().map(({ file, name }) => [file, name]));
  const own = new Set(shard === undefined ? files : filesOfShard({ files, namesInDirectory }, shard));
  const traceJob = { traces: traces.filter((file) => own.has(file)), library: unambiguousDirs(modules) };
  return {
    jobs: [...jobs, traceJob].filter((job) => filesOf(job).some((file) => own.has(file))),
    ignoredFiles: [...ignored, ...found.flatMap((selection) => selection.ignored)].filter(
      (file) => !files.includes(file),
    ),
    shard: shard && { ...shard, selected: own.size, total: files.length },
  };
}

/** A module that is the only argument stands for one model, as it does for `synod explore`. */
function onlyModel(
  [module = '', ...others]: readonly string[],
  given: string | undefined,
): Model | undefined {
  const cfg = given ?? defaultCfg(module);
  const isAlone = others.length === 0 && isModule(module);
  if (isAlone && (given !== undefined || (existsSync(cfg) && !isCfgReassigned(module))))
    return { module, cfg };
  if (given === undefined) return undefined;
  throw new InputError(
    'options',
    '--cfg needs exactly one module: to check several models, name their cfg files',
  );
}

function findModels(
  paths: readonly string[],
  entries: readonly Entry[],
  finder: ModelFinder,
): { readonly jobs: readonly Job[]; readonly ignored: readonly string[] } {
  const files = distinct(entries.map(({ file }) => file));
  const modules = files.filter(isModule);
  const given = new Set(files.map((file) => resolve(file)));
  const isGiven = (file: string): boolean => given.has(resolve(file));
  const siblings = paths.filter(isModule).flatMap((module) => finder.list(dirname(module)));
  const orphans: string[] = [];
  const jobs = distinct([...files, ...siblings].filter(isCfg)).flatMap((cfg): readonly (Model | Row)[] => {
    const module = finder.moduleOf(cfg);
    if (typeof module === 'string') return isGiven(cfg) || isGiven(module) ? [{ cfg, module }] : [];
    // A cfg file with another error may be that of a named module. All modules of a directory stand for the directory.
    const isMeant =
      isGiven(cfg) ||
      (module as InputError).code !== 'no-module' ||
      finder.list(dirname(cfg)).filter(isModule).every(isGiven);
    if (!isMeant) orphans.push(cfg);
    return isMeant ? [errorRow({ cfg }, module)] : [];
  });
  const roots = new Set(jobs.flatMap((job) => ('cfg' in job ? resolve(job.module) : [])));
  const used = new Set([...modules, ...roots].flatMap(referencesOf));
  const unused = modules.filter((module) => !roots.has(resolve(module)) && !used.has(nameOf(module)));
  const message =
    'no valid cfg file belongs to this module, and no other module of this check uses it. To leave it out, name its directory';
  const named = unused.filter((file) => paths.some((path) => resolve(path) === resolve(file)));
  return {
    jobs: [
      ...jobs,
      ...named.map((file) => errorRow({ module: file }, new InputError('no-file', message, { file }))),
    ],
    ignored: [...orphans, ...unused],
  };
}

function referencesOf(module: string): readonly string[] {
  try {
    return referencedModules(readTextSync(module));
  } catch {
    // A model that needs the module reports the error.
    return [];
  }
}

/** Beside specifications, other files are expected. Elsewhere, each has to be a trace. */
async function tracesOf(
  path: string,
  entries: readonly Entry[],
): Promise<Record<'traces' | 'ignored', readonly string[]>> {
  const others = entries.map(({ file }) => file).filter((file) => !isCompanionFile(file));
  const hasModels = entries.some(({ file }) => isModule(file) || isCfg(file));
  if (hasModels && others.length > 0) return (await import('@synod/validate/internal')).selectTraces(others);
  if (!hasModels && others.length === 0 && isDirectory(path))
    throw new InputError('no-models', `no cfg file or trace in ${path}`);
  return { traces: others, ignored: [] };
}

/** Where a trace's module is looked for. If two modules have one name, the trace could mean either. */
function unambiguousDirs(modules: readonly string[]): readonly string[] {
  const names = modules.map(nameOf);
  const twins = modules.filter((file) => names.indexOf(nameOf(file)) < names.lastIndexOf(nameOf(file)));
  return distinct(modules.map((file) => dirname(file))).filter((dir) =>
    twins.every((file) => dirname(file) !== dir),
  );
}

function distinct(files: readonly string[]): readonly string[] {
  return [...new Map(files.map((file) => [resolve(file), file])).values()];
}
