import { assumptions } from './table/assumptions.js';
import { consensus } from './table/consensus.js';
import { multiPaxosActions } from './table/multi-paxos-actions.js';
import { multiPaxosInductiveInvariant } from './table/multi-paxos-inductive-invariant.js';
import { multiPaxosInvariants } from './table/multi-paxos-invariants.js';
import { multiPaxosTypes } from './table/multi-paxos-types.js';
import { paxosActions } from './table/paxos-actions.js';
import { paxosInvariant } from './table/paxos-invariant.js';
import { paxosTypes } from './table/paxos-types.js';
import { replicatedLogActions } from './table/replicated-log-actions.js';
import { replicatedLogInvariants } from './table/replicated-log-invariants.js';
import { replicatedLogTypes } from './table/replicated-log-types.js';
import { voting } from './table/voting.js';
import { type Witness, withTestFile } from './witness.js';

/** The witnesses: test cases for the mutants that no bounded model distinguishes from the specification. */
export const witnesses: readonly Witness[] = [
  ...consensus,
  ...assumptions,
  ...voting,
  ...paxosTypes,
  ...paxosInvariant,
  ...paxosActions,
  ...multiPaxosTypes,
  ...multiPaxosInvariants,
  ...multiPaxosInductiveInvariant,
  ...multiPaxosActions,
  ...replicatedLogTypes,
  ...replicatedLogInvariants,
  ...replicatedLogActions,
].map(withTestFile);
