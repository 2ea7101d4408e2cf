import type { LedgerRecord, Message } from '@synod/roles';
import type { Fact } from './fact.js';
import { list, type Phrases, phraseOf, type Vocabulary, whose } from './phrases.js';

/** The vocabulary of Paxos.tla and the roles. */
export const paxosWords: Vocabulary = {
  describe: (fact) => phraseOf(paxosPhrases, fact, ''),
  describeUnsynced: (who, records) => ({
    who,
    singular: `writes to its ledger (${list(records.map(recordText))}), and says nothing before the disk has it.`,
  }),
  afterSyncPrefix: 'The disk has it:',
  record: recordText,
};

export const paxosPhrases: Phrases = {
  // Proposers
  begins({ bal, why, value }) {
    if (why === 'client') return `is asked for ${value} by a client, and begins ballot ${bal}.`;
    const intent = value === undefined ? '' : `, with ${value} in mind`;
    return why === 'time'
      ? `has waited long enough, and begins ballot ${bal}${intent}.`
      : `is asked whether anything was chosen, and begins ballot ${bal} to find out${intent}.`;
  },
  notes: ({ value, decided }) =>
    `is asked for ${value} by a client, ${decided ? 'but knows already what was chosen' : 'and is at work already'}.`,
  'is at it': ({ from }) => `is asked by ${from} to have a value proposed, and is at it already.`,
  hears: (fact) => ({
    singular: `hears ${whose(fact)} promise: no quorum yet.`,
    from: { name: fact.from, all: 'hears the promises of %: no quorum yet.' },
  }),
  proposes: proposal,
  'finds nothing': ({ bal }) =>
    `has a quorum, nobody of it has voted, and no client has asked it for a value: nothing was chosen below ballot ${bal}.`,
  waits: ({ bal, higher, delay }) =>
    higher === undefined
      ? `has no answer in ballot ${bal}, and waits ${delay} ms before the next.`
      : `is told of ballot ${higher}, gives up ballot ${bal}, and waits ${delay} ms.`,
  'asks again': ({ for: what, bal }) => `has no answer yet, and asks for ${what} in ballot ${bal} again.`,

  // Acceptors
  promises({ vote, bal, again }) {
    const voted = vote === undefined ? 'not voted yet' : `voted for ${vote.val} in ballot ${vote.bal}`;
    const what = `ballot ${bal}${again ? ' again' : ''}`;
    return { singular: `promises ${what}: it has ${voted}.`, plural: `promise ${what}: they have ${voted}.` };
  },
  refuses: ({ bal, maxBal }) => ({
    singular: `refuses ballot ${bal}: it takes part in ballot ${maxBal}.`,
    plural: `refuse ballot ${bal}: they take part in ballot ${maxBal}.`,
  }),
  votes({ val, bal, again }) {
    const what = `for ${val} in ballot ${bal}.`;
    return again
      ? { singular: `says again that it has voted ${what}`, plural: `say again that they have voted ${what}` }
      : { singular: `votes ${what}`, plural: `vote ${what}` };
  },

  // Learners, and responses to their queries
  counts(fact) {
    const what = `for ${fact.val} in ballot ${fact.bal}: no quorum yet.`;
    return {
      singular: `counts ${whose(fact)} vote ${what}`,
      from: { name: fact.from, all: `counts the votes of % ${what}` },
    };
  },
  learns(fact) {
    const { from, bal, val, voters } = fact;
    if (voters === undefined) {
      const what = `told by ${from} that ${val} is chosen.`;
      return { singular: `is ${what}`, plural: `are ${what}` };
    }
    const counted = `${whose(fact)} vote for ${val} in ballot ${bal}: with ${list(voters)} that is a quorum. ${val} is chosen.`;
    return { singular: `counts ${counted}`, plural: `count ${counted}` };
  },
  inquires({ client, helper }) {
    if (client) return 'is asked by a client what was chosen. It does not know, and asks everybody.';
    const finish =
      helper === undefined ? '' : `, and asks ${helper} to have a value proposed if nobody knows`;
    return `still does not know what was chosen: it asks everybody${finish}.`;
  },
  knows: ({ val }) => `is asked by a client what was chosen. It knows: ${val}.`,
  tells({ to, vote, chosen }) {
    const parts = [
      ...(vote === undefined ? [] : [`it has voted for ${vote.val} in ballot ${vote.bal}`]),
      ...(chosen === undefined ? [] : [`${chosen} is chosen`]),
    ];
    return `is asked by ${to}, and answers that ${list(parts)}.`;
  },
  'hears of nothing': ({ bal }) =>
    `is told that nothing was chosen below ballot ${bal}, and nothing will be.`,

  // Any node, and messages
  ignores: ({ message, from }) =>
    message.type === 'ask'
      ? `is asked by ${from} what it knows, and has nothing to tell.`
      : `has no use for ${describeMessage(message)} from ${from}.`,
  idles: () => 'has nothing to do.',
  lost({ message, from }) {
    const what = describeMessage(message);
    return {
      singular: `never gets ${what} from ${from}: it is lost.`,
      plural: `never get ${what} from ${from}: it is lost.`,
      from: { name: from, all: `never gets ${what} from %: they are lost.` },
    };
  },
  doubled: ({ message, from }) => `will get ${describeMessage(message)} from ${from} twice.`,
  'is emptied': () => 'loses its ledger: all that it had promised is gone.',
  'is outcast': () => 'hears that it had another ledger, and stops.',
  'stands by': () => 'takes no part: the others do not know its new ledger.',
  crashes: (fact) => ({ singular: crash(fact), plural: crash(fact).replace('crashes', 'crash') }),
  restarts: ({ records }) => `starts again. Its ledger says: ${list(records.map(recordText)) || 'nothing'}.`,
};

function proposal({
  who,
  from,
  bal,
  val,
  wanted,
  answers,
  highest,
}: Fact & { readonly type: 'proposes' }): string {
  const others = answers.map(({ acceptor }) => acceptor).filter((acceptor) => acceptor !== from);
  const quorum = others.length === 0 ? `${from} alone is` : `${list([...others, from])} are`;
  const received = `hears ${whose({ who, from })} promise: ${quorum} a quorum.`;
  const request = `asks for votes for ${val} in ballot ${bal}`;
  if (highest === undefined)
    return `${received} None of them has voted: the choice is free, and it ${request}.`;
  if (highest.val !== val) return `${received} It ${request}.`;
  const votes = answers.filter(({ vote }) => vote !== undefined).length;
  const why =
    votes === 1
      ? `One vote is reported, for ${val} in ballot ${highest.bal}`
      : `The highest ballot with a vote is ${highest.bal}, for ${val}`;
  const instead =
    wanted === undefined || wanted === val ? '' : `, and not for ${wanted}, which its client wants`;
  return `${received} ${why}: it ${request}${instead}.`;
}

function crash({ forgotten, kept, between, sync }: Fact & { readonly type: 'crashes' }): string {
  if (sync === 'failed') {
    return `crashes, for a sync failed: ${list(forgotten.map(recordText))} can be read, and is not on the disk.`;
  }
  const lostRecords =
    forgotten.length === 0
      ? '.'
      : `: its disk did not have ${list(forgotten.map(recordText))}, and it is forgotten.`;
  if (between === 'ledger') return 'crashes, after its ledger was written and before its trace was.';
  if (between === 'trace') return 'crashes, after its trace was written and before it sent anything.';
  return kept === 0
    ? `crashes${lostRecords}`
    : `crashes in the middle of writing: of what its disk did not have, ${kept} bytes are there.`;
}

/** Describes a message: `the 1a of ballot 4`. */
function describeMessage(message: Message): string {
  const { type } = message;
  if (type === 'ask') return 'the question';
  if (type === 'finish') return 'the request to have a value proposed';
  const bal = `ballot ${message.bal}`;
  if (type === 'rejected') return `the refusal of ${bal}`;
  if (type === 'chosen') return `the message that ${message.val} is chosen`;
  return type === 'nothing' ? `the message that nothing was chosen below ${bal}` : `the ${type} of ${bal}`;
}

/** Describes a ledger record. */
function recordText(entry: LedgerRecord): string {
  switch (entry.type) {
    case 'ballot':
      return `ballot ${entry.bal} begun`;
    case 'promise':
      return `ballot ${entry.bal} promised`;
    case 'vote':
      return `voted for ${entry.val} in ballot ${entry.bal}`;
  }
}
