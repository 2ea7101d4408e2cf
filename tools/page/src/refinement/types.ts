import type { Guard, Refinements } from '@synod/compiler/internal';
import type { Conjunct } from '@synod/conformance/internal';
import type { Problem, StateText } from '../types.js';

type Abstraction = Refinements['abstractions'][number];

/** An abstract specification that the model is claimed to refine. */
export type Level = Omit<Abstraction, 'imageOf'>;

/** The refinements of a model, as the worker describes them. */
export interface RefinementInfo extends Pick<Refinements, 'module' | 'omissions'> {
  readonly levels: readonly Level[];
  readonly guards: readonly Guard[];
}

/** A conjunct of an abstract action. */
export interface ConditionText {
  readonly text: string;
  /** For example, `Q = {a1, a2}, c = -1`. Empty if the conjunct has no `\E`. */
  readonly witness: string;
  /** The innermost false conjuncts. Empty if the conjunct holds. */
  readonly causes: readonly Conjunct[];
}

/** A step or an initial state of the model, as one level sees it. */
export interface StepImage {
  readonly kind: ReturnType<Abstraction['imageOf']>['kind'];
  readonly state: StateText | undefined;
  /** The abstract action or, for a violation, the one that comes closest. */
  readonly label: string | undefined;
  /** The other actions with as many false conjuncts. */
  readonly ties?: readonly string[] | undefined;
  readonly conditions: readonly ConditionText[];
  readonly problem: Problem | undefined;
}
