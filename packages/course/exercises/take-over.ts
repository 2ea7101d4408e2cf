// A new leader has the promises of a quorum. Return what it must propose
// before any new command, in any order.
//
// Return one entry for each slot from 0 up to the highest in which a
// vote is reported, and none if there is no vote. A slot gets the
// command of its reported vote with the highest ballot, or
// { type: 'noop' } if it has no reported vote.

import type { Entry, Message1b } from './log-types.js';

export function takeOver(promises: readonly Message1b[]): readonly Entry[] {
  // Your code here.
  return [];
}
