import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { StateGraph } from '@synod/spec';
import { EvaluationError, InputError, key, type TlaValue } from '@synod/tla';
import { readManifest, verifySources } from '@synod/tla/node';
import { openModule } from '../engine/open.js';
import type { ExportedGraph } from '../graph/exported-graph.js';
import { memoize } from '../memoize.js';
import { namedValues } from '../state-values.js';
import { graphSpace } from '../trace/space/graph.js';
import type { StateSpace } from '../trace/space/state-space.js';
import type { Trace } from '../trace/trace.js';
import type { FileReference } from './files.js';
import { pathOf } from './files.js';
import type { Model, ResultCache } from './model.js';
import { checkHeader, moduleGuards, type OpenedModule } from './module.js';
import { exportDirectory, openGraph } from './open-graph.js';
import type { AnyVocabulary, Vocabulary } from './vocabulary.js';

/** The inputs of {@link openModel}, as paths or file URLs. */
export interface OpenModelOptions {
  /** The output of TLC's `-dump dot,actionlabels`, a `synod export` directory, or a state graph file. */
  readonly graph: FileReference;
  /** The TLA+ module. It provides parameter names and is used to explain divergences. */
  readonly spec?: FileReference | undefined;
  /**
   * The cfg file. Together with the module it provides constants, operators and guards. Default: the cfg file recorded
   * by `synod export`. A plain TLC dump does not record its cfg file.
   */
  readonly cfg?: FileReference | undefined;
  /** Directories and archives (jar, zip) to search for modules that are not in the module's directory. */
  readonly library?: readonly string[] | undefined;
  /** The console output of the TLC run that wrote the graph, used to check that the graph is complete. */
  readonly log?: FileReference | undefined;
  /** The order of the variables, if the file does not specify one. */
  readonly variables?: readonly string[] | undefined;
  /** The model's name in reports. Default: the path of the graph. */
  readonly name?: string | undefined;
  /** A cache for the parsed graph of a `synod export` directory and for the module's semantic analysis. */
  readonly keep?: ResultCache | undefined;
}

/**
 * Opens a state graph that TLC exported as a model for trace validation.
 *
 * @typeParam V the actions and variables of the specification, as `synod types` writes them
 * @throws InputError if a file cannot be read, the graph is unsuitable for validation, or the source files in the
 * directory of `spec` have changed since the export
 */
export async function openModel<V extends Vocabulary = AnyVocabulary>(
  options: OpenModelOptions,
): Promise<Model<V>> {
  const file = pathOf(options.graph);
  const { name = file, keep: cache, variables } = options;
  const [specFile, cfg, log] = [options.spec, options.cfg, options.log].map((path) => path && pathOf(path));
  const exportCfg = specFile === undefined ? undefined : await assertUpToDate(file, specFile);
  const sharedCfg = specFile !== undefined;
  const exported = await openGraph(file, { cfg, sharedCfg, log, variables, keep: cache });
  assertUsableGraph(exported, file);
  const spec = specFile === undefined ? undefined : await openSpec(specFile, cfg, exportCfg, options);
  if (spec !== undefined) assertSameVariables(exported, spec, file);
  if (specFile !== undefined && exportCfg !== undefined && cfg !== undefined)
    await assertSameConstants(specFile, cfg, spec?.constants, exportCfg, options.library);
  const { graph, known } = exported;
  const operators = spec?.constants && operatorsOf(spec, graph.variables, (state) => graph.values(state));
  // If the module is available, `admit` checks the trace's module name more accurately.
  const space = graphSpace(spec === undefined ? graph : { ...graph, name: '' }, {
    parameters: known.parameters,
    formals: new Map([...exported.formals, ...(spec === undefined ? [] : actionsOf(spec, graph, file))]),
    // `synod export` labels every transition with its action.
    ...(exportDirectory(file) === undefined ? { coarse: unidentifiedActionLabels(graph, spec) } : {}),
    ...(operators === undefined ? {} : { operators }),
    invariants: spec?.constants && invariantsOf(spec, graph),
  });
  const isCfgUnused = spec !== undefined && cfg !== undefined && spec.constants === undefined;
  return {
    spec: spec?.root ?? graph.name,
    name,
    space,
    graph: () => graph,
    guards: spec && moduleGuards(spec, space),
    constants: spec?.constants,
    warnings: [
      ...exported.warnings,
      ...(known.complete ? [] : [incompleteWarning]),
      ...(isCfgUnused ? [otherModuleWarning(cfg, spec.root)] : []),
    ],
    admit: (trace) => (cfg === undefined ? checkHeaderLeniently : checkHeader)(trace, spec, name),
  };
}

/** Opens the module with the given cfg file or, by default, with the export's cfg file if it fits the module. */
async function openSpec(
  specFile: string,
  cfg: string | undefined,
  exportCfg: string | undefined,
  { library, keep: cache }: OpenModelOptions,
): Promise<OpenedModule> {
  if (cfg === undefined && exportCfg !== undefined && existsSync(exportCfg)) {
    try {
      const spec = await openModule(specFile, exportCfg, library, cache);
      if (spec.constants !== undefined) return spec;
    } catch (error) {
      // The export's cfg file may belong to a module that extends this one.
      if (!(error instanceof InputError)) throw error;
    }
  }
  return openModule(specFile, cfg, library, cache);
}

const incompleteWarning =
  'the graph may be incomplete, so a valid step could be reported as not allowed (pass the output of the TLC run with --tlc-output).';
function otherModuleWarning(cfg: string, root: string): string {
  return `${cfg} overrides definitions that are not in ${root}, so ${root} is not evaluated and false conjuncts are not reported. Use --spec to pass the module that this cfg file belongs to.`;
}

/**
 * Checks that the source files of an export are unchanged. Missing files are ignored.
 *
 * @returns the path of the export's cfg file
 */
async function assertUpToDate(file: string, specFile: string): Promise<string | undefined> {
  const dir = exportDirectory(file);
  if (dir === undefined) return undefined;
  const manifest = await readManifest(dir);
  const specDirectory = dirname(specFile);
  const existing = Object.entries(manifest.sources).filter(([name]) => existsSync(join(specDirectory, name)));
  const cfg = Object.keys(manifest.sources).find((name) => name.endsWith('.cfg')) ?? `${manifest.model}.cfg`;
  const withCfg = cfg === `${manifest.model}.cfg` ? '' : ` --cfg ${join(specDirectory, cfg)}`;
  const command = `synod export --spec ${join(specDirectory, `${manifest.model}.tla`)}${withCfg} --out ${dir}`;
  await verifySources({ ...manifest, sources: Object.fromEntries(existing) }, specDirectory, command);
  return join(specDirectory, cfg);
}

/** Rejects constants that differ from those of the export, because they describe a different state space. */
async function assertSameConstants(
  specFile: string,
  cfg: string,
  constants: OpenedModule['constants'],
  exportCfg: string,
  library: readonly string[] | undefined,
): Promise<void> {
  if (resolve(cfg) === resolve(exportCfg) || !existsSync(exportCfg)) return;
  const original = await openModule(specFile, exportCfg, library);
  for (const [name, value] of Object.entries(original.constants ?? {})) {
    const actual = constants?.[name];
    if (actual === undefined || key(actual) === key(value)) continue;
    const message = `${name} is ${key(actual)} here, but ${key(value)} in the graph, which was exported with ${exportCfg}; pass that file with --cfg`;
    throw new InputError('other-constants', message, { file: cfg });
  }
}

/**
 * The module's actions that may label transitions. `synod export` labels them with the disjuncts of Next, not with Next
 * itself.
 */
function actionsOf(
  { formulas: { actions, nextName: next } }: OpenedModule,
  { labels }: StateGraph,
  file: string,
): readonly (readonly [string, readonly string[]])[] {
  const mayUseNextLabel = exportDirectory(file) === undefined || labels.some(({ action }) => action === next);
  return [...actions].filter(([name]) => mayUseNextLabel || name !== next);
}

/**
 * The labels that TLC uses when it cannot identify an action: the next-state relation, or a name that the module lacks.
 * Without the module, the next-state relation is assumed to be called Next.
 */
function unidentifiedActionLabels(
  { labels }: StateGraph,
  spec: OpenedModule | undefined,
): ReadonlySet<string> {
  const names = new Set(labels.map(({ action }) => action));
  const isUnidentified = (name: string): boolean => {
    if (name === '' || name === 'UnnamedAction') return true;
    if (spec === undefined) return name === 'Next';
    const { actions, nextName: next } = spec.formulas;
    const isKnown = actions.has(name) || [...actions.keys()].some((action) => action.endsWith(`!${name}`));
    return !isKnown || (name === next && actions.size > 1);
  };
  return new Set([...names].filter(isUnidentified));
}

function assertUsableGraph({ known, kind }: ExportedGraph, file: string): void {
  const fail = (reason: string): never => {
    throw new InputError(
      'no-graph',
      `cannot validate traces against this file: ${reason}. Run TLC with -dump dot,actionlabels to get a state graph.`,
      { file },
    );
  };
  if (kind === 'error-trace' || kind === 'output')
    fail('it is a single behaviour printed by TLC, not a state graph');
  if (!known.steps) fail('it has states, but no transitions');
  if (!known.initial) fail('it does not identify the initial states');
  if (!known.values) fail("it does not preserve the specification's values");
}

function assertSameVariables({ graph }: ExportedGraph, { root, formulas }: OpenedModule, file: string): void {
  const declared = formulas.variables;
  if (declared.toSorted().join() === graph.variables.toSorted().join()) return;
  const message = `this graph is for a different specification: it has the variables ${graph.variables.join(', ')}, but ${root} declares ${declared.join(', ')}.`;
  throw new InputError('other-spec', message, { file });
}

/**
 * Rejects a trace for a different module, but only warns if its constants differ. Used when no cfg file was passed.
 */
function checkHeaderLeniently(
  trace: Pick<Trace, 'header'>,
  spec: OpenedModule | undefined,
  name: string,
): readonly string[] {
  try {
    return checkHeader(trace, spec, name);
  } catch (error) {
    if (!(error instanceof InputError) || error.code === 'other-spec') throw error;
    return [error.message];
  }
}

/** The invariants of the cfg file, each evaluated once per state. */
function invariantsOf(spec: OpenedModule, graph: StateGraph): StateSpace['invariants'] {
  return spec.config?.invariants.map((name) => ({
    name,
    holds: memoize(
      (state: number) =>
        spec.text?.evaluate(name, namedValues(graph.variables, graph.values(state))) === true,
    ),
  }));
}

/** The operators of the TLA+ module, each evaluated once per state. */
function operatorsOf(
  spec: OpenedModule,
  variables: readonly string[],
  values: (state: number) => readonly TlaValue[],
): ReadonlyMap<string, (state: number) => TlaValue> {
  const evaluate = (name: string, state: number): TlaValue => {
    try {
      return (spec.text as NonNullable<typeof spec.text>).evaluate(
        name,
        namedValues(variables, values(state)),
      );
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      throw new InputError('derived', `cannot evaluate derived.${name}: ${error.message}`, error.place, {
        cause: error,
      });
    }
  };
  return new Map(
    spec.formulas.operators.map((name) => [name, memoize((state: number) => evaluate(name, state))]),
  );
}
