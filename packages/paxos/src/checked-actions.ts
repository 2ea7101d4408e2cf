// These two transcriptions look up their acceptor only once they find a message, so a misspelt name could pass for a
// disabled action. The exported functions look it up first.
import { at } from '@synod/tla';
import type { Acceptor } from '@synod/voting';
import { Phase1b as promise } from './Phase1b.js';
import { Phase2b as vote } from './Phase2b.js';
import type { State } from './state.js';

/**
 * Acceptor a promises, and reports its last vote.
 *
 * @throws EvaluationError if a is not an acceptor
 */
export function Phase1b(s: State, a: Acceptor): Iterable<State> {
  at(s.maxBal, a);
  return promise(s, a);
}

/**
 * Acceptor a votes for the value of a 2a message, unless it has promised not to.
 *
 * @throws EvaluationError if a is not an acceptor
 */
export function Phase2b(s: State, a: Acceptor): Iterable<State> {
  at(s.maxBal, a);
  return vote(s, a);
}
