import { type Config, InputError } from '@synod/tla';
import { load, type ModelPrograms } from './code/load-program.js';
import { emitProgram } from './code/program-code.js';
import { constant } from './formula/formula.js';
import { lower } from './formula/lower.js';
import type { Lowered } from './formula/lower-specification.js';
import { readsFigure, refuseChangingConstants } from './formula/search-figures.js';
import type { Modules } from './resolve/load-modules.js';
import type { AskedOperator, Engine } from './run/engine.js';
import type { ThreadOptions } from './run/explore/exploration.js';
import { askable } from './steps/asked/askable.js';
import { nowhere } from './values/show.js';
import { symmetryOfConstants } from './values/symmetry.js';

/** The model to compile, and options for compiling it. */
export interface CompileOptions {
  /** The modules that `loadModules` has returned. */
  readonly modules: Modules;
  /** The module that the cfg file belongs to. */
  readonly root: string;
  readonly config: Config;
  /** @deprecated There is one way to hold states now: this changes nothing. */
  readonly tier?: 'best' | 'packed' | 'values' | undefined;
  /** @deprecated This changes nothing. */
  readonly packingTime?: number | undefined;
  /** Whether steps are labelled with their actions and their parameters. That costs time, and fewer steps are one. */
  readonly labels?: boolean | undefined;
  /** @deprecated Every operator can be asked for: this changes nothing. */
  readonly operators?: readonly AskedOperator[] | undefined;
  /**
   * Has `askFor` find single steps, those with known parameters without going through the sets that these are taken from: the names of
   * the parameters of all actions.
   */
  readonly asked?: ReadonlyMap<string, readonly string[]> | undefined;
  /** Takes states for one that differ in which model value is which, as far as the constants allow it. */
  readonly constantsSymmetry?: boolean | undefined;
  /**
   * False selects the plain evaluator, which evaluates every action and check in every state, in one thread. It is slower and must give
   * the same results, so it can cross-check them. The default is true.
   */
  readonly memo?: boolean | undefined;
}

/** A model, compiled. */
export interface CompiledModel extends Pick<Lowered, 'ignored' | 'warnings' | 'unchecked'> {
  readonly engine: Engine;
  readonly lowered: Lowered;
  readonly programs: ModelPrograms;
  /**
   * For {@link exploreEngine}: so many threads, which load the same program. One, if the order matters in which states are met: with
   * VIEW, SYMMETRY, and what TLC remembers.
   */
  readonly threads: (count: number) => ThreadOptions;
  /** @deprecated Nothing is refused here. */
  readonly refusal: string | undefined;
}

/**
 * Compiles a specification and its cfg file to a transition system.
 *
 * @throws InputError `tla-unsupported` with the feature and its place for what is not supported; what `lower` throws
 */
export function compileModel({
  modules,
  root,
  config,
  labels = false,
  asked,
  constantsSymmetry = false,
  memo,
}: CompileOptions): CompiledModel {
  const plain = lower(modules, root, config);
  refuseChangingConstants(plain, modules, config);
  const whole = constantsSymmetry ? symmetric(plain) : plain;
  const lowered = asked === undefined ? whole : askable(whole, asked);
  const { ignored, unchecked, view, symmetry, warnings } = lowered;
  const values = emitProgram(lowered, { labels, memo });
  // oxlint-disable-next-line typescript/no-deprecated -- for those who read it
  const programs: ModelPrograms = { values, packed: undefined };
  const engine = Object.assign(load(programs), { queueProperties: queueProperties(lowered) });
  const unlikeTlc = `VIEW ${view?.name} with SYMMETRY: TLC may find other numbers of states, as it compares the variables in an order of its own`;
  return {
    engine,
    lowered,
    programs,
    threads: (count) => ({
      count: engine.forSearch === undefined ? 1 : count,
      module: loader(),
      from: programs,
    }),
    // oxlint-disable-next-line typescript/no-deprecated -- for those who read it
    refusal: undefined,
    ignored,
    warnings: [...(config.warnings ?? []), ...warnings, ...(view && symmetry ? [unlikeTlc] : [])],
    unchecked,
  };
}

/** The properties that read `TLCGet("queue")`, directly or through definitions. */
function queueProperties({ properties }: Lowered): readonly string[] {
  return properties
    .filter(({ temporal }) => temporal.some((part) => readsFigure(part, 'queue')))
    .map(({ name }) => name);
}

/** The module that loads a program in a thread. It is named late: a bundle for a browser may have no URL. */
const loader = (): string => new URL('./code/load-program.js', import.meta.url).href;

/** @throws InputError `symmetry` if there is none */
function symmetric(lowered: Lowered): Lowered {
  const value = symmetryOfConstants(lowered.constants);
  if (value === undefined) {
    const message = `${lowered.name} has no constant that is a small set of model values which could stand for each other; leave --symmetry out`;
    throw new InputError('symmetry', message);
  }
  return { ...lowered, symmetry: { name: 'SYMMETRY', body: constant(value, nowhere), span: nowhere } };
}
