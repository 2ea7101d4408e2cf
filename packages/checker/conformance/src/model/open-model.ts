import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { StateGraph } from '@synod/spec';
import { EvaluationError, InputError, key, type TlaValue } from '@synod/tla';
import { readManifest, verifySources } from '@synod/tla/node';
import { named } from '../divergence.js';
import { openModule, pathOf } from '../engine/open-engine.js';
import type { ExportedGraph } from '../graph/exported-graph.js';
import { onceForEach } from '../once.js';
import { graphSpace } from '../trace/graph-space.js';
import type { StateSpace } from '../trace/space.js';
import type { Trace } from '../trace/trace.js';
import type { Keep, Model } from './model.js';
import type { FileReference } from './model-config.js';
import type { AnyVocabulary, Vocabulary } from './model-vocabulary.js';
import { exportFolder, openGraph } from './open-graph.js';
import { admitted, type OpenedModule, textGuards } from './opened-module.js';

/** The files that {@link openModel} reads: paths, or URLs of files. */
export interface OpenModelOptions {
  /** The output of TLC with `-dump dot,actionlabels`, a folder of `synod export`, or a state graph. */
  readonly graph: FileReference;
  /** The module: with it there are names of parameters, and its text to explain by. */
  readonly spec?: FileReference | undefined;
  /**
   * The cfg file: with it and the module there are constants, operators and guards. Unless given, it is the one that an export was
   * made with. A dump of TLC does not say which that was.
   */
  readonly cfg?: FileReference | undefined;
  /** Folders and archives (jar, zip) with modules that are not beside the module. */
  readonly library?: readonly string[] | undefined;
  /** TLC's own output of the run that wrote the graph, to know that the graph is whole. */
  readonly log?: FileReference | undefined;
  /** The variables in the order wanted, where the file does not say. */
  readonly variables?: readonly string[] | undefined;
  /** The model's name for people: the file of the graph, unless given. */
  readonly name?: string | undefined;
  /** Keeps the graph of an export, and what is found in the module, for later runs. */
  readonly keep?: Keep | undefined;
}

/**
 * Opens a graph of any specification, as TLC exported it, for executions to be held against.
 *
 * @typeParam V the actions and variables of the specification, as `synod types` writes them
 * @throws InputError if a file cannot be read, if the graph is not one that can be judged by, or if it is an export of
 *   files that have changed since, as they lie beside `spec`
 */
export async function openModel<V extends Vocabulary = AnyVocabulary>(
  options: OpenModelOptions,
): Promise<Model<V>> {
  const file = pathOf(options.graph);
  const { name = file, keep, variables } = options;
  const [specFile, cfg, log] = [options.spec, options.cfg, options.log].map((path) => path && pathOf(path));
  const madeWith = specFile === undefined ? undefined : await refuseStale(file, specFile);
  const sharedCfg = specFile !== undefined;
  const exported = await openGraph(file, { cfg, sharedCfg, log, variables, keep });
  refuseUseless(exported, file);
  const spec = specFile === undefined ? undefined : await specOf(specFile, cfg, madeWith, options);
  if (spec !== undefined) refuseOtherVariables(exported, spec, file);
  if (specFile !== undefined && madeWith !== undefined && cfg !== undefined)
    await refuseOtherCfg(specFile, cfg, spec?.constants, madeWith, options.library);
  const { graph, known } = exported;
  const operators = spec?.constants && operatorsOf(spec, graph.variables, (state) => graph.values(state));
  // Which modules a trace may be one of is known better where the module is there: see `admit`.
  const space = graphSpace(spec === undefined ? graph : { ...graph, name: '' }, {
    parameters: known.parameters,
    formals: new Map([...exported.formals, ...(spec === undefined ? [] : actionsOf(spec, graph, file))]),
    // In an export of its own, every step has the name of its action.
    ...(exportFolder(file) === undefined ? { coarse: coarseNames(graph, spec) } : {}),
    ...(operators === undefined ? {} : { operators }),
    invariants: spec?.constants && invariantsOf(spec, graph),
  });
  const unusedCfg = spec !== undefined && cfg !== undefined && spec.constants === undefined;
  return {
    spec: spec?.root ?? graph.name,
    name,
    space,
    graph: () => graph,
    guards: spec && textGuards(spec, space),
    constants: spec?.constants,
    warnings: [
      ...exported.warnings,
      ...(known.complete ? [] : [notComplete]),
      ...(unusedCfg ? [otherModule(cfg, spec.root)] : []),
    ],
    admit: (trace) => (cfg === undefined ? admittedLeniently : admitted)(trace, spec, name),
  };
}

/** The module with the cfg file that was named, or else with the one that the export was made with, if that is for this module. */
async function specOf(
  specFile: string,
  cfg: string | undefined,
  madeWith: string | undefined,
  { library, keep }: OpenModelOptions,
): Promise<OpenedModule> {
  if (cfg === undefined && madeWith !== undefined && existsSync(madeWith)) {
    try {
      const spec = await openModule(specFile, madeWith, library, keep);
      if (spec.constants !== undefined) return spec;
    } catch (error) {
      // It may be the cfg file of a module that extends this one.
      if (!(error instanceof InputError)) throw error;
    }
  }
  return openModule(specFile, cfg, library, keep);
}

const notComplete =
  'the graph may be incomplete: a step that it lacks would be reported as not allowed (name the output of the run with --tlc-output).';
function otherModule(cfg: string, root: string): string {
  return `${cfg} replaces what ${root} alone does not define, so that nothing of ${root} is evaluated, such as a conjunct that is false: name the module that this cfg file is for with --spec.`;
}

/**
 * Holds an export to the files that it was made of, as far as they are there.
 *
 * @returns the path of its cfg file
 */
async function refuseStale(file: string, specFile: string): Promise<string | undefined> {
  const folder = exportFolder(file);
  if (folder === undefined) return undefined;
  const manifest = await readManifest(folder);
  const specs = dirname(specFile);
  const there = Object.entries(manifest.sources).filter(([name]) => existsSync(join(specs, name)));
  const cfg = Object.keys(manifest.sources).find((name) => name.endsWith('.cfg')) ?? `${manifest.model}.cfg`;
  const withCfg = cfg === `${manifest.model}.cfg` ? '' : ` --cfg ${join(specs, cfg)}`;
  const again = `synod export --spec ${join(specs, `${manifest.model}.tla`)}${withCfg} --out ${folder}`;
  await verifySources({ ...manifest, sources: Object.fromEntries(there) }, specs, again);
  return join(specs, cfg);
}

/** Refuses constants that the graph was not made with: what is said of them would be said of other states. */
async function refuseOtherCfg(
  specFile: string,
  cfg: string,
  constants: OpenedModule['constants'],
  madeWith: string,
  library: readonly string[] | undefined,
): Promise<void> {
  if (resolve(cfg) === resolve(madeWith) || !existsSync(madeWith)) return;
  const made = await openModule(specFile, madeWith, library);
  for (const [name, value] of Object.entries(made.constants ?? {})) {
    const given = constants?.[name];
    if (given === undefined || key(given) === key(value)) continue;
    const message = `${name} is ${key(given)} here, and ${key(value)} in the graph, which was made with ${madeWith}: name that with --cfg`;
    throw new InputError('other-constants', message, { file: cfg });
  }
}

/** The actions of a module that steps may be of: in an export of its own, none is labelled with the Next that has parts. */
function actionsOf(
  { formulas: { actions, nextName: next } }: OpenedModule,
  { labels }: StateGraph,
  file: string,
): readonly (readonly [string, readonly string[]])[] {
  const isNamed = exportFolder(file) === undefined || labels.some(({ action }) => action === next);
  return [...actions].filter(([name]) => isNamed || name !== next);
}

/**
 * The names that TLC gives to steps whose action it cannot tell: that of Next, or one that the module does not know.
 * Without the module, Next has its usual name.
 */
function coarseNames({ labels }: StateGraph, spec: OpenedModule | undefined): ReadonlySet<string> {
  const names = new Set(labels.map(({ action }) => action));
  const isCoarse = (name: string): boolean => {
    if (name === '' || name === 'UnnamedAction') return true;
    if (spec === undefined) return name === 'Next';
    const { actions, nextName: next } = spec.formulas;
    const isKnown = actions.has(name) || [...actions.keys()].some((action) => action.endsWith(`!${name}`));
    return !isKnown || (name === next && actions.size > 1);
  };
  return new Set([...names].filter(isCoarse));
}

function refuseUseless({ known, kind }: ExportedGraph, file: string): void {
  const refuse = (what: string): never => {
    throw new InputError(
      'no-graph',
      `traces cannot be checked against this: ${what}. Have TLC write a graph with -dump dot,actionlabels.`,
      { file },
    );
  };
  if (kind === 'error-trace' || kind === 'output')
    refuse('it is a single behaviour that TLC printed, and no graph');
  if (!known.steps) refuse('it has states, and no steps');
  if (!known.initial) refuse('it does not say which states are initial');
  if (!known.values) refuse('its values are not those of the specification');
}

function refuseOtherVariables(
  { graph }: ExportedGraph,
  { root, formulas }: OpenedModule,
  file: string,
): void {
  const declared = formulas.variables;
  if (declared.toSorted().join() === graph.variables.toSorted().join()) return;
  const message = `this is a graph of another specification: it has the variables ${graph.variables.join(', ')}, and ${root} declares ${declared.join(', ')}.`;
  throw new InputError('other-spec', message, { file });
}

/** Refuses a trace of another module, and only warns of other constants: where nobody names a cfg file, they need not be the same. */
function admittedLeniently(
  trace: Pick<Trace, 'header'>,
  spec: OpenedModule | undefined,
  name: string,
): readonly string[] {
  try {
    return admitted(trace, spec, name);
  } catch (error) {
    if (!(error instanceof InputError) || error.code === 'other-spec') throw error;
    return [error.message];
  }
}

/** The invariants of the cfg file, each evaluated once per state. */
function invariantsOf(spec: OpenedModule, graph: StateGraph): StateSpace['invariants'] {
  return spec.config?.invariants.map((name) => ({
    name,
    holds: onceForEach(
      (state: number) => spec.text?.evaluate(name, named(graph.variables, graph.values(state))) === true,
    ),
  }));
}

/** Operators as the module's text defines them, each evaluated once in a state. */
function operatorsOf(
  spec: OpenedModule,
  variables: readonly string[],
  values: (state: number) => readonly TlaValue[],
): ReadonlyMap<string, (state: number) => TlaValue> {
  const evaluate = (name: string, state: number): TlaValue => {
    try {
      return (spec.text as NonNullable<typeof spec.text>).evaluate(name, named(variables, values(state)));
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      throw new InputError('derived', `derived.${name} cannot be evaluated: ${error.message}`, error.place, {
        cause: error,
      });
    }
  };
  return new Map(
    spec.formulas.operators.map((name) => [name, onceForEach((state: number) => evaluate(name, state))]),
  );
}
