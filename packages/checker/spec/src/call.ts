export const call: unique symbol = Symbol('call');

/** The result of an action, with the call that produced it if the action was defined with a signature. */
export type Successors<S> = Iterable<S> & {
  [call]?: {
    readonly items: Iterable<S>;
    readonly whyDisabled: () => string;
  };
};

/** An action's states as its body yields them, without the checks that are meant for a call by hand and would cost a third of a search. */
export function unchecked<S>(states: Successors<S>): Iterable<S> {
  return states[call]?.items ?? states;
}
