import { type HiddenMistake, parseBugs } from '../bug.js';

/** Bugs that another rule of the protocol masks. */
const masked = parseBugs(`
acceptor/votes-twice (three nodes): Votes a second time in a ballot if the value is another.
Proof: All 2a of a ballot have the same value (Inv of Paxos.tla, and Phase2a), and a vote in a ballot is for that value: where bal = maxVBal, val = maxVal. It shows only together with a proposer that sends two values in a ballot, and then that proposer is caught first.
@ acceptor.js vote
- bal === state.maxVBal
+ bal === state.maxVBal && val === state.maxVal

acceptor/promises-after-voting (three nodes): Asked again for a promise after it has voted in that ballot, it answers with the new vote.
Proof: It has voted in the ballot, so the 2a of the ballot was sent. From then on its proposer does not wait for promises of that ballot, and a proposer that starts again begins a higher one: nobody takes the message. That it is one no step has sent is seen by the simulator, which compares messages with steps.
@ acceptor.js
- state.maxVBal < bal ? [send] : []
+ [send]

acceptor/votes-again (three nodes): Writes its vote, and tells it to the trace, every time a 2a comes again.
Proof: It has promised no higher ballot, or it had rejected the 2a; so Phase2b is possible again, and changes nothing: 2b is in msgs, and its variables have these values.
@ acceptor.js
- if (isDuplicate)
+ if (false)

proposer/ballot-written-late (three nodes): Writes its ballot to the ledger before the 2a, and not before the 1a.
Proof: Phase1a has no guard: a ballot may begin again, and promises for it hold, whichever 1a they answer. What must not come twice is the 2a, and before that the ballot is in the ledger. The simulator sees that a ballot which had begun is not in the ledger; no trace can.
@ proposer/ballots.js
- { type: 'persist', record: { type: 'ballot', bal } },
@ proposer/proposer.js
- { type: 'action', action: 'Phase2a'
+ { type: 'persist', record: { type: 'ballot', bal: state.ballot } },
+             { type: 'action', action: 'Phase2a'

proposer/last-of-the-highest (five nodes): Of several votes in the highest ballot it takes the last instead of the first.
Proof: All votes in a ballot are for the same value (OneValuePerBallot of Voting.tla).
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= highest.mbal

host/picks-what-is-ready (three nodes): Goes through all that waits for the disk, and not only up to the first that has to wait.
Proof: An effect waits for as many records as were written before it came, so that none waits for fewer than one before it: what is ready is always the beginning.
@ effect-queue.js
- first === -1 ? waiting : waiting.slice(0, first)
+ waiting.filter(({ after }) => after <= durable)
@ effect-queue.js
- first === -1 ? [] : waiting.slice(first)
+ waiting.filter(({ after }) => after > durable)
`) as readonly HiddenMistake[];

/** Bugs that affect only liveness. Whatever they omit, the steps that remain are a behaviour of Paxos.tla. */
const livenessOnly = parseBugs(`
acceptor/votes-only-as-promised (three nodes): Votes in no ballot that it has not promised before.
Proof: Some votes are not cast; those that are, Phase2b allows.
@ acceptor.js vote
- bal < state.maxBal
+ bal !== state.maxBal

acceptor/does-not-reject (three nodes): Says nothing to a proposer whose ballot is too low.
Proof: A rejection is not a message of Paxos.tla, and only hurries a proposer.
@ acceptor.js promise
- return reject(state, bal, proposer);
+ return { state, effects: [] };

proposer/does-not-give-way (three nodes): Pays no attention to rejections.
Proof: A rejection is not a message of Paxos.tla, and what it asks for is asked of acceptors who refuse.
@ proposer/proposer.js
- return handleRejection(context, state, from, message, random);
+ return { state, effects: [] };

proposer/ignores-higher-ballots (three nodes): Begins the next ballot of its own although it has heard of far higher ones.
Proof: Its ballots are its own and each higher than the last; acceptors refuse them.
@ proposer/ballots.js startBallot
- Math.max(state.ballot, state.highest)
+ state.ballot

proposer/no-back-off (three nodes): Tries again at once, so that two proposers may duel for ever.
Proof: When a ballot begins is left open.
@ proposer/ballots.js
- return least +
+ return 0 *

learner/asks-nobody (three nodes): Does not ask for the votes that it missed.
Proof: It learns less, and nothing else.
@ learner.js
- return withRetryTimer(context, next, [
+ return withRetryTimer(context, next, []); void ([

host/waits-for-all (three nodes): What is to be sent waits until everything that was written is durable, what came after it too.
Proof: It is sent later, in the same order.
@ effect-queue.js
- after > durable
+ after > durable || appended > durable
`) as readonly HiddenMistake[];

const livenessNote =
  'Paxos.tla demands of no step that it is taken (LiveSpec does, and no finite trace shows it)';

/** The seeded bugs that no execution can expose (equivalent mutants), each with a proof. */
export const hiddenMistakes: readonly HiddenMistake[] = [
  ...masked,
  ...livenessOnly.map((bug) => ({ ...bug, proof: `${bug.proof} ${livenessNote}.` })),
];
