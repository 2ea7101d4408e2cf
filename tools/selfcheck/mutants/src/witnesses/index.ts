import { type Witness, withTestFile } from './mutant-witness.js';
import { assumptions } from './table/assumption-witnesses.js';
import { consensus } from './table/consensus-witnesses.js';
import { multiPaxosActions } from './table/multi-paxos-action-witnesses.js';
import { multiPaxosInvariants } from './table/multi-paxos-invariant-witnesses.js';
import { multiPaxosTypes } from './table/multi-paxos-type-witnesses.js';
import { paxosActions } from './table/paxos-action-witnesses.js';
import { paxosInvariant } from './table/paxos-invariant-witnesses.js';
import { paxosTypes } from './table/paxos-type-witnesses.js';
import { replicatedLogActions } from './table/replicated-log-action-witnesses.js';
import { replicatedLogInvariants } from './table/replicated-log-invariant-witnesses.js';
import { replicatedLogTypes } from './table/replicated-log-type-witnesses.js';
import { voting } from './table/voting-witnesses.js';

/** The witnesses of all mutants that no model tells from the specification. */
export const witnesses: readonly Witness[] = [
  ...consensus,
  ...assumptions,
  ...voting,
  ...paxosTypes,
  ...paxosInvariant,
  ...paxosActions,
  ...multiPaxosTypes,
  ...multiPaxosInvariants,
  ...multiPaxosActions,
  ...replicatedLogTypes,
  ...replicatedLogInvariants,
  ...replicatedLogActions,
].map(withTestFile);
