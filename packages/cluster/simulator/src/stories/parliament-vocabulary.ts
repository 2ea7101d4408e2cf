import type { LedgerRecord } from '@synod/roles';
import { paxosPhrases } from './paxos-vocabulary.js';
import { list, type Phrase, type Phrases, phraseOf, possessive, type Vocabulary } from './phrases.js';

/**
 * The vocabulary of Lamport's "The Part-Time Parliament", ACM TOCS 16 (1998). A proposer is the president of a ballot,
 * and an acceptor is a legislator with a ledger.
 */
export const parliamentVocabulary: Vocabulary = {
  describe: (event, records) => phraseOf(parliamentPhrases, event, ledgerSuffix(records)),
  describeUnsynced: (node, records) => ({
    subject: node,
    singular: `starts a ledger entry (${ledgerLines(records)}), and sends no messenger until the ink is dry.`,
  }),
  afterSyncPrefix: 'Once the ink is dry,',
  record,
};

const parliamentPhrases: Phrases = {
  ...paxosPhrases,
  begins({ bal, value }, ledger) {
    const reason = value === undefined ? 'is asked what the law is' : `wants to pass "${value}"`;
    return `${reason}, and calls an election: NextBallot(${bal}).${ledger}`;
  },
  hears: (event) => `receives ${possessive(event, 'their own')} LastVote: no majority yet.`,
  proposes({ bal, val, highest, answers: promises }) {
    const reason =
      highest === undefined
        ? 'None of them has voted before, so the bill can be any decree'
        : `Their latest vote was in ballot ${highest.bal}, so the bill must be the decree of that ballot`;
    const voters = list(promises.map(({ acceptor }) => acceptor));
    return `has received LastVote from a majority (${voters}), and becomes president of ballot ${bal}. ${reason}: BeginBallot(${bal}, "${val}").`;
  },
  waits: ({ bal, delay }) => `abandons ballot ${bal} and waits ${delay} ms.`,
  promises({ bal, vote, again }, ledger) {
    const repetition = again ? ' again' : '';
    const last = vote === undefined ? 'none' : `"${vote.val}" in ballot ${vote.bal}`;
    return inflect('answers', 'answer', ` NextBallot(${bal})${repetition} with LastVote: ${last}.${ledger}`);
  },
  refuses: ({ bal, maxBal }) => `has promised ballot ${maxBal}, and declines to take part in ballot ${bal}.`,
  votes({ bal, val, again }, ledger) {
    const detail = ` for "${val}" in ballot ${bal}.${ledger}`;
    return again ? inflect('repeats the vote', 'repeat the vote', detail) : inflect('votes', 'vote', detail);
  },
  counts: (event) => `counts ${possessive(event, 'their own')} vote for "${event.val}": no majority yet.`,
  learns: ({ from, bal, val, voters }) =>
    voters === undefined
      ? `receives Success from ${from}: "${val}" is law.`
      : `has counted votes from a majority (${list(voters)}) in ballot ${bal}: "${val}" is law.`,
  inquires: () => 'sends messengers to every legislator to ask what the law is.',
  tells({ to, vote, chosen }) {
    const voted = vote === undefined ? [] : [`the vote for "${vote.val}" in ballot ${vote.bal}`];
    return `answers ${to} with ${list(chosen === undefined ? voted : [...voted, `Success: "${chosen}"`])}.`;
  },
  knows: ({ val }) => `is asked what the law is, and answers "${val}".`,
  lost: ({ from }) => `never receives ${from}'s message: the messenger got lost.`,
  crashes: ({ forgotten: unsynced }) =>
    `leaves the Chamber${unsynced.length > 0 ? ' before the ink is dry' : ''}.`,
  restarts: ({ records }) =>
    records.length === 0
      ? 'returns to the Chamber with an empty ledger.'
      : `returns to the Chamber and reads the ledger: ${ledgerLines(records)}.`,
};

function inflect(singular: string, plural: string, rest: string): Omit<Phrase, 'subject'> {
  return { singular: singular + rest, plural: plural + rest };
}

function ledgerSuffix(records: readonly LedgerRecord[]): string {
  return records.length === 0 ? '' : ` Ledger entry: ${ledgerLines(records)}.`;
}

function ledgerLines(records: readonly LedgerRecord[]): string {
  return records.map(record).join('; ');
}

function record(entry: LedgerRecord): string {
  switch (entry.type) {
    case 'ballot':
      return `I called ballot ${entry.bal}`;
    case 'promise':
      return `I will not vote below ballot ${entry.bal}`;
    case 'vote':
      return `I voted for "${entry.val}" in ballot ${entry.bal}`;
  }
}
