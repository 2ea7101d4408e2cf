/** The reason why no bounded model can kill some mutants. */
export interface Witness {
  readonly why: string;
  /** The ids of the mutants. */
  readonly mutants: readonly string[];
}

/**
 * The mutants of actions that change no reachable step, with the reason. TLC's states cannot kill them, so only the
 * comparison of formulas does.
 */
export const witnesses: readonly Witness[] = [
  {
    why: 'The preceding guard says that a has no vote in ballot b, so the condition holds for a itself.',
    mutants: ['Voting!VoteFor:c!==a→dropped'],
  },
  {
    why: 'Any other message in a ballot follows the 1a message, which already enables the same Phase1b step.',
    mutants: ["Paxos!Phase1b:if(!(m.type==='1a'))→dropped"],
  },
  {
    why: 'The only other message from an acceptor is a vote. That follows a 2a message, which disables the action.',
    mutants: ["Paxos!Phase2a:m.type==='1b'→dropped"],
  },
  {
    why: 'A promise without a vote reports None in ballot -1, which is neither a value nor above any vote.',
    mutants: [
      'Paxos!Phase2a:Q1bv in exists(Q1bv,(m)=>m.mval===v&…)=>m.mbal>=mm.mbal))→Q1b',
      'Paxos!Phase2a:Q1bv in forAll(Q1bv,(mm)=>m.mbal>=mm.mbal)→Q1b',
    ],
  },
  {
    why: 'The only other message with a slot is a vote, which follows the 2a message of its ballot and slot.',
    mutants: ["MultiPaxos!Named:m.type==='2a'→dropped"],
  },
  {
    why: 'Only a vote has both an acceptor and a slot.',
    mutants: ["MultiPaxos!VotesIn:mm.type==='2b'→dropped"],
  },
];
