import { cycleSearch } from './cycle-search.js';
import { type AcceptanceCondition, findFairComponents } from './fair-scc.js';
import type { Lasso } from './lasso.js';
import { and, disjuncts, isNonTemporal, type NormalForm, normalForm, TRUE } from './normal-form.js';
import { createPredicateCompiler, type GraphStructure, type Predicate } from './predicates.js';
import { exploreProduct, type ProductGraph } from './product-graph.js';
import { retain } from './retain.js';
import { buildTableau, type TableauNode } from './tableau.js';
import type { GraphAtoms, Temporal } from './temporal-formula.js';

/**
 * A claim about the infinite behaviours of a graph: those that start in an initial state, and then take its steps or
 * stutter.
 */
export interface TemporalClaim {
  /** The assumptions about behaviours, usually fairness conditions. */
  readonly given: readonly Temporal[];
  readonly property: Temporal;
  /** What to minimize in a counterexample: the whole lasso, by a bounded search (the default), or only its prefix. */
  readonly shortest?: 'lasso' | 'prefix' | undefined;
}

export type TemporalVerdict = {
  /** The number of candidate states for a cycle that violates the property, before fairness is considered. */
  readonly suspects: number;
} & ({ readonly holds: true } | { readonly holds: false; readonly lasso: Lasso });

/**
 * Returns a function that searches a finite graph for a behaviour that violates a property. Time and memory are
 * proportional to the size of the graph times the number of fairness conditions. Each strong fairness condition can
 * require another SCC decomposition, and each nested `<>` can double the cost. The values of atomic predicates are cached across
 * claims.
 *
 * @throws InputError `liveness` from the returned function, if the tableau or its product with the graph is too large
 */
export function temporalChecker(
  graph: GraphStructure,
  atoms: GraphAtoms,
): (claim: TemporalClaim) => TemporalVerdict {
  const compile = createPredicateCompiler(graph, atoms);
  return ({ given: assumptions, property, shortest }) => {
    const violation = and([
      ...assumptions.map((formula) => normalForm(formula)),
      normalForm(property, false),
    ]);
    let best: Lasso | undefined;
    let candidateCount = 0;
    for (const items of disjuncts(violation)) {
      const { product, acceptingNodes } = searchConjunction(graph, compile, items);
      for (const node of acceptingNodes) {
        candidateCount += node.states.length;
        best = findShorterLasso(graph, product, node, best, shortest) ?? best;
      }
    }
    if (best === undefined) return { holds: true, suspects: candidateCount };
    return {
      holds: false,
      suspects: candidateCount,
      lasso: shortest === 'prefix' ? best : shortenPrefix(best),
    };
  };
}

type CompilePredicate = (formula: NormalForm) => Predicate;

/** A tableau node in which a behaviour may stay forever, and the conditions on a cycle in it. */
interface AcceptingNode {
  readonly node: number;
  readonly states: Int32Array;
  readonly allowed: (step: number, from: number) => boolean;
  readonly conditions: readonly AcceptanceCondition[];
}

/** Searches for behaviours that satisfy one conjunction of the disjunctive normal form. */
function searchConjunction(
  graph: GraphStructure,
  compile: CompilePredicate,
  items: readonly NormalForm[],
): { readonly product: ProductGraph; readonly acceptingNodes: readonly AcceptingNode[] } {
  const ofType = <Type extends NormalForm['type']>(
    ...types: Type[]
  ): readonly Extract<NormalForm, { type: Type }>[] =>
    items.filter((item): item is Extract<NormalForm, { type: Type }> =>
      types.some((type) => type === item.type),
    );
  const { nodes, initialCount } = buildTableau(ofType('always', 'eventually'));
  const compiled = nodes.map(({ invariant, transitions }) => ({
    invariant: compile(invariant),
    transitions: transitions.map(({ guard, to }) => ({ guard: compile(guard), to })),
  }));
  const product = exploreProduct(graph, compiled, initialCount, compile(and(items.filter(isNonTemporal))));
  const persistent = ofType('eventuallyAlways').map(({ body }) => body);
  const conditions = [
    ...ofType('strongFairness').map(
      ({ enabled, step }): AcceptanceCondition => ({ trigger: compile(enabled), required: compile(step) }),
    ),
    ...ofType('alwaysEventually').map(({ body }): AcceptanceCondition => ({ required: compile(body) })),
  ];
  const acceptingNode = ({ invariant, acceptance }: TableauNode, node: number): readonly AcceptingNode[] => {
    if (acceptance === undefined) return [];
    const cycleInvariant = compile(and([invariant, ...persistent]));
    const states = retain(product.statesIn(node), (state) => cycleInvariant.holds(state, -1));
    const nodeConditions = acceptance
      .filter(({ key }) => key !== TRUE.key)
      .map((body): AcceptanceCondition => ({ required: compile(body) }));
    return [
      { node, states, allowed: allowedBy(cycleInvariant), conditions: [...nodeConditions, ...conditions] },
    ];
  };
  return { product, acceptingNodes: nodes.flatMap(acceptingNode) };
}

function allowedBy(invariant: Predicate): AcceptingNode['allowed'] {
  return (step, from) => !invariant.isAction || invariant.holds(from, step);
}

/** A lasso whose cycle lies in this tableau node, if there is one shorter than `best`. */
function findShorterLasso(
  graph: GraphStructure,
  product: ProductGraph,
  { node, states, allowed, conditions }: AcceptingNode,
  best: Lasso | undefined,
  shortest: TemporalClaim['shortest'] = 'lasso',
): Lasso | undefined {
  if (states.length === 0) return undefined;
  const fairComponents = findFairComponents(graph, states, allowed, conditions);
  const cycles = cycleSearch(graph, fairComponents, allowed, conditions);
  const length = ({ prefix, cycle }: Lasso): number =>
    prefix.length + (shortest === 'lasso' ? cycle.length : 0);
  let [shorter, maxLength] = [undefined as Lasso | undefined, best === undefined ? Infinity : length(best)];
  for (let i = 0; i < states.length; i++) {
    const state = states[i] as number;
    if (fairComponents[state] === 0) continue;
    const { start, steps: prefix } = product.path(node, state);
    // Stop if no later state can give a shorter lasso, or if the cycle search has visited too many states.
    if (prefix.length >= maxLength || cycles.visitedCount() > 4 * graph.size + 10_000) break;
    const lasso: Lasso = { start, prefix, cycle: cycles.from(state) };
    if (length(lasso) >= maxLength) continue;
    [shorter, maxLength] = [lasso, length(lasso)];
  }
  return shorter;
}

/** Shortens the prefix by rotating the cycle, as long as both end with the same step. The behaviour stays the same. */
function shortenPrefix({ start, prefix, cycle }: Lasso): Lasso {
  let count = 0;
  while (count < prefix.length && prefix.at(-1 - count) === cycle.at(-1 - (count % cycle.length))) count++;
  const rotation = count % Math.max(1, cycle.length);
  return {
    start,
    prefix: prefix.slice(0, prefix.length - count),
    cycle: [...cycle.slice(cycle.length - rotation), ...cycle.slice(0, cycle.length - rotation)],
  };
}
