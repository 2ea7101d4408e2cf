import { labelKey } from '@synod/spec/internal';
import { EvaluationError, type TlaValue } from '@synod/tla';
import { lazily } from './cache.js';
import type { Program, ProgramData } from './codegen/program.js';
import { bindInternTable, canResume, copyConstants, createTable, runCode } from './codegen/run.js';
import { runtime } from './codegen/runtime.js';
import type { CodeData } from './codegen/writer.js';
import type { Behaviour, Engine, EngineProperty, StatePredicate } from './engine.js';
import { EngineHeap } from './engine-heap.js';
import { addCapabilities, type LoadedAction, type WalkSupport } from './engine-internals.js';
import { createInit, type GeneratedInit } from './load-init.js';
import { createOperators, type OperatorCode } from './load-operators.js';
import { createAtoms, type GeneratedAtom } from './memo/atoms.js';
import { type MemoizableProgram, memoizeChecks } from './memo/checks.js';
import { createSearchEngine, type LoadedProgram } from './memo/engine.js';
import { Memoizer, type ReadSet } from './memo/memoizer.js';
import type { SharedEncoding } from './memo/shared-values.js';
import { LayoutOverflow, type StateFunction, type StateLayout } from './memo/state-layout.js';
import { type Leaf, MemoizedSuccessors } from './memo/successors.js';
import { createCanonicalizer } from './search/canonicalizer.js';
import { fromTla, toTla } from './values/convert.js';
import { type InternTable, valueOf, type WithTable, wordOf } from './values/intern-table.js';
import { seedByState } from './values/random.js';
import type { ConcreteValue, Value } from './values/types.js';

/** A compiled model as plain data, which can be sent to another thread. */
export interface ModelPrograms {
  /** The generated program. */
  readonly values: Program;
  /** For a worker thread: the state encoding that it shares with the other threads of the search, from `Engine.share`. */
  readonly joined?: SharedEncoding;
}

/** Creates the evaluation engine for a compiled model. It can be called in any thread. */
export function loadEngine({ values, joined: shared }: ModelPrograms): Engine {
  return loadProgram(values, shared);
}

// A worker thread imports this module by URL, and calls `load`.
export { loadEngine as load };

/** The object that the generated code returns. Its property names appear as strings in the code generator. */
interface GeneratedEngine
  extends Omit<MemoizableProgram, 'leaves'>,
    Pick<Engine, 'actionConstraints' | 'hasEffects'>,
    Required<Pick<Engine, 'assumptions'>> {
  readonly init: GeneratedInit;
  readonly leaves?: (
    add: (run: Leaf['run'], reads: ReadSet, guard: Leaf['guard'], action: string) => void,
  ) => void;
  readonly invariants: readonly (StatePredicate & MemoizableProgram['invariants'][number])[];
  readonly constraints: GeneratedEngine['invariants'];
  readonly properties: readonly (EngineProperty & MemoizableProgram['properties'][number])[];
  readonly view?: StateFunction<ConcreteValue>;
  readonly symmetry?: () => Value;
  readonly behaviour: (register: (atom: GeneratedAtom) => number) => Omit<Behaviour, 'atoms'>;
}

/**
 * Creates the evaluation engine for a generated program. Each engine has its own intern table, which is freed with it.
 *
 * @param shared makes the engine use the same state encoding as a search in another thread
 * @throws EvaluationError from any of the engine's functions, if an expression cannot be evaluated
 */
export function loadProgram(program: Program, shared?: SharedEncoding): Engine {
  return instantiate(program, shared);
}

/** @param previous the table of an engine that this one replaces, whose evaluated constants it takes over */
function instantiate(
  program: Program,
  shared?: SharedEncoding,
  previous?: InternTable,
  isResumed?: true,
): Engine {
  const data = program.data as ProgramData;
  const table = createTable(data);
  const withTable = bindInternTable(table);
  // A closure would keep the previous table alive, through the scope that it shares with those below.
  if (previous !== undefined) withTable(copyConstants.bind(undefined, previous, data, isResumed));
  const layout = unpackedLayout(data.engine.variables.length);
  const plainMemoizer = lazily(() => new Memoizer(layout));
  const { engine, parts } = createEngine(program.code, data, withTable, layout, plainMemoizer);
  // Likewise, a saved state would keep the engine's views alive.
  addCapabilities(engine, {
    heap: new EngineHeap(table, instantiate.bind(undefined, program, undefined, table)),
  });
  const walkable = (finished: Engine): Engine => {
    const walks: WalkSupport = {
      engine: finished,
      disjuncts: () => parts.leaves,
      memoBytes: () => plainMemoizer().usage.bytes,
      resume: () => (canResume(table, data) ? instantiate(program, undefined, table, true) : undefined),
    };
    addCapabilities(finished, { walks });
    return finished;
  };
  if (!data.isMemoized) return walkable(engine);
  const search = (): Engine => {
    const applied = parts.leaves.flatMap(({ reads }) => reads.applied.map(({ variable }) => variable));
    const loaded: LoadedProgram = {
      plain: engine,
      table,
      packable: { sets: data.sets, functions: [...data.functions, ...applied] },
      instantiate: (memoizer, withItsTable) =>
        createEngine(program.code, data, withItsTable, memoizer.layout, () => memoizer),
      freshTable(source) {
        const fresh = createTable(data);
        bindInternTable(fresh)(() => copyConstants(source, data));
        return fresh;
      },
    };
    return createSearchEngine(loaded, shared);
  };
  if (shared !== undefined) return search();
  const checks = withTable(() => memoizeChecks(engine, parts, plainMemoizer(), withTable));
  return walkable({ ...engine, ...checks, forSearch: search });
}

function unpackedLayout(width: number): Memoizer['layout'] {
  const out = new Int32Array(width);
  const indices = Array.from({ length: width }, (_, index) => index);
  return {
    width,
    out,
    read: indices.map((index) => (states, at) => valueOf(states[at + index] as number)),
    write: indices.map((index) => (value) => void (out[index] = wordOf(value))),
    wordOf,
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
  const functions = { ...runtime, toTla, withTable: bindToTable };
  const run = (code: string, codeData: CodeData): unknown =>
    withTable(() => runCode(code, codeData, functions, { read, write }));
  const initWriting = (other: typeof write): GeneratedInit =>
    (runCode(source, data, functions, { read, write: other }) as GeneratedEngine).init;
  const code = run(source, data) as GeneratedEngine;
  let leaves: readonly Leaf[] | undefined;
  const parts: MemoizableProgram = {
    ...code,
    get leaves() {
      return (leaves ??= withTable(() => splitNext(code)));
    },
  };
  const operators = lazily(() =>
    createOperators(
      run(data.operators.code, data.operators.data) as readonly OperatorCode[],
      getMemoizer,
      withTable,
    ),
  );
  const engine: Engine = {
    ...data.engine,
    ...code,
    width,
    successor: out,
    init: createInit(code.init, data, write, withTable, initWriting),
    next: (states, at, emit) =>
      withTable(() => {
        if (code.hasEffects === true) seedByState(() => read.map((readVariable) => readVariable(states, at)));
        for (const leaf of parts.leaves) leaf.run(states, at, emit);
      }),
    label: (number) => {
      // A label is encoded as the 32-bit word (`wordOf`) of a tuple: the action's index, then its parameters.
      const tuple = number < 0 ? [] : (withTable(() => toTla(valueOf(number))) as readonly TlaValue[]);
      const [index, ...parameters] = tuple;
      const action = data.engine.actions[index as number]?.name;
      if (action === undefined) throw new RangeError(`unknown label number ${number}`);
      return { action, parameters, key: labelKey(action, parameters) };
    },
    behaviour: lazily(() => createBehaviour(code, getMemoizer, withTable)),
    ...reductions(code, layout, withTable),
    viewIndices: data.viewVariables?.flatMap((variable) => layout.words[variable] ?? []),
    hasBehaviour: code.leaves !== undefined,
    decode: (states, at) => withTable(() => read.map((readVariable) => toTla(readVariable(states, at)))),
    encode: (values) => withTable(() => encode(values, write)),
    operator: (operatorName) => operators()(operatorName),
  };
  addCapabilities(engine, {
    encode: (build) => withTable(() => build().forEach((value, index) => write[index]?.(value))),
    memoizer: getMemoizer,
    loadNext: (other, isMemoized) =>
      nextOf(run(other.code, other.data as CodeData), withTable, isMemoized ? getMemoizer : undefined),
  });
  return { engine, parts };
}

function nextOf(code: unknown, withTable: WithTable, getMemoizer?: () => Memoizer): LoadedAction {
  const leaves = withTable(() => splitNext(code as GeneratedEngine));
  const memoizer = getMemoizer?.();
  const successors = memoizer && withTable(() => new MemoizedSuccessors(memoizer, leaves));
  return {
    next: successors
      ? (states, at, emit) => withTable(() => successors.generate(states, at, emit))
      : (...call) => withTable(() => leaves.forEach(({ run }) => run(...call))),
    leaves: leaves.length,
    addReadsTo: (table) => withTable(() => leaves.forEach(({ reads }) => memoizer?.addReads(table, reads))),
  };
}

/** The cfg file's VIEW and SYMMETRY. */
function reductions(
  { view, symmetry }: GeneratedEngine,
  layout: Memoizer['layout'],
  withTable: WithTable,
): Pick<Engine, 'view' | 'viewWord' | 'representative'> {
  return {
    view: view && ((states, at) => withTable(() => toTla(view(states, at)))),
    viewWord: view && ((states, at) => withTable(() => layout.wordOf(view(states, at)))),
    representative: symmetry && createCanonicalizer(symmetry, layout, withTable, view !== undefined),
  };
}

/**
 * Splits Next into its disjuncts (`leaves`). Splitting evaluates constant guards and quantifier bounds; an evaluation
 * error is deferred until the preceding disjuncts have emitted their successors.
 */
function splitNext(code: GeneratedEngine): readonly Leaf[] {
  const leaves: Leaf[] = [];
  try {
    code.leaves?.((run, reads, guard, action) => leaves.push({ run, reads, guard, action }));
  } catch (error) {
    const run = (): never => {
      throw error;
    };
    leaves.push({ run, reads: { whole: [], parts: [], applied: [] } });
  }
  return leaves;
}

function createBehaviour(
  code: GeneratedEngine,
  getMemoizer: () => Memoizer,
  withTable: WithTable,
): Behaviour {
  const atoms: GeneratedAtom[] = [];
  const formulas = withTable(() => code.behaviour((atom) => atoms.push(atom) - 1));
  return { ...formulas, atoms: createAtoms(atoms, getMemoizer, withTable) };
}

/**
 * Encodes a state. Returns false for a value that TLC cannot represent, such as an integer beyond 32 bits or a set whose
 * elements have different types.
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
