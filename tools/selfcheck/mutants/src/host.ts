import { type Conjunct, type Divergence, type TlcExport } from '@synod/conformance/internal';
import { type Specification, type TransitionSystem } from '@synod/spec';

/** A bounded model that mutants are tested on. */
export interface HostedModel {
  readonly name: string;
  /** The TLA+ module that the model instantiates. */
  readonly module: string;
  /** TLC's results for the model. */
  readonly expected: TlcExport;
  /**
   * Instantiates a mutated specification with the model's constants.
   *
   * @param url the JavaScript module that exports the specification under its TLA+ module's name
   * @throws SynodError if the specification rejects the constants
   */
  open(specification: Specification, url: string): Promise<MutatedModel>;
}

/** A mutated specification, instantiated for a model. */
export interface MutatedModel {
  readonly system: TransitionSystem;
  /** Returns the conjuncts that explain a divergence. */
  explain(divergence: Divergence): Promise<readonly Conjunct[]>;
}

/**
 * Provides the models. {@link runMutants} takes the URL of a module that exports a `Host` named `host`, because
 * each worker thread must load its own instance.
 */
export interface Host {
  /** @throws InputError if the project has no such model, or no TLC export of it */
  model(project: string, name: string): Promise<HostedModel>;
}
