// biome-ignore-all format: the TLA+ text is aligned next to the code
import { filter, forAll, functionOn, map, range, sequenceOn, type TlaFunction, type TlaSet } from '@synod/tla';
import { type Acceptor, chosen, type Vote, type State as VotingState } from '@synod/voting';
import type { Command, State as LogState } from '../Log/index.js';
import { ofVoting } from './constants.js';
import type { Constants, Message2b, Sent, Slot, Voted } from './state.js';

const vote = (m: Message2b): Vote => [m.bal, m.val];

/** Each acceptor's votes in slot s, derived from its 2b messages. @spec MultiPaxos!VotesIn */
export function VotesIn(k: Constants, state: Sent, s: Slot): TlaFunction<Acceptor, TlaSet<Vote>> {
  return functionOn(k.Acceptor, (a) => map(filter(state.msgs,               // [a \in Acceptor |-> {<<m.bal, m.val>> : m \in {mm \in msgs :
    (mm): mm is Message2b => mm.type === '2b'                               //    /\ mm.type = "2b"
      && mm.acc === a                                                       //    /\ mm.acc = a
      && mm.slot === s), vote));                                            //    /\ mm.slot = s}}]
}

/** The refinement mapping to Voting for slot s. @spec MultiPaxos!V */
export function V(k: Constants, state: Voted, s: Slot): VotingState {
  return { votes: VotesIn(k, state, s), maxBal: state.maxBal };             // INSTANCE Voting WITH votes <- VotesIn(s), Value <- Command
}

/** The commands chosen for slot s. Agreement says that there is at most one. @spec MultiPaxos!Chosen */
export function Chosen(k: Constants, state: Voted, s: Slot): TlaSet<Command> {
  return chosen(ofVoting(k), V(k, state, s));                               // V(s)!chosen
}

/** The longest prefix of slots in which every slot has a chosen command. @spec MultiPaxos!Ready */
export function Ready(k: Constants, state: Voted): TlaSet<Slot> {
  return filter(k.Slot, (s) => forAll(range(1, s) as Iterable<Slot>, (t) => // {s \in Slot : \A t \in 1..s :
    Chosen(k, state, t).size !== 0));                                       //    Chosen(t) # {}}
}

/** The chosen log, which implements the variable `log` of module Log. @spec MultiPaxos!log */
export function log(k: Constants, state: Voted): readonly Command[] {
  return sequenceOn(Ready(k, state), (s) => {                               // [s \in Ready |->
    const values = Chosen(k, state, s);
    return k.Command.elements.find((v) => values.has(v)) as Command;        //    CHOOSE v \in Command : v \in Chosen(s)]
  });
}

/** @spec MultiPaxos!LastSlot */
export function LastSlot(k: Constants): Slot {
  return k.Slot.elements.find((s) => forAll(k.Slot, (t) => t <= s)) as Slot; // CHOOSE s \in Slot : \A t \in Slot : t <= s
}

/** The refinement mapping to Log. @spec MultiPaxos!L */
export function L(k: Constants, state: Voted): LogState {
  return { log: log(k, state) };                                            // INSTANCE Log WITH MaxLen <- LastSlot
}
