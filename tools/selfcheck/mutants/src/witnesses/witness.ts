/** A witness: evidence that mutants which no bounded model detects are not equivalent to the original code. */
interface WitnessBase {
  /** Why no model detects the mutants. */
  readonly why: string;
  /**
   * The id of a base mutant, which is applied to both the original and the mutated code. A mutated theorem, for
   * example, differs from the original only if a definition that it depends on is broken too.
   */
  readonly beneath?: string;
  /** The ids of the mutants. */
  readonly mutants: readonly string[];
}

/**
 * A call whose result the mutants change. It is evaluated in an unreachable state, or with constants that no model
 * uses. Values are written in TLA+ syntax.
 */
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

/** A test file that kills the mutants. It runs only in a checkout, because the published package has no tests. */
export interface TestWitness extends WitnessBase {
  /** The test file, relative to the `src` of the mutated package. */
  readonly file: string;
}

/** A witness with both a call to evaluate and the file of the corresponding unit tests. */
export interface Witness extends StateWitness {
  /** The test file, relative to the `src` of the mutated package. */
  readonly file: string;
}

/** A result that a mutant changes. */
export interface Difference {
  /** The title of the unit test, or else the witness's call. */
  readonly test: string;
  /** The result without the mutant. */
  readonly specified: string;
  /** The result with the mutant. */
  readonly damaged: string;
}

export function withTestFile(witness: StateWitness): Witness {
  return { ...witness, file: witness.file ?? witness.test?.file.replace(/^.*?\/src\//, '') ?? '' };
}
