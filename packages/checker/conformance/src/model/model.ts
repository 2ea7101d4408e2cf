import type { Constants, StateGraph } from '@synod/spec';
import type { ExplainGuards } from '../trace/explain/mismatch.js';
import type { StateSpace } from '../trace/space.js';
import type { Trace } from '../trace/trace.js';
import type { AnyVocabulary, Vocabulary } from './model-vocabulary.js';

/** A specification as executions are held against it, driven through it, and counted in it. */
export interface Model<V extends Vocabulary = AnyVocabulary> {
  /** The module. */
  readonly spec: string;
  /** The name of the model for people: the path of the graph, or the module `in TypeScript`. */
  readonly name: string;
  readonly space: StateSpace;
  /**
   * All of its states and steps, with the numbers that they have in the space: what coverage and generation need.
   * Explored at the first call if it is of a specification in TypeScript.
   *
   * @throws InputError if there are more states than the model was made for
   */
  readonly graph: () => StateGraph;
  /** Evaluates the guards of the module's own text, where there is one. */
  readonly guards: ExplainGuards | undefined;
  /**
   * The same states for holding single executions to them, found as an execution asks for them, where not all must be known. They have
   * numbers of their own.
   */
  readonly searched?: Pick<Model, 'space' | 'guards'> | undefined;
  /** The values of its constants, where they are known. */
  readonly constants?: Constants | undefined;
  /** The facts that are not known about the model, as sentences for a person. */
  readonly warnings: readonly string[];
  /**
   * Refuses a trace of another specification, or with other constants, where these are known. To be asked before a
   * trace is held against the space.
   *
   * @returns what of the trace's header cannot be compared: sentences for a person
   * @throws InputError `other-spec`, `other-constants`, `unknown-constant`
   */
  readonly admit?: (trace: Pick<Trace, 'header'>) => readonly string[];
  /** Never there: a place for the type. */
  readonly vocabulary?: V;
}

/**
 * Gives the plain data that `make` gives: perhaps from an earlier run of the same program, if the inputs were the same. They are all that
 * the data depend on.
 */
export type Keep = <T>(inputs: readonly (string | Uint8Array)[], make: () => T | Promise<T>) => Promise<T>;
