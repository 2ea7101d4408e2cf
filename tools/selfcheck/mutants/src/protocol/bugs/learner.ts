import { parseBugs, type SeededBug } from '../bug.js';

/** Seeded bugs that make a learner learn the wrong value, and bugs in the host that runs the roles. */
export const learnerBugs: readonly SeededBug[] = parseBugs(`
learner/counts-messages (three nodes): Counts messages instead of acceptors, so a duplicated vote counts twice.
@ learner.js
- new Set(state.votes.get(bal)?.voters).add(acc)
+ [...(state.votes.get(bal)?.voters ?? []), acc]
@ learner.js
- context.quorums.isQuorum(voters)
+ 2 * voters.length > context.cluster.acceptors.length

learner/mixes-ballots (three nodes): Counts votes from different ballots together, regardless of their values.
@ learner.js
- new Set(state.votes.get(bal)?.voters).add(acc)
+ new Set(state.votes.get(0)?.voters).add(acc)
@ learner.js
- .set(bal,
+ .set(0,

learner/counts-by-value (five nodes): Counts votes for the same value together, regardless of their ballots.
@ learner.js
- new Set(state.votes.get(bal)?.voters).add(acc)
+ new Set(state.votes.get(val)?.voters).add(acc)
@ learner.js
- .set(bal,
+ .set(val,

learner/one-vote-is-enough (three nodes): Treats a single vote as a quorum.
@ learner.js
- context.quorums.isQuorum(voters)
+ true

learner/half-is-enough (five nodes): Waits for half of the acceptors, rounded down, instead of a quorum.
@ learner.js
- context.quorums.isQuorum(voters)
+ voters.size >= Math.floor(context.cluster.acceptors.length / 2)

learner/believes-a-report (three nodes): Treats a vote reported in a promise as chosen.
@ learner.js
- if (message.type === '2b')
+ if (message.type === '1b' && message.mval !== undefined) return learn(context, state, message.mbal, message.mval, false);
+     if (message.type === '2b')

learner/believes-a-proposal (three nodes): Treats the value proposed in a 2a as chosen.
@ learner.js
- if (message.type === '2b')
+ if (message.type === '2a') return learn(context, state, message.bal, message.val, false);
+     if (message.type === '2b')

learner/majority-of-learners (five nodes): Counts a majority of the learners instead of a quorum of the acceptors.
@ learner.js
- quorumSystem(cluster.quorums, cluster.acceptors)
+ quorumSystem(cluster.quorums, cluster.learners)

learner/tells-one-vote (one distinguished learner): The distinguished learner announces a value as chosen after receiving a single vote.
@ learner.js
- return waitForVotes(context, counted);
+ const waiting = waitForVotes(context, counted);
+     const notifications = context.cluster.learners.filter((other) => other !== context.id).map((to) => ({ type: 'send', to, message: { type: 'chosen', bal, val } }));
+     return { ...waiting, effects: [...waiting.effects, ...notifications] };

learner/stale-chosen (five nodes): Before it has learned a value, answers queries from other learners by reporting the value of the last vote it received as chosen.
@ learner.js
- if (state.chosen === undefined || from === context.id)
+ const last = [...state.votes].at(-1);
+         if (state.chosen === undefined && last !== undefined && from !== context.id)
+             return { state, effects: [{ type: 'send', to: from, message: { type: 'chosen', bal: last[0], val: last[1].val } }] };
+         if (state.chosen === undefined || from === context.id)

# Effect ordering, and recovery of missing trace events after a crash

host/does-not-wait (three nodes): Sends messages before the records they depend on are durable.
@ effect-queue.js
- requiredRecords: appended
+ requiredRecords: 0

host/waits-for-one-less (three nodes): Releases effects one record early, before the last record they depend on is durable.
@ effect-queue.js
- requiredRecords > durable
+ requiredRecords > durable + 1

host/trace-not-completed (three nodes): After a crash, does not recover missing trace events from the WAL.
@ refinement.js
- return missing;
+ return [];

host/votes-not-completed (three nodes): After a crash, does not recover the trace events of its votes from the WAL.
@ refinement.js
- record.bal > trace.maxVBal
+ false
`);
