import assert from 'node:assert/strict';
import { Paxos } from '@synod/paxos';
import { instantiate, type TransitionSystem } from '@synod/spec';
import { fromJson, key, set, type TlaValue } from '@synod/tla';
import type { Action, Cluster, PaxosState } from '../../src/index.js';
import { quorumSystem } from '../../src/quorums.js';

/** Evaluates the TypeScript specification on states of a cluster. */
export interface Specification {
  /** Whether the action leads from one state to the other. */
  allows(before: PaxosState, action: Action, after: PaxosState): boolean;
  /** The chosen values of a state, with their ballots (Voting!ChosenAt). */
  chosen(state: PaxosState): readonly { readonly bal: number; readonly val: string }[];
}

/** Paxos.tla for a cluster whose values are strings. */
export function specificationOf(cluster: Cluster, values: readonly string[]): Specification {
  const { acceptors, quorums, lastBallot = 0 } = cluster;
  const ballots = Array.from({ length: lastBallot + 1 }, (_, ballot) => ballot);
  const modelValues = new Set([...acceptors, 'None']);
  const tla = (json: unknown): TlaValue => fromJson(json, { modelValues });
  const system: TransitionSystem = instantiate(Paxos, {
    Value: set(values),
    Acceptor: tla({ '#set': acceptors }),
    Quorum: set(
      quorumSystem(quorums, acceptors)
        .smallest()
        .map((quorum) => tla({ '#set': quorum })),
    ),
    Ballot: set(ballots),
    None: tla('None'),
  });
  const toTlaState = (state: PaxosState): unknown =>
    Object.fromEntries(Object.entries(state).map(([name, value]) => [name, tla(value)]));
  return {
    allows(before, { action, params }, after) {
      const expected = stateKey(system, toTlaState(after));
      const steps = system.perform(toTlaState(before), action, Object.values(params).map(tla));
      return Array.from(steps).some((state) => stateKey(system, state) === expected);
    },
    chosen(state) {
      const [voting] = system.refinements;
      const ChosenAt = voting?.above.operators.find(({ name }) => name === 'ChosenAt');
      assert.ok(ChosenAt);
      const votingState = voting?.map(toTlaState(state));
      const candidates = ballots.flatMap((bal) => values.map((val) => ({ bal, val })));
      return candidates.filter(({ bal, val }) => ChosenAt.value(votingState, [bal, val]) === true);
    },
  };
}

function stateKey(system: TransitionSystem, state: unknown): string {
  return system.decode(state).map(key).join(' ');
}
