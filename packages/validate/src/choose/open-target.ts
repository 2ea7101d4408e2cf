import { basename, dirname, join } from 'node:path';
import {
  type fitToTlc,
  folderOf,
  impliedActionsOf,
  type ModelEntry,
  openBundled,
  openSelected,
  type Project,
  restrictToBundled,
  traceConstants,
} from '@synod/models/internal';
import { type Model } from '@synod/state-space/internal';
import { type Config, InputError, key } from '@synod/tla';
import type { Trace, TraceReport, TraceValidator } from '@synod/trace-validation/internal';
import type { TlcModel } from '@synod/trace-validation/node/internal';
import type { ValidationContext } from '../context.js';
import type { Settings } from '../options.js';
import { cfgOf } from './find-models.js';
import { withCurrentModel } from './renamed-model.js';
import { chooseRoute, type Route } from './route.js';

/** The model that a trace is validated against. */
export type Target = Model | TraceValidator;

/**
 * The engine and the target for validating a trace. `graph` uses a state graph exported from TLC, `model` a bundled
 * specification written in TypeScript, `spec` a compiled TLA+ specification, and `tlc` runs TLC.
 */
export type EngineChoice =
  ({ readonly engine: 'graph' | 'model' | 'spec'; readonly target: Target } & OwnCfg) | TlcChoice;

/** Set if the model is the user's. */
type OwnCfg = Pick<TraceReport, 'cfg'>;

export function withCfg(report: TraceReport, { cfg }: OwnCfg): TraceReport {
  return cfg === undefined ? report : { ...report, cfg };
}

export interface TlcChoice extends OwnCfg {
  readonly engine: 'tlc';
  readonly model: TlcModel;
  /** If available, a target with which another engine can explain a divergence found by TLC. */
  readonly target: Target | undefined;
  /** Set if the model's constants were replaced by those of the run. */
  readonly fitted?: ReturnType<typeof fitToTlc>;
}

async function openTypeScript(
  { host, options }: ValidationContext,
  module: string,
  base?: ModelEntry,
): Promise<Target> {
  const project = await host.openProject();
  // These imports are late, because they load every TypeScript specification.
  const { openModel, typeScriptTarget } = await import('@synod/models/internal');
  return typeScriptTarget(project, module, base && (await openModel(project, base)), options.ballots);
}

/** Returns a function that opens the target on a trace's route. Opened targets are shared between traces. */
export function createTargetOpener(context: ValidationContext): (trace: Trace) => Promise<EngineChoice> {
  const { options, host } = context;
  const { expired } = context.search;
  const targets = new Map<string, Promise<Target>>();
  const graphs = new Map<string, Promise<Model>>();
  const once = (name: string, open: () => Promise<Target>): Promise<Target> =>
    targets.getOrInsertComputed(name, open);
  const openGraph = (model: string): Promise<Model> =>
    graphs.getOrInsertComputed(model, async () => openBundled(await host.openProject(), model, host));
  const openBundledModel = async (
    { entry, engine, hasGraph }: Extract<Route, { readonly type: 'bundled' }>,
    trace: Trace,
  ): Promise<EngineChoice> => {
    const project = await host.openProject();
    const { name, module } = entry;
    if (engine === 'tlc') {
      const { transcriptionOf } = await import('@synod/models/internal');
      const { constantNames } = transcriptionOf(module).specification;
      const model = bundledTlcModel(project, entry, traceConstants(trace, constantNames));
      return { engine, model, target: hasGraph ? await openGraph(name) : undefined };
    }
    if (engine === 'graph') return { engine, target: await openGraph(name) };
    if (engine === 'model')
      return { engine, target: await once(`model ${name}`, () => openTypeScript(context, module, entry)) };
    const target = await once(`spec ${name}`, () => compileBundled(context, project, entry));
    return { engine, target: withDisplayName(target, engine) };
  };
  const open = async (route: Route, trace: Trace): Promise<EngineChoice> => {
    switch (route.type) {
      case 'none':
        throw route.error;
      case 'given': {
        const named = await withCurrentModel(context, trace);
        return openUserFiles(named, () =>
          once(`user ${named.spec}`, () => openSelected(host, named, expired)),
        );
      }
      case 'own': {
        const { named: _, ...files } = route.model;
        const own = { ...options, ...files };
        return openUserFiles(own, () => once(JSON.stringify(files), () => openSelected(host, own, expired)));
      }
      case 'unbounded': {
        const { module } = route;
        if (module !== 'Raft')
          return { engine: 'model', target: await once(module, () => openTypeScript(context, module)) };
        const { raftTarget } = await import('@synod/models/internal');
        const target = await once(module, async () => raftTarget(await host.openProject()));
        return { engine: 'spec', target: withDisplayName(target, 'spec') };
      }
      case 'fitted':
        return (
          (await openFitted(await host.openProject(), trace, options.engine, route.model, openGraph)) ??
          open(route.otherwise, trace)
        );
      case 'bundled':
        return openBundledModel(route, trace);
      default:
        throw new Error(`expected the ${route.type} to have no target`);
    }
  };
  return async (trace) => {
    // The ReplicatedLog runs that `--engine window` supports are separated and validated before this point.
    if (options.engine === 'window')
      throw new InputError('options', '--engine window supports only complete runs of ReplicatedLog');
    return open((await chooseRoute(trace, context, false)).route, trace);
  };
}

async function compileBundled(
  { host, search }: ValidationContext,
  project: Project,
  entry: ModelEntry,
): Promise<Target> {
  const { openSpecification } = await import('@synod/state-space/node/internal');
  const { name } = entry;
  const spec = join(folderOf(project, entry), `${name}.tla`);
  const model = await openSpecification({ spec, name, keep: host.cacheFor?.(name), expired: search.expired });
  return restrictToBundled(model, entry);
}

async function openUserFiles(options: Settings, open: () => Promise<Target>): Promise<EngineChoice> {
  const { graph, spec, engine = graph === undefined ? 'spec' : 'graph' } = options;
  // An export has the cfg file that TLC used, and a plain dump has none.
  const cfg =
    spec === undefined || (graph !== undefined && engine !== 'tlc')
      ? options.cfg
      : cfgOf({ ...options, spec });
  const named = cfg === undefined ? {} : { cfg };
  if (engine === 'tlc')
    return {
      engine,
      model: userTlcModel(options),
      target: graph === undefined ? undefined : await open(),
      ...named,
    };
  if (engine === 'window' || (graph === undefined && engine !== 'spec')) {
    const message = `--engine ${engine} cannot be used with --spec alone; omit --engine to compile the specification`;
    throw new InputError('options', message);
  }
  return { engine, target: withDisplayName(await open(), engine), ...named };
}

/** Lets TLC or its export validate a run whose constants are not those of a bundled model. */
async function openFitted(
  project: Project,
  trace: Trace,
  engine: Settings['engine'],
  model: string | undefined,
  openGraph: (model: string) => Promise<Model>,
): Promise<EngineChoice | undefined> {
  const { fitToTlc, openFitting, renamingTarget } = await import('@synod/models/internal');
  const fitting = await openFitting(project, trace, model);
  if (fitting === undefined) return undefined;
  const { entry } = fitting.model;
  if (engine !== 'tlc')
    return { engine: 'graph', target: renamingTarget(await openGraph(entry.name), fitting) };
  const fitted = fitToTlc(trace, fitting);
  return {
    engine,
    model: {
      ...bundledTlcModel(project, entry, fitted.constants),
      actionConstraint: fitted.actionConstraint,
    },
    target: fitting.unbounded,
    fitted,
  };
}

/** Appends ", compiled" to the display name of a compiled specification. */
function withDisplayName(target: Target, engine: EngineChoice['engine']): Target {
  return engine === 'spec' ? { ...target, name: `${target.name}, compiled` } : target;
}

function bundledTlcModel(project: Project, entry: ModelEntry, constants: Config['constants']): TlcModel {
  return {
    dir: folderOf(project, entry),
    module: entry.name,
    cfg: join(folderOf(project, entry), `${entry.name}.cfg`),
    spec: entry.module,
    impliedActions: impliedActionsOf(entry.module),
    constants: new Map(Object.entries(constants).map(([name, value]) => [name, key(value)])),
  };
}

function userTlcModel({ spec, cfg, constant, libraries }: Settings): TlcModel {
  if (spec === undefined) {
    throw new InputError(
      'options',
      '--engine tlc requires the TLA+ module: specify it with --spec, and its cfg file with --cfg',
    );
  }
  const module = basename(spec, '.tla');
  return {
    dir: dirname(spec),
    module,
    cfg: cfg ?? join(dirname(spec), `${module}.cfg`),
    constant,
    libraries,
  };
}
