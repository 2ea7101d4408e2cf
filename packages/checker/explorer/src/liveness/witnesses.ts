// Looks for the fair behaviours without which a temporal property holds vacuously.
import type { Behaviour, Temporal } from '@synod/compiler';
import type { ExploredGraph } from '@synod/compiler/explore/internal';
import { graphOfWalks } from '@synod/compiler/internal';
import { type TemporalClaim, temporalChecker } from '@synod/liveness';
import { randomNumbers } from '@synod/spec/internal';
import { bindAtoms } from './atoms.js';

/** What the fair behaviours of a complete graph show. */
export interface FairBehaviours {
  /** Present if there are none: fairness conditions that no behaviour satisfies together. */
  readonly unsatisfiable?: readonly Temporal[];
  /** The names of the probes that a fair behaviour violates. */
  readonly witnessed: ReadonlySet<string>;
}

/** Every behaviour violates FALSE, the empty disjunction. */
export const falseFormula: TemporalClaim['property'] = { type: 'or', items: [] };

const walkCount = 8;
const maxWalkStates = 500;

/** @param checkAll checks a claim on the whole graph, which is needed only if a few random walks have no witness */
export function findFairBehaviours(
  graph: ExploredGraph,
  { atoms, fairness, probes = [] }: Behaviour,
  checkAll: ReturnType<typeof temporalChecker>,
): FairBehaviours {
  const sample = graphOfWalks(graph.engine, randomWalks(graph));
  const checkers = [temporalChecker(sample, bindAtoms(atoms, sample)), checkAll];
  const isViolated = (property: TemporalClaim['property'], given = fairness): boolean =>
    checkers.some((check) =>
      (property.type === 'and' ? property.items : [property]).some(
        (part) => !check({ given, property: part, shortest: 'prefix' }).holds,
      ),
    );
  const witnessed = new Set<string>();
  if (!isViolated(falseFormula)) {
    const culprit =
      fairness.length > 1 ? fairness.find((condition) => !isViolated(falseFormula, [condition])) : undefined;
    return { unsatisfiable: culprit === undefined ? fairness : [culprit], witnessed };
  }
  for (const { name, formula } of probes)
    if (!witnessed.has(name) && isViolated(formula)) witnessed.add(name);
  return { witnessed };
}

function randomWalks(graph: ExploredGraph): readonly (readonly Int32Array[])[] {
  const { initial, offsets, targets, engine, size } = graph;
  const random = randomNumbers(1);
  const pick = (states: ArrayLike<number>): number | undefined =>
    states[Math.floor(random() * states.length)];
  return Array.from({ length: walkCount }, () => {
    const walk: Int32Array[] = [];
    let state = pick(initial);
    while (state !== undefined && walk.length < Math.min(maxWalkStates, size / walkCount)) {
      walk.push(graph.words(state).subarray(graph.at(state), graph.at(state) + engine.width));
      state = pick(targets.subarray(offsets[state], offsets[state + 1]));
    }
    return walk;
  });
}
