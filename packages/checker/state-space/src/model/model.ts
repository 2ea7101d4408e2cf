import type { Constants, StateGraph } from '@synod/spec';
import type { ExplainGuards } from '../space/guards.js';
import type { StateSpace } from '../space/state-space.js';
import type { TraceHeader } from './trace-header.js';
import type { AnyVocabulary, Vocabulary } from './vocabulary.js';

/** A model of a specification, used for trace validation, model-based testing and coverage. */
export interface Model<V extends Vocabulary = AnyVocabulary> {
  /** The name of the module. */
  readonly spec: string;
  /**
   * The model's name in reports. By default, the path of the TLA+ module or of the graph, or the module name followed
   * by `in TypeScript`.
   */
  readonly name: string;
  /** The states and transitions. If they are too many to enumerate, they are generated on demand. */
  readonly space: StateSpace;
  /**
   * Returns the complete state graph, with the same state IDs as `space`. State and transition coverage and test
   * generation need it. A TypeScript specification is explored on the first call.
   *
   * @throws InputError if the model has more states than its limit, or `space` has generated states on demand
   */
  readonly graph: () => StateGraph;
  /** Evaluates guards in the TLA+ module, if there is one. */
  readonly guards: ExplainGuards | undefined;
  /**
   * A state space that is explored on demand, for validating a trace without enumerating all states. It has its own
   * state IDs.
   */
  readonly onDemand?: Pick<Model, 'space' | 'guards'> | undefined;
  /** The values of the constants, if known. */
  readonly constants?: Constants | undefined;
  /** Warnings about the model, such as that its graph may be incomplete. */
  readonly warnings: readonly string[];
  /**
   * Rejects a trace whose header names another specification or, if the model's constants are known, has other
   * constants. Call it before validating a trace against `space`.
   *
   * @returns a message for each part of the trace's header that could not be compared
   * @throws InputError `other-spec`, `other-constants`, `unknown-constant`
   */
  readonly checkHeader?: ((trace: { readonly header: TraceHeader }) => readonly string[]) | undefined;
  /** A phantom field that carries the type parameter. It is never set. */
  readonly vocabulary?: V;
}

/**
 * A persistent cache. Returns the result of `compute`, or the result that an earlier run of the same program stored for
 * the same `inputs`. The result must be plain data and depend only on `inputs`.
 */
export type ResultCache = <T>(
  inputs: readonly (string | Uint8Array)[],
  compute: () => T | Promise<T>,
) => Promise<T>;
