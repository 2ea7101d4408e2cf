/**
 * A witness: the reason why no bounded model can kill some mutants. Only `why` and `mutants` are read. The other fields
 * of its subtypes describe a test case for the reader, and are returned as they were given.
 */
interface WitnessBase {
  /** Why no model detects the mutants. */
  readonly why: string;
  /** The id of a second mutant, without which these change no result. */
  readonly beneath?: string;
  /** The ids of the mutants. */
  readonly mutants: readonly string[];
}

/** A witness with a call whose result the mutants change. Values are written in TLA+ syntax. */
export interface StateWitness extends WitnessBase {
  /** The name of a transcribed TLA+ module. */
  readonly module: string;
  /** The name under which the package exports the specification, if it differs from the module's (e.g. `LogByOne`). */
  readonly exported?: string;
  /** The unit test that fails under each of the mutants; absent if `beneath` is set. */
  readonly test?: { readonly file: string; readonly title: string };
  /** The test file, relative to the package's `src`. Defaults to the file of `test`. */
  readonly file?: string;
  /** The values of the constants. They need not satisfy the module's assumptions. */
  readonly constants: { readonly [name: string]: string };
  readonly state?: { readonly [variable: string]: string };
  /** An operator (`OneVote`), an action (`VoteFor(a1, 0, v1)`), or `constants` to check the assumptions. */
  readonly call: string;
}

/** A witness with a test file that kills the mutants. */
export interface TestWitness extends WitnessBase {
  /** The test file, relative to the `src` of the mutated package. */
  readonly file: string;
}

/** A witness with both a call and the file of the corresponding unit tests. */
export interface Witness extends StateWitness {
  /** The test file, relative to the `src` of the mutated package. */
  readonly file: string;
}

/** How an equivalent mutant differs from the original. */
export interface Difference {
  /** The mutated definition. */
  readonly test: string;
  /** The original expression. */
  readonly specified: string;
  /** The mutated expression. */
  readonly damaged: string;
}

/**
 * Fills in the fields that a witness leaves out.
 *
 * @param mutant the id or the definition of one of its mutants
 */
export function completeWitness(witness: WitnessBase & Partial<StateWitness>, mutant: string): Witness {
  const [module = '', call = ''] = mutant.split(/[!:]/);
  const file = witness.test?.file.replace(/^.*?\/src\//, '') ?? '';
  return { module, call, constants: {}, ...witness, file: witness.file ?? file };
}
