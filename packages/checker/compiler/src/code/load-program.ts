import { labelKey } from '@synod/spec';
import { EvaluationError, parseValue, type TlaValue } from '@synod/tla';
import type { LoweredOperator } from '../formula/lower-specification.js';
import { OtherRooms, type SearchLayout } from '../remember/layout.js';
import type { Reads } from '../remember/parts.js';
import { Parts, rememberedWords } from '../remember/parts.js';
import { type Rememberable, rememberedChecks, searchEngine } from '../remember/search-engine.js';
import type { Joined } from '../remember/state-words.js';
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
import { lazily, type Stored, type Value } from '../values/item.js';
import { concrete, fromTla, toTla } from '../values/set.js';
import { nowhere } from '../values/show.js';
import { enter, Store, store, valueOf, wordOf } from '../values/store.js';
import { representatives } from '../values/symmetry.js';
import type { Program, ProgramData } from './program-code.js';
import type { CodeData } from './writer.js';

/** The program that a model was compiled to: plain data, which can be sent to another thread. */
export interface ModelPrograms {
  readonly values: Program;
  /** @deprecated There is one program. */
  readonly packed: Program | undefined;
  /** For a thread that takes part in a search: what it shares with the others. */
  readonly joined?: Joined;
}

/** The engine of a compiled model, in whatever thread. */
export function load({ values, joined }: ModelPrograms): Engine {
  return loadProgram(values, joined);
}

type Within = <T>(act: () => T) => T;

/** The result of the generated code: parts of the engine, and of what these are made. */
interface Code
  extends Omit<Rememberable, 'leaves'>,
    Pick<Engine, 'init' | 'constraints' | 'actionConstraints' | 'view' | 'hasEffects'>,
    Required<Pick<Engine, 'assumptions'>> {
  readonly leaves?: (add: (run: Leaf['run'], reads: Reads) => void) => void;
  readonly invariants: readonly (StatePredicate & Rememberable['invariants'][number])[];
  readonly properties: readonly (EngineProperty & Rememberable['properties'][number])[];
  readonly symmetry?: () => Value;
  readonly behaviour: (
    atom: (test: StepPredicate['holds'], enabled?: StepPredicate['holds']) => number,
  ) => Omit<Behaviour, 'atoms'>;
}

/** An operator in generated code: its value in a state, and what that depends on. */
interface OperatorCode extends Pick<LoweredOperator, 'name' | 'formals'> {
  readonly value: (states: Int32Array, at: number, values: readonly Value[]) => Value;
  /** Missing where nothing is remembered. */
  readonly reads?: (values: readonly Stored[]) => Reads;
}

/**
 * The engine of a program. Its values are its own, and are kept as long as it is.
 *
 * @param joined for an engine that has the states of a search in another thread
 * @throws EvaluationError from any of its functions where a rule of TLA+ is broken
 */
export function loadProgram(program: Program, joined?: Joined): Engine {
  const data = program.data as ProgramData;
  const within = withinStore(new Store(data.texts));
  const engineWith = (layout: Parts['layout'], held: () => Parts): ReturnType<typeof engineOf> =>
    engineOf(program.code, data, within, layout, held);
  const layout = wordForEach(data.engine.variables.length);
  const plain = lazily(() => new Parts(layout));
  const { engine, parts } = engineWith(layout, plain);
  if (!data.isMemoized) return engine;
  const search = (): Engine => {
    const applied = parts.leaves.flatMap(({ reads }) => reads.applied.map(({ variable }) => variable));
    const packable = { sets: data.sets, functions: [...data.functions, ...applied] };
    return searchEngine(engine, packable, within, (held) => engineWith(held.layout, () => held), joined);
  };
  if (joined !== undefined) return search();
  const checks = within(() => rememberedChecks(engine, parts, plain(), within));
  return { ...engine, ...checks, forSearch: search };
}

function wordForEach(width: number): Parts['layout'] {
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

function engineOf(
  text: string,
  data: ProgramData,
  within: Within,
  layout: Parts['layout'],
  held: () => Parts,
): { readonly engine: Engine; readonly parts: Rememberable } {
  const { width, out, read, write } = layout;
  const bound =
    <Result>(run: (...states: [Int32Array, number, Int32Array, number]) => Result): typeof run =>
    (from, at, to, toAt) =>
      within(() => run(from, at, to, toAt));
  const run = (code: string, used: CodeData): unknown =>
    within(() => runCode(code, used, { ...runtime, toTla, within: bound }, { read, write }));
  const code = run(text, data) as Code;
  let leaves: readonly Leaf[] | undefined;
  const parts: Rememberable = {
    ...code,
    get leaves() {
      return (leaves ??= within(() => leavesOf(code)));
    },
  };
  let operators: readonly OperatorCode[] | undefined;
  const engine: Engine = {
    ...data.engine,
    ...code,
    // oxlint-disable-next-line typescript/no-deprecated -- for those who read it
    tier: 'values',
    width,
    successor: out,
    next: (states, at, emit) =>
      within(() => {
        for (const leaf of parts.leaves) leaf.run(states, at, emit);
      }),
    label: (number) => {
      // It is the word of a tuple: the action's index and its parameters.
      const tuple = number < 0 ? [] : (within(() => toTla(valueOf(number))) as readonly TlaValue[]);
      const [index, ...parameters] = tuple;
      const action = data.engine.actions[index as number]?.name;
      if (action === undefined) throw new RangeError(`${number} is the number of no label`);
      return { action, parameters, key: labelKey(action, parameters) };
    },
    behaviour: () => behaviourOf(code, within),
    representative: code.symmetry && representatives(code.symmetry, width, within),
    hasBehaviour: code.leaves !== undefined,
    decode: (states, at) => within(() => read.map((one) => toTla(one(states, at)))),
    encode: (values) => within(() => encode(values, write)),
    operator: (wanted) => {
      operators ??= run(data.operators.code, data.operators.data) as readonly OperatorCode[];
      const found = operators.find(({ name }) => name === wanted);
      return found && operatorOf(found, held, within);
    },
  };
  return { engine, parts };
}

/** Splitting Next evaluates its constant guards and bounds. An error in one is thrown after the successors of the disjuncts before it. */
function leavesOf(code: Code): readonly Leaf[] {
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

function behaviourOf(code: Code, within: Within): Behaviour {
  const tests: Parameters<Parameters<Code['behaviour']>[0]>[] = [];
  const formulas = within(() => code.behaviour((...test) => tests.push(test) - 1));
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

/** Writes the words of values; false if TLC has no such value: an integer of more than 32 bits, a set of different kinds. */
function encode(values: readonly TlaValue[], write: SearchLayout['write']): boolean {
  try {
    for (const [index, value] of values.entries()) write[index]?.(fromTla(value));
    return true;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof OtherRooms) return false;
    throw error;
  }
}

function given(parameters: readonly TlaValue[]): readonly Stored[] {
  return parameters.map((each) => fromTla(each));
}

function operatorOf(
  { formals, value, reads }: OperatorCode,
  held: () => Parts,
  within: Within,
): EngineOperator {
  const operator: EngineOperator = {
    formals,
    value: (states, at, parameters) => within(() => toTla(value(states, at, given(parameters)))),
  };
  if (reads === undefined) return operator;
  return {
    ...operator,
    bind: (parameters) => {
      const find = within(() => {
        const asked = parameters.map(given).map((tuple) => ({
          reads: reads(tuple),
          word: (states: Int32Array, at: number) => wordOf(concrete(value(states, at, tuple), nowhere)),
        }));
        return rememberedWords(held(), asked);
      });
      return {
        evaluate: (states, at, target, targetAt) => within(() => find(states, at, target, targetAt)),
        value: (number) => within(() => toTla(valueOf(number))),
      };
    },
  };
}

/** The recursive operators of the code that works on a store. */
const recursions = new WeakMap<Store, CodeData['recursions'][number][]>();

/** Runs generated code. @param others what it uses beside its spans and constants, by name */
export function runCode(
  code: string,
  { spans, constants, recursions: own }: CodeData,
  functions: Readonly<Record<string, unknown>>,
  others: Readonly<Record<string, unknown>>,
): unknown {
  recursions.set(store, [...(recursions.get(store) ?? []), ...own]);
  const values = constants.map((text) => fromTla(parseValue(text)));
  // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval -- The code was written by this package.
  const make = new Function('R', 'S', 'K', ...Object.keys(others), `'use strict';\n${code}`) as (
    ...parts: unknown[]
  ) => unknown;
  return make(functions, spans, values, ...Object.values(others));
}

/** Makes a function that runs code with the values of a store. */
export function withinStore(own: Store): <T>(act: () => T) => T {
  return (act) => {
    const previous = store;
    if (previous === own) return act();
    enter(own);
    try {
      return act();
    } catch (error) {
      throw tooDeep(error);
    } finally {
      enter(previous);
    }
  };
}

/** Recursion that is too deep for JavaScript's stack is a mistake of the specification: of what the stack ends with. */
function tooDeep(error: unknown): unknown {
  if (!(error instanceof RangeError) || !/call stack/i.test(error.message)) return error;
  const called = new Set(error.stack?.match(/(?<=^\s+at )\w+(?= \()/gm));
  // Of several that call each other, the stack ends with any: the first that was written is told.
  const place = recursions.get(store)?.find(([name]) => called.has(name))?.[1];
  const message = 'the recursion is too deep: an operator or a function that calls itself may have no end';
  return new EvaluationError(message, place);
}
