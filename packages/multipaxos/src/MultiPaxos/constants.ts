// biome-ignore-all format: the TLA+ text is aligned next to the code
import { assume, integer, type Shape, scalar, setOf } from '@synod/spec';
import { forAll, range } from '@synod/tla';
import { assumeVoting, type Constants as VotingConstants } from '@synod/voting';
import type { Constants } from './state.js';

/** The expected type of each constant. */
export const shapes: { readonly [name in keyof Constants]: Shape } = {
  Command: setOf(scalar),
  Acceptor: setOf(scalar),
  Quorum: setOf(setOf(scalar)),
  Ballot: setOf(integer),
  Slot: setOf(integer),
  None: scalar,
};

/** Checks the assumptions of MultiPaxos about its constants. */
export function assumeMultiPaxos(module: string, k: Constants): void {
  assumeSlots(module, k);
  assume(module, 'NoneAssumption', NoneAssumption(k), 'None must not be in Command; rename one of them');
}

/** Checks the assumptions of MultiPaxos about quorums, ballots and slots. ReplicatedLog has the same assumptions. */
export function assumeSlots(module: string, k: Constants): void {
  assumeVoting(module, ofVoting(k));
  assume(module, 'SlotAssumption', SlotAssumption(k), 'Slot must be 1..n for some n, without gaps');
}

/** Maps the constants to those of Voting: `Value <- Command`. */
export function ofVoting({ Command: Value, Acceptor, Quorum, Ballot }: Constants): VotingConstants {
  return { Value, Acceptor, Quorum, Ballot };
}

/** @spec MultiPaxos!SlotAssumption */
export function SlotAssumption(k: Constants): boolean {
  return forAll(k.Slot, (s) => s > 0)                                       // /\ Slot \subseteq Nat \ {0}
    && forAll(k.Slot, (s) => forAll(range(1, s), (t) => k.Slot.has(t)));    // /\ \A s \in Slot : 1..s \subseteq Slot
}

/** @spec MultiPaxos!NoneAssumption */
export function NoneAssumption(k: Constants): boolean {
  return !k.Command.has(k.None);                                            // None \notin Command
}
