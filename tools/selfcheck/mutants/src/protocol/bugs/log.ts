import { parseBugs, type SeededBug } from '../bug.js';

/** Seeded bugs in the members of a replicated log. */
export const logBugs: readonly SeededBug[] = parseBugs(`
# Voting and recovery

log-acceptor/votes-below-promise (a log on three nodes): Ignores its promise, and votes in any ballot above that of its last vote in the slot.
@ acceptor.js vote
- if (rejectBallot(core, from, bal))
+ if (bal < (state.votes.get(slot)?.bal ?? -1))

log-acceptor/promise-before-disk (a log on three nodes): Sends a promise before it is durable.
@ acceptor.js promise
- sendDurably(core, from,
+ core.immediate.push({ type: "send", to: from, message: promiseMessage(core, bal, firstSlot) }); void (

log-acceptor/vote-before-disk (a log on three nodes): Sends a vote before it is durable.
@ acceptor.js vote
- sendDurably(core, from,
+ send(core, from,

log-acceptor/reports-no-votes (a log on three nodes): Omits all votes from a promise.
@ acceptor.js promiseMessage
- slot >= firstSlot ?
+ false ?

log-acceptor/reports-one-slot (a log on three nodes): Applies phase 1 to one slot instead of all: a promise reports only the vote in the first requested slot.
@ acceptor.js promiseMessage
- slot >= firstSlot ?
+ slot === firstSlot ?

log-acceptor/forgotten-is-free (a log on three nodes that are cut off and crash): Does not report in a promise which slots it has compacted.
@ acceptor.js promiseMessage
- base: state.base
+ base: 0

log-acceptor/votes-wiped (a log on three nodes): Compaction also discards its votes for slots after the snapshot.
@ snapshots.js compactVotes
- if (slot <= lastSlot)
+ if (true)

log-acceptor/base-not-raised (a log on three nodes): Discards the votes that a snapshot covers without recording that those slots are compacted.
@ snapshots.js compactVotes
- state.base = lastSlot;

log-restart/promise-forgotten (a log on three nodes): Loses its last promise on restart.
@ recovery.js
- else if (record.bal > state.maxBal)
+ else if (false)

log-restart/checkpoint-without-promise (a log on three nodes): Starts a new WAL segment without its promise, and deletes the older segments.
@ recovery.js
- if (maxBal >= 0)
+ if (false)

log-restart/checkpoint-without-votes (a log on three nodes): Starts a new WAL segment without its votes, and deletes the older segments.
@ recovery.js
- for (const [slot, { bal, batch }] of votes)
+ for (const [slot, { bal, batch }] of [])

log-restart/last-vote-is-chosen (a log on three nodes that are cut off and crash): On restart, treats its own vote as the chosen batch, although it had learned that a different batch was chosen.
@ recovery.js
- learned.get(chosenThrough + 1) ??

# Elections

log-election/duelling-candidates (a log on three nodes): A candidate grants the pre-vote of its rival, and retries immediately when it is rejected.
@ election.js handlePreVote
- type === 'preparing' ||
@ election.js handleRejection
- if (role.type === 'leading')
+ if (true)

log-election/timeout-never-grows (a log on three nodes): Does not increase its election timeout after failed ballots, although slow disks make phase 1 take longer.
@ election.js electionBackoff
- 2 **
+ 1 **

# The leader, reads and client responses

log-leader/first-report-wins (a log on three nodes): Proposes the batch of the first reported vote instead of the vote with the highest ballot.
@ leader.js becomeLeader
- voteBal > (highestVotes.get(slot)?.bal ?? -1)
+ !highestVotes.has(slot)

log-leader/no-op-over-vote (a log on three nodes): Proposes a no-op in every slot before the last reported vote, including slots that have a vote.
@ leader.js becomeLeader
- highestVotes.get(slot)?.batch ?? noop
+ slot < recoveredThrough ? noop : (highestVotes.get(slot)?.batch ?? noop)

log-leader/reports-ignored (a log on three nodes): Proposes client commands in slots for which phase 1 reported votes.
@ leader.js becomeLeader
- recoveredThrough = Math.max(recoveredThrough, slot);

log-leader/gaps-left-open (a log on three nodes): Does not fill gaps before a reported vote with no-ops, so later slots are never executed.
@ leader.js becomeLeader
- propose(core, leader, slot, highestVotes.get(slot)?.batch ?? noop);
+ if (highestVotes.has(slot)) propose(core, leader, slot, highestVotes.get(slot).batch);

log-leader/forgotten-is-free (a log on three nodes that are cut off and crash): Becomes leader although other members have compacted slots that it has not executed.
@ leader.js becomeLeader
- base > state.executed
+ false

log-leader/ballot-not-written (a log on three nodes): Does not persist the ballot it starts, so it may reuse the ballot after a crash.
@ election.js startPhase1
- persist(core, { type: 'promise', bal });

log-leader/half-is-enough (a log on four nodes): Treats a batch as chosen once half of the members have voted.
@ leader.js handleVote
- !quorums.isQuorum(proposal.voters)
+ 2 * proposal.voters.size < core.cluster.acceptors.length

log-leader/own-vote-before-disk (a log on three nodes): Counts its own vote before it is durable.
@ leader.js propose
- voters: new Set()
+ voters: new Set([id])

log-read/not-confirmed (a log on three nodes that are cut off and crash): Serves a read without confirming that it is still the leader.
@ read-index.js completeReads
- quorumProgress(core, leader, 'confirmedRound', leader.round)
+ Infinity

log-read/not-caught-up (a log on three nodes): Serves a read before it has executed the slots that phase 1 reported.
@ read-index.js completeReads
-  || state.executed < leader.recoveredThrough

log-client/executed-for-certain (a log on three nodes): Reports a command as executed although a different batch was chosen for its slot.
@ responses.js completeProposal
- isSameBatch(batch, proposal.batch)
+ true

log-client/not-executed-for-certain (a log on three nodes): Reports a command as not executed when its outcome is unknown.
@ responses.js abandonProposal
- 'unknown'
+ 'not-executed'

log-client/repeated-request (a log on three nodes): Treats a duplicate request as new.
@ requests.js handleForwardedRequest
- if (id <= (lastIds.get(incarnation) ?? -1))
+ if (false)

# Execution and snapshot installation

log-execution/over-a-gap (a log on three nodes): Executes the next slot known to be chosen, even if earlier slots are missing.
@ execution.js execute
- const slot = state.executed + 1;
+ const slot = Math.min(...[...state.decided.keys()].filter((at) => at > state.executed));

log-execution/any-vote-is-chosen (a log on three nodes): When the leader announces its commit index, also treats votes from older ballots as chosen.
@ catch-up.js advanceChosen
- vote?.bal !== bal
+ vote === undefined

log-snapshot/without-index (a log on three nodes): Installs a snapshot's state but not its index.
@ snapshots.js installSnapshot
- state.index = index;
`);
