import { parseBugs, type SeededBug } from '../bug.js';

/**
 * Seeded bugs in `@synod/services`. Each has the form `id (scenario that must detect it): description`, followed by
 * patches to the compiled code. The ids and scenario names are stable identifiers that appear in JSON output. Text
 * reports show a scenario's label instead, if it has one in `../scenario.ts`.
 */
export const serviceBugs: readonly SeededBug[] = parseBugs(`
# Client sessions, leases and reads

session/repeats (retried commands): Does not deduplicate commands, so a retried command is executed again.
@ state/machine.js
- sequence !== record.lastSequence + 1
+ sequence > record.lastSequence + 1
@ state/machine.js
- record.lastSequence = sequence
+ record.lastSequence = Math.max(record.lastSequence, sequence)

session/answers-forgotten-early (retried commands): Discards a result that the client has not yet received.
@ state/machine.js
- sequence <= upTo
+ sequence <= upTo + 1

session/not-in-snapshot (retried commands): Omits sessions from snapshots.
@ state/snapshot.js
- sessions: Array.from(sessions,
+ sessions: Array.from([],

session/runs-after-its-end (ended sessions): Treats a command from an expired session as the first command of a new session.
@ state/machine.js
- const record = sessions.get(session);
-         if (record === undefined)
-             return;
-         record.activity
+ const record = sessions.get(session) ?? { lastSequence: sequence - 1, results: new Map() };
+         record.activity

lease/ends-without-condition (ended sessions): Expires a session although a keep-alive arrived after the expiry was proposed.
@ state/machine.js
- sessions.get(session)?.activity === activity
+ sessions.has(session)

lease/time-of-the-last-leader (times of sessions): A new leader expires sessions without giving their clients a grace period.
@ state/lease-expiry.js
- !isInGrace(candidate)
+ true

lease/own-clock (leases on all members): Each member expires leases by its local clock.
@ server/apply-loop.js
- isLeading: () => status.role === 'leading'
+ isLeading: () => true
@ server/apply-loop.js
- hasLeader: () => status.leader !== undefined
+ hasLeader: () => true
@ server/apply-loop.js
- deriveTimeouts(status).leaseGraceMs
+ 0
@ server/apply-loop.js
- propose,
-         tickMs,
+ propose: async (entry) => state.apply(log.status().applied, encodeEntry(entry)),
+         tickMs,

read/no-quorum (members that are cut off): Serves reads from its local state without confirming the leader with a quorum.
@ server/service.js
- await log.applied(await log.barrier());

read/not-applied (waiting reads): Obtains the read index, but does not wait until it has been applied.
@ server/service.js
- await log.applied(await log.barrier());
+ await log.barrier();

read/second-member-not-asked (a leader that was replaced): Accepts the response of a presumed leader without waiting for confirmation from a second member.
@ client/quorum-read.js
- if (response?.type !== 'ballot-position')
-         return response;
+ if (response?.type === 'ballot-position')
+         return { ...response, type: 'result' };

read/ballots-not-compared (a leader that was replaced): When a second member is asked to confirm the leader, accepts any response, regardless of its ballot.
@ client/quorum-read.js
- confirmation.ballot <= ballot
+ true

read/shares-an-old-question (waiting reads): Serves a read using a read index that was requested before the read arrived.
@ server/service.js
- const batch = waiting;
-         waiting = [];
+ const batch = waiting;
@ server/service.js
- await log.applied(await log.barrier());
+ await log.applied(await log.barrier()); waiting = [];

write/acknowledged-alone (members that are cut off): A follower executes and acknowledges a command before the leader has received it.
@ server/service.js
- const index = await log.propose(entry);
-             options.leaseRecorder?.onProposed(index, sentAt);
-             await log.applied(index);
+ const index = log.status().applied + 1;
+                 void log.propose(entry).catch(() => { });
+                 state.apply(index, entry);

# The key-value store

store/two-revisions (transactions): Creates a separate revision for each change in a transaction.
@ store/run-operation.js
- const old = putItem(state, run.writeRevision, step);
-             run.revision = run.writeRevision;
+ run.revision += 1;
+             const old = putItem(state, run.revision, step);

store/watch-begins-late (watches): Starts a watch one revision after the requested one.
@ store/watch/registry.js
- revision === 0 ? state.revision + 1 : revision
+ revision === 0 ? state.revision + 1 : revision + 1

store/compaction-forgets-newest (compaction): Compaction also discards the oldest revision that it should retain.
@ store/state.js
- compactHistory(state.history, revision);
+ compactHistory(state.history, revision + 1);

store/snapshot-changes (snapshots): Modifies keys in place while a snapshot of them is being written.
@ store/key-index.js
- keyIndex.generation += 1;
@ store/snapshot.js
- ...pinBuffers(state.slabs)
+ buffers: state.slabs.buffers, release() {}

# Client recipes: locks and write-once registers

lock/token-does-not-grow (locks): Gives every holder of a lock the same fencing token.
@ store/client/held-lock.js createHeldLock
- token, held,
+ token: 1, held,

lock/waits-for-the-first (locks): Every waiter watches the holder's key, so a release wakes all of them.
@ store/client/acquire-lock.js
- kvs[position - 1]
+ (position > 0 ? kvs[0] : undefined)

lock/waits-for-itself (locks): A waiter watches its own key, so a release wakes no waiter.
@ store/client/acquire-lock.js
- kvs[position - 1]
+ (position > 0 ? kvs[position] : undefined)

lock/session-not-checked (lost places in a queue): A waiter assumes that it holds the lock without checking that its session is still open.
@ store/client/acquire-lock.js
- position < 0
+ false

name/given-to-both (decided names): Reports success to every client that claims the same name.
@ store/client/variable.js
- existing?.type === 'range' ? String(existing.kvs[0]?.value) : value
+ value
`);
