/**
 * A temporal formula over numbered atoms. Formulas produced by the compiler also have source locations. As in TLA+, a
 * step atom under `always` must allow stuttering, and one under `eventually` must exclude it.
 */
export type Temporal =
  | { readonly type: 'state' | 'step' | 'enabled'; readonly atom: number }
  | { readonly type: 'always' | 'eventually' | 'not'; readonly of: Temporal }
  | { readonly type: 'and' | 'or'; readonly items: readonly Temporal[] }
  /** `WF_v(A)` if weak, `SF_v(A)` if strong: the atom is the step `<<A>>_v`. */
  | { readonly type: 'fair'; readonly kind: 'weak' | 'strong'; readonly atom: number };

/**
 * Evaluates atoms in the states and steps of a graph. Each atom is evaluated on demand, at most once for each state or
 * step.
 */
export interface GraphAtoms {
  readonly state: (atom: number, state: number) => boolean;
  /** `step` is the index of a step of the graph, or -1 for stuttering. */
  readonly step: (atom: number, from: number, to: number, step: number) => boolean;
  /** Whether the step atom with this number is enabled in a state. */
  readonly enabled: (atom: number, state: number) => boolean;
}
