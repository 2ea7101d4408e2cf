// Turns the arguments of `synod check` into jobs.
import { existsSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { readTextSync } from '@synod/tla/node';
import { referencedModules } from '@synod/tlc';
import type { Shard, ShardReport } from '@synod/validate';
import { filesOfShard, isCompanionFile } from '@synod/validate/internal';
import { expandPatterns, isDirectory } from '../../terminal/patterns.js';
import { type Entry, isCfg, isModule, listFiles, type Model, ModelFinder, nameOf } from './find-models.js';
import { errorRow, type Row } from './row.js';

/** A model, a row that needs no search, or all traces, which share their compiled modules. */
export type Job = Model | Row | { readonly traces: readonly string[]; readonly library: readonly string[] };

export interface Plan {
  readonly jobs: readonly Job[];
  /** The modules in directories that have no cfg file, and that no other module uses. */
  readonly unusedModules: readonly string[];
  readonly shard: ShardReport | undefined;
}

export function filesOf(job: Job): readonly string[] {
  if ('traces' in job) return job.traces;
  return ['cfg' in job ? job.cfg : job.test.name];
}

/** @throws InputError if a path is missing, or holds nothing to check */
export async function planChecks(
  operands: readonly string[],
  cfg: string | undefined,
  shard: Shard | undefined,
): Promise<Plan> {
  const paths = expandPatterns(operands);
  for (const path of paths) statSync(path, { bigint: true });
  const listings = new Map(paths.map((path) => [path, listFiles(path)]));
  const entries = distinct([...listings.values()].flat());
  const only = onlyModel(operands, cfg);
  const { jobs, unusedModules } =
    only === undefined ? findModels(paths, entries) : { jobs: [only], unusedModules: [] };
  const found: Entry[] = [];
  for (const [path, files] of listings) found.push(...(await tracesOf(path, files)));
  const traces = distinct(found).map(({ file }) => file);
  const files = [...jobs.flatMap(filesOf), ...traces];
  if (files.length === 0) throw new InputError('no-models', `no cfg file or trace in ${operands.join(', ')}`);
  const namesInDirectory = new Map(entries.map(({ file, name }) => [file, name]));
  const own = new Set(shard === undefined ? files : filesOfShard({ files, namesInDirectory }, shard));
  const traceJob = { traces: traces.filter((file) => own.has(file)), library: paths.filter(isDirectory) };
  return {
    jobs: [...jobs, traceJob].filter((job) => filesOf(job).some((file) => own.has(file))),
    unusedModules,
    shard: shard && { ...shard, selected: own.size, total: files.length },
  };
}

/** A module that is the only argument stands for one model, as it does for `synod explore`. */
function onlyModel(
  [module = '', ...others]: readonly string[],
  given: string | undefined,
): Model | undefined {
  const cfg = given ?? `${module.slice(0, -4)}.cfg`;
  if (others.length === 0 && isModule(module) && (given !== undefined || existsSync(cfg)))
    return { module, cfg };
  if (given === undefined) return undefined;
  throw new InputError(
    'options',
    '--cfg needs exactly one module: to check several models, name their cfg files',
  );
}

function findModels(paths: readonly string[], entries: readonly Entry[]): Omit<Plan, 'shard'> {
  const modules = entries.map(({ file }) => file).filter(isModule);
  const finder = new ModelFinder(modules);
  const implied = paths.filter(isModule).flatMap((module) => finder.cfgsOf(module));
  const cfgs = distinct([
    ...entries.filter(({ file }) => isCfg(file)),
    ...implied.map((file) => ({ file, name: basename(file) })),
  ]);
  const jobs = cfgs.map(({ file: cfg }): Model | Row => {
    const module = finder.moduleOf(cfg);
    return typeof module === 'string' ? { cfg, module } : errorRow({ cfg }, module);
  });
  const roots = new Set(jobs.flatMap((job) => ('cfg' in job ? resolve(job.module) : [])));
  const used = new Set([...modules, ...roots].flatMap(referencesOf));
  const unused = modules.filter((module) => !roots.has(resolve(module)) && !used.has(nameOf(module)));
  const message =
    'this module has no valid cfg file, and no other uses it. To leave it out, name its directory';
  const named = unused.filter((file) => paths.includes(file));
  return {
    jobs: [
      ...jobs,
      ...named.map((file) => errorRow({ module: file }, new InputError('no-file', message, { file }))),
    ],
    unusedModules: unused.filter((file) => !named.includes(file)),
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
async function tracesOf(path: string, entries: readonly Entry[]): Promise<readonly Entry[]> {
  const others = entries.filter(({ file }) => !isCompanionFile(file));
  if (!isDirectory(path)) return others;
  const hasModels = entries.some(({ file }) => isModule(file) || isCfg(file));
  if (!hasModels && others.length === 0) throw new InputError('no-models', `no cfg file or trace in ${path}`);
  if (!hasModels || others.length === 0) return others;
  const { selectTraces } = await import('@synod/validate/internal');
  const traces = new Set(await selectTraces(others.map(({ file }) => file)));
  return others.filter(({ file }) => traces.has(file));
}

function distinct(entries: readonly Entry[]): readonly Entry[] {
  const seen = new Set<string>();
  return entries.filter(({ file }) => !seen.has(resolve(file)) && seen.add(resolve(file)));
}
