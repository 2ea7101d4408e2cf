// Reads all that the plan of `synod check` needs to know about the files. It decides nothing about them.
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, normalize, resolve } from 'node:path';
import { InputError, parseConfig } from '@synod/tla';
import { readTextSync, specFile } from '@synod/tla/node/internal';
import { extendedModules, referencedModules } from '@synod/tlc/internal';
import { isCompanionFile } from '@synod/validate/internal';
import { exclusionTest, expandPatterns, isDirectory, isRegularFile } from '../../terminal/patterns.js';
import {
  defaultCfg,
  type Entry,
  isCfg,
  isModule,
  listFiles,
  ModelFinder,
  readDirectives,
} from './find-models.js';
import { type Problem, problemOf } from './problem.js';

/** The parsed command line. */
export interface CheckRequest {
  readonly operands: readonly string[];
  /** Further arguments, which are only traces, and get the options for traces. */
  readonly ownTraces?: readonly string[] | undefined;
  /** Whether the traces were among the arguments, so that a module is not the only one. */
  readonly isSplit?: boolean;
  readonly cfg?: string | undefined;
  readonly spec?: string | undefined;
  /** The cfg file of `spec`, if models are checked too. They have their own. */
  readonly specCfg?: string | undefined;
  readonly project?: string | undefined;
  readonly libraries: readonly string[];
  readonly exclude: readonly string[];
  /** The option that asks for only the traces to be checked. */
  readonly tracesOnly?: string | undefined;
  /** An option that no model takes. */
  readonly notForModels?: string | undefined;
  /** An option that no trace takes. */
  readonly notForTraces?: string | undefined;
  /** Whether the traces in directories are ignored. */
  readonly modelsOnly?: boolean;
  /** An option that needs a single model. */
  readonly notForRows?: string | undefined;
  /** Whether an option selects among the files, so that even one model is a row. */
  readonly isMultiModelRun?: boolean;
}

export interface Found extends Entry {
  /** An argument names or contains it, or else it lies beside a named module, or a directory below one. */
  readonly origin: 'named' | 'contained' | 'beside' | 'below';
  readonly isExcluded: boolean;
  /** Set for a file among the logs in which no event was seen, such as a package.json. */
  readonly hasNoEvents?: boolean;
}

export interface FoundCfg extends Found {
  /** By its name or its directive. */
  readonly module: string | Problem;
  /** False for another program's file, such as setup.cfg. */
  readonly isValid: boolean;
  readonly hasExpectation: boolean;
  /** Whether the arguments hold all modules of its directory, and so stand for that directory. */
  readonly isCovered: boolean;
}

export const isGiven = ({ origin }: Found): boolean => origin === 'named' || origin === 'contained';
export const pathsOf = (files: readonly Found[]): Set<string> =>
  new Set(files.map(({ file }) => resolve(file)));

/** The absolute path of its module, or '' if it has none. */
export const rootOf = ({ module }: FoundCfg): string => (typeof module === 'string' ? resolve(module) : '');

export interface Files {
  readonly modules: readonly Found[];
  readonly cfgs: readonly FoundCfg[];
  readonly traces: readonly Found[];
  /** Whether every trace that has options of its own is excluded. If so, they are in `traces`. */
  readonly excludesOwnTraces: boolean;
  /** Files without Synod's header that might have been meant as traces. */
  readonly logs: readonly Found[];
  readonly missing: readonly string[];
  /** The arguments that can be neither a model nor one of the command's traces. */
  readonly strays: readonly string[];
  /** The directories among the arguments that hold nothing to check. */
  readonly empty: readonly string[];
  /** The cfg file of the first argument, if that is a module, and the file exists or is given. */
  readonly ownCfg:
    | {
        readonly file: string;
        readonly hasExpectation: boolean;
        /** False if it is excluded, or says that it belongs to another module. */
        readonly isAvailable: boolean;
      }
    | undefined;
  /** By absolute path: a module and all that it extends or instantiates, directly or not. */
  readonly closures: ReadonlyMap<string, readonly string[]>;
  /** The same for EXTENDS alone. */
  readonly extensions: ReadonlyMap<string, readonly string[]>;
  /** The names in any EXTENDS or INSTANCE of those modules. */
  readonly referenced: ReadonlySet<string>;
  /** By absolute path, the line of a module's `expect` comment. */
  readonly expectLines: ReadonlyMap<string, number>;
}

/** @throws InputError if a pattern matches nothing, or a directory cannot be read */
export async function findFiles(request: CheckRequest): Promise<Files> {
  const { operands, ownTraces = [], cfg, spec, libraries, exclude, tracesOnly, modelsOnly } = request;
  const isExcluded = exclusionTest(exclude);
  const paths = expandPatterns(operands);
  const named = new Set(paths.map((path) => resolve(path)));
  const found = (file: string, origin: Found['origin'], name = basename(file)): Found => ({
    file,
    name,
    origin: named.has(resolve(file)) ? 'named' : origin,
    isExcluded: isExcluded(file),
  });
  const listings = paths.map((path) =>
    listFiles(path).map(({ file, name }) => found(file, 'contained', name)),
  );
  const given = distinct(listings.flat());
  const modules = given.filter(({ file }) => isModule(file));
  const modulePaths = new Set(modules.map(({ file }) => resolve(file)));
  const finder = new ModelFinder(
    modules.map(({ file }) => file),
    libraries,
  );
  const beside = [...new Set(paths.filter(isModule).map((file) => dirname(file)))].flatMap((dir) =>
    finder.list(dir),
  );
  const below = beside.filter(isDirectory).flatMap((dir) => finder.list(dir));
  const near = [
    ...beside.filter(isCfg).map((file) => found(file, 'beside')),
    ...below.filter(isCfg).map((file) => found(file, 'below')),
  ].filter(({ file }) => isRegularFile(file) || !existsSync(file));
  const cfgs = distinct([...given.filter(({ file }) => isCfg(file)), ...near]).flatMap(
    (entry): FoundCfg[] => {
      const neighbours = finder.list(dirname(entry.file)).filter(isModule);
      return finder.modulesOf(entry.file).map((module) => ({
        ...entry,
        module: typeof module === 'string' ? module : problemOf(module),
        isValid: !(attempt(() => parseConfig(textOf(entry.file))) instanceof Error),
        hasExpectation: 'expect' in attempt(() => readDirectives(entry.file)),
        isCovered: neighbours.every((file) => modulePaths.has(resolve(file))),
      }));
    },
  );
  const roots = [spec, ...modulePaths, ...cfgs.map(({ module }) => module)].filter(
    (root) => typeof root === 'string',
  );
  const selections = await Promise.all(
    tracesOnly === undefined && modelsOnly !== true ? listings.map(tracesOf) : [],
  );
  const own = expandPatterns(ownTraces)
    .flatMap(listFiles)
    .map(({ file }) => found(file, 'contained'));
  const taken = new Set(own.map(({ file }) => resolve(file)));
  const excludesOwnTraces = own.length > 0 && own.every((trace) => trace.isExcluded);
  const others = (kind: 'traces' | 'logs'): readonly Found[] =>
    distinct(selections.flatMap((selection) => selection[kind])).filter(
      ({ file }) => !taken.has(resolve(file)),
    );
  return {
    modules,
    cfgs,
    traces: [...others('traces'), ...(excludesOwnTraces ? own : [])],
    excludesOwnTraces,
    logs: others('logs'),
    missing: paths.filter((path) => !existsSync(path)),
    strays: paths.filter((path) => !mayHoldModels(path) && (modelsOnly === true || !existsSync(path))),
    empty: paths.filter((path, i) => isDirectory(path) && !isExcluded(path) && isEmpty(listings[i])),
    ownCfg: isModule(operands[0] ?? '') ? ownCfgOf(operands[0] ?? '', cfg, cfgs) : undefined,
    ...readModules(roots, libraries),
  };
}

const mayHoldModels = (path: string): boolean => isModule(path) || isCfg(path) || isDirectory(path);

const isEmpty = (files: readonly Found[] = []): boolean =>
  files.every(({ file }) => isCompanionFile(file) && !isModule(file) && !isCfg(file));

function ownCfgOf(module: string, given: string | undefined, cfgs: Files['cfgs']): Files['ownCfg'] {
  const file = given ?? defaultCfg(module);
  if (given === undefined && !existsSync(file)) return undefined;
  const directives = attempt(() => readDirectives(file));
  const isMisspelt = directives instanceof InputError && directives.code === 'directive';
  const entries = given === undefined ? cfgs.filter((cfg) => resolve(cfg.file) === resolve(file)) : [];
  const [entry] = entries;
  const isReassigned =
    entry !== undefined && 'module' in directives && !entries.some((cfg) => cfg.module === normalize(module));
  return {
    file,
    hasExpectation: isMisspelt || 'expect' in directives,
    isAvailable: !isReassigned && entry?.isExcluded !== true,
  };
}

const withRealPath = (file: string): readonly string[] =>
  existsSync(file) ? [file, realpathSync(file)] : [file];

function readModules(
  roots: readonly string[],
  libraries: readonly string[],
): Pick<Files, 'closures' | 'extensions' | 'referenced' | 'expectLines'> {
  const references = new Map<string, Record<'all' | 'extended', readonly string[]>>();
  const expectLines = new Map<string, number>();
  const read = (file: string): Record<'all' | 'extended', readonly string[]> => {
    const text = textOf(file);
    const index = text.split('\n').findIndex((line) => /[\\(]\*\s*synod:\s*expect\b/.test(line));
    if (index >= 0) expectLines.set(file, index + 1);
    const names = { all: referencedModules(text), extended: extendedModules(text) };
    references.set(file, names);
    return names;
  };
  const closureOf = (root: string, kind: 'all' | 'extended'): readonly string[] => {
    const closure = new Set([root]);
    for (const file of closure)
      for (const name of (references.get(file) ?? read(file))[kind]) {
        const places = [
          specFile(dirname(root), `${name}.tla`),
          ...libraries.map((dir) => join(dir, `${name}.tla`)),
        ];
        closure.add(resolve(places.find(existsSync) ?? root));
      }
    return [...closure];
  };
  const paths = [...new Set(roots.map((file) => resolve(file)))];
  return {
    closures: new Map(paths.map((root) => [root, closureOf(root, 'all').flatMap(withRealPath)])),
    extensions: new Map(paths.map((root) => [root, closureOf(root, 'extended')])),
    referenced: new Set([...references.values()].flatMap(({ all }) => all)),
    expectLines,
  };
}

/** Beside specifications, other files are expected. Elsewhere, each has to be a trace. */
async function tracesOf(listing: readonly Found[]): Promise<Pick<Files, 'traces' | 'logs'>> {
  const others = new Map(
    listing.filter(({ file }) => !isCompanionFile(file)).map((entry) => [entry.file, entry]),
  );
  const hasModels = listing.some(({ file }) => isModule(file) || isCfg(file));
  if (!hasModels || others.size === 0) return { traces: [...others.values()], logs: [] };
  const { traces, ignored, neighbours } = await (await import('@synod/validate/internal')).selectTraces([
    ...others.keys(),
  ]);
  const entryOf = (file: string): Found => others.get(file) as Found;
  return {
    traces: traces.map(entryOf),
    logs: [...ignored.map(entryOf), ...neighbours.map((file) => ({ ...entryOf(file), hasNoEvents: true }))],
  };
}

/** A pipe can be read only once, so it is left to the job. */
function textOf(file: string): string {
  const text = isRegularFile(file) ? attempt(() => readTextSync(file)) : '';
  return typeof text === 'string' ? text : '';
}

/** The job that needs the file meets the error again, and reports it. */
function attempt<T>(read: () => T): T | Error {
  try {
    return read();
  } catch (error) {
    return error as Error;
  }
}

/** Keeps the first entry of each file. */
export function distinct<T extends Found>(entries: readonly T[]): readonly T[] {
  const seen = new Set<string>();
  return entries.filter(({ file }) => !seen.has(resolve(file)) && seen.add(resolve(file)));
}
