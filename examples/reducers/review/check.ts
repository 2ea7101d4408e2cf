import { assertEquivalent } from 'synod/conformance';
import { initialTransition, transition } from 'xstate';
import { machine, type Review, type ReviewEvent } from './review.ts';

export const program = {
  initial: initialTransition(machine)[0],
  // An actor stops in a final state, but `transition` does not.
  reduce: (state: Review, event: ReviewEvent) =>
    state.status === 'active' ? transition(machine, state, event)[0] : state,
  snapshot: (state: Review) => machine.getPersistedSnapshot(state),
  view: ({ value, context }: Review) => ({ ...context, stage: value, approvals: new Set(context.approvals) }),
};
export const check = () => assertEquivalent('review/Review.tla', program);
