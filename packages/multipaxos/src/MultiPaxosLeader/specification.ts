import {
  type Constants as Assignment,
  assume,
  readConstants,
  type Specification,
  scalar,
  withoutProperties,
} from '@synod/spec';
import type { Ballot, Quorum } from '@synod/voting';
import type { Command } from '../Log/index.js';
import {
  assumeSlots,
  MultiPaxos,
  type MultiPaxosVocabulary,
  NoneAssumption,
  type Slot,
  type State,
  shapes,
} from '../MultiPaxos/index.js';
import { Gap, InOrder, LeaderNext, NoopAssumption, Propose } from './definitions.js';
import type { Constants } from './state.js';

/**
 * Reads the constants of MultiPaxosLeader from the assignments of a cfg file.
 *
 * @throws InputError if one is missing or of the wrong shape, or an ASSUME of the module does not hold
 */
function constants(assignment: Assignment): Constants {
  const module = 'MultiPaxosLeader';
  const k = readConstants(module, { ...shapes, Noop: scalar }, assignment) as Constants;
  assumeSlots(module, k);
  assume(module, 'NoneAssumption', NoneAssumption(k), 'None must not be in Command; rename one of them');
  assume(module, 'NoopAssumption', NoopAssumption(k), 'Noop must be in Command; add it there');
  return k;
}

/** The MultiPaxosLeader module as an executable specification. It extends and refines MultiPaxos. */
export const MultiPaxosLeader: Specification<Constants, State, MultiPaxosVocabulary> = {
  name: 'MultiPaxosLeader',
  constantNames: [...MultiPaxos.constantNames, 'Noop'],
  variables: MultiPaxos.variables,
  nextName: 'LeaderNext',
  constants,
  Init: (k) => MultiPaxos.Init(k),
  Next: LeaderNext,
  actions: {
    ...MultiPaxos.actions,
    // TLC labels Propose steps as Phase2a, the action that Propose applies after its guards.
    Phase2a: {
      definition: 'Propose',
      formals: { b: 'Ballot', s: 'Slot', v: 'Command' },
      next: (k, state, b: Ballot, s: Slot, v: Command) => Propose(k, state, b, s, v),
    },
  },
  operators: {
    ...MultiPaxos.operators,
    Gap: {
      formals: { b: 'Ballot', Q: 'Quorum', s: 'Slot' },
      value: Gap,
    },
    InOrder: {
      formals: { b: 'Ballot', Q: 'Quorum', s: 'Slot', v: 'Command' },
      value: (k, state, b: Ballot, Q: Quorum, s: Slot, v: Command) => InOrder(k, state, b, Q, s, v),
    },
  },
  invariants: MultiPaxos.invariants,
  refinements: [
    ...MultiPaxos.refinements,
    {
      name: 'MultiPaxos',
      above: withoutProperties(MultiPaxos),
      constants: (k: Constants) => k,
      mapping: (_, state) => state,
    },
  ],
};
