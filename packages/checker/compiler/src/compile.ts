import { type Config, InputError } from '@synod/tla';
import { falsePremises } from './checklist/assumptions.js';
import { emitProgram } from './codegen/program.js';
import { allowDeltas } from './deltas/eligibility.js';
import type { Engine } from './engine.js';
import { constant } from './ir/formula.js';
import type { Lowered } from './ir/model.js';
import { loadEngine, type ModelPrograms } from './load-program.js';
import { lower } from './lower/model.js';
import { readsTlcGet, rejectChangingConstants } from './lower/tlc-get.js';
import { specializeForQueries } from './plan/query/specialize.js';
import type { Modules } from './resolve/load-modules.js';
import type { ThreadOptions } from './search/types.js';
import { unknownSpan } from './values/errors.js';
import { symmetryOfConstants } from './values/symmetry.js';

/** The model to compile, and options for compiling it. */
export interface CompileOptions {
  /** The result of `loadModules`. */
  readonly modules: Modules;
  /** The module that the cfg file belongs to. */
  readonly root: string;
  readonly config: Config;
  /**
   * Whether to label steps with their action and its parameters. This is slower, because fewer duplicate successors can
   * be merged.
   */
  readonly labels?: boolean | undefined;
  /** Whether a search counts the steps of each action; see `Engine.actionPaths`. It has no effect with `labels`. */
  readonly countSteps?: boolean | undefined;
  /**
   * Restricts `Engine.operator` to these operators. By default every operator is available, and the first lookup
   * compiles them all.
   */
  readonly operatorNames?: ReadonlySet<string> | undefined;
  /**
   * The actions whose successors can be queried by parameter value, each with its parameter names. Enables
   * `withSuccessorQuery`, which uses the given parameter values instead of enumerating the sets that they range over.
   */
  readonly asked?: ReadonlyMap<string, readonly string[]> | undefined;
  /**
   * Infers a SYMMETRY from the constants: states are equivalent under any permutation of model values that preserves
   * all constants.
   */
  readonly constantsSymmetry?: boolean | undefined;
  /**
   * Whether to memoize actions and checks; the default is true. False selects the plain evaluator, which evaluates
   * every action and check in every state, in one thread. It is slower but must give the same results, so it can be
   * used to cross-check the memoizing engine.
   */
  readonly memo?: boolean | undefined;
}

/** A compiled model. */
export interface CompiledModel extends Pick<Lowered, 'ignored' | 'warnings' | 'unchecked'> {
  readonly engine: Engine;
  readonly lowered: Lowered;
  readonly programs: ModelPrograms;
  /**
   * Returns the `threads` option of `exploreEngine` for `count` threads. The search falls back to a single thread
   * if memoization is off, or if the specification has side effects such as `TLCSet`.
   */
  readonly threads: (count: number) => ThreadOptions;
}

/**
 * Compiles a specification and its cfg file to a transition system.
 *
 * @throws InputError `tla-unsupported`, with the construct and its location, or any error that `lower` throws
 */
export function compileModel(options: CompileOptions): CompiledModel {
  return compileLowered(lower(options.modules, options.root, options.config), options);
}

/** Like `compileModel`, for a model that the caller has lowered and transformed. */
export function compileLowered(
  plain: Lowered,
  {
    modules,
    root,
    config,
    labels = false,
    countSteps,
    asked: queryFormals,
    constantsSymmetry = false,
    memo,
    operatorNames,
  }: CompileOptions,
): CompiledModel {
  rejectChangingConstants(plain, modules, config);
  const assumptions = [...plain.assumptions, ...falsePremises(modules, root, config)];
  const withSymmetry = { ...(constantsSymmetry ? inferSymmetry(plain) : plain), assumptions };
  const lowered =
    queryFormals === undefined ? withSymmetry : specializeForQueries(withSymmetry, queryFormals);
  const { ignored, unchecked, view, symmetry, warnings } = lowered;
  const program = emitProgram(lowered, { labels, countSteps, memo, operatorNames });
  const programs: ModelPrograms = { values: program };
  const engine = newEngine({ programs, lowered }, { labels });
  const viewWarning = `VIEW ${view?.name} with SYMMETRY: TLC may report different state counts, because it compares variables in a different order`;
  return {
    engine,
    lowered,
    programs,
    threads: (count) => ({
      count: engine.forSearch === undefined ? 1 : count,
      module: loaderUrl(),
      from: programs,
    }),
    ignored,
    warnings: [
      ...(config.warnings ?? []),
      ...warnings,
      ...(view && symmetry ? [viewWarning] : []),
      ...levelWarnings(lowered),
    ],
    unchecked,
  };
}

/** An engine for a compiled model. It shares no values with the others, so dropping it frees them. */
export function newEngine(
  { programs, lowered }: Pick<CompiledModel, 'programs' | 'lowered'>,
  { labels = false }: Pick<CompileOptions, 'labels'> = {},
): Engine {
  const engine = Object.assign(loadEngine(programs), { queueProperties: queueProperties(lowered) });
  if (!labels) allowDeltas(engine, lowered);
  return engine;
}

/** Synod gives `TLCGet("level")` the meaning that it has in TLC's development builds. */
function levelWarnings({ constraints }: Lowered): readonly string[] {
  return constraints
    .filter(({ body }) => readsTlcGet(body, 'level'))
    .map(
      ({ name }) =>
        `CONSTRAINT ${name} reads TLCGet("level"): TLC 2.18, which "synod tlc" runs, explores one level more than Synod and newer versions of TLC`,
    );
}

/** The properties that read `TLCGet("queue")`, directly or through definitions. */
function queueProperties({ properties }: Lowered): readonly string[] {
  return properties
    .filter(({ temporal }) => temporal.some((part) => readsTlcGet(part, 'queue')))
    .map(({ name }) => name);
}

/** The module that loads a program in a worker thread. Computed on demand, because a browser bundle may have no URL. */
const loaderUrl = (): string => new URL('./load-program.js', import.meta.url).href;

/**
 * Adds a SYMMETRY that is inferred from the constants.
 *
 * @throws InputError `symmetry` if the constants have no symmetry
 */
function inferSymmetry(lowered: Lowered): Lowered {
  const value = symmetryOfConstants(lowered.constants);
  if (value === undefined) {
    const message = `${lowered.name} has no constant that is a small set of interchangeable model values; remove the symmetry option`;
    throw new InputError('symmetry', message);
  }
  return {
    ...lowered,
    symmetry: { name: 'SYMMETRY', body: constant(value, unknownSpan), span: unknownSpan },
  };
}
