import { type RemarkOptions, remarkOptionKinds, type Unchecked } from '@synod/checklist/internal';
import {
  type FileReference,
  isModel,
  type ModelOptions,
  modelOptionKinds,
} from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { checkOptions, checkRequired, rejectOptions } from '@synod/tla/internal';

/** A program as a pure function of a state and an event. An event is `{ type: ACTION, PARAMETER: value, … }`. */
export interface Program<State, Event> {
  /** The initial state. */
  readonly initial?: State;
  /** In place of `initial`: several initial states. */
  readonly initialStates?: Iterable<State>;
  /** Returns the next state. For an event that is not allowed, it returns the state unchanged. */
  readonly reduce?: (state: State, event: Event) => State;
  /** In place of `reduce`: returns every possible next state, and none for an event that is not allowed. */
  readonly successors?: (state: State, event: Event) => Iterable<State>;
  /** Maps a state to an object with the variables of the specification, except hidden ones. Default: the state itself. */
  readonly view?: (state: State) => object;
  /**
   * Returns all the data of a state that can affect later steps, for a state that cannot be read directly, such as one
   * with cycles or private fields. States with equal snapshots and views are explored once.
   */
  readonly snapshot?: (state: State) => unknown;
}

/** Options for `assertEquivalent`. */
export interface EquivalenceOptions extends ModelOptions, RemarkOptions {
  /** A state graph from TLC, as `synod export` writes it. Without it, the compiled module is the only reference. */
  readonly graph?: FileReference | undefined;
  /** Instances that the module must refine, such as `V` or `V!C`, besides the properties of the cfg file. */
  readonly refines?: readonly string[] | undefined;
  /** With `refinement`, the program may lack steps and initial states. Default: `equivalence`. */
  readonly mode?: 'equivalence' | 'refinement' | undefined;
  /**
   * The maximum number of states. Default: 1,000,000 for the model; for the program, 100,000 plus ten for each state of
   * the model.
   */
  readonly maxStates?: number | undefined;
  /** The variables that the program lacks, such as history variables. The view omits them, and they are not compared. */
  readonly hiddenVariables?: readonly string[] | undefined;
  /**
   * How many variants of each state to explore. Variants have equal contents, but differ in the order of a Set, a Map
   * or an object's keys, or in which objects are shared. Default: as many as about 200,000 more calls allow.
   */
  readonly variants?: number | undefined;
}

/** The transitions of one action that a program never takes. */
export interface UntakenSteps {
  readonly action: string;
  readonly count: number;
  /** The number of the action's transitions that change the state. */
  readonly total: number;
  /** The labels of a shortest behaviour of the model that ends with one of them. */
  readonly example: readonly string[];
}

/** What a passing `assertEquivalent` compared. */
export interface EquivalenceReport {
  /** The numbers of states and labelled transitions of the model. */
  readonly states: number;
  readonly transitions: number;
  /** The number of the program's own states that were explored, not counting variants. */
  readonly programStates: number;
  readonly invariants: readonly string[];
  /** The safety properties and refinements that hold. */
  readonly properties: readonly string[];
  /** Empty unless `mode` is `refinement`. */
  readonly untaken: readonly UntakenSteps[];
  /** Every check that was waived, with the reason. */
  readonly unchecked: readonly Unchecked[];
}

export function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value;
}

/** @throws InputError `unknown-option` or `options` */
export function checkArguments<State, Event>(
  module: FileReference,
  program: Program<State, Event>,
  options: EquivalenceOptions,
): void {
  if (isModel(module))
    rejectOptions(
      'assertEquivalent cannot use an opened model. Pass the path of the .tla file, with the options "cfg" and "libraries" if it needs them.',
    );
  const kinds = { module: 'path', program: 'object', options: 'object' } as const;
  checkRequired({ module, program, options }, kinds, 'assertEquivalent');
  const subject = 'the program of assertEquivalent';
  checkOptions(
    program,
    {
      initial: 'any',
      initialStates: ['an array or another iterable', isIterable],
      reduce: 'function',
      successors: 'function',
      view: 'function',
      snapshot: 'function',
    },
    subject,
  );
  for (const [one, other] of [
    ['initial', 'initialStates'],
    ['reduce', 'successors'],
  ] as const) {
    if ((program[one] === undefined) === (program[other] === undefined))
      throw new InputError(
        'options',
        `${subject} needs exactly one of "${one}" and "${other}", with a value other than undefined.`,
      );
  }
  checkOptions(
    options,
    {
      ...modelOptionKinds,
      ...remarkOptionKinds,
      graph: 'path',
      refines: 'strings',
      mode: ['"equivalence" or "refinement"', (value) => value === 'equivalence' || value === 'refinement'],
      variants: modelOptionKinds.maxStates,
      hiddenVariables: 'strings',
    },
    'assertEquivalent',
  );
}
