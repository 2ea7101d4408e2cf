// Write a replica of a counter. step receives the chosen entries of the
// log in any order, and possibly more than once.
//
// Execute each entry as soon as all lower slots have been executed, and
// no sooner. add increases value by amount, reset sets it to 0, and noop
// does nothing. A command whose id has already been executed does
// nothing either. step returns the new state. You may change the other
// fields of ReplicaState.

import type { Entry, Slot } from './log-types.js';

interface ReplicaState {
  readonly value: number;
  /** The lowest slot that has not been executed. */
  readonly next: Slot;
  readonly waiting: readonly Entry[];
  readonly executedIds: readonly string[];
}

export function start(): ReplicaState {
  return { value: 0, next: 0, waiting: [], executedIds: [] };
}

export function step(state: ReplicaState, entry: Entry): ReplicaState {
  // Your code here.
  return state;
}
