import { withTimeLimit } from '@synod/compiler/explore/internal';
import { partsReadBy, type ViolatingBehaviour, ViolationExplainer } from '@synod/compiler/internal';
import { equal } from '@synod/tla';
import { type Conjunct, shownConjuncts, withRelativePath } from '../conjunct.js';
import { type Deadline, limitError } from '../deadline.js';
import type { StatePart } from './guards.js';
import type { SpaceChecks } from './state-space.js';

const explainers = new WeakMap<SpaceChecks, ViolationExplainer>();

/** Explaining a quantifier can take much longer than evaluating it, and a run need not have a timeout. */
const maxExplainingMs = 10_000;

/** Under a timeout, most of the time belongs to the verdicts that are still open, so all explanations share a part. */
const deadlineShare = 0.1;
const minExplainingMs = 500;
const unusedMs = new WeakMap<object, number>();

/**
 * The conjuncts of a check that are false at the end of a behaviour, and what they read. Undefined without a TLA+ module.
 *
 * @throws SynodError if they cannot be evaluated, or that takes too long
 */
export function explainCheck(
  checks: SpaceChecks | undefined,
  name: string,
  behaviour: ViolatingBehaviour,
  expired: (() => boolean) | undefined,
): { readonly conjuncts: readonly Conjunct[]; readonly reads: readonly StatePart[] } | undefined {
  if (checks?.root === undefined || checks.config === undefined) return undefined;
  const explainer =
    explainers.get(checks) ?? new ViolationExplainer(checks.modules, checks.root, checks.config);
  // An explainer that is interrupted must not be used again.
  explainers.delete(checks);
  const now = performance.now();
  const remainingMs = ((expired as Partial<Deadline> | undefined)?.at ?? Infinity) - now;
  const budgetMs =
    (expired && unusedMs.get(expired)) ?? Math.max(minExplainingMs, deadlineShare * remainingMs);
  const limited = withTimeLimit({ deadline: now + Math.min(maxExplainingMs, budgetMs) });
  const conjuncts =
    budgetMs > 0 ? limited(() => explainer.falseConjuncts(name, behaviour))?.value : undefined;
  const [before, next] = behaviour.states.slice(-2);
  const failure = next && limited(() => explainer.refinement(name, { now: before, next }))?.value;
  if (expired !== undefined) unusedMs.set(expired, budgetMs - (performance.now() - now));
  if (conjuncts === undefined) throw limitError('it took too long', undefined);
  if (limited(() => true) !== undefined) explainers.set(checks, explainer);
  const guards = failure?.conjuncts.map((part, i) => (i ? part : { ...part, note: failure.summary.message }));
  return {
    conjuncts: shownConjuncts(guards ?? conjuncts).map(withRelativePath),
    reads: partsReadBy(conjuncts, stableValues(behaviour), explainer.variables),
  };
}

/** A property may read a variable before or after the last step, so only one that is the same in both selects an entry. */
function stableValues({ states }: ViolatingBehaviour): ViolatingBehaviour['states'][number] {
  const last = states.at(-1) ?? {};
  const previous = states.at(-2) ?? last;
  return Object.fromEntries(
    Object.entries(last).filter(([name, value]) => equal(value, previous[name] ?? value)),
  );
}
