import { parseBugs, type UndetectableBug } from '../bug.js';

/** Bugs that another rule of the protocol masks. */
const masked = parseBugs(`
acceptor/votes-twice (three nodes): Votes a second time in a ballot if the value differs.
Proof: All 2a messages of a ballot carry the same value (Inv and Phase2a in Paxos.tla), and every vote in the ballot is for that value, so bal = maxVBal implies val = maxVal. The bug shows only in combination with a proposer that sends two values in one ballot, and that proposer's bug is detected first.
@ acceptor.js vote
- bal === state.maxVBal
+ bal === state.maxVBal && val === state.maxVal

acceptor/promises-after-voting (three nodes): Replies to a duplicate 1a after voting in that ballot, and reports the new vote.
Proof: The acceptor has voted in the ballot, so the ballot's 2a has been sent. From then on, the proposer ignores promises for that ballot, and a restarted proposer starts a higher one, so the message is never used. The simulator does detect that the message corresponds to no traced step.
@ acceptor.js
- state.maxVBal < bal ? [send] : []
+ [send]

acceptor/votes-again (three nodes): Persists and traces its vote again for every duplicate 2a.
Proof: The acceptor has promised no higher ballot, or it would have rejected the 2a. Phase2b is therefore still enabled, and is a stuttering step: the 2b is already in msgs, and the variables already have these values.
@ acceptor.js
- if (isDuplicate)
+ if (false)

proposer/ballot-written-late (three nodes): Persists its ballot before the 2a instead of before the 1a.
Proof: Phase1a has no guard, so a ballot may be started twice, and its promises are valid regardless of which 1a they respond to. Only the 2a must not be repeated, and the ballot is durable before the 2a is sent. The simulator detects that a started ballot is missing from the WAL, but no trace can show it.
@ proposer/ballots.js
- { type: 'persist', record: { type: 'ballot', bal } },
@ proposer/proposer.js
- { type: 'action', action: 'Phase2a'
+ { type: 'persist', record: { type: 'ballot', bal: state.ballot } },
+             { type: 'action', action: 'Phase2a'

proposer/last-of-the-highest (five nodes): Selects the last of several votes in the highest ballot instead of the first.
Proof: All votes in a ballot are for the same value (OneValuePerBallot in Voting.tla).
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= highest.mbal

host/picks-what-is-ready (three nodes): Scans all pending effects instead of stopping at the first one that is not ready.
Proof: Each effect waits for all records appended before it, so no effect waits for fewer records than an earlier one. The ready effects therefore always form a prefix of the queue.
@ effect-queue.js
- first === -1 ? waiting : waiting.slice(0, first)
+ waiting.filter(({ requiredRecords }) => requiredRecords <= durable)
@ effect-queue.js
- first === -1 ? [] : waiting.slice(first)
+ waiting.filter(({ requiredRecords }) => requiredRecords > durable)
`) as readonly UndetectableBug[];

/** Bugs that affect only liveness. Their executions are still behaviours of Paxos.tla. */
const livenessOnly = parseBugs(`
acceptor/votes-only-as-promised (three nodes): Votes only in a ballot that it has promised.
Proof: The acceptor casts fewer votes, and Phase2b allows every vote that it does cast.
@ acceptor.js vote
- bal < state.maxBal
+ bal !== state.maxBal

acceptor/does-not-reject (three nodes): Sends no rejection to a proposer whose ballot is too low.
Proof: Rejections are not messages in Paxos.tla; they only make a proposer retry sooner.
@ acceptor.js promise
- return reject(state, bal, proposer);
+ return { state, effects: [] };

proposer/does-not-give-way (three nodes): Ignores rejections.
Proof: Rejections are not messages in Paxos.tla, and the acceptors still reject the proposer's requests.
@ proposer/proposer.js
- return handleRejection(context, state, from, message, random);
+ return { state, effects: [] };

proposer/ignores-higher-ballots (three nodes): Advances only to its own next ballot, even if it has seen much higher ones.
Proof: It still uses only its own ballots, in increasing order, and the acceptors reject those that are too low.
@ proposer/ballots.js startBallot
- Math.max(state.ballot, state.highest)
+ state.ballot

proposer/no-back-off (three nodes): Retries without backoff, so two proposers can duel forever.
Proof: The specification does not constrain when a ballot starts.
@ proposer/ballots.js
- return min +
+ return 0 *

learner/asks-nobody (three nodes): Does not request the votes that it missed.
Proof: The only effect is that the learner may never learn the chosen value.
@ learner.js
- return withRetryTimer(context, next, [
+ return withRetryTimer(context, next, []); void ([

host/waits-for-all (three nodes): Holds a message until all records are durable, including those appended after it.
Proof: Messages are sent later, but in the same order.
@ effect-queue.js
- requiredRecords > durable
+ requiredRecords > durable || appended > durable
`) as readonly UndetectableBug[];

const livenessNote =
  'Paxos.tla does not require progress (LiveSpec does, but no finite trace can violate it)';

/** The seeded bugs that neither trace validation nor the agreement check can detect, each with a proof. */
export const undetectableBugs: readonly UndetectableBug[] = [
  ...masked,
  ...livenessOnly.map((bug) => ({ ...bug, proof: `${bug.proof} ${livenessNote}.` })),
];
