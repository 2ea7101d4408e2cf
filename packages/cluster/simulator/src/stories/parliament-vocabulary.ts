import type { LedgerRecord } from '@synod/roles';
import { paxosPhrases } from './paxos-vocabulary.js';
import { list, type Phrase, type Phrases, phraseOf, type Vocabulary, whose } from './phrases.js';

/**
 * The vocabulary of Lamport's "The Part-Time Parliament", ACM TOCS 16 (1998). A proposer is the president of a ballot,
 * and an acceptor is a legislator with a ledger.
 */
export const parliamentWords: Vocabulary = {
  describe: (fact, records) => phraseOf(parliamentPhrases, fact, ledgerSuffix(records)),
  describeUnsynced: (who, records) => ({
    who,
    singular: `takes up the pen (${ledgerLines(records)}), and sends no messenger before the ink is dry.`,
  }),
  afterSyncPrefix: 'The ink is dry:',
  record,
};

const parliamentPhrases: Phrases = {
  ...paxosPhrases,
  begins({ bal, value }, ledger) {
    const why = value === undefined ? 'is asked what the law is' : `wants to pass "${value}"`;
    return `${why}, and calls an election: NextBallot(${bal}).${ledger}`;
  },
  hears: (fact) => `has ${whose(fact, 'their own')} LastVote: not a majority yet.`,
  proposes({ bal, val, highest, answers }) {
    const why =
      highest === undefined
        ? 'None of them has voted before, so any decree may be the bill'
        : `The latest ballot among their votes is ${highest.bal}, so the bill must be what was voted on there`;
    const voters = list(answers.map(({ acceptor }) => acceptor));
    return `has the LastVote of a majority (${voters}), and is president of ballot ${bal}. ${why}: BeginBallot(${bal}, "${val}").`;
  },
  waits: ({ bal, delay }) => `gives up ballot ${bal}, and waits for ${delay} ms.`,
  promises({ bal, vote, again }, ledger) {
    const once = again ? ' once more' : '';
    const last = vote === undefined ? 'no vote so far' : `"${vote.val}" in ballot ${vote.bal}`;
    return inflect('answers', 'answer', `${once} NextBallot(${bal}) with LastVote: ${last}.${ledger}`);
  },
  refuses: ({ bal, maxBal }) => `is bound by ballot ${maxBal}, and will have no part in ballot ${bal}.`,
  votes({ bal, val, again }, ledger) {
    const what = ` for "${val}" in ballot ${bal}.${ledger}`;
    return again ? inflect('repeats the vote', 'repeat the vote', what) : inflect('votes', 'vote', what);
  },
  counts: (fact) => `counts ${whose(fact, 'their own')} vote for "${fact.val}": not a majority yet.`,
  learns: ({ from, bal, val, voters }) =>
    voters === undefined
      ? `receives Success from ${from}: "${val}" is law.`
      : `counts the votes of ballot ${bal}, and those who voted (${list(voters)}) are a majority: "${val}" is law.`,
  inquires: () => 'wants to know what the law is, and sends messengers to everybody.',
  tells({ to, vote, chosen }) {
    const voted = vote === undefined ? [] : [`the vote for "${vote.val}" in ballot ${vote.bal}`];
    return `answers ${to} with ${list(chosen === undefined ? voted : [...voted, `Success: "${chosen}"`])}.`;
  },
  knows: ({ val }) => `is asked for the law, and knows it: "${val}".`,
  lost: ({ from }) => `waits in vain: the messenger of ${from} has lost the way.`,
  crashes: ({ forgotten }) =>
    `leaves the Chamber${forgotten.length > 0 ? ', with ink that was not dry' : ''}.`,
  restarts: ({ records }) =>
    records.length === 0
      ? 'comes back to the Chamber. The ledger is empty.'
      : `comes back to the Chamber, and reads the ledger: ${ledgerLines(records)}.`,
};

function inflect(singular: string, plural: string, rest: string): Omit<Phrase, 'who'> {
  return { singular: singular + rest, plural: plural + rest };
}

function ledgerSuffix(records: readonly LedgerRecord[]): string {
  return records.length === 0 ? '' : ` In the ledger: ${ledgerLines(records)}.`;
}

function ledgerLines(records: readonly LedgerRecord[]): string {
  return records.map(record).join('; ');
}

function record(entry: LedgerRecord): string {
  switch (entry.type) {
    case 'ballot':
      return `I called ballot ${entry.bal}`;
    case 'promise':
      return `no ballot below ${entry.bal} any more`;
    case 'vote':
      return `my vote in ballot ${entry.bal} is for "${entry.val}"`;
  }
}
