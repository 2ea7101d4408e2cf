import type { AcceptanceCondition, FairComponents } from './fair-scc.js';
import type { GraphStructure } from './predicates.js';
import { SearchTree, shortestPath } from './search-tree.js';

/** Builds a cycle that starts at a state of a fair SCC and satisfies all acceptance conditions. */
interface CycleSearch {
  /**
   * Repeatedly takes a shortest path to a state or step that satisfies a pending condition, and then returns to the
   * start.
   *
   * @returns the cycle's step indices; empty if stuttering in the start state satisfies all conditions
   */
  readonly from: (start: number) => readonly number[];
  /** The total number of states that all calls of `from` have visited. */
  readonly visitedCount: () => number;
}

export function cycleSearch(
  graph: GraphStructure,
  fairComponents: FairComponents,
  allowed: (step: number, from: number) => boolean,
  conditions: readonly AcceptanceCondition[],
): CycleSearch {
  const tree = new SearchTree(graph.size);
  const conditionsByComponent = new Map<number, readonly AcceptanceCondition[]>();
  /** The conditions that apply in the component of a state. */
  const conditionsAt = (start: number, isAllowed: typeof allowed): readonly AcceptanceCondition[] => {
    const component = fairComponents[start] as number;
    const cached = conditionsByComponent.get(component);
    if (cached !== undefined) return cached;
    // A search without a target visits the whole component. Scanning `fairComponents` for each component would take quadratic time.
    shortestPath(graph, tree, start, isAllowed, () => false);
    const members = tree.visited().toSorted();
    tree.clear();
    const triggered = conditions.filter(
      ({ trigger }) => trigger === undefined || members.some((state) => trigger.holds(state, -1)),
    );
    conditionsByComponent.set(component, triggered);
    return triggered;
  };
  let visitedCount = 0;
  return {
    visitedCount: () => visitedCount,
    from(start) {
      const component = fairComponents[start] as number;
      const isAllowed = (step: number, from: number): boolean =>
        fairComponents[graph.targets[step] as number] === component && allowed(step, from);
      const pathToTarget = (
        from: number,
        isTarget: (step: number, to: number, from: number) => boolean,
      ): readonly number[] => {
        const path = shortestPath(graph, tree, from, isAllowed, isTarget);
        if (path === undefined) throw new Error('a component is not strongly connected');
        visitedCount += tree.visited().length;
        tree.clear();
        return path;
      };

      let pending = conditionsAt(start, isAllowed).filter(({ required }) => !required.holds(start, -1));
      let current = start;
      const cycle: number[] = [];
      while (pending.length > 0) {
        const path = pathToTarget(current, (step, to, from) =>
          pending.some((condition) => satisfiedBy(condition, step, to, from)),
        );
        for (const step of path) {
          const from = current;
          current = graph.targets[step] as number;
          cycle.push(step);
          pending = pending.filter((condition) => !satisfiedBy(condition, step, current, from));
        }
      }
      return current === start ? cycle : [...cycle, ...pathToTarget(current, (_, to) => to === start)];
    },
  };
}

function satisfiedBy({ required }: AcceptanceCondition, step: number, to: number, from: number): boolean {
  return (required.isAction && required.holds(from, step)) || required.holds(to, -1);
}
