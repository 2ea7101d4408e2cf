import { compileModel } from '@synod/compiler';
import { valenceOf } from '@synod/liveness';
import { operatorColumn, stepGraphOf } from '@synod/state-space/internal';
import { EvaluationError, InputError, set, TlaSet } from '@synod/tla';
import { decidingSteps } from './critical-state.js';
import { encodeDecisions } from './decisions.js';
import type { ValenceGraph } from './graph.js';

/**
 * The highest ballot of a bounded model, reported if the deciding steps of every critical state belong to that ballot.
 * As in the FLP proof, a state is critical if it is bivalent and none of its successors is bivalent.
 */
export interface BallotBound {
  /** The constant that holds the ballots. */
  readonly constant: string;
  /** The highest ballot. */
  readonly last: number;
  /** How many critical states remain critical with one more ballot. Undefined if that model could not be explored. */
  readonly stillCritical: number | undefined;
}

/** Only a model with at most this many states is explored again with one more ballot. */
const maxStatesToExtend = 10_000;
const maxExtendedStates = 400_000;

/** Detects critical states that may be an artifact of bounding the ballots, and tests this by adding a ballot. */
export function findBallotBound(valenceGraph: ValenceGraph): BallotBound | undefined {
  const { valence, model, graph } = valenceGraph;
  const candidates = Object.entries(model.spec.constants ?? {}).flatMap(([constant, value]) => {
    // Other sets of numbers, such as node ids, could match by coincidence.
    if (!/ballot/i.test(constant)) return [];
    const isNumeric =
      value instanceof TlaSet && value.elements.every((element) => typeof element === 'number');
    return isNumeric && value.size > 0 ? [{ constant, last: Math.max(...(value.elements as number[])) }] : [];
  });
  const bound = candidates.find(({ last }) =>
    valence.critical.every((state) =>
      decidingSteps(valenceGraph, state).every(({ process }) => process === `${last}`),
    ),
  );
  if (valence.critical.length === 0 || bound === undefined) return undefined;
  if (graph.size > maxStatesToExtend) return { ...bound, stillCritical: undefined };
  try {
    return { ...bound, stillCritical: countStillCritical(valenceGraph, bound) };
  } catch (error) {
    // The specification may not allow another ballot.
    if (error instanceof InputError || error instanceof EvaluationError)
      return { ...bound, stillCritical: undefined };
    throw error;
  }
}

function countStillCritical(
  original: ValenceGraph,
  { constant, last }: Omit<BallotBound, 'stillCritical'>,
): number | undefined {
  const { decided, isCrash } = original;
  const { spec, config } = original.model;
  const ballots = config.constants[constant];
  if (!(ballots instanceof TlaSet)) return undefined;
  const constants = { ...config.constants, [constant]: set([...ballots.elements, last + 1]) };
  const extended = { ...config, constants, invariants: [], properties: [] };
  const model = compileModel({ modules: spec.modules, root: spec.root, config: extended, labels: true });
  const { graph, states, expanded } = stepGraphOf(model.engine, { limit: maxExtendedStates });
  if (expanded < graph.size) return undefined;
  const { texts: distinctValues, numbers: valueIndexByState } = operatorColumn(model, states, decided);
  const { decisions, masks } = encodeDecisions(decided, distinctValues);
  const decidedIn = (state: number): number => masks[valueIndexByState[state] as number] as number;
  const critical = new Set(
    valenceOf({ graph, decided: decidedIn, decisions: decisions.length, isCrash }).critical,
  );
  const counterparts = original.valence.critical.map((state) => graph.find(original.graph.values(state)));
  if (counterparts.some((state) => state < 0)) return undefined;
  return counterparts.filter((state) => critical.has(state)).length;
}
