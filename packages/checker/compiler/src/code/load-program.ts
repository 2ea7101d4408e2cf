import { labelKey } from '@synod/spec';
import { EvaluationError, parseValue, type TlaValue } from '@synod/tla';
import type { LoweredOperator } from '../formula/lower-specification.js';
import { LayoutOverflow, type StateLayout } from '../remember/layout.js';
import type { ReadSet } from '../remember/parts.js';
import { Memoizer, memoizeWords } from '../remember/parts.js';
import { createSearchEngine, type MemoizableProgram, memoizeChecks } from '../remember/search-engine.js';
import type { SharedEncoding } from '../remember/state-words.js';
import type { Leaf } from '../remember/successors.js';
import type {
  Behaviour,
  Engine,
  EngineOperator,
  EngineProperty,
  StatePredicate,
  StepPredicate,
} from '../run/engine.js';
import { runtime } from '../values/builtins.js';
import { type ConcreteValue, lazily, type Value } from '../values/item.js';
import { concrete, fromTla, toTla } from '../values/set.js';
import { nowhere } from '../values/show.js';
import { enterTable, InternTable, internTable, valueOf, wordOf } from '../values/store.js';
import { createCanonicalizer } from '../values/symmetry.js';
import type { Program, ProgramData } from './program-code.js';
import type { CodeData } from './writer.js';

/** A compiled model as plain data, which can be sent to another thread. */
export interface ModelPrograms {
  readonly values: Program;
  /** @deprecated Always undefined. Use `values`. */
  readonly packed: Program | undefined;
  /** For a worker thread: the state layout and the values that it shares with the other threads of the search. */
  readonly joined?: SharedEncoding;
}

/** Creates the engine of a compiled model, in any thread. */
export function load({ values, joined }: ModelPrograms): Engine {
  return loadProgram(values, joined);
}

type WithTable = <T>(action: () => T) => T;

/** The object that the generated code returns. Its property names appear as strings in the code generator. */
interface GeneratedEngine
  extends Omit<MemoizableProgram, 'leaves'>,
    Pick<Engine, 'init' | 'constraints' | 'actionConstraints' | 'view' | 'hasEffects'>,
    Required<Pick<Engine, 'assumptions'>> {
  readonly leaves?: (add: (run: Leaf['run'], reads: ReadSet) => void) => void;
  readonly invariants: readonly (StatePredicate & MemoizableProgram['invariants'][number])[];
  readonly properties: readonly (EngineProperty & MemoizableProgram['properties'][number])[];
  readonly symmetry?: () => Value;
  readonly behaviour: (
    atom: (test: StepPredicate['holds'], enabled?: StepPredicate['holds']) => number,
  ) => Omit<Behaviour, 'atoms'>;
}

/** A generated operator: its value in a state, and its read set. */
interface OperatorCode extends Pick<LoweredOperator, 'name' | 'formals'> {
  readonly value: (states: Int32Array, at: number, values: readonly Value[]) => Value;
  /** Absent if memoization is off. */
  readonly reads?: (values: readonly ConcreteValue[]) => ReadSet;
}

/**
 * Creates the engine of a program. The engine owns its interned values, which live as long as it does.
 *
 * @param shared makes the engine use the same state encoding as a search in another thread
 * @throws EvaluationError from any of the engine's functions, if an expression cannot be evaluated
 */
export function loadProgram(program: Program, shared?: SharedEncoding): Engine {
  const data = program.data as ProgramData;
  const withTable = tableRunner(new InternTable(data.texts));
  const engineWith = (
    layout: Memoizer['layout'],
    getMemoizer: () => Memoizer,
  ): ReturnType<typeof createEngine> => createEngine(program.code, data, withTable, layout, getMemoizer);
  const layout = unpackedLayout(data.engine.variables.length);
  const plainMemoizer = lazily(() => new Memoizer(layout));
  const { engine, parts } = engineWith(layout, plainMemoizer);
  if (!data.isMemoized) return engine;
  const search = (): Engine => {
    const applied = parts.leaves.flatMap(({ reads }) => reads.applied.map(({ variable }) => variable));
    const packable = { sets: data.sets, functions: [...data.functions, ...applied] };
    return createSearchEngine(
      engine,
      packable,
      withTable,
      (getMemoizer) => engineWith(getMemoizer.layout, () => getMemoizer),
      shared,
    );
  };
  if (shared !== undefined) return search();
  const checks = withTable(() => memoizeChecks(engine, parts, plainMemoizer(), withTable));
  return { ...engine, ...checks, forSearch: search };
}

function unpackedLayout(width: number): Memoizer['layout'] {
  const out = new Int32Array(width);
  const indices = Array.from({ length: width }, (_, index) => index);
  return {
    width,
    out,
    read: indices.map((index) => (states, at) => valueOf(states[at + index] as number)),
    write: indices.map((index) => (value) => void (out[index] = wordOf(value))),
    words: indices.map((index) => [index]),
    bits: indices.map(() => 32),
    sets: [],
    functions: [],
  };
}

function createEngine(
  source: string,
  data: ProgramData,
  withTable: WithTable,
  layout: Memoizer['layout'],
  getMemoizer: () => Memoizer,
): { readonly engine: Engine; readonly parts: MemoizableProgram } {
  const { width, out, read, write } = layout;
  const bindToTable =
    <Result>(run: (...states: [Int32Array, number, Int32Array, number]) => Result): typeof run =>
    (from, at, to, toAt) =>
      withTable(() => run(from, at, to, toAt));
  const run = (code: string, codeData: CodeData): unknown =>
    withTable(() => runCode(code, codeData, { ...runtime, toTla, withTable: bindToTable }, { read, write }));
  const code = run(source, data) as GeneratedEngine;
  let leaves: readonly Leaf[] | undefined;
  const parts: MemoizableProgram = {
    ...code,
    get leaves() {
      return (leaves ??= withTable(() => splitNext(code)));
    },
  };
  let operators: readonly OperatorCode[] | undefined;
  const engine: Engine = {
    ...data.engine,
    ...code,
    // oxlint-disable-next-line typescript/no-deprecated -- kept for compatibility
    tier: 'values',
    width,
    successor: out,
    next: (states, at, emit) =>
      withTable(() => {
        for (const leaf of parts.leaves) leaf.run(states, at, emit);
      }),
    label: (number) => {
      // A label is encoded as the word of a tuple: the action's index, then its parameters.
      const tuple = number < 0 ? [] : (withTable(() => toTla(valueOf(number))) as readonly TlaValue[]);
      const [index, ...parameters] = tuple;
      const action = data.engine.actions[index as number]?.name;
      if (action === undefined) throw new RangeError(`${number} is the number of no label`);
      return { action, parameters, key: labelKey(action, parameters) };
    },
    behaviour: () => createBehaviour(code, withTable),
    representative: code.symmetry && createCanonicalizer(code.symmetry, width, withTable),
    hasBehaviour: code.leaves !== undefined,
    decode: (states, at) => withTable(() => read.map((readVariable) => toTla(readVariable(states, at)))),
    encode: (values) => withTable(() => encode(values, write)),
    operator: (operatorName) => {
      operators ??= run(data.operators.code, data.operators.data) as readonly OperatorCode[];
      const found = operators.find(({ name }) => name === operatorName);
      return found && createOperator(found, getMemoizer, withTable);
    },
  };
  return { engine, parts };
}

/** Splitting Next evaluates its constant guards and bounds. An error in one is thrown after the successors of the disjuncts before it. */
function splitNext(code: GeneratedEngine): readonly Leaf[] {
  const leaves: Leaf[] = [];
  try {
    code.leaves?.((run, reads) => leaves.push({ run, reads }));
  } catch (error) {
    const run = (): never => {
      throw error;
    };
    leaves.push({ run, reads: { whole: [], parts: [], applied: [] } });
  }
  return leaves;
}

function createBehaviour(code: GeneratedEngine, withTable: WithTable): Behaviour {
  const tests: Parameters<Parameters<GeneratedEngine['behaviour']>[0]>[] = [];
  const formulas = withTable(() => code.behaviour((...test) => tests.push(test) - 1));
  const none = new Int32Array(0);
  return {
    ...formulas,
    atoms: {
      state: (atom, states, at) => tests[atom]?.[0](states, at, none, 0) === true,
      step: (atom, ...states) => tests[atom]?.[0](...states) === true,
      enabled: (atom, states, at) => tests[atom]?.[1]?.(states, at, none, 0) === true,
    },
  };
}

/**
 * Encodes a state. Returns false for a value that TLC does not have, such as an integer beyond 32 bits or a set of
 * mixed kinds.
 */
function encode(values: readonly TlaValue[], write: StateLayout['write']): boolean {
  try {
    for (const [index, value] of values.entries()) write[index]?.(fromTla(value));
    return true;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof LayoutOverflow) return false;
    throw error;
  }
}

function internAll(parameters: readonly TlaValue[]): readonly ConcreteValue[] {
  return parameters.map((parameter) => fromTla(parameter));
}

function createOperator(
  { formals, value, reads }: OperatorCode,
  getMemoizer: () => Memoizer,
  withTable: WithTable,
): EngineOperator {
  const operator: EngineOperator = {
    formals,
    value: (states, at, parameters) => withTable(() => toTla(value(states, at, internAll(parameters)))),
  };
  if (reads === undefined) return operator;
  return {
    ...operator,
    bind: (parameters) => {
      const find = withTable(() => {
        const requests = parameters.map(internAll).map((tuple) => ({
          reads: reads(tuple),
          word: (states: Int32Array, at: number) => wordOf(concrete(value(states, at, tuple), nowhere)),
        }));
        return memoizeWords(getMemoizer(), requests);
      });
      return {
        evaluate: (states, at, target, targetAt) => withTable(() => find(states, at, target, targetAt)),
        value: (number) => withTable(() => toTla(valueOf(number))),
      };
    },
  };
}

/** For each intern table, the recursive operators of the code that uses it. */
const recursions = new WeakMap<InternTable, CodeData['recursions'][number][]>();

/** Runs generated code. @param globals other names that the code refers to, besides its spans and constants */
export function runCode(
  code: string,
  { spans, constants, recursions: ownRecursions }: CodeData,
  functions: Readonly<Record<string, unknown>>,
  globals: Readonly<Record<string, unknown>>,
): unknown {
  recursions.set(internTable, [...(recursions.get(internTable) ?? []), ...ownRecursions]);
  const values = constants.map((text) => fromTla(parseValue(text)));
  // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval -- The code was generated by this package.
  const make = new Function('R', 'S', 'K', ...Object.keys(globals), `'use strict';\n${code}`) as (
    ...parts: unknown[]
  ) => unknown;
  return make(functions, spans, values, ...Object.values(globals));
}

/** Returns a function that runs code with this intern table as the current one. */
export function tableRunner(table: InternTable): <T>(action: () => T) => T {
  return (action) => {
    const previous = internTable;
    if (previous === table) return action();
    enterTable(table);
    try {
      return action();
    } catch (error) {
      throw translateStackOverflow(error);
    } finally {
      enterTable(previous);
    }
  };
}

/** Converts a stack overflow to an evaluation error, located at the recursive operator on top of the stack. */
function translateStackOverflow(error: unknown): unknown {
  if (!(error instanceof RangeError) || !/call stack/i.test(error.message)) return error;
  const called = new Set(error.stack?.match(/(?<=^\s+at )\w+(?= \()/gm));
  // With mutual recursion any of the operators may be on top, so report the one that was generated first.
  const place = recursions.get(internTable)?.find(([name]) => called.has(name))?.[1];
  const message = 'the recursion is too deep: an operator or a function that calls itself may have no end';
  return new EvaluationError(message, place);
}
