import { type Mistake, parseBugs } from '../bug.js';

/** Seeded bugs in the members of a replicated log. */
export const logBugs: readonly Mistake[] = parseBugs(`
# Votes for slots, while a member runs and when it starts again

log-acceptor/votes-below-promise (a log on three nodes): Votes for a slot in any ballot above its last vote there, whatever it has promised.
@ acceptor.js vote
- if (rejectBallot(core, from, bal))
+ if (bal < (state.votes.get(slot)?.bal ?? -1))

log-acceptor/promise-before-disk (a log on three nodes): Sends a promise before its disk has it.
@ acceptor.js promise
- sendDurably(core, from,
+ core.atOnce.push({ type: "send", to: from, message: promiseMessage(core, bal, first) }); void (

log-acceptor/vote-before-disk (a log on three nodes): Sends a vote before its disk has it.
@ acceptor.js vote
- sendDurably(core, from,
+ send(core, from,

log-acceptor/reports-no-votes (a log on three nodes): Its promise reports no votes.
@ acceptor.js promiseMessage
- slot >= first ?
+ false ?

log-acceptor/reports-one-slot (a log on three nodes): Phase 1 is for one slot, and not for all: a promise reports the first vote that was asked for.
@ acceptor.js promiseMessage
- slot >= first ?
+ slot === first ?

log-acceptor/forgotten-is-free (a log on three nodes that are cut off and crash): Its promise does not say which slots it has forgotten.
@ acceptor.js promiseMessage
- base: state.base
+ base: 0

log-acceptor/votes-wiped (a log on three nodes): A snapshot wipes its votes for later slots, too.
@ snapshots.js compactVotes
- if (slot <= last)
+ if (true)

log-acceptor/base-not-raised (a log on three nodes): Forgets votes for slots that a snapshot covers, and does not remember that it has.
@ snapshots.js compactVotes
- state.base = last;

log-restart/promise-forgotten (a log on three nodes): Starts again without its last promise.
@ recovery.js
- else if (record.bal > state.maxBal)
+ else if (false)

log-restart/checkpoint-without-promise (a log on three nodes): Begins a new piece of its ledger without its promise, and deletes the older ones.
@ recovery.js
- if (maxBal >= 0)
+ if (false)

log-restart/checkpoint-without-votes (a log on three nodes): Begins a new piece of its ledger without its votes, and deletes the older ones.
@ recovery.js
- for (const [slot, { bal, batch }] of votes)
+ for (const [slot, { bal, batch }] of [])

log-restart/last-vote-is-chosen (a log on three nodes that are cut off and crash): Takes its own vote for the chosen batch when it starts again, although it had learned of another one.
@ recovery.js
- learned.get(known + 1) ??

# Elections

log-election/duelling-candidates (a log on three nodes): A candidate grants the pre-vote of its rival, and retries immediately when it is rejected.
@ election.js handlePreVote
- type === 'preparing' ||
@ election.js handleRejection
- if (role.type === 'leading')
+ if (true)

log-election/timeout-never-grows (a log on three nodes): Keeps its election timeout after failed ballots, although slow disks make phase 1 take longer.
@ election.js electionBackoff
- 2 **
+ 1 **

# Leading, and what clients are told

log-leader/first-report-wins (a log on three nodes): Names the batch of the vote that it hears of first, and not that of the highest ballot.
@ leader.js becomeLeader
- voted > (highestVotes.get(slot)?.bal ?? -1)
+ !highestVotes.has(slot)

log-leader/no-op-over-vote (a log on three nodes): Fills all slots in front of the last vote with the no-op, those with a vote, too.
@ leader.js becomeLeader
- highestVotes.get(slot)?.batch ?? noop
+ slot < recoveredThrough ? noop : (highestVotes.get(slot)?.batch ?? noop)

log-leader/reports-ignored (a log on three nodes): Puts commands of its clients where phase 1 has reported votes.
@ leader.js becomeLeader
- recoveredThrough = Math.max(recoveredThrough, slot);

log-leader/gaps-left-open (a log on three nodes): Names nothing where a slot is free in front of a vote: what is behind is never executed.
@ leader.js becomeLeader
- propose(core, leader, slot, highestVotes.get(slot)?.batch ?? noop);
+ if (highestVotes.has(slot)) propose(core, leader, slot, highestVotes.get(slot).batch);

log-leader/forgotten-is-free (a log on three nodes that are cut off and crash): Leads although others have forgotten slots that it has not executed.
@ leader.js becomeLeader
- base > state.executed
+ false

log-leader/ballot-not-written (a log on three nodes): Does not write down the ballot that it begins, and may begin it again after a crash.
@ election.js startPhase1
- persist(core, { type: 'promise', bal });

log-leader/half-is-enough (a log on four nodes): Takes a batch for chosen when half of the members have voted.
@ leader.js handleVote
- !quorums.isQuorum(proposal.voters)
+ 2 * proposal.voters.size < core.cluster.acceptors.length

log-leader/own-vote-before-disk (a log on three nodes): Counts its own vote before its disk has it.
@ leader.js propose
- voters: new Set()
+ voters: new Set([id])

log-read/not-confirmed (a log on three nodes that are cut off and crash): Answers a read without asking whether it still leads.
@ read-index.js completeReads
- quorumConfirmedRound(core, leader)
+ Infinity

log-read/not-caught-up (a log on three nodes): Answers a read before it has executed what phase 1 has reported.
@ read-index.js completeReads
-  || state.executed < leader.recoveredThrough

log-client/executed-for-certain (a log on three nodes): Tells a client that its command was executed, although another batch was chosen for the slot.
@ responses.js completeProposal
- isSameBatch(batch, proposal.batch)
+ true

log-client/not-executed-for-certain (a log on three nodes): Tells a client that its command was not executed when it only does not know.
@ responses.js abandonProposal
- 'unknown'
+ 'not-executed'

log-client/repeated-request (a log on three nodes): Takes a request that comes again for a new one.
@ requests.js handleForwardedRequest
- if (id <= (lastIds.get(life) ?? -1))
+ if (false)

# Executing, and taking over the snapshot of another member

log-execution/over-a-gap (a log on three nodes): Executes the next slot that it knows of, whether or not others are missing in front of it.
@ execution.js execute
- const slot = state.executed + 1;
+ const slot = Math.min(...[...state.decided.keys()].filter((at) => at > state.executed));

log-execution/any-vote-is-chosen (a log on three nodes): When a leader says how far the log is chosen, takes votes of older ballots for it, too.
@ catch-up.js advanceChosen
- vote?.bal !== bal
+ vote === undefined

log-snapshot/without-index (a log on three nodes): Takes over the state of a snapshot, and not the index that belongs to it.
@ snapshots.js installSnapshot
- state.index = index;
`);
