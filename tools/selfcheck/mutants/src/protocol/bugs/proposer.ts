import { parseBugs, type SeededBug } from '../bug.js';

/**
 * Seeded bugs in the proposer, in ballot numbering and in quorum systems. Each starts with its id and, in parentheses,
 * the scenario that exposes it; "five nodes that duel" has duelling proposers. Ids and scenario names appear in JSON
 * reports, and cannot change.
 */
export const proposerBugs: readonly SeededBug[] = parseBugs(`
# Selecting the wrong value from the reported votes

proposer/own-value (three nodes): Proposes its client's value although votes were reported.
@ proposer/proposer.js
- highest.mbal >= 0 ? highest.mval : ownValue
+ ownValue ?? highest.mval

proposer/lowest-ballot (five nodes that duel): Selects the reported vote with the lowest ballot.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0 && (highest.mbal < 0 || vote.mbal < highest.mbal)

proposer/most-frequent (five nodes that duel): Selects the most frequently reported value.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0 && reported.filter(({ mval }) => mval === vote.mval).length > reported.filter(({ mval }) => mval !== undefined && mval === highest.mval).length

proposer/first-reported (five nodes that duel): Selects the first reported vote.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ highest.mbal < 0 && vote.mbal >= 0

proposer/last-reported (five nodes that duel): Selects the last reported vote.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0

proposer/greatest-value (five nodes that duel): Selects the greatest reported value instead of the value with the highest ballot.
@ proposer/proposer.js
- vote.mbal > highest.mbal
+ vote.mbal >= 0 && vote.mval > (highest.mval ?? '')

proposer/ballot-zero-is-none (three nodes): Treats a vote in ballot 0 as no vote.
@ proposer/proposer.js
- highest.mbal >= 0 ?
+ highest.mbal > 0 ?

proposer/value-of-nobody (three nodes with slow disks): In a recovery ballot, which only determines whether a value was chosen, proposes a value that no client submitted.
@ proposer/proposer.js
- safeValue(reported, state.value)
+ safeValue(reported, state.value ?? 'Z')

# Miscounted responses

proposer/counts-messages (three nodes): Counts promises instead of acceptors, so a duplicated promise counts twice.
@ proposer/proposer.js
- quorumAmong(context.quorums, promises.keys())
+ 2 * updated.phase.promiseCount > context.cluster.acceptors.length ? new Set(promises.keys()) : undefined
@ proposer/proposer.js
- phase: { ...phase, promises }
+ phase: { ...phase, promises, promiseCount: (phase.promiseCount ?? 0) + 1 }

proposer/stale-promise (three nodes): Counts a delayed promise for one of its earlier ballots.
@ proposer/proposer.js
- message.bal !== state.ballot
+ message.bal > state.ballot

proposer/mixes-ballots (five nodes that duel): Carries the promises of its previous ballot over to the next.
@ proposer/ballots.js
- phase: { type: 'waiting' }
+ phase: { type: 'waiting', promises: state.phase.promises }
@ proposer/ballots.js startBallot
- promises: new Map()
+ promises: new Map(state.phase.promises)

proposer/own-promise (three nodes with slow disks): Counts a promise from its local acceptor without receiving one.
@ proposer/ballots.js startBallot
- promises: new Map()
+ promises: new Map([[id, { mbal: -1, mval: undefined }]])

proposer/rejection-is-promise (three nodes): Counts a rejection as a promise.
@ proposer/proposer.js
- return handleRejection(context, state, from, message, random)
+ return handlePromise(context, state, { type: '1b', acc: from, bal: message.bal, mbal: -1, mval: undefined })

# Premature, repeated or conflicting proposals

proposer/first-promise-is-enough (three nodes): Starts phase 2 after a single promise.
@ proposer/proposer.js
- quorumAmong(context.quorums, promises.keys())
+ new Set(promises.keys())

proposer/no-first-phase (three nodes): Starts phase 2 without waiting for any promise.
@ proposer/proposer.js
- state.phase.type === 'idle' ? startBallot(context, state)
+ state.phase.type === 'idle' ? ((started) => state.value === undefined || started.state.phase.type !== 'preparing' ? started : ((proposed) => ({ state: proposed.state, effects: [...started.effects, ...proposed.effects] }))(propose(context, started.state, state.value)))(startBallot(context, state))

proposer/proposes-again (five nodes): On every additional promise, proposes again in the same ballot, based on the votes reported so far.
@ proposer/proposer.js
- phase.type !== 'preparing'
+ phase.promises === undefined
@ proposer/proposer.js
- phase = { type: 'proposing', val,
+ phase = { type: 'proposing', promises: state.phase.promises, val,

proposer/value-changed-in-retry (three nodes with slow disks): Retransmits the 2a with its own value instead of the safe value.
@ proposer/ballots.js
- val: phase.val
+ val: state.value ?? phase.val

proposer/tells-proposal-as-chosen (three nodes with slow disks): When a learner requests a recovery ballot, replies that its proposed value is chosen without waiting for a quorum.
@ proposer/proposer.js
- if (message.type === 'finish'
+ if (message.type === 'finish' && state.phase.type === 'proposing')
+         return { state, effects: [{ type: 'send', to: from, message: { type: 'chosen', bal: state.ballot, val: state.phase.val } }] };
+     if (message.type === 'finish'

# Two values in one ballot

ballot/shared-slice (three nodes): The first two proposers share the same ballot numbers.
@ ballot.js
- proposers.indexOf(proposer)
+ Math.max(0, proposers.indexOf(proposer) - 1)

ballot/next-number (three nodes): Uses the next number above the highest ballot it has seen, even if another proposer owns that ballot.
@ ballot.js
- offset + rounds * proposers.length
+ Math.max(offset, floor + 1)

ballot/begun-again (three nodes): Picks its next ballot above those of other proposers only, so it reuses its own last ballot.
@ proposer/ballots.js startBallot
- Math.max(state.ballot, state.highest)
+ state.highest

# Quorums that do not intersect

quorum/exactly-half (four nodes): Accepts exactly half of the acceptors as a quorum.
@ quorums.js
- > acceptors.length
+ >= acceptors.length

quorum/half-of-the-weight (weights 2, 1, 1): Accepts exactly half of the total weight as a quorum.
@ quorums.js
- > totalWeight
+ >= totalWeight

quorum/weights-ignored (weights 2, 1, 1): Ignores the configured weights, and weights all acceptors equally.
@ quorums.js
- quorums.weights[acceptor] ?? 0
+ 1

quorum/row-or-column (a grid of 2 by 2): Accepts a single row or column of the grid as a quorum, although two rows do not intersect.
@ quorums.js
- containsOneOf(rows, members) && containsOneOf(columns, members)
+ containsOneOf(rows, members) || containsOneOf(columns, members)

quorum/one-of-a-set (explicit quorums): Accepts any one acceptor of an explicit quorum as the whole quorum.
@ quorums.js
- set.every(
+ set.some(

quorum/one-less (three nodes): Accepts one acceptor fewer than a majority as a quorum, although such sets need not intersect.
@ quorums.js
- return (members) => 2 * count(acceptors, members) > acceptors.length
+ return (members) => 2 * (count(acceptors, members) + 1) > acceptors.length
`);
