// Common reasons why no bounded model distinguishes a mutant from the specification.

export const typeInvariantReason = 'TypeOK holds in every reachable state, and so does any weaker predicate.';

export const invariantReason =
  'The definition is an invariant, so any weaker predicate also holds in every reachable state.';

export const theoremReason =
  'The definition is a theorem, so it holds in every state, reachable or not, unless a definition that it uses is mutated too.';

export const assumptionReason = "The constants of every model satisfy the module's assumptions.";

export const twoBallotsReason =
  'With ballots 0 and 1, every reported vote was cast in ballot 0, so none is higher than another.';
