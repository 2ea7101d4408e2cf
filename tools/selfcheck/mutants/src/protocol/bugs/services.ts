import { type Mistake, parseBugs } from '../bug.js';

/** Seeded bugs in the services, each with the check that must kill it. */
export const serviceBugs: readonly Mistake[] = parseBugs(`
# The state that all members share: sessions of clients, and who may answer

session/repeats (retried commands): Has no memory of what ran: a command that is sent again runs again.
@ state/machine.js
- sequence !== open.lastSequence + 1
+ sequence > open.lastSequence + 1
@ state/machine.js
- open.lastSequence = sequence
+ open.lastSequence = Math.max(open.lastSequence, sequence)

session/answers-forgotten-early (retried commands): Forgets an answer that the client has not got yet.
@ state/machine.js
- sequence <= upTo
+ sequence <= upTo + 1

session/not-in-snapshot (retried commands): Leaves the sessions out of snapshots.
@ state/snapshot.js
- sessions: Array.from(sessions,
+ sessions: Array.from([],

session/runs-after-its-end (ended sessions): Takes a command of a session that has ended for the first of a new one.
@ state/machine.js
- const open = sessions.get(session);
-         if (open === undefined)
-             return;
-         open.activity
+ const open = sessions.get(session) ?? { lastSequence: sequence - 1, results: new Map() };
+         open.activity

lease/ends-without-condition (ended sessions): Ends a session although a sign of life has come since its end was proposed.
@ state/machine.js
- sessions.get(session)?.activity === activity
+ sessions.has(session)

lease/time-of-the-last-leader (times of sessions): A member that leads again goes on with the times that it counted before.
@ state/lease-expiry.js
- lastActivity.clear();

lease/own-clock (leases on all members): Each member ends leases by its own clock.
@ server/apply-loop.js
- isLeading: () => status.role === 'leading'
+ isLeading: () => true
@ server/apply-loop.js
- propose,
-         tickMs,
+ propose: async (entry) => state.apply(log.status().applied, encodeEntry(entry)),
+         tickMs,

read/no-quorum (members that are cut off): Answers reads from its own state, and asks no quorum who leads.
@ server/service.js
- await log.applied(await log.barrier());

read/not-applied (waiting reads): Asks up to where it must have executed the log, and does not wait for that.
@ server/service.js
- await log.applied(await log.barrier());
+ await log.barrier();

read/second-member-not-asked (a leader that was replaced): Takes the answer of one who believes to lead, and waits for no other member to confirm that.
@ client/quorum-read.js
- if (response?.type !== 'glanced')
-         return response;
+ if (response?.type === 'glanced')
+         return { ...response, type: 'result' };

read/ballots-not-compared (a leader that was replaced): Takes any answer of the second member for a yes, whatever ballot that takes part in.
@ client/quorum-read.js
- confirmation.ballot <= ballot
+ true

read/shares-an-old-question (waiting reads): Lets a read have the answer to a question that was asked before it came.
@ server/service.js
- const batch = waiting;
-         waiting = [];
+ const batch = waiting;
@ server/service.js
- await log.applied(await log.barrier());
+ await log.applied(await log.barrier()); waiting = [];

write/acknowledged-alone (members that are cut off): A follower executes a command and answers, before the leader has seen it.
@ server/service.js
- const index = await log.propose(entry);
-             await log.applied(index);
+ const index = log.status().applied + 1;
+                 void log.propose(entry).catch(() => { });
+                 state.apply(index, entry);

# The key-value store

store/two-revisions (transactions): Makes a revision of each change in a transaction.
@ store/run-operation.js
- const old = putItem(state, run.writeRevision, step);
-             run.revision = run.writeRevision;
+ run.revision += 1;
+             const old = putItem(state, run.revision, step);

store/watch-begins-late (watches): Begins a watch one revision after the one that was asked for.
@ store/watch/registry.js
- revision === 0 ? state.revision + 1 : revision
+ revision === 0 ? state.revision + 1 : revision + 1

store/compaction-forgets-newest (compaction): Compaction forgets the revision that it should keep, too.
@ store/state.js
- compactHistory(state.history, revision);
+ compactHistory(state.history, revision + 1);

store/snapshot-changes (snapshots): Changes keys in place that a snapshot is still being written of.
@ store/key-index.js
- keyIndex.generation += 1;
@ store/snapshot.js
- ...pinArrays(state.slabs)
+ arrays: state.slabs.arrays, release() {}

# What clients make of the store

lock/token-does-not-grow (locks): Gives each holder of a lock the same token.
@ store/client/held-lock.js createHeldLock
- token,
-
+ token: 1,
+

lock/waits-for-the-first (locks): Everybody waits for the holder, so a release wakes all of them.
@ store/client/acquire-lock.js
- kvs[position - 1]
+ (position > 0 ? kvs[0] : undefined)

lock/waits-for-itself (locks): One who waits looks at its own key, so a release wakes nobody.
@ store/client/acquire-lock.js
- kvs[position - 1]
+ (position > 0 ? kvs[position] : undefined)

lock/session-not-checked (lost places in a queue): One who waits does not look whether its own session is still open before it believes that it holds the lock.
@ store/client/acquire-lock.js
- position < 0
+ false

name/given-to-both (decided names): Tells everybody who asks for a name that it is theirs.
@ store/client/variable.js
- existing?.type === 'range' ? String(existing.kvs[0]?.value) : value
+ value
`);
