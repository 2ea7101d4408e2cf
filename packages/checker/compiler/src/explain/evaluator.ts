import {
  type Config,
  EvaluationError,
  InputError,
  key,
  modelValue,
  type Place,
  type TlaValue,
} from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { requireBoolean } from '../builtins/table.js';
import { bindInternTable } from '../codegen/run.js';
import type { Definition, Formula } from '../ir/formula.js';
import { moduleEnvironment } from '../lower/environment.js';
import { lowerDefinition, lowerExpression } from '../lower/expression.js';
import { prepareLowering } from '../lower/model.js';
import { nextStateRelation, splitProperty } from '../lower/specification.js';
import { catchStackOverflow, unsupportedAt } from '../parse/errors.js';
import { placeOf, type Span, startOf } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';
import { lookUp } from '../resolve/lookup.js';
import type { Overrides } from '../resolve/override.js';
import { callOf, type Scope, unknownName } from '../resolve/scope.js';
import { tlcGetValues } from '../search/tlc-runtime.js';
import type { EngineExploration } from '../search/types.js';
import { type EvaluationContext, type InContext, withContext } from '../values/context.js';
import { fromTla, toTla } from '../values/convert.js';
import { InternTable } from '../values/intern-table.js';
import type { ConcreteValue } from '../values/types.js';
import { type ConstrainedAction, compileActionTree } from './action-tree.js';
import {
  type Conjunct,
  type EventExplanation,
  explain,
  type GuardExplanation,
  MissingStateError,
  type StepExplanation,
  type ValueExplanation,
} from './explainers.js';
import {
  type ActionTree,
  countSatisfied,
  falseConditions,
  nearestFailure,
  nearestPath,
  type SearchStart,
} from './nearest-step.js';
import {
  asDefinition,
  type CompiledQuery,
  compileQuery,
  type QueryContext,
  type QueryInputs,
} from './query.js';

/** A state: the value of each variable of the root module. */
export type State = { readonly [variable: string]: TlaValue };

/** The results of a finished search, which a POSTCONDITION can read with `TLCGet`. */
export interface FinishedRun extends Pick<EngineExploration, 'distinct' | 'depth'> {
  /** Undefined if the number of generated states is unknown. */
  readonly generated: number | undefined;
  /** Whether `depth` may exceed the diameter, as it can after a depth-first search. */
  readonly isDiameterUnknown?: boolean;
  readonly seconds: number;
  /** The registers that `TLCSet` wrote during the search. */
  readonly registers?: ReadonlyMap<string, TlaValue> | undefined;
  /** Computes the value of `TLCExt!CounterExample`. */
  readonly counterexample?: (() => TlaValue) | undefined;
  /** Receives the output of `Print` and `PrintT`. */
  readonly print: (text: string) => void;
}

/** A trace specification (one that reads a recorded trace), described by the names in its cfg file. */
export interface TraceSpecification extends Pick<Config, 'constraints' | 'actionConstraints'> {
  /** The name after NEXT or SPECIFICATION. */
  readonly next: string;
  /** The variable that holds the index of the current event. Undefined if `TLCGet("level")` is the index. */
  readonly position: string | undefined;
}

/** Why no step consumes the next event of a trace. */
export interface UnmatchedExplanation {
  /** The index of the state that comes closest to consuming the event. */
  readonly index: number;
  /** The conditions that are false in that state. */
  readonly conjuncts: readonly Conjunct[];
}

/** An ASSUME, and whether it holds. */
export interface Assumption {
  readonly name: string | undefined;
  readonly text: string;
  readonly place: Place;
  readonly holds: boolean;
}

/**
 * Evaluates the operators of a module with given constants. Its methods throw `EvaluationError` if an expression cannot
 * be evaluated.
 */
export interface Evaluator {
  /** The variables, in declaration order. */
  readonly variables: readonly string[];
  /**
   * Evaluates an operator, such as `SafeAt`, `V!chosen` or `V!C!Inv`, in a state. A constant operator needs no state.
   *
   * @param after the next state, if the operator contains primes
   */
  evaluate(
    operator: string,
    state: State | undefined,
    parameters?: readonly TlaValue[],
    after?: State,
  ): TlaValue;
  /** Whether a step satisfies an action. */
  holds(action: string, parameters: readonly TlaValue[], before: State, after: State): boolean;
  /** Why a step does not satisfy an action: the false conjuncts, for the `\E` witnesses that come closest to satisfying it. */
  explainStep(action: string, parameters: readonly TlaValue[], before: State, after: State): StepExplanation;
  /** Why an action is not enabled in a state: the false conjuncts among those that do not mention the next state. */
  explainGuards(action: string, parameters: readonly TlaValue[], before: State): GuardExplanation;
  /**
   * Why an action cannot take a recorded step. Unlike `explainGuards`, it evaluates assignments, and chooses the
   * witnesses that best fit the recorded state.
   *
   * @param mismatches counts the differences between the recorded state and a next state. The next state is an array in
   * the order of `variables`, with undefined for unassigned variables.
   */
  explainEvent(
    action: string,
    parameters: readonly TlaValue[],
    before: State,
    mismatches: (next: readonly (TlaValue | undefined)[]) => number,
  ): EventExplanation;
  /**
   * Why none of these states has a step that consumes the next event of the trace. Undefined if no false condition was
   * found.
   */
  explainUnmatched(
    traceSpec: TraceSpecification,
    states: readonly { readonly state: State; readonly level: number }[],
  ): UnmatchedExplanation | undefined;
  /** Why a Boolean operator is TRUE or FALSE in a state. */
  explainValue(
    operator: string,
    state: State | undefined,
    parameters?: readonly TlaValue[],
  ): ValueExplanation;
  /** Evaluates every ASSUME of the module and of the modules that it extends. */
  assumptions(): readonly Assumption[];
}

/**
 * Creates an evaluator for a module. Names are resolved once, by this call.
 *
 * @param modules the result of {@link loadModules}
 * @param root the module whose variables make up a state
 * @param constants a value for each constant of the root and of the modules that it extends, unless the constant is
 * overridden. A value for a definition replaces that definition.
 * @param overrides the substitutions of a cfg file, and its strings in source order, so that CHOOSE picks the same
 * element as TLC. A `Config` can be passed.
 * @param finished the finished search, for evaluating a POSTCONDITION. Without it, `TLCGet` is rejected and nothing is
 * printed.
 * @throws InputError for unknown or duplicate names, wrong numbers of arguments, and constants without a value
 */
export function evaluator(
  modules: Modules,
  root: string,
  constants: { readonly [name: string]: TlaValue },
  overrides: Pick<Overrides, 'substitutions'> & Pick<Config, 'texts'> = {},
  finished?: FinishedRun,
): Evaluator {
  const { linked, context, withTable, withRun } = prepareEvaluation(
    modules,
    root,
    constants,
    overrides,
    finished,
  );
  const { scope, variables } = linked;
  const { lowering, nextPlaceholders } = context;
  const nowPlaceholders = variables.map(missingValue);
  const find = queryFinder(scope, context);
  const read = stateReader(variables);

  /**
   * Adapts a function on compiled queries, so that it accepts an operator name, and states and parameters as
   * `TlaValue`s.
   */
  const lift =
    <Output>(evaluateQuery: (query: CompiledQuery, ...inputs: QueryInputs) => Output) =>
    (
      target: string | CompiledQuery,
      before?: State,
      parameters: readonly TlaValue[] = [],
      after?: State,
    ): Output => {
      const query = typeof target === 'string' ? find(target, parameters) : target;
      return withTable(() => {
        const operands = parameters.map((item) => fromTla(item));
        const [now, next] = [before ? read(before) : nowPlaceholders, after ? read(after) : nextPlaceholders];
        return withLocation(query.span, () => withRun(() => evaluateQuery(query, operands, now, next)));
      });
    };
  const holds = lift(({ value, span }, ...inputs) => requireBoolean(value(...inputs), span));
  const createExplainer = (guardsOnly: boolean) =>
    lift(({ explainer }, ...inputs) => explain(explainer(...inputs), { bindings: {}, guardsOnly }));
  const [explainFormula, explainGuards] = [createExplainer(false), createExplainer(true)];
  const guards: Evaluator['explainGuards'] = (name, actuals, before) => explainGuards(name, before, actuals);
  return {
    variables,
    evaluate: lift(({ value, span }, ...inputs) => toTla(value(...inputs), span)),
    holds: (name, actuals, before, after) => holds(name, before, actuals, after),
    explainStep: (name, actuals, before, after) => {
      const verdict = explainFormula(name, before, actuals, after);
      return verdict.holds ? { holds: true } : { holds: false, conjuncts: verdict.conjuncts };
    },
    explainGuards: guards,
    ...eventExplainers(scope, context, read, (work) => withTable(() => withRun(work)), guards),
    explainValue: (...target) => {
      const verdict = explainFormula(...target);
      return { holds: verdict.holds, conjuncts: verdict.conjuncts };
    },
    assumptions: () =>
      linked.assumptions.map(({ scope: assumptionScope, statement: { name, body } }) => {
        const formula = lowerExpression(body, moduleEnvironment(lowering, assumptionScope));
        const query = compileQuery(formula, context);
        return { name, text: body.span.text, place: placeOf(body.span), holds: holds(query) };
      }),
  };
}

/** Resolves the names of a module, and creates the contexts in which its formulas are evaluated. */
export function prepareEvaluation(
  ...[modules, root, constants, overrides = {}, finished]: Parameters<typeof evaluator>
): {
  readonly linked: ReturnType<typeof prepareLowering>['linked'];
  readonly context: QueryContext;
  readonly withTable: InContext;
  readonly withRun: InContext;
} {
  const config = { ...overrides, constants, texts: overrides.texts ?? stringsIn(constants) };
  const { file } = modules.get(root) ?? { file: `${root}.tla` };
  const { linked, lowering, texts } = catchStackOverflow({ file }, () =>
    prepareLowering(modules, root, config),
  );
  const { variables } = linked;
  // `a = a` only declares a model value.
  const unknown = Object.keys(constants).find(
    (name) => !lowering.constants.has(name) && constants[name] !== modelValue(name),
  );
  if (unknown !== undefined)
    throw new InputError('tla-constant', `${unknown} is not an assignable constant of module ${root}`);
  const nextPlaceholders = variables.map((name) => missingValue(`${name}'`));
  const context: QueryContext = { lowering, variables, texts, nextPlaceholders };
  const withTable = bindInternTable(new InternTable(texts));
  return { linked, context, withTable, withRun: finishedRunContext(finished) };
}

/** Returns a function that compiles an operator on first use, and checks the number of its arguments. */
function queryFinder(
  scope: Scope,
  context: QueryContext,
): (name: string, parameters: readonly TlaValue[]) => CompiledQuery {
  const queries = new Map<string, CompiledQuery>();
  return (name, { length }) => {
    const query = queries.getOrInsertComputed(name, () =>
      compileQuery(definitionNamed(name, scope, context), context),
    );
    if (query.arity === length) return query;
    throw new InputError('tla-arity', `${name} expects ${counted(query.arity, 'argument')}, got ${length}`);
  };
}

/** Finds an operator by a name such as `Phase1b` or `V!C!Inv`. @throws InputError `tla-unknown-name` */
export function definitionNamed(
  name: string,
  scope: Scope,
  { lowering }: QueryContext,
): Definition | Formula {
  // A definition from `defineExpression` is named by its text, in which `!` separates no path.
  const path = scope.names.has(name) ? [name] : name.split('!');
  const last = path.pop() ?? name;
  const span = startOf(scope.module.file, name);
  const use = { ...callOf(last, [], span), path };
  const entity = lookUp(use, scope, true)?.entity;
  if (entity === undefined) throw unknownName(name, span);
  if (entity.type !== 'definition') return lowerExpression(use, moduleEnvironment(lowering, scope));
  const { parameters, body } = entity.definition;
  if (parameters.some(({ arity }) => arity > 0))
    throw unsupportedAt(`the higher-order operator ${name}`, body.span);
  return lowerDefinition(entity, lowering);
}

/** Implements `explainEvent` and `explainUnmatched`. @param guards the fallback for an action that is too large to search */
function eventExplainers(
  scope: Scope,
  context: QueryContext,
  read: (state: State) => readonly ConcreteValue[],
  withTable: <Result>(work: () => Result) => Result,
  guards: Evaluator['explainGuards'],
): Pick<Evaluator, 'explainEvent' | 'explainUnmatched'> {
  const { variables } = context;
  const trees = new Map<string, ActionTree | null>();
  return {
    explainEvent: (name, actuals, before, mismatches) => {
      const explanation = withTable(() => {
        const action = asDefinition(definitionNamed(name, scope, context), context);
        // The fallback, `guards`, throws the error for a wrong number of parameters.
        if (action.parameters.length !== actuals.length) return undefined;
        const tree = trees.getOrInsertComputed(name, () => compileActionTree({ action }, context) ?? null);
        const start = { state: read(before), parameters: actuals.map((item) => fromTla(item)), mismatches };
        return tree === null ? undefined : explainEvent(tree, start);
      });
      return explanation ?? { ...guards(name, actuals, before), mismatches: mismatches([]) };
    },
    explainUnmatched: (traceSpec, states) =>
      withTable(() => {
        const position = traceSpec.position === undefined ? undefined : variables.indexOf(traceSpec.position);
        const source = traceSpecAction(traceSpec, scope, context);
        const tree = compileActionTree({ ...source, cursors: [position ?? 'level'] }, context);
        const starts = states.map(({ state, level }) => ({
          state: read(state),
          parameters: [],
          trace: { level, position },
        }));
        const failure = tree && nearestFailure(tree, starts);
        return failure && { index: failure.index, conjuncts: failure.conjuncts };
      }),
  };
}

/** The next-state relation and the constraints that a cfg file names. */
export function traceSpecAction(
  traceSpec: Omit<TraceSpecification, 'position'>,
  scope: Scope,
  context: QueryContext,
): Required<Omit<ConstrainedAction, 'cursors'>> {
  const { lowering } = context;
  const named = (name: string): Definition => asDefinition(definitionNamed(name, scope, context), context);
  const { body } = named(traceSpec.next);
  const next = lowering.facts.isTemporal(body)
    ? nextStateRelation(splitProperty({ name: traceSpec.next, body }, lowering)).action
    : body;
  return {
    action: asDefinition(next, context),
    actionConstraints: traceSpec.actionConstraints.map(named),
    constraints: traceSpec.constraints.map(named),
  };
}

function explainEvent(tree: ActionTree, start: SearchStart): EventExplanation | undefined {
  const path = nearestPath(tree, start);
  if (path === undefined) return undefined;
  const conjuncts = falseConditions(tree, start, path);
  const { failed, mismatches } = path;
  return { holds: failed.length === 0, conjuncts, satisfied: countSatisfied(tree, path), mismatches };
}

/** The names and strings that a cfg file with these constants would contain, in order. */
function stringsIn(constants: { readonly [name: string]: TlaValue }): readonly string[] {
  return Object.entries(constants).flatMap(([name, value]) => [name, ...(key(value).match(/\w+/gu) ?? [])]);
}

/** Adds a source location to the error for reading a variable of a missing state. */
function withLocation<Result>(span: Span, evaluate: () => Result): Result {
  try {
    return evaluate();
  } catch (error) {
    if (!(error instanceof MissingStateError)) throw error;
    if (error.variable.endsWith("'")) throw new EvaluationError(error.message, placeOf(span));
    throw unsupportedAt(`the variable \`${error.variable}\` in a context without a state`, span);
  }
}

/**
 * Returns a function that runs `work` with the `TLCGet` values and the `print` callback of the finished search, if any.
 * Synod's own callers may give those values as `tlcGet`.
 */
function finishedRunContext(
  run?: FinishedRun & Pick<EvaluationContext, 'tlcGet'>,
): <Result>(work: () => Result) => Result {
  const { generated, distinct = 0, depth = 0, seconds = 0 } = run ?? {};
  const generatedField = generated === undefined ? {} : { generated };
  const diameter = run?.isDiameterUnknown === true ? {} : { diameter: depth };
  const stats = { distinct, ...generatedField, ...diameter, queue: 0, duration: Math.floor(seconds) };
  const tlcGet = run && (run.tlcGet ?? tlcGetValues(stats, 0, true));
  const registers = new Map(run?.registers);
  return (work) =>
    withContext({ print: run?.print, tlcGet, registers, counterexample: run?.counterexample }, work);
}

/** A placeholder for `x` or `x'` in a missing state. It can be passed around, but throws when it is inspected. */
export function missingValue(variable: string): ConcreteValue {
  // Created once, because capturing a stack is slow and this is thrown for nearly every guard that is explained.
  const error = new MissingStateError(variable);
  const throwError = (): never => {
    throw error;
  };
  return new Proxy({}, { get: throwError, getPrototypeOf: throwError }) as ConcreteValue;
}

/**
 * Returns a function that converts a state to values in declaration order. It caches the conversions.
 *
 * @throws InputError `tla-variable` if the state has missing or unknown variables
 */
export function stateReader(variables: readonly string[]): (state: State) => readonly ConcreteValue[] {
  const cache = new WeakMap<object, ConcreteValue>();
  const read = (value: TlaValue): ConcreteValue =>
    typeof value === 'object' ? cache.getOrInsertComputed(value, () => fromTla(value)) : fromTla(value);
  return (state) => {
    const unknown = Object.keys(state).find((name) => !variables.includes(name));
    if (unknown !== undefined)
      throw new InputError('tla-variable', `${unknown} is not a variable of this module`);
    return variables.map((name) => {
      if (Object.hasOwn(state, name)) return read(state[name] as TlaValue);
      throw new InputError('tla-variable', `the state has no value for ${name}`);
    });
  };
}
