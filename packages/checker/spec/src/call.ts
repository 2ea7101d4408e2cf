import { steps } from './specification.js';

export const call: unique symbol = Symbol('call');

/** The result of an action, with the call that produced it if the action was defined with a signature. */
export type Successors<S> = Iterable<S> & {
  [call]?: {
    readonly items: Iterable<S>;
    readonly whyDisabled: () => string;
  };
};

/** An action's states as its body yields them, without the checks that are meant for a call by hand. */
export function unchecked<S>(states: Successors<S>): Iterable<S> {
  return states[call]?.items ?? states;
}

/** `steps` for a defined `Next`. Making each state printable there would cost a third of a search. */
export const uncheckedSteps: typeof steps = (action, parameters, states) =>
  steps(action, parameters, unchecked(states));

export const bodies: WeakMap<object, unknown> = new WeakMap();

/** An action as TLA+ defines it, which an unknown argument may merely disable. */
export function bodyOf<Action extends object>(action: Action): Action {
  return (bodies.get(action) as Action | undefined) ?? action;
}
