import { findLasso, strongFairness, unroll, weakFairness } from '@synod/liveness';
import { explore, instantiate, type Specification } from '@synod/spec';

/** A door that can be opened and shut forever, and walked through while it is open. */
const Door: Specification<unknown, { readonly at: string }> = {
  name: 'Door',
  constantNames: [],
  variables: ['at'],
  constants: () => ({}),
  *Init() {
    yield { at: 'shut' };
  },
  *Next(_, s) {
    if (s.at === 'shut') yield { action: 'Toggle', parameters: [], state: { at: 'open' } };
    if (s.at === 'open') yield { action: 'Toggle', parameters: [], state: { at: 'shut' } };
    if (s.at === 'open') yield { action: 'Enter', parameters: [], state: { at: 'through' } };
  },
  actions: {},
  operators: {},
  invariants: [],
  refinements: [],
};

const { graph, states } = explore(instantiate(Door, {}));
const goal = { type: 'eventually', holds: (state: number) => states[state]?.at === 'through' } as const;
const Toggle = weakFairness(graph, 'WF_vars(Toggle)', ({ action }) => action === 'Toggle');
const Enter = strongFairness(graph, 'SF_vars(Enter)', ({ action }) => action === 'Enter');

/** With weak fairness the door may always be shut again before `Enter` happens. With strong fairness `Enter` must happen. */
export const withWeakFairness: readonly string[] = check([Toggle, { ...Enter, kind: 'weak' }]);
export const withStrongFairness: readonly string[] = check([Toggle, Enter]);

function check(fairness: readonly (typeof Enter)[]): readonly string[] {
  const verdict = findLasso({ graph, fairness, goal });
  if (verdict.holds) return ['holds'];
  const { labels, backTo } = unroll(graph, verdict.lasso);
  return [...labels.map(({ key }) => key), `back to state ${backTo}`];
}
