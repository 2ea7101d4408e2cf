import { type Mistake, parseBugs } from '../bug.js';

/** Seeded bugs in the proposer, in ballot numbering and in quorum systems. */
export const proposerBugs: readonly Mistake[] = parseBugs(`
# The wrong value from what is reported

proposer/own-value (three nodes): Proposes what its client wants although votes are reported.
@ proposer/proposer.js
- highest.mbal >= 0 ? highest.mval : own
+ own ?? highest.mval

proposer/lowest-ballot (five nodes that duel): Of the votes reported it takes the one in the lowest ballot.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0 && (highest.mbal < 0 || vote.mbal < highest.mbal)

proposer/most-frequent (five nodes that duel): Of the values reported it takes the most frequent.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0 && reported.filter(({ mval }) => mval === vote.mval).length > reported.filter(({ mval }) => mval !== undefined && mval === highest.mval).length

proposer/first-reported (five nodes that duel): Takes the vote that was reported first.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ highest.mbal < 0 && vote.mbal >= 0

proposer/last-reported (five nodes that duel): Takes the vote that was reported last.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0

proposer/greatest-value (five nodes that duel): Of the values reported it takes the greatest, not that of the highest ballot.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0 && vote.mval > (highest.mval ?? '')

proposer/ballot-zero-is-none (three nodes): Takes a vote in ballot 0 for none.
@ proposer/proposer.js
- highest.mbal >= 0 ?
+ highest.mbal > 0 ?

proposer/value-of-nobody (three nodes with slow disks): Asked only whether anything was chosen, it proposes a value that nobody wants.
@ proposer/proposer.js
- safeValue(reported, state.value)
+ safeValue(reported, state.value ?? 'Z')

# Answers that are counted wrongly

proposer/counts-messages (three nodes): Counts promises and not acceptors: one that comes twice counts twice.
@ proposer/proposer.js
- quorumAmong(context.quorums, promises.keys())
+ 2 * updated.phase.heard > context.cluster.acceptors.length ? new Set(promises.keys()) : undefined
@ proposer/proposer.js
- phase: { ...phase, promises }
+ phase: { ...phase, promises, heard: (phase.heard ?? 0) + 1 }

proposer/stale-promise (three nodes): Counts a promise for an earlier ballot of its own that comes late.
@ proposer/proposer.js
- message.bal !== state.ballot
+ message.bal > state.ballot

proposer/mixes-ballots (five nodes that duel): Keeps the promises of its last ballot when it begins the next.
@ proposer/ballots.js
- phase: { type: 'waiting' }
+ phase: { type: 'waiting', promises: state.phase.promises }
@ proposer/ballots.js startBallot
- promises: new Map()
+ promises: new Map(state.phase.promises)

proposer/own-promise (three nodes with slow disks): Counts the promise of its own acceptor without asking it.
@ proposer/ballots.js startBallot
- promises: new Map()
+ promises: new Map([[id, { mbal: -1, mval: undefined }]])

proposer/rejection-is-promise (three nodes): Takes any answer for a promise, a rejection too.
@ proposer/proposer.js
- return handleRejection(context, state, from, message, random)
+ return handlePromise(context, state, { type: '1b', acc: from, bal: message.bal, mbal: -1, mval: undefined })

# Votes that are asked for too early, too often, or for two values

proposer/first-promise-is-enough (three nodes): Asks for votes as soon as one acceptor has promised.
@ proposer/proposer.js
- quorumAmong(context.quorums, promises.keys())
+ new Set(promises.keys())

proposer/no-first-phase (three nodes): Asks for votes without asking for promises.
@ proposer/proposer.js
- state.phase.type === 'idle' ? startBallot(context, state)
+ state.phase.type === 'idle' ? ((begun) => state.value === undefined || begun.state.phase.type !== 'preparing' ? begun : ((asked) => ({ state: asked.state, effects: [...begun.effects, ...asked.effects] }))(propose(context, begun.state, state.value)))(startBallot(context, state))

proposer/proposes-again (five nodes): Proposes again in the same ballot, with the votes reported so far, whenever one more promise comes.
@ proposer/proposer.js
- phase.type !== 'preparing'
+ phase.promises === undefined
@ proposer/proposer.js
- phase = { type: 'proposing', val,
+ phase = { type: 'proposing', promises: state.phase.promises, val,

proposer/value-changed-in-retry (three nodes with slow disks): Asks a second time for its own value and not for the one that was safe.
@ proposer/ballots.js
- val: phase.val
+ val: state.value ?? phase.val

proposer/tells-proposal-as-chosen (three nodes with slow disks): Tells a learner that asks it to finish that the value it has asked votes for is chosen.
@ proposer/proposer.js
- if (message.type === 'finish'
+ if (message.type === 'finish' && state.phase.type === 'proposing')
+         return { state, effects: [{ type: 'send', to: from, message: { type: 'chosen', bal: state.ballot, val: state.phase.val } }] };
+     if (message.type === 'finish'

# Two values in one ballot

ballot/shared-slice (three nodes): The first two proposers have the same ballots.
@ ballot.js
- proposers.indexOf(proposer)
+ Math.max(0, proposers.indexOf(proposer) - 1)

ballot/next-number (three nodes): Takes the next number above all it has heard of, whoever has that ballot.
@ ballot.js
- offset + rounds * proposers.length
+ Math.max(offset, above + 1)

ballot/begun-again (three nodes): Begins the next ballot above what others have, and so its own last one again.
@ proposer/ballots.js startBallot
- Math.max(state.ballot, state.highest)
+ state.highest

# Sets that are too small

quorum/exactly-half (four nodes): Exactly half of the acceptors are a quorum.
@ quorums.js
- > acceptors.length
+ >= acceptors.length

quorum/half-of-the-weight (weights 2, 1, 1): Exactly half of the weight is a quorum.
@ quorums.js
- > all
+ >= all

quorum/weights-ignored (weights 2, 1, 1): Every acceptor weighs the same, whatever the configuration says.
@ quorums.js
- quorums.weights[acceptor] ?? 0
+ 1

quorum/row-or-column (a grid of 2 by 2): A row or a column of the grid is a quorum: two rows do not meet.
@ quorums.js
- containsOneOf(rows, among) && containsOneOf(columns, among)
+ containsOneOf(rows, among) || containsOneOf(columns, among)

quorum/one-of-a-set (explicit quorums): One acceptor of an explicit quorum stands for all of it.
@ quorums.js
- set.every(
+ set.some(

quorum/one-less (three nodes): One acceptor less than a majority is a quorum: minorities, which need not meet.
@ quorums.js
- return (among) => 2 * count(acceptors, among) > acceptors.length
+ return (among) => 2 * (count(acceptors, among) + 1) > acceptors.length
`);
