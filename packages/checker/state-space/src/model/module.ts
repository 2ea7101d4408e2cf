import {
  type CompiledModel,
  type Engine,
  type Evaluator,
  evaluator,
  type Lowered,
  type Modules,
  type StepFormulas,
  stepFormulas,
} from '@synod/compiler';
import { type ConfigWithEvents, compileLowered, lower, withEventLabels } from '@synod/compiler/internal';
import type { Constants } from '@synod/spec';
import { type Config, EvaluationError, InputError, TlaSet, type TlaValue } from '@synod/tla';
import { withRelativePath } from '../conjunct.js';
import { once } from '../memoize.js';
import { type ExplainGuards, guardsOf } from '../space/guards.js';
import type { StateSpace } from '../space/state-space.js';
import { assertConstantsMatch, modelValuesOf } from './config.js';
import { type EventFacts, eventFacts } from './event-facts.js';
import type { TraceHeader } from './trace-header.js';

/** A loaded TLA+ specification: its modules and, given a cfg file, its constants. */
export interface OpenedModule {
  readonly root: string;
  readonly modules: Modules;
  /** Its variables, actions and operators. */
  readonly formulas: StepFormulas;
  readonly config: ConfigWithEvents | undefined;
  readonly events?: EventFacts | undefined;
  /**
   * The values of its constants and of the sets that the cfg file overrides. Infinite sets are omitted. Undefined
   * if there is no cfg file for this module.
   */
  readonly constants: Constants | undefined;
  /** The evaluator for the module's TLA+ source text. Undefined if the constants are unknown. */
  readonly text: Evaluator | undefined;
}

/**
 * Resolves the names in modules that are already loaded, and evaluates their constants.
 *
 * @throws InputError if their names cannot be resolved
 */
export function openedModule(root: string, modules: Modules, config: Config | undefined): OpenedModule {
  // An export declares the model values, so a printed formula must not bind their names.
  const formulas = stepFormulas(modules, root, config, config && modelValuesOf(config));
  const evaluated = config && evaluateConstants(modules, root, config, formulas.constants);
  const events = eventFacts({ modules, root, config });
  return { root, modules, config, events, formulas, constants: evaluated?.constants, text: evaluated?.text };
}

/**
 * Creates a module's evaluator and evaluates its constants. A substitution such as `Ballot <- MCBallot` gives the
 * constant the value of that operator. Returns undefined if the cfg file is for another module or a constant has no
 * value.
 */
function evaluateConstants(
  modules: Modules,
  root: string,
  config: Config,
  declared: readonly string[],
): { readonly text: Evaluator; readonly constants: Constants } | undefined {
  try {
    const specEvaluator = evaluator(modules, root, config.constants, config);
    const values = declared.flatMap((name) => {
      const value = finiteValue(specEvaluator, name);
      return value === undefined ? [] : [[name, value] as const];
    });
    return {
      text: specEvaluator,
      constants: Object.fromEntries([...overriddenSets(specEvaluator, config), ...values]),
    };
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return undefined;
    throw error;
  }
}

/** The value of a constant. Undefined if it is or contains an infinite set, which formulas can still use. */
function finiteValue(specEvaluator: Evaluator, name: string): TlaValue | undefined {
  try {
    return specEvaluator.evaluate(name, undefined);
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}

/** The sets that the cfg file overrides. They count as constants, because `Nat <- MCNat` also bounds a model. */
function overriddenSets(
  specEvaluator: Evaluator,
  { substitutions }: Config,
): readonly (readonly [string, TlaValue])[] {
  return substitutions.flatMap(({ constant, operator, module }) => {
    if (module !== undefined) return [];
    try {
      const value = specEvaluator.evaluate(operator, undefined);
      return value instanceof TlaSet ? [[constant, value] as const] : [];
    } catch (error) {
      // The operator has parameters or depends on the state.
      if (error instanceof EvaluationError || error instanceof InputError) return [];
      throw error;
    }
  });
}

/** The modules that a trace header may name: the root and those that it extends. */
export function extendedModules(modules: Modules, root: string): readonly string[] {
  const module = modules.get(root);
  return module === undefined
    ? []
    : [root, ...module.extends.flatMap(({ name }) => extendedModules(modules, name))];
}

/** Whether a specification may keep state in `TLCSet` registers, which one trace must not pass on to the next. */
export function writesRegisters(modules: Modules): boolean {
  return [...modules.values()].some(
    ({ isBuiltIn, code }) => isBuiltIn !== true && code.some((line) => /\bTLC(?:GetAnd)?Set\b/.test(line)),
  );
}

/** Evaluates guards in the TLA+ module, if its constants are known. */
export function moduleGuards(spec: OpenedModule, space: StateSpace): ExplainGuards | undefined {
  if (spec.constants === undefined) return undefined;
  const arityOf = spec.config?.events && ((action: string) => spec.formulas.actions.get(action)?.length);
  const guards = once(() => guardsOf(spec.text as Evaluator, space, arityOf));
  return (...query) => {
    const result = guards()(...query);
    return result && { ...result, conjuncts: result.conjuncts.map(withRelativePath) };
  };
}

/** A compiled specification and its source. */
export interface OpenedEngine {
  readonly engine: Engine;
  readonly lowered: Lowered;
  readonly spec: OpenedModule;
  readonly config: Config;
  /** The path of the module. */
  readonly file: string;
  /** Whether the engine is goal-directed: it can restrict successor generation to a given action and its arguments. */
  readonly asked: boolean;
}

/**
 * Compiles a loaded specification.
 *
 * @param file the module's file name, for messages
 */
export function compiledEngine(
  spec: OpenedModule,
  file: string,
  isGoalDirected: boolean,
): OpenedEngine & Pick<CompiledModel, 'programs'> {
  const { modules, root, config, formulas } = spec;
  if (config === undefined) throw new InputError('no-cfg', 'cannot read the cfg file', { file });
  const labelled = withEventLabels(lower(modules, root, config), config.events ?? 'innermost');
  const { engine, lowered, programs } = compileLowered(labelled, {
    modules,
    root,
    config,
    labels: true,
    asked: isGoalDirected ? formulas.actions : undefined,
  });
  return { spec, config, file, asked: isGoalDirected, engine, lowered, programs };
}

const constantsAdvice =
  'Validate the trace with the constants that it was recorded with (--cfg, or a different --model)';

const uncomparedConstantsWarning = (hasModule: boolean): string =>
  `the trace's constants are not compared; pass ${hasModule ? "the module's cfg file" : 'the module with --spec and its cfg file'} with --cfg.`;

/** Rejects a trace whose module or constants differ from the model's. Warns if the constants cannot be compared. */
export function checkHeader(
  trace: { readonly header: TraceHeader },
  spec: OpenedModule | undefined,
  name: string,
): readonly string[] {
  if (spec !== undefined) assertSameModule(trace, spec);
  const { header } = trace;
  const known = spec?.constants;
  if (spec === undefined || known === undefined)
    return header.constants.size > 0 ? [uncomparedConstantsWarning(spec !== undefined)] : [];
  const infinite = spec.formulas.constants.filter(
    (constant) => header.constants.has(constant) && !Object.hasOwn(known, constant),
  );
  const constants = new Map([...header.constants].filter(([constant]) => !infinite.includes(constant)));
  // A cfg file may also give a value to a definition.
  const assigned = { ...spec.config?.constants, ...known };
  assertConstantsMatch({ header: { ...header, constants } }, assigned, name, constantsAdvice);
  return infinite.map(
    (constant) => `constants.${constant} is not compared, because ${name} has no finite value for it.`,
  );
}

function assertSameModule(
  { header }: { readonly header: TraceHeader },
  { modules, root }: OpenedModule,
): void {
  const names = extendedModules(modules, root);
  if (header.spec === undefined || names.includes(header.spec)) return;
  const isMisspelt = header.spec.replaceAll(/^.*\/|\.tla$/g, '').toLowerCase() === root.toLowerCase();
  const remedy = isMisspelt ? `Write "spec": "${root}"` : `Pass the module ${header.spec} with --spec`;
  const message = `spec: the trace is for ${header.spec}, but is being validated against ${root}. ${remedy}.`;
  throw new InputError('other-spec', message, header.place);
}
