// Common reasons why no bounded model distinguishes a mutant from the specification.

export const typed = 'TypeOK holds in every reachable state, and so does any weaker predicate.';

export const invariant =
  'The definition is an invariant, so any weaker predicate also holds in every reachable state.';

export const theorem =
  'The definition is a theorem, so it holds in every state, reachable or not, unless a definition that it uses is mutated too.';

export const assumed = "The constants of every model satisfy the module's assumptions.";

export const twoBallots =
  'With ballots 0 and 1, every reported vote was cast in ballot 0, so none is higher than another.';
