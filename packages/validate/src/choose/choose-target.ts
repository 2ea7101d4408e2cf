import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  chooseModels,
  type fitToTlc,
  folderOf,
  impliedActionsOf,
  type ModelEntry,
  noSpecificationError,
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
import { chooseModule } from './choose-module.js';
import { cfgOf, type OwnModel } from './find-models.js';
import { currentModelName, withCurrentModel } from './renamed-model.js';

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

/** Returns a function that selects the engine and target for a trace. Opened targets are shared between traces. */
export function createTargetChooser(context: ValidationContext): (trace: Trace) => Promise<EngineChoice> {
  const { options, host } = context;
  const { expired } = context.search;
  const targets = new Map<string, Promise<Target>>();
  const graphs = new Map<string, Promise<Model>>();
  const once = (name: string, open: () => Promise<Target>): Promise<Target> =>
    targets.getOrInsertComputed(name, open);
  const { graph, spec, engine } = options;
  const chooseOwn = (model: OwnModel | InputError, opened?: Model): Promise<EngineChoice> => {
    if (model instanceof InputError) throw model;
    const { named: _, ...files } = model;
    const own = { ...options, ...files };
    const open = async (): Promise<Model> => opened ?? openSelected(host, own, expired);
    return chooseForUserFiles(own, () => once(JSON.stringify(files), open));
  };
  return async (trace) => {
    // The ReplicatedLog runs that `--engine window` supports are separated and validated before this point.
    if (engine === 'window')
      throw new InputError('options', '--engine window supports only complete runs of ReplicatedLog');
    if ((graph ?? spec) !== undefined) {
      const named = await withCurrentModel(context, trace);
      const open = (): Promise<Model> => openSelected(host, named, expired);
      return chooseForUserFiles(named, () => once(`user ${named.spec}`, open));
    }
    const { own, wins, opened } = await chooseModule(trace.header, context);
    if (own !== undefined && wins === true) return chooseOwn(own, opened);
    if (options.constant !== undefined) {
      const refusal = new InputError('options', '--constant needs your own module: name it with --spec');
      return chooseOwn(ownOr(refusal, own, trace, options));
    }
    const project = await host.openProject();
    const name = currentModelName(options.model ?? trace.header.model, trace);
    const openTypeScript = async (module: string, base?: ModelEntry): Promise<Target> => {
      const { openModel, typeScriptTarget } = await import('@synod/models/internal');
      return typeScriptTarget(project, module, base && (await openModel(project, base)), options.ballots);
    };
    if (isUnboundedRaft(project, trace, options))
      return { engine: 'spec', target: await once('Raft', () => openRaft(project)) };
    const openGraph = (model: string): Promise<Model> =>
      graphs.getOrInsertComputed(model, () => openBundled(project, model, host));
    const fitted = await chooseFitted(project, trace, engine, name, openGraph);
    if (fitted !== undefined) return fitted;
    if (name === undefined) {
      const module = await bundledModuleOf(trace, engine);
      if (module instanceof InputError) return chooseOwn(ownOr(module, own, trace, options));
      return { engine: 'model', target: await once(module, () => openTypeScript(module)) };
    }
    const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
    const hasExportedGraph = existsSync(join(project.traces, name, 'manifest.json'));
    if (engine === 'tlc') {
      const { constantNames } = (await importTranscriptions()).transcriptionOf(entry.module).specification;
      const model = bundledTlcModel(project, entry, traceConstants(trace, constantNames));
      return { engine, model, target: hasExportedGraph ? await openGraph(name) : undefined };
    }
    // A transcribed model without an exported state graph is too large to check exhaustively. It only supplies default
    // constants.
    const isBounded =
      options.ballots === undefined &&
      (hasExportedGraph || !(await importTranscriptions()).isTranscribed(entry));
    const selectedEngine = engine ?? (isBounded ? 'spec' : 'model');
    if (selectedEngine === 'graph') return { engine: selectedEngine, target: await openGraph(name) };
    if (selectedEngine === 'model')
      return {
        engine: selectedEngine,
        target: await once(`model ${name}`, () => openTypeScript(entry.module, entry)),
      };
    const target = await once(`spec ${name}`, () => compileBundled(context, project, entry));
    return { engine: selectedEngine, target: withDisplayName(target, selectedEngine) };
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

async function chooseForUserFiles(options: Settings, open: () => Promise<Target>): Promise<EngineChoice> {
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
async function chooseFitted(
  project: Project,
  trace: Trace,
  engine: Settings['engine'],
  model: string | undefined,
  openGraph: (model: string) => Promise<Model>,
): Promise<EngineChoice | undefined> {
  if (engine !== 'graph' && engine !== 'tlc') return undefined;
  const { fitToTlc, openFitting, renamingTarget } = await import('@synod/models/internal');
  const fitting = await openFitting(project, trace, model);
  if (fitting === undefined) return undefined;
  const { entry } = fitting.model;
  if (engine === 'graph') return { engine, target: renamingTarget(await openGraph(entry.name), fitting) };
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

/**
 * Returns the module named in the header of a trace that specifies no model.
 *
 * @returns an error unless the module is bundled, and the header has constants or the `model` engine was requested
 */
async function bundledModuleOf({ header }: Trace, engine: Settings['engine']): Promise<string | InputError> {
  const error = noSpecificationError('given for this trace', header.place.file);
  const { transcribedModules } = await importTranscriptions();
  if (header.spec === undefined || !transcribedModules.includes(header.spec)) return error;
  // A name alone, such as Consensus, may be that of the user's own module.
  if (engine === 'model' || (engine === undefined && header.constants.size > 0)) return header.spec;
  const message = `${error.message}. For the bundled specification without bounds, add "constants" to the header or mapping, or use --engine model`;
  return new InputError(error.code, message, error.place);
}

/** The user's model, for a trace that no bundled one can validate. */
function ownOr(
  refusal: InputError,
  own: OwnModel | InputError | undefined,
  { header: { spec = '' } }: Trace,
  { ballots }: Settings,
): OwnModel | InputError {
  if (!/^\w+$/.test(spec) || ballots !== undefined) return refusal;
  const message = `${refusal.message}. There is no ${spec}.tla beside it, or in a --library`;
  return own ?? new InputError(refusal.code, message, refusal.place);
}

/** Whether a trace is validated against Raft.tla with its own constants, instead of those of a model. */
function isUnboundedRaft({ models }: Project, { header }: Trace, options: Settings): boolean {
  const { model = header.model, engine } = options;
  if (model === undefined) return header.spec === 'Raft' && engine !== 'graph' && engine !== 'tlc';
  return engine === 'model' && models.some(({ name, module }) => name === model && module === 'Raft');
}

async function openRaft(project: Project): Promise<Target> {
  const { raftTarget } = await import('@synod/models/internal');
  return withDisplayName(await raftTarget(project), 'spec');
}

/** Appends ", compiled" to the display name of a compiled specification. */
function withDisplayName(target: Target, engine: EngineChoice['engine']): Target {
  return engine === 'spec' ? { ...target, name: `${target.name}, compiled` } : target;
}

/** Imports the TypeScript transcriptions of the bundled TLA+ modules lazily, because most traces do not need them. */
async function importTranscriptions() {
  const { isTranscribed, transcribedModules, transcriptionOf } = await import('@synod/models/internal');
  return { isTranscribed, transcribedModules, transcriptionOf };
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
