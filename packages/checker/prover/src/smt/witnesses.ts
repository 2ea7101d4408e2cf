import {
  type Application,
  allOf,
  apply,
  bindings,
  cartesianProduct,
  childrenOf,
  disjuncts,
  hasSubterm,
  is,
  isQuantifier,
  keyOf,
  newSymbol,
  type Quantifier,
  rebuild,
  type Sort,
  sameLists,
  substitute,
  type Term,
  walk,
} from './term.js';

const alternations = new WeakMap<object, boolean>();

/** Whether a formula has an `\E` within an `\A`, which takes it out of the fragment that Z3 can decide. */
export function hasQuantifierAlternation(term: Term): boolean {
  if (typeof term !== 'object') return false;
  const result =
    alternations.get(term) ??
    (is('forall', term)
      ? hasSubterm(term.body, (inner) => is('exists', inner))
      : childrenOf(term).some(hasQuantifierAlternation));
  alternations.set(term, result);
  return result;
}

/**
 * The source of candidate witnesses. `step` means the guards of the action being proved, and `goal` means those guards
 * and the goal. If the source includes the hypotheses, they are instantiated first, and their instances add candidates.
 */
export type WitnessSource = 'goal' | 'goal and hypotheses' | 'step and hypotheses';

/** Closed formulas whose conjunction is to be refuted. */
interface RefutationQuery {
  readonly hypotheses: readonly Term[];
  readonly guards: readonly Term[];
  readonly negatedGoal: Term;
}

const maxInstances = 400;

/**
 * Instantiates formulas that have quantifier alternation with the ground terms from `source`. This guesses the witnesses of
 * the goal's `\E`, as WITNESS supplies them in a TLAPS proof. If the returned formulas are unsatisfiable, so is the query.
 */
export function guessWitnesses(
  { hypotheses, guards, negatedGoal }: RefutationQuery,
  source: WitnessSource,
): readonly Term[] {
  const candidates = new Map<Sort, Map<string, Term>>();
  const atoms: Application[] = [];
  const collect = (terms: readonly Term[], includesCompound: boolean): void =>
    walk(terms, (term) => {
      const isGround = is('apply', term) && term.free.length === 0;
      if (isGround && term.symbol.sort === 'Bool') atoms.push(term);
      else if (
        typeof term === 'number' ? includesCompound : isGround && (includesCompound || term.args.length === 0)
      ) {
        const sort = isGround ? term.symbol.sort : 'Int';
        candidates.set(sort, (candidates.get(sort) ?? new Map<string, Term>()).set(keyOf(term), term));
      }
    });
  let budget = maxInstances;
  const instantiate = (term: Term, isHypothesis: boolean): Term => {
    if (is('and', term) || is('or', term))
      return rebuild(
        term,
        term.args.map((arg) => instantiate(arg, isHypothesis)),
      );
    if (is('exists', term)) return instantiate(skolemize(term), isHypothesis);
    if (!isQuantifier(term) || !hasQuantifierAlternation(term)) return term;
    const lists = term.variables.map(({ sort }) => [...(candidates.get(sort)?.values() ?? [])]);
    const matches = isHypothesis ? matchingAtoms(term, atoms) : undefined;
    const count = matches?.length ?? lists.reduce((product, { length }) => product * length, 1);
    budget -= count;
    if (count === 0 || budget < 0) return isHypothesis || term;
    const choices = matches ?? cartesianProduct(lists);
    return allOf(
      choices.map((values) =>
        instantiate(substitute(term.body, bindings(term.variables, values)), isHypothesis),
      ),
    );
  };
  const [skolemizedGuards, goal] = [guards.map(skolemize), skolemize(negatedGoal)];
  collect(
    source === 'step and hypotheses' ? skolemizedGuards : [...skolemizedGuards, goal],
    source === 'goal',
  );
  const instantiated = source === 'goal' ? hypotheses : hypotheses.map((term) => instantiate(term, true));
  if (source !== 'goal')
    collect(
      instantiated.filter((_, index) => hasQuantifierAlternation(hypotheses[index] as Term)),
      false,
    );
  return [...instantiated, ...skolemizedGuards, instantiate(goal, false)];
}

/** Replaces the existential quantifiers that are outside all universal ones with new constants. */
function skolemize(term: Term): Term {
  if (is('and', term) || is('or', term)) return rebuild(term, term.args.map(skolemize));
  if (!is('exists', term)) return term;
  const constants = term.variables.map(({ name, sort }) => apply(newSymbol(name, [], sort)));
  return skolemize(substitute(term.body, bindings(term.variables, constants)));
}

/**
 * For `\A m \in msgs : …`, the arguments of the ground atoms that match the guard `m \in msgs`. Undefined if none match,
 * or if `m` is encoded as a single variable.
 */
function matchingAtoms(
  { variables, body }: Quantifier,
  atoms: readonly Application[],
): readonly (readonly Term[])[] | undefined {
  const guard = disjuncts(body)
    .flatMap((part) => (is('not', part) ? part.args : []))
    .find((atom): atom is Application => is('apply', atom) && sameLists(atom.args, variables));
  if (guard === undefined || variables.length < 2) return undefined;
  const matches = new Map(
    atoms.filter(({ symbol }) => symbol === guard.symbol).map((atom) => [keyOf(atom), atom.args]),
  );
  return matches.size > 0 ? [...matches.values()] : undefined;
}
