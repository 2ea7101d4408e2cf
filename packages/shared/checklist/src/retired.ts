/** Passes that are still to become a violation, an undecided check or nothing. */
export const retired = {
  'not-enforced': 'not enforced without --invariants',
  'left-to-tlc': 'only TLC can evaluate this, and it did when it exported the graph',
  unobserved: 'the implementation does not report enough of its state',
  'dropped-value': 'it is not plain data, so it was left out and matches anything',
  'not-reproduced': 'only this counterexample was replayed',
  'skipped-moves': 'some moves were not enabled, and were skipped',
  'mutated-state': '"step" changes its state in place, so the verdict may be wrong; return a copy',
  'out-of-reach': 'no trace can show this',
  'vote-is-no-promise': 'an acceptor does not treat its vote as a promise',
  'safe-by-luck': 'a proposal is safe, but its own quorum does not show that',
  'open-theorem': 'there is no proof yet; it is only model-checked',
  'not-applied': 'has no effect here',
  'overridden-option': 'overridden by a later option',
  'instance-assumption':
    'it is false, but as in TLC it is not enforced. Correct the substitution or the constants',
  'unknown-action': 'the program was never seen to perform it, so its adapter may not know this name',
  'skipped-evaluation': 'a part of it was skipped, which may hide an evaluation error',
  'no-specification': 'there is no specification; pass one before the scenario',
  'inferred-members': 'quorums are taken to be majorities of the logged members',
  'not-logged': 'not logged in any schedule',
} as const;
