import { type RemarkOptions, remarkOptionKinds } from '@synod/checklist/internal';
import { oneOf } from '@synod/state-space/internal';
import {
  type FileReference,
  type ModelOptions,
  modelOptionKinds,
  modelSettings,
  pathOf,
} from '@synod/state-space/node/internal';
import { checkOptions, type OptionKinds, rejectOptions } from '@synod/tla/internal';
import type { Shard } from './result.js';

const engines = ['graph', 'model', 'spec', 'tlc', 'window'] as const;

/** The options of `validateTraces`. Most have the meaning of the `synod validate` option of the same name. */
export interface ValidateTracesOptions extends RemarkOptions, ModelOptions {
  /** The TLA+ module to compile, or the module that `graph` was exported from. */
  readonly spec?: FileReference | undefined;
  /** The module's cfg file. Default: the file of the same name beside it. */
  readonly cfg?: FileReference | undefined;
  /** A state graph that TLC exported. */
  readonly graph?: FileReference | undefined;
  /** TLC's console output from the run that exported `graph`. */
  readonly tlcOutput?: FileReference | undefined;
  /** The variable names, for a `graph` that does not include them. */
  readonly variables?: readonly string[] | undefined;
  /** The name of a bundled model. Without `spec`, `graph` or `model`, each trace's header selects the model. */
  readonly model?: string | undefined;
  /** The directory that contains `specs/models.json`. Default: the bundled specifications. */
  readonly project?: FileReference | undefined;
  /** Default: chosen from the other options and from each trace's header. */
  readonly engine?: 'graph' | 'model' | 'spec' | 'tlc' | 'window' | undefined;
  /** With the engine `model`: the highest allowed ballot number. */
  readonly ballots?: number | undefined;
  /** A mapping file that converts the lines of a log to events. */
  readonly map?: FileReference | undefined;
  /** Treats all inputs as one run: one trace per process, or a store's trace directories. */
  readonly together?: boolean | undefined;
  /** Treats each file as a run of its own, even if files of different processes overlap in time or share clocks. */
  readonly separately?: boolean | undefined;
  /** Treats the files of each directory as one run, as `together` does. A subdirectory is a run of its own. */
  readonly perDirectory?: boolean | undefined;
  /** Validates only this part of the files. The shards together have every file once, and one without a file conforms. */
  readonly shard?: Shard | undefined;
  /** Files in the input directories that are neither validated nor reported as skipped. */
  readonly exclude?: readonly FileReference[] | undefined;
  /** `false` skips the invariants and safety properties of the cfg file. */
  readonly invariants?: boolean | undefined;
  /** On a divergence, searches for an unrecorded action that would make the trace conform. */
  readonly suggestHidden?: boolean | undefined;
  /** On a divergence, searches for a minimal subtrace that diverges for the same reason. */
  readonly shrink?: boolean | undefined;
  /** Gives up on a trace when more states than this match it so far. */
  readonly maxFrontier?: number | undefined;
  /** The default of `maxFrontier`, which counts the only states that validation keeps. */
  readonly maxStates?: number | undefined;
  /** The time limit for the whole validation. Default: none. */
  readonly timeoutMs?: number | undefined;
  /** Keeps reading as one trace, or a store's trace directories, grow: until a divergence, `signal` or `timeoutMs`. */
  readonly follow?: boolean | undefined;
  /** With `follow`: stops following. What was written until then is validated, and the promise resolves to its verdict. */
  readonly signal?: AbortSignal | undefined;
  /** Receives a one-line status, possibly for every event. */
  readonly onProgress?: ((status: string) => void) | undefined;
  /** Receives a warning that should not wait for the result of a long or followed run, such as a gap in a store's traces. */
  readonly onWarning?: ((message: string) => void) | undefined;
}

const optionKinds: OptionKinds<ValidateTracesOptions> = {
  spec: 'path',
  ...modelOptionKinds,
  graph: 'path',
  tlcOutput: 'path',
  variables: 'strings',
  model: 'string',
  project: 'path',
  engine: oneOf(engines),
  ballots: 'count',
  map: 'path',
  together: 'boolean',
  separately: 'boolean',
  perDirectory: 'boolean',
  shard: ['{ index, count } with integers 1 <= index <= count', isShard],
  exclude: 'paths',
  ...remarkOptionKinds,
  invariants: 'boolean',
  suggestHidden: 'boolean',
  shrink: 'boolean',
  maxFrontier: 'count',
  follow: 'boolean',
  signal: 'signal',
  onProgress: 'function',
  onWarning: 'function',
};

function isShard(value: unknown): boolean {
  const { index, count } = Object(value) as Shard;
  return Number.isSafeInteger(index) && Number.isSafeInteger(count) && index >= 1 && index <= count;
}

const fileOptions = ['spec', 'cfg', 'graph', 'tlcOutput', 'project', 'map'] as const;

type FileOption = (typeof fileOptions)[number];

/** Checked options: each file is a path, an omitted option is absent, and `maxStates` has become `maxFrontier`. */
export type Settings = {
  readonly [Name in Exclude<keyof ValidateTracesOptions, 'libraries' | 'maxStates'>]?: Name extends FileOption
    ? string
    : NonNullable<ValidateTracesOptions[Name]>;
} & { readonly libraries?: readonly string[] };

/** @throws InputError `unknown-option`, `options` */
export function settingsOf(options: ValidateTracesOptions): Settings {
  checkOptions(options, optionKinds, 'validateTraces');
  // JavaScript callers may pass null for an omitted option, or for no options.
  const all = { ...options };
  const { libraries, maxStates } = modelSettings(all);
  const constant = all.constant?.length ? all.constant : undefined;
  const resolved = { constant, libraries, maxStates: undefined, maxFrontier: all.maxFrontier ?? maxStates };
  const given = Object.entries<unknown>({ ...all, ...resolved }).filter(
    ([, value]) => value !== undefined && value !== null,
  );
  const settings: Settings = Object.fromEntries(
    given.map(([name, value]) => [
      name,
      fileOptions.includes(name as FileOption) ? pathOf(value as FileReference) : value,
    ]),
  );
  if (settings.signal !== undefined && settings.follow !== true)
    rejectOptions(
      '"signal" for validateTraces requires "follow"; use "timeoutMs" to limit other validations',
    );
  if (settings.separately === true && (settings.together === true || settings.perDirectory === true))
    rejectOptions('--separately cannot be used with --together or --per-directory');
  if (settings.perDirectory !== true) return settings;
  if (settings.follow === true) rejectOptions('--per-directory cannot be used with --follow');
  // An engine is given one run at a time.
  return { ...settings, together: true };
}

/**
 * Rejects options that conflict with each other, or with the files.
 *
 * @throws InputError `options`
 */
export function assertValidOptions(files: readonly string[], options: Settings): void {
  const { model, graph, engine, spec, cfg, tlcOutput, map, variables, follow, together, ballots } = options;
  if (model !== undefined && graph !== undefined)
    rejectOptions('specify either --model or --graph, not both');
  if (graph !== undefined && engine === 'model') {
    rejectOptions('--engine model supports only bundled specifications: use --model instead of --graph');
  }
  if (graph !== undefined && engine === 'spec')
    rejectOptions('--engine spec compiles the module: use --spec without --graph');
  if (model !== undefined && spec !== undefined)
    rejectOptions('--spec cannot be used with --model: a bundled model has its own module');
  if (spec === undefined && cfg !== undefined && graph === undefined)
    rejectOptions('--cfg requires --spec or --graph');
  if (options.constant !== undefined && (model ?? graph) !== undefined)
    rejectOptions('--constant cannot change a bundled model or an exported graph: use --spec alone');
  if (options.events !== undefined && (spec === undefined || graph !== undefined || engine === 'tlc'))
    rejectOptions('--events requires --spec without --graph or --engine tlc, because TLC has its own labels');
  if (graph === undefined && (tlcOutput ?? variables) !== undefined)
    rejectOptions('--tlc-output and --variables require --graph');
  if (ballots !== undefined && ((graph ?? spec) !== undefined || (engine ?? 'model') !== 'model'))
    rejectOptions("--ballots applies only to --engine model: other engines use their model's ballots");
  if (files.filter((file) => file === '-').length > 1)
    rejectOptions('standard input (-) can be read only once');
  if (follow === true && (files.length !== 1 || together === true))
    rejectOptions('--follow requires exactly one trace');
  if (engine === 'window' && (model ?? graph ?? spec ?? map) !== undefined)
    rejectOptions('--engine window always uses ReplicatedLog: omit --model, --graph, --spec and --map');
  if (follow === true && engine === 'tlc')
    rejectOptions('--follow requires --engine graph, model or spec: TLC validates only complete traces');
}
