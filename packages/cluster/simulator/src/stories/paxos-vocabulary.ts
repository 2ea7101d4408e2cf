import type { LedgerRecord, Message } from '@synod/roles';
import type { StoryEvent } from './event.js';
import { list, type Phrases, phraseOf, possessive, type Vocabulary } from './phrases.js';

/** Narrates in the standard Paxos terminology, as used in Paxos.tla and `@synod/roles`. */
export const paxosVocabulary: Vocabulary = {
  describe: (event) => phraseOf(paxosPhrases, event, ''),
  describeUnsynced: (node, records) => ({
    subject: node,
    singular: `appends to its WAL (${list(records.map(recordText))}), and holds its messages until the sync completes.`,
  }),
  afterSyncPrefix: 'After the sync,',
  record: recordText,
};

/**
 * The sentence for each type of `StoryEvent`, without its subject. In a `template`, `%` stands for the senders' names.
 */
export const paxosPhrases: Phrases = {
  // Proposers
  begins({ bal, why: cause, value }) {
    if (cause === 'client') return `receives a client request for ${value} and starts ballot ${bal}.`;
    const intent = value === undefined ? '' : ` for ${value}`;
    return cause === 'time'
      ? `times out and starts ballot ${bal}${intent}.`
      : `starts ballot ${bal}${intent}, because a learner asked whether a value was chosen.`;
  },
  notes: ({ value, decided }) =>
    `receives a client request for ${value}, but ${decided ? 'has already learned the chosen value' : 'is already running a ballot'}.`,
  'is at it': ({ from }) =>
    `receives a request for a proposal from ${from}, but is already running a ballot.`,
  hears: (event) => ({
    singular: `receives ${possessive(event)} promise: no quorum yet.`,
    from: { name: event.from, template: 'receives promises from %: no quorum yet.' },
  }),
  proposes: proposal,
  'finds nothing': ({ bal }) =>
    `has a quorum that reports no votes, and has no value to propose. No value was chosen below ballot ${bal}.`,
  waits: ({ bal, higher, delay }) =>
    higher === undefined
      ? `times out in ballot ${bal} and backs off for ${delay} ms.`
      : `is preempted by ballot ${higher}, abandons ballot ${bal} and backs off for ${delay} ms.`,
  'asks again': ({ for: detail, bal }) => `times out and resends its request for ${detail} in ballot ${bal}.`,

  // Acceptors
  promises({ vote, bal, again }) {
    const voted = vote === undefined ? 'no previous vote' : `last vote: ${vote.val} in ballot ${vote.bal}`;
    const detail = `ballot ${bal}${again ? ' again' : ''}`;
    return { singular: `promises ${detail} (${voted}).`, plural: `promise ${detail} (${voted}).` };
  },
  refuses: ({ bal, maxBal }) => ({
    singular: `rejects ballot ${bal}, having promised ballot ${maxBal}.`,
    plural: `reject ballot ${bal}, having promised ballot ${maxBal}.`,
  }),
  votes({ val, bal, again }) {
    const detail = `for ${val} in ballot ${bal}.`;
    return again
      ? { singular: `resends its vote ${detail}`, plural: `resend their votes ${detail}` }
      : { singular: `votes ${detail}`, plural: `vote ${detail}` };
  },

  // Learners, and responses to their queries
  counts(event) {
    const detail = `for ${event.val} in ballot ${event.bal}: no quorum yet.`;
    return {
      singular: `receives ${possessive(event)} vote ${detail}`,
      from: { name: event.from, template: `receives votes from % ${detail}` },
    };
  },
  learns(event) {
    const { from, bal, val, voters } = event;
    if (voters === undefined) {
      const detail = `from ${from} that ${val} is chosen.`;
      return { singular: `learns ${detail}`, plural: `learn ${detail}` };
    }
    const counted = `${possessive(event)} vote for ${val} in ballot ${bal}, which completes a quorum (${list(voters)}). ${val} is chosen.`;
    return { singular: `receives ${counted}`, plural: `receive ${counted}` };
  },
  inquires({ client, helper }) {
    if (client) return 'receives a client query. It has not learned a value, so it queries all nodes.';
    const finish =
      helper === undefined ? '' : `, and asks ${helper} for a proposal in case no node has learned a value`;
    return `has still not learned a value. It queries all nodes again${finish}.`;
  },
  knows: ({ val }) => `receives a client query and returns the chosen value, ${val}.`,
  tells({ to, vote, chosen }) {
    const parts = [
      ...(vote === undefined ? [] : [`it voted for ${vote.val} in ballot ${vote.bal}`]),
      ...(chosen === undefined ? [] : [`${chosen} is chosen`]),
    ];
    return `replies to ${to} that ${list(parts)}.`;
  },
  'hears of nothing': ({ bal }) => `learns that no value was or will be chosen below ballot ${bal}.`,

  // Any node, and messages
  ignores: ({ message, from }) =>
    message.type === 'ask'
      ? `receives a query from ${from}, but has nothing to report.`
      : `ignores ${describeMessage(message)} from ${from}.`,
  idles: () => 'ignores a stale timer.',
  lost({ message, from }) {
    const detail = describeMessage(message);
    return {
      singular: `never receives ${detail} from ${from}: the message is lost.`,
      plural: `never receive ${detail} from ${from}: the messages are lost.`,
      from: { name: from, template: `never receives ${detail} from %: the messages are lost.` },
    };
  },
  doubled: ({ message, from }) => `will receive ${describeMessage(message)} from ${from} twice.`,
  'is emptied': () => 'loses its WAL, and with it all its promises.',
  'is outcast': () => 'detects during the handshake that it has lost its previous WAL, and stops.',
  'stands by': () => 'does not participate, because its peers have not yet acknowledged its new WAL.',
  crashes: (event) => ({ singular: crash(event), plural: crash(event).replace('crashes', 'crash') }),
  restarts: ({ records }) =>
    `restarts and recovers ${list(records.map(recordText)) || 'no records'} from its WAL.`,
};

function proposal({
  who: node,
  from,
  bal,
  val,
  wanted: clientValue,
  answers: promises,
  highest,
}: StoryEvent & { readonly type: 'proposes' }): string {
  const earlierResponders = promises.map(({ acceptor }) => acceptor).filter((acceptor) => acceptor !== from);
  const quorum = earlierResponders.length === 0 ? from : list([...earlierResponders, from]);
  const received = `receives ${possessive({ who: node, from })} promise, which completes a quorum (${quorum}).`;
  const request = `proposes ${val} in ballot ${bal}`;
  if (highest === undefined) return `${received} No votes are reported, so any value is safe. It ${request}.`;
  if (highest.val !== val) return `${received} It ${request}.`;
  const votes = promises.filter(({ vote }) => vote !== undefined).length;
  const reason =
    votes === 1
      ? `The only reported vote is for ${val} in ballot ${highest.bal}`
      : `The highest reported vote is for ${val} in ballot ${highest.bal}`;
  const instead =
    clientValue === undefined || clientValue === val ? '' : ` instead of its client's value, ${clientValue}`;
  return `${received} ${reason}, so it ${request}${instead}.`;
}

function crash({
  forgotten: unsynced,
  kept: keptBytes,
  between,
  sync,
}: StoryEvent & { readonly type: 'crashes' }): string {
  if (sync === 'failed') {
    return `crashes after a failed sync. Readable but not durable: ${list(unsynced.map(recordText))}.`;
  }
  const lostRecords =
    unsynced.length === 0 ? '.' : ` before a sync, losing ${list(unsynced.map(recordText))}.`;
  if (between === 'ledger') return 'crashes after writing the WAL, but before writing the trace.';
  if (between === 'trace') return 'crashes after writing the trace, but before sending any message.';
  return keptBytes === 0
    ? `crashes${lostRecords}`
    : `crashes during a write: ${keptBytes} of the unsynced bytes reached the disk.`;
}

/** Describes a message: `the 1a for ballot 4`. */
function describeMessage(message: Message): string {
  const { type } = message;
  if (type === 'ask') return 'the query';
  if (type === 'finish') return 'the request for a proposal';
  const bal = `ballot ${message.bal}`;
  if (type === 'rejected') return `the rejection of ${bal}`;
  if (type === 'chosen') return `the notification that ${message.val} is chosen`;
  return type === 'nothing'
    ? `the notification that no value was chosen below ${bal}`
    : `the ${type} for ${bal}`;
}

/** Describes a WAL record. */
function recordText(entry: LedgerRecord): string {
  switch (entry.type) {
    case 'ballot':
      return `the start of ballot ${entry.bal}`;
    case 'promise':
      return `a promise for ballot ${entry.bal}`;
    case 'vote':
      return `a vote for ${entry.val} in ballot ${entry.bal}`;
  }
}
