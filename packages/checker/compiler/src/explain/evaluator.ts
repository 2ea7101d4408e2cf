import { type Config, EvaluationError, InputError, key, type Place, type TlaValue } from '@synod/tla';
import { withinStore } from '../code/load-program.js';
import { definitionOf, lowerExpression } from '../formula/expression.js';
import { type Definition, type Formula, memo } from '../formula/formula.js';
import { prepared } from '../formula/lower.js';
import { nextOf, propertyOf } from '../formula/lower-specification.js';
import { topOf } from '../formula/place.js';
import { placeOf, type Span, startOf, unsupportedAt, withinStack } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';
import { lookUp } from '../resolve/look-up.js';
import type { Overrides } from '../resolve/override.js';
import { callOf, type Scope, unknownName } from '../resolve/scope.js';
import type { EngineExploration } from '../run/explore/exploration.js';
import { answersOf } from '../run/explore/moment.js';
import { truth } from '../values/builtins.js';
import type { Stored } from '../values/item.js';
import { fromTla, toTla } from '../values/set.js';
import { surroundedBy } from '../values/show.js';
import { Store } from '../values/store.js';
import { actionTree } from './action-tree.js';
import {
  type Conjunct,
  type EventExplanation,
  explain,
  type GuardExplanation,
  NoState,
  type StepExplanation,
  type ValueExplanation,
} from './explain.js';
import {
  type ActionTree,
  byNearness,
  falseConditions,
  nearestPath,
  type Start,
  satisfiedOn,
} from './nearest-step.js';
import { type Asked, asDefinition, type Moment, type Question, questionOf } from './question.js';

/** A state: the value of each variable of the root module. */
export type State = { readonly [variable: string]: TlaValue };

/** An exploration that has ended, as `TLCGet` tells of it to a POSTCONDITION. */
export interface EndedRun extends Pick<EngineExploration, 'distinct' | 'depth'> {
  /** Undefined where it is not known. */
  readonly generated: number | undefined;
  readonly seconds: number;
  /** The values that `TLCSet` has put somewhere meanwhile. */
  readonly registers?: ReadonlyMap<string, TlaValue> | undefined;
  /** Is given each text that `Print` and `PrintT` print. */
  readonly print: (text: string) => void;
}

/** A specification that reads a log, by the names in its cfg file. */
export interface LogReader extends Pick<Config, 'constraints' | 'actionConstraints'> {
  /** The name after NEXT or SPECIFICATION. */
  readonly next: string;
  /** The variable that points to the current event; undefined if `TLCGet("level")` does. */
  readonly position: string | undefined;
}

/** Why no step consumes the next event of a log. */
export interface UnmatchedExplanation {
  /** The index of the state that comes nearest to consuming it. */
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
/** A module with its constants, ready to be asked. Rules of TLA+ that are broken on the way are EvaluationErrors. */
export interface Evaluator {
  /** The variables, in the order of their declaration. */
  readonly variables: readonly string[];
  /**
   * The value of an operator, such as `SafeAt`, `V!chosen` or `V!C!Inv`, in a state; one of constants needs none.
   *
   * @param after the next state, for what has primes
   */
  evaluate(
    operator: string,
    state: State | undefined,
    parameters?: readonly TlaValue[],
    after?: State,
  ): TlaValue;
  /** Whether a step is one of an action. */
  holds(action: string, parameters: readonly TlaValue[], before: State, after: State): boolean;
  /** Why a step is not one of an action: the conjuncts that are false, for the witnesses that come nearest. */
  explainStep(action: string, parameters: readonly TlaValue[], before: State, after: State): StepExplanation;
  /** Why an action is not possible in a state: its false conjuncts, as far as no next state is needed to see them. */
  explainGuards(action: string, parameters: readonly TlaValue[], before: State): GuardExplanation;
  /**
   * Why an action cannot take a logged step. Unlike `explainGuards`, it evaluates assignments, and chooses the witnesses that best fit
   * the logged state.
   *
   * @param mismatches counts the differences between the logged state and a next state, given in the order of `variables`, with undefined
   *   for a variable that was not assigned
   */
  explainEvent(
    action: string,
    parameters: readonly TlaValue[],
    before: State,
    mismatches: (next: readonly (TlaValue | undefined)[]) => number,
  ): EventExplanation;
  /** Why none of these states has a step that consumes the next event of the log. Undefined if no false condition was found. */
  explainUnmatched(
    reader: LogReader,
    states: readonly { readonly state: State; readonly level: number }[],
  ): UnmatchedExplanation | undefined;
  /** Why a boolean operator is TRUE or FALSE in a state. */
  explainValue(
    operator: string,
    state: State | undefined,
    parameters?: readonly TlaValue[],
  ): ValueExplanation;
  /** Every ASSUME of the module and of those that it extends. */
  assumptions(): readonly Assumption[];
}

/**
 * Makes a module ready to be evaluated: names are resolved once, here.
 *
 * @param modules what {@link loadModules} gave
 * @param root the module whose variables the states are of
 * @param constants a value for each constant of the root and of what it extends, unless it is replaced; a definition that
 *   is given one is replaced by it
 * @param overrides what a cfg file puts in the place of constants and definitions, and its texts, by which CHOOSE takes what it takes in
 *   TLC; its `Config` will do
 * @param ended the exploration that POSTCONDITION is asked about: without it, `TLCGet` is refused and nothing is printed
 * @throws InputError for names that are unknown or declared twice, wrong numbers of arguments, constants without a value
 */
export function evaluator(
  modules: Modules,
  root: string,
  constants: { readonly [name: string]: TlaValue },
  overrides: Pick<Overrides, 'substitutions'> & Pick<Config, 'texts'> = {},
  ended?: EndedRun,
): Evaluator {
  const config = { ...overrides, constants, texts: overrides.texts ?? textsIn(constants) };
  const { file } = modules.get(root) ?? { file: `${root}.tla` };
  const { linked, lowering, texts } = withinStack({ file }, () => prepared(modules, root, config));
  const { scope, variables } = linked;
  const other = Object.keys(constants).find((name) => !lowering.constants.has(name));
  if (other !== undefined) {
    const message = `${other} is not a constant of module ${root} that can have a value`;
    throw new InputError('tla-constant', message);
  }
  const [noState, noNext] = [variables.map(noValue), variables.map((name) => noValue(`${name}'`))];
  const asked: Asked = { lowering, variables, texts, noNext };
  const known = new Map<string, Question>();
  const find = (name: string, { length }: readonly TlaValue[]): Question => {
    const question = memo(known, name, () => questionOf(definitionNamed(name, scope, asked), asked));
    if (question.arity === length) return question;
    throw new InputError('tla-arity', `${name} takes ${question.arity} arguments, not ${length}`);
  };
  const read = stateReader(variables);
  const within = withinStore(new Store(texts));
  const told = tellingOf(ended);

  /** Asks an operator of that name, or another question, for something in a state and the next one. */
  const ask =
    <Answer>(answer: (question: Question, ...at: Moment) => Answer) =>
    (
      asking: string | Question,
      before?: State,
      parameters: readonly TlaValue[] = [],
      after?: State,
    ): Answer => {
      const question = typeof asking === 'string' ? find(asking, parameters) : asking;
      return within(() => {
        const operands = parameters.map((one) => fromTla(one));
        const [now, next] = [before ? read(before) : noState, after ? read(after) : noNext];
        return placed(question.span, () => told(() => answer(question, operands, now, next)));
      });
    };
  const holds = ask(({ value, span }, ...at) => truth(value(...at), span));
  const explained = ask(({ why }, ...at) => explain(why(...at), { bindings: {}, guardsOnly: false }));
  const explainGuards = ask(({ why }, ...at) => explain(why(...at), { bindings: {}, guardsOnly: true }));
  const guards: Evaluator['explainGuards'] = (name, given, before) => explainGuards(name, before, given);
  return {
    variables,
    evaluate: ask(({ value, span }, ...at) => toTla(value(...at), span)),
    holds: (name, given, before, after) => holds(name, before, given, after),
    explainStep: (name, given, before, after) => {
      const found = explained(name, before, given, after);
      return found.holds ? { holds: true } : { holds: false, conjuncts: found.conjuncts };
    },
    explainGuards: guards,
    ...eventExplainers(scope, asked, read, (act) => within(() => told(act)), guards),
    explainValue: (...asking) => {
      const found = explained(...asking);
      return { holds: found.holds, conjuncts: found.conjuncts };
    },
    assumptions: () =>
      linked.assumptions.map(({ scope: own, statement: { name, body } }) => {
        const question = questionOf(lowerExpression(body, topOf(lowering, own)), asked);
        return { name, text: body.span.text, place: placeOf(body.span), holds: holds(question) };
      }),
  };
}

/** Finds an operator by a name such as `Phase1b` or `V!C!Inv`. @throws InputError `tla-unknown-name` */
function definitionNamed(name: string, scope: Scope, { lowering }: Asked): Definition | Formula {
  const path = name.split('!');
  const last = path.pop() ?? name;
  const span = startOf(scope.module.file, name);
  const use = { ...callOf(last, [], span), path };
  const entity = lookUp(use, scope, true)?.entity;
  if (entity === undefined) throw unknownName(name, span);
  if (entity.type !== 'definition') return lowerExpression(use, topOf(lowering, scope));
  const { parameters, body } = entity.definition;
  if (parameters.some(({ arity }) => arity > 0))
    throw unsupportedAt(`${name}, which takes an operator,`, body.span);
  return definitionOf(entity, lowering);
}

/** @param guards the fallback for an action that is too large to search */
function eventExplainers(
  scope: Scope,
  asked: Asked,
  read: (state: State) => readonly Stored[],
  within: <Result>(act: () => Result) => Result,
  guards: Evaluator['explainGuards'],
): Pick<Evaluator, 'explainEvent' | 'explainUnmatched'> {
  const { variables } = asked;
  const trees = new Map<string, ActionTree | null>();
  return {
    explainEvent: (name, given, before, mismatches) => {
      const found = within(() => {
        const action = asDefinition(definitionNamed(name, scope, asked), asked);
        // Too many or too few parameters are an error, which `guards` reports.
        if (action.parameters.length !== given.length) return undefined;
        const tree = memo(trees, name, () => actionTree({ action }, asked) ?? null);
        const start = { state: read(before), parameters: given.map((one) => fromTla(one)), mismatches };
        return tree === null ? undefined : explainEvent(tree, start);
      });
      return found ?? { ...guards(name, given, before), mismatches: mismatches([]) };
    },
    explainUnmatched: (reader, states) =>
      within(() => {
        const position = reader.position === undefined ? undefined : variables.indexOf(reader.position);
        const tree = readerTree(reader, position, scope, asked);
        const starts = states.map(({ state, level }) => ({
          state: read(state),
          parameters: [],
          log: { level, position },
        }));
        return tree && explainUnmatched(tree, starts);
      }),
  };
}

function readerTree(
  reader: LogReader,
  position: number | undefined,
  scope: Scope,
  asked: Asked,
): ActionTree | undefined {
  const { lowering } = asked;
  const named = (name: string): Definition => asDefinition(definitionNamed(name, scope, asked), asked);
  const { body } = named(reader.next);
  const next = lowering.facts.isTemporal(body)
    ? nextOf(propertyOf({ name: reader.next, body }, lowering)).action
    : body;
  const source = {
    action: asDefinition(next, asked),
    actionConstraints: reader.actionConstraints.map(named),
    constraints: reader.constraints.map(named),
  };
  return actionTree({ ...source, position: position ?? 'level' }, asked);
}

function explainEvent(tree: ActionTree, start: Start): EventExplanation | undefined {
  const path = nearestPath(tree, start);
  if (path === undefined) return undefined;
  const conjuncts = falseConditions(tree, start, path);
  const { failed, mismatches } = path;
  return { holds: failed.length === 0, conjuncts, satisfied: satisfiedOn(tree, path), mismatches };
}

function explainUnmatched(tree: ActionTree, starts: readonly Start[]): UnmatchedExplanation | undefined {
  const found = starts.flatMap((start, index) => {
    const path = nearestPath(tree, start);
    return path === undefined || path.failed.length === 0 ? [] : [{ start, index, path }];
  });
  const [best] = found.toSorted((one, other) => byNearness(one.path, other.path));
  return best && { index: best.index, conjuncts: falseConditions(tree, best.start, best.path) };
}

/** Names and strings as a cfg file with these constants would have them. */
function textsIn(constants: { readonly [name: string]: TlaValue }): readonly string[] {
  return Object.entries(constants).flatMap(([name, value]) => [name, ...(key(value).match(/\w+/gu) ?? [])]);
}

/** Says where it was that a state was needed and there was none. */
function placed<Result>(span: Span, evaluate: () => Result): Result {
  try {
    return evaluate();
  } catch (error) {
    if (!(error instanceof NoState)) throw error;
    if (error.variable.endsWith("'")) throw new EvaluationError(error.message, placeOf(span));
    throw unsupportedAt(`the variable \`${error.variable}\` where there is no state`, span);
  }
}

/** Has `TLCGet`, `Print` and `PrintT` do what they do when a run has ended; without one, nothing. */
function tellingOf(run?: EndedRun): <Result>(act: () => Result) => Result {
  const { generated, distinct = 0, depth = 0, seconds = 0 } = run ?? {};
  const known = generated === undefined ? {} : { generated };
  const figures = { distinct, ...known, diameter: depth, queue: 0, duration: Math.floor(seconds) };
  const answers = run && answersOf(figures, 0, true);
  const registers = new Map(run?.registers);
  return (act) => surroundedBy({ print: run?.print, figure: answers, registers }, act);
}

/** Stands for the value of `x` or `x'` where there is none: it can be passed on, but not looked at. */
function noValue(variable: string): Stored {
  // Thrown for nearly every guard that is explained: made once, since that takes its time.
  const error = new NoState(variable);
  const refuse = (): never => {
    throw error;
  };
  return new Proxy({}, { get: refuse, getPrototypeOf: refuse }) as Stored;
}

/**
 * Reads states into the order of the variables. Values that were read before need not be converted again.
 *
 * @throws InputError `tla-variable` for a state with other variables
 */
function stateReader(variables: readonly string[]): (state: State) => readonly Stored[] {
  const known = new WeakMap<object, Stored>();
  const read = (value: TlaValue): Stored =>
    typeof value === 'object' ? memo(known, value, () => fromTla(value)) : fromTla(value);
  return (state) => {
    const other = Object.keys(state).find((name) => !variables.includes(name));
    if (other !== undefined)
      throw new InputError('tla-variable', `${other} is not a variable of this module`);
    return variables.map((name) => {
      if (Object.hasOwn(state, name)) return read(state[name] as TlaValue);
      throw new InputError('tla-variable', `the state has no value for ${name}`);
    });
  };
}
