import type { StateGraph } from '@synod/spec';
import { EvaluationError, InputError, TlaSet, type TlaValue } from '@synod/tla';
import { limitOf } from '@synod/tla/internal';
import { bindInternTable } from '../codegen/run.js';
import { asDefinition, compileQuery, type QueryContext } from '../explain/query.js';
import { isNondeterministic } from '../ir/analysis.js';
import { type Formula, type Local, localUse, newLocal } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { inlineCall } from '../ir/substitute.js';
import { fromTla, toTla } from '../values/convert.js';
import { unknownSpan } from '../values/errors.js';
import { InternTable, wordOf } from '../values/intern-table.js';
import { concrete, elementsOf, setOf, sizeOf } from '../values/primitives.js';
import { type ConcreteValue, isTuple, type Value } from '../values/types.js';
import { type LiveInputs, liveInputs, type Slice, type Statement, sliceArguments } from './slice.js';

/** The argument tuples with which the next-state relation calls an action, whether or not it is enabled. */
export interface ParameterRange {
  readonly action: string;
  readonly tuples: readonly (readonly TlaValue[])[];
  /** Why there may be other tuples. */
  readonly problem: string | undefined;
}

type States = Pick<StateGraph, 'size' | 'variables' | 'values'>;

/** Callers try every tuple in every state. */
export const maxTuples = 10_000;
/** Nested loops can run for long and yield few tuples. */
const maxIterationsPerState = 1_000_000;
const maxMemoizedInputs = 200_000;

/** The state of the evaluation of one slice. */
interface Frame {
  readonly locals: Map<Local, ConcreteValue>;
  readonly now: ConcreteValue[];
  readonly next: ConcreteValue[];
  readonly tuples: Set<ConcreteValue>;
  iterations: number;
  error?: EvaluationError;
}

/** The range of each action that labels steps. A range that depends on the state is the union over `states`. */
export function parameterRanges(
  { next, lowering, variables, texts }: Lowered,
  states: States,
): readonly ParameterRange[] {
  const context: QueryContext = { lowering, variables, texts, nextPlaceholders: [] };
  const slices = next === undefined ? [] : sliceArguments(next, lowering);
  const column = columnReader(states, variables);
  const rangeOf = (action: string): ParameterRange => {
    const tuples = new Set<ConcreteValue>();
    let problem: string | undefined;
    for (const slice of slices.filter((item) => item.action === action)) {
      try {
        for (const tuple of evaluateSlice(slice, context, states.size, column)) tuples.add(tuple);
      } catch (error) {
        if (!(error instanceof InputError || error instanceof EvaluationError)) throw error;
        problem ??= error.message;
      }
    }
    return { action, tuples: [...tuples].map((tuple) => toTla(tuple) as readonly TlaValue[]), problem };
  };
  const actions = new Set(slices.map(({ action }) => action));
  return bindInternTable(new InternTable(texts))(() => [...actions].map(rangeOf));
}

/** The value of a variable in each state. */
type Column = (variable: number) => readonly ConcreteValue[];

function columnReader(states: States, variables: readonly string[]): Column {
  const columns = new Map<number, readonly ConcreteValue[]>();
  const cache = new WeakMap<object, ConcreteValue>();
  // Sets of messages are many, and their elements few.
  const convert = (value: TlaValue): ConcreteValue =>
    value instanceof TlaSet ? setOf(value.elements.map(read), unknownSpan) : fromTla(value);
  const read = (value: TlaValue): ConcreteValue =>
    typeof value === 'object' ? cache.getOrInsertComputed(value, () => convert(value)) : fromTla(value);
  return (variable) =>
    columns.getOrInsertComputed(variable, () => {
      const index = states.variables.indexOf(variables[variable] as string);
      if (index < 0) giveUp(`the graph has no variable ${variables[variable]}`);
      return Array.from({ length: states.size }, (_, state) => read(states.values(state)[index] as TlaValue));
    });
}

function giveUp(reason: string): never {
  throw new InputError('limit', reason);
}

function evaluateSlice(
  { statements }: Slice,
  context: QueryContext,
  stateCount: number,
  column: Column,
): ReadonlySet<ConcreteValue> {
  const { locals, now, next } = liveInputs(statements, context.lowering);
  if (statements.length === 0 || locals.length + next.length > 0)
    giveUp('its arguments cannot be computed without taking the step');
  if (
    statements.some(
      ({ formula }) => context.lowering.facts.hasEffects(formula) || isNondeterministic(formula),
    )
  )
    giveUp('its arguments are random or have side effects');
  const frame: Frame = { locals: new Map(), now: [], next: [], tuples: new Set(), iterations: 0 };
  const run = compileStatements(statements, frame, context);
  for (let state = 0; state < (now.length === 0 ? 1 : stateCount); state++) {
    for (const variable of now) frame.now[variable] = column(variable)[state] as ConcreteValue;
    frame.iterations = 0;
    run();
  }
  if (frame.tuples.size === 0 && frame.error !== undefined) throw frame.error;
  return frame.tuples;
}

/** Returns a function that adds the tuples of these statements to the frame, once for each distinct input. */
function compileStatements(
  statements: readonly Statement[],
  frame: Frame,
  context: QueryContext,
): () => void {
  const [statement, ...rest] = statements;
  if (statement === undefined) return () => undefined;
  const live = liveInputs(statements, context.lowering);
  const evaluate = compileFormula(statement.formula, live.locals, frame, context);
  const runRest = compileStatements(rest, frame, context);
  const seen = new Set<number | string>();
  return () => {
    if (++frame.iterations > maxIterationsPerState) giveUp('its quantifiers have too many combinations');
    const key = inputKey(live, frame);
    if (seen.has(key)) return;
    if (seen.size < maxMemoizedInputs) seen.add(key);
    try {
      execute(statement, evaluate(), frame, runRest);
    } catch (error) {
      if (error instanceof RangeError) giveUp(error.message);
      if (!(error instanceof EvaluationError)) throw error;
      if (limitOf(error) !== undefined) giveUp(error.message);
      // Without its guard, an argument such as `Head(queue)` may be undefined, and then denotes no step.
      frame.error ??= error;
    }
  };
}

function inputKey({ locals, now, next }: LiveInputs, frame: Frame): number | string {
  const words = locals.map((local) => wordOf(frame.locals.get(local) as ConcreteValue));
  for (const index of now) words.push(wordOf(frame.now[index] as ConcreteValue));
  for (const index of next) words.push(wordOf(frame.next[index] as ConcreteValue));
  return words.length === 1 ? (words[0] as number) : words.join();
}

function compileFormula(
  body: Formula,
  locals: readonly Local[],
  frame: Frame,
  context: QueryContext,
): () => Value {
  const parameters = locals.map(({ name }) => newLocal(context.lowering, name, 0));
  const uses = parameters.map((parameter) => localUse(parameter, body.span));
  const closed = inlineCall({ parameters: locals, body }, uses, context.lowering);
  const { value } = compileQuery({ ...asDefinition(closed, context), parameters }, context);
  return () =>
    value(
      locals.map((local) => frame.locals.get(local) as ConcreteValue),
      frame.now,
      frame.next,
    );
}

function execute(statement: Statement, value: Value, frame: Frame, runRest: () => void): void {
  const { span } = statement.formula;
  if (statement.kind === 'arguments') {
    frame.tuples.add(concrete(value, span));
    if (frame.tuples.size > maxTuples) giveUp(`it has more than ${maxTuples} combinations of parameters`);
    return;
  }
  if (statement.kind === 'assign') {
    frame.next[statement.variable] = concrete(value, span);
    return runRest();
  }
  const size = sizeOf(value);
  if (size > maxTuples)
    giveUp(`\`${span.text}\` ${size === Infinity ? 'is infinite' : `has more than ${maxTuples} elements`}`);
  const { locals, tuple } = statement;
  for (const element of elementsOf(value, span)) {
    const parts = tuple && isTuple(element) ? element.items : [element];
    if (parts.length !== locals.length)
      giveUp(`an element of \`${span.text}\` does not match the tuple of names`);
    for (const [index, local] of locals.entries()) frame.locals.set(local, parts[index] as ConcreteValue);
    runRest();
  }
}
