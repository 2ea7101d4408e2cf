import {
  type CompiledModel,
  compileModel,
  type Engine,
  type Evaluator,
  evaluator,
  type Lowered,
  type Modules,
  type StepFormulas,
  stepFormulas,
} from '@synod/compiler';
import type { Constants } from '@synod/spec';
import { type Config, EvaluationError, InputError, TlaSet, type TlaValue } from '@synod/tla';
import { once } from '../once.js';
import { type ExplainGuards, guardsOf, located } from '../trace/explain/mismatch.js';
import type { StateSpace } from '../trace/space.js';
import type { Trace } from '../trace/trace.js';
import { refuseOtherConstants } from './model-config.js';

/** A specification of somebody's own: its modules, and with a cfg file its constants. */
export interface OpenedModule {
  readonly root: string;
  readonly modules: Modules;
  /** Its variables, actions and operators. */
  readonly formulas: StepFormulas;
  readonly config: Config | undefined;
  /** The values of its constants, and of sets that the cfg replaces; undefined without a cfg that is for this module. */
  readonly constants: Constants | undefined;
  /** Evaluates its text, where its constants are known. */
  readonly text: Evaluator | undefined;
}

/** A specification whose files have been read, from wherever. @throws InputError if its names are wrong */
export function openedModule(root: string, modules: Modules, config: Config | undefined): OpenedModule {
  const formulas = stepFormulas(modules, root, config);
  const known = config && opened(modules, root, config, formulas.constants);
  return { root, modules, config, formulas, constants: known?.constants, text: known?.text };
}

/**
 * A module's text with its constants, and their values: one that stands for an operator, `Ballot <- MCBallot`, has the
 * value of that operator. Nothing if the cfg is another module's, or a constant has no value.
 */
function opened(
  modules: Modules,
  root: string,
  config: Config,
  declared: readonly string[],
): { readonly text: Evaluator; readonly constants: Constants } | undefined {
  try {
    const text = evaluator(modules, root, config.constants, config);
    const values = declared.map((name): readonly [string, TlaValue] => [
      name,
      text.evaluate(name, undefined),
    ]);
    return { text, constants: Object.fromEntries([...replacedSets(text, config), ...values]) };
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return undefined;
    throw error;
  }
}

/** Sets that the cfg replaces though they are not constants: with `Nat <- MCNat` too, a model is bounded. */
function replacedSets(text: Evaluator, { substitutions }: Config): readonly (readonly [string, TlaValue])[] {
  return substitutions.flatMap(({ constant, operator, module }) => {
    if (module !== undefined) return [];
    try {
      const value = text.evaluate(operator, undefined);
      return value instanceof TlaSet ? [[constant, value] as const] : [];
    } catch (error) {
      // An operator with parameters, or one that speaks of a state.
      if (error instanceof EvaluationError || error instanceof InputError) return [];
      throw error;
    }
  });
}

/** The modules that a trace may claim to follow: the root and those that it extends. */
export function namesOf(modules: Modules, root: string): readonly string[] {
  const module = modules.get(root);
  return module === undefined ? [] : [root, ...module.extends.flatMap(({ name }) => namesOf(modules, name))];
}

/** Evaluates guards in the text of the module, if its constants are known. */
export function textGuards(spec: OpenedModule, space: StateSpace): ExplainGuards | undefined {
  if (spec.constants === undefined) return undefined;
  const guards = once(() => guardsOf(spec.text as Evaluator, space));
  return (...question) => {
    const found = guards()(...question);
    return found && { ...found, conjuncts: found.conjuncts.map(located) };
  };
}

/** A compiled specification, and the text that it was compiled from. */
export interface OpenedEngine {
  readonly engine: Engine;
  readonly lowered: Lowered;
  readonly spec: OpenedModule;
  readonly config: Config;
  /** The file of the module. */
  readonly file: string;
  /** Whether the engine can be asked for single steps. */
  readonly asked: boolean;
}

/** Compiles a specification whose files have been read. @param file what it is called in messages */
export function compiledEngine(
  spec: OpenedModule,
  file: string,
  asked: boolean,
): OpenedEngine & Pick<CompiledModel, 'programs'> {
  const { modules, root, config, formulas } = spec;
  if (config === undefined) throw new InputError('no-cfg', 'the cfg file cannot be read', { file });
  const { engine, lowered, programs } = compileModel({
    modules,
    root,
    config,
    labels: true,
    asked: asked ? formulas.actions : undefined,
  });
  return { spec, config, file, asked, engine, lowered, programs };
}

const constantsAdvice = 'check it with the constants that it was recorded with (--cfg, or another --model)';

const noConstants = (isNamed: boolean): string =>
  `the constants of the trace are not compared: name ${isNamed ? 'the cfg file of the module' : 'the module with --spec and its cfg file'} with --cfg.`;

/** Refuses a trace of another module, or with other constants. */
export function admitted(
  trace: Pick<Trace, 'header'>,
  spec: OpenedModule | undefined,
  name: string,
): readonly string[] {
  if (spec !== undefined) refuseOtherModule(trace, spec);
  if (spec?.constants !== undefined) refuseOtherConstants(trace, spec.constants, name, constantsAdvice);
  return trace.header.constants.size > 0 && spec?.constants === undefined
    ? [noConstants(spec !== undefined)]
    : [];
}

function refuseOtherModule({ header }: Pick<Trace, 'header'>, { modules, root }: OpenedModule): void {
  const names = namesOf(modules, root);
  if (header.spec === undefined || names.includes(header.spec)) return;
  const message = `spec: this trace is one of ${header.spec}, but is checked against ${root}: name the module of ${header.spec} with --spec.`;
  throw new InputError('other-spec', message, header.place);
}
