import { clusterOf } from '@synod/roles';
import type { Move } from '../../paxos/run.js';
import { crash, deliver, deliverRequests, deliverResponses, prepare, propose } from '../script.js';
import { claim, moves, prose, type Story } from '../story.js';

const bridge = 'Build a bridge';

/** Delivers a learner's query, which has no ballot. */
function deliverQuery(from: string, to: string): Move {
  return { move: 'deliver', from, to, type: 'ask' };
}

export const parliament: Story = {
  name: 'parliament',
  title: 'The part-time parliament',
  summary: "Paxos in the terms of Lamport's parable: who writes what in a ledger, and when",
  cluster: clusterOf(['Ada', 'Ben', 'Cleo']),
  words: 'parliament',
  parts: [
    prose(
      'Ada, Ben and Cleo are the legislators, and any two of them are a majority. They enter and leave the Chamber as they please, and each keeps a ledger in indelible ink. They communicate, even with themselves, through messengers who may be slow or get lost. Anything that a legislator must remember is written in the ledger before a messenger leaves. Ada may call ballots 0, 3, 6 and so on, Ben 1, 4, 7, and Cleo 2, 5, 8. Cleo is away at sea.',
    ),
    moves(crash('Cleo')),
    prose('First, the election. Ben calls a ballot, and needs a majority to report their last votes.'),
    moves(propose('Ben', bridge), prepare(1, 'Ben', ['Ben', 'Ada'])),
    prose('Next, the bill. The president puts it to a vote.'),
    moves(deliverRequests('2a', 1, 'Ben', ['Ben', 'Ada'])),
    claim(
      'The bill is now law, because it is recorded in a majority of the ledgers, although no legislator knows this yet.',
      ({ chosen, knows: learned }) =>
        chosen.join() === bridge &&
        ['Ada', 'Ben', 'Cleo'].every((legislator) => learned(legislator) === undefined),
    ),
    prose('Finally, the law. The voters announce their votes.'),
    moves(deliverResponses('2b', 1, ['Ben', 'Ada'], 'Ben')),
    prose(
      'Ada leaves before the news reaches her, and returns later. Her ledger holds everything that she must remember.',
    ),
    moves(crash('Ada'), [{ move: 'restart', node: 'Ada' }]),
    prose('Cleo returns from sea, and tries to pass a different law.'),
    moves(
      [{ move: 'restart', node: 'Cleo' }],
      propose('Cleo', 'Build a ferry'),
      prepare(2, 'Cleo', ['Cleo', 'Ada']),
    ),
    moves(
      deliverRequests('2a', 2, 'Cleo', ['Cleo', 'Ada']),
      deliverResponses('2b', 2, ['Cleo', 'Ada'], 'Cleo'),
    ),
    prose('Ada asks what the law is.'),
    moves(
      [{ move: 'query', node: 'Ada' }, deliverQuery('Ada', 'Ben')],
      [deliver('chosen', 1, 'Ben', 'Ada')[0] as Move],
    ),
    claim(
      'All three now know the same law: the first one that was passed.',
      ({ chosen, knows: learned }) =>
        chosen.join() === bridge &&
        ['Ada', 'Ben', 'Cleo'].every((legislator) => learned(legislator) === bridge),
    ),
    prose('These are the ledgers, with the step in which each entry was written:'),
    { type: 'ledgers' },
  ],
};
