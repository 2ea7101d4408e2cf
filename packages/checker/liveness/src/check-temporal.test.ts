import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runs } from '../../tla/fuzz/random.js';
import { lassos, type SmallClaim, smallClaims } from '../test/formulas.js';
import { graphOf } from '../test/graphs.js';
import { temporalChecker } from './check-temporal.js';
import { evaluateOnLasso } from './evaluate-on-lasso.js';
import type { Lasso } from './lasso.js';
import type { GraphAtoms, Temporal } from './temporal-formula.js';

/** Whether a lasso violates a claim, evaluated directly from the semantics. */
function violates({ graph, atoms, given, property }: SmallClaim, lasso: Lasso): boolean {
  const isTrue = evaluateOnLasso(graph, atoms, lasso);
  return !isTrue(property)[0] && given.every((formula) => isTrue(formula)[0]);
}

describe('temporalChecker', () => {
  it('agrees with a brute-force search of short lassos on random formulas', async () => {
    let [held, failed] = [0, 0];
    await fc.assert(
      fc.property(smallClaims, (claim) => {
        const verdict = temporalChecker(claim.graph, claim.atoms)(claim);
        if (verdict.holds) held++;
        else failed++;
        const short = verdict.holds ? lassos(claim.graph, 100) : [verdict.lasso];
        expect(short.filter((lasso) => violates(claim, lasso))).toEqual(verdict.holds ? [] : short);
      }),
      { numRuns: runs(500) },
    );
    expect(Math.min(held, failed)).toBeGreaterThan(100);
  });

  it.each<[string, Temporal, readonly Temporal[], readonly [number, number] | 'holds']>([
    ['<>Q', eventually(Q), [], [0, 0]],
    ['<>Q, with WF(A)', eventually(Q), [fair('weak', A)], [0, 2]],
    ['<>Q, with WF(A) and SF(B)', eventually(Q), [fair('weak', A), fair('strong', B)], 'holds'],
    ['P ~> Q', always(or(not(P), eventually(Q))), [fair('weak', A)], [0, 2]],
    ['[]<>P, with WF(A)', always(eventually(P)), [fair('weak', A)], [2, 0]],
    ['SF(B)', fair('strong', B), [fair('weak', A)], [0, 2]],
    ['SF(B) => <>Q, with WF(A)', or(not(fair('strong', B)), eventually(Q)), [fair('weak', A)], 'holds'],
    ['<>[]Q \\/ []<>P', or(eventually(always(Q)), always(eventually(P))), [], [0, 0]],
    ['[](P => <>[]Q), with SF(B)', always(or(not(P), eventually(always(Q)))), [fair('strong', B)], [2, 0]],
  ])('%s', (_, property, given, expected) => {
    const verdict = temporalChecker(ring, ringAtoms)({ property, given });
    expect(verdict.holds ? 'holds' : [verdict.lasso.prefix.length, verdict.lasso.cycle.length]).toEqual(
      expected,
    );
  });

  it('takes a strongly fair action that is enabled on the cycle, but not in its first state', () => {
    const graph = graphOf(
      3,
      [0],
      [
        [0, 'A', 1],
        [1, 'A', 0],
        [1, 'B', 2],
        [2, 'C', 0],
      ],
    );
    const given = [fair('weak', A), fair('strong', B)];
    const verdict = temporalChecker(graph, ringAtoms)({ given, property: eventually(always(Q)) });
    expect(verdict.holds || verdict.lasso.cycle.map((step) => graph.targets[step])).toEqual([1, 2, 0]);
  });
});

// A cycles between 0 and 1. B leads from 1, where P is true, to 2, where Q is true.
const ring = graphOf(
  3,
  [0],
  [
    [0, 'A', 1],
    [1, 'A', 0],
    [1, 'B', 2],
  ],
);
const [P, Q] = [0, 1].map((atom): Temporal => ({ type: 'state', atom })) as [Temporal, Temporal];
const [A, B] = [0, 1];
const ringAtoms: GraphAtoms = {
  state: (atom, state) => state === atom + 1,
  step: (atom, from, to) => (atom === A ? from + to === 1 : from === 1 && to === 2),
  enabled: (atom, state) => (atom === A ? state < 2 : state === 1),
};
const fair = (kind: 'weak' | 'strong', atom: number): Temporal => ({ type: 'fair', kind, atom });
const [always, eventually, not] = (['always', 'eventually', 'not'] as const).map(
  (type) =>
    (of: Temporal): Temporal => ({ type, of }),
) as [Unary, Unary, Unary];
const or = (...items: readonly Temporal[]): Temporal => ({ type: 'or', items });
type Unary = (of: Temporal) => Temporal;
