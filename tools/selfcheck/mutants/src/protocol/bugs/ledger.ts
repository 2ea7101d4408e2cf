import { parseBugs, type SeededBug } from '../bug.js';

/**
 * Seeded bugs in persistence: what is written to the WAL, when it is written, and what a restart recovers. Each starts
 * with `id (scenario): description`. Ids and scenario names appear in JSON reports, and cannot change: in them, `ledger`
 * is the WAL, and `acquaintance` is the handshake in which nodes exchange WAL identities.
 */
export const ledgerBugs: readonly SeededBug[] = parseBugs(String.raw`
# Missing and late WAL records

ledger/promise-not-written (three nodes): Does not persist its promises.
@ acceptor.js promise
- { type: 'persist', record: { type: 'promise', bal } },

ledger/vote-not-written (three nodes): Does not persist its votes.
@ acceptor.js vote
- { type: 'persist', record: { type: 'vote', bal, val } },

ledger/ballot-not-written (three nodes): Does not persist the ballot it starts, so after a restart it reuses the ballot with a different value.
@ proposer/ballots.js
- { type: 'persist', record: { type: 'ballot', bal } },

ledger/vote-written-with-old-value (three nodes): Persists a vote with the value of the previous vote.
@ acceptor.js vote
- record: { type: 'vote', bal, val }
+ record: { type: 'vote', bal, val: state.maxVal ?? val }

ledger/promise-answered-first (three nodes): Sends a promise before it is durable.
@ acceptor.js promise
- { type: 'persist', record: { type: 'promise', bal } },
+ send, { type: 'persist', record: { type: 'promise', bal } },

ledger/vote-answered-first (three nodes): Sends a vote before it is durable.
@ acceptor.js vote
- { type: 'persist', record: { type: 'vote', bal, val } },
+ ...sends, { type: 'persist', record: { type: 'vote', bal, val } },

ledger/ballot-begun-first (three nodes): Sends the 1a before its ballot is durable.
@ proposer/ballots.js
- { type: 'persist', record: { type: 'ballot', bal } },
+ ...cluster.acceptors.map((to) => ({ type: 'send', to, message })), { type: 'persist', record: { type: 'ballot', bal } },

# The WAL file: compaction, torn records and rewriting

ledger/compaction-keeps-first (three nodes, ledgers compacted): Compaction keeps the first promise, vote and ballot instead of the last.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     const seenTypes = new Set();
+     return entries.filter(({ record: { type } }) => !seenTypes.has(type) && seenTypes.add(type));

ledger/compaction-drops-promises (three nodes, ledgers compacted): Compaction keeps the last vote but drops later promises.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     entries = entries.filter(({ record }) => record.type !== 'promise');

ledger/compaction-drops-votes (three nodes, ledgers compacted): Compaction keeps only an acceptor's last record, so a promise discards the preceding vote.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     entries = entries.filter(({ record }, at) => record.type !== 'vote' || !entries.slice(at).some((later) => later.record.type === 'promise'));

ledger/compaction-drops-ballots (three nodes, ledgers compacted): Compaction drops the last ballot that the proposer started.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     entries = entries.filter(({ record }) => record.type !== 'ballot');

ledger/torn-record-accepted (three nodes): Accepts a torn record as if it were complete.
@ ledger/frame.js
- if (bytes.length < end)
+ const [, type, digits] = /"type":"(\w+)","bal":(\d+)/.exec(new TextDecoder().decode(bytes.subarray(begin))) ?? [];
+     if (bytes.length < end && digits !== undefined) {
+         const record = { type, bal: Number(digits), ...(type === 'vote' ? { val: '' } : {}) };
+         return { type: 'frame', payload: new TextEncoder().encode(JSON.stringify({ record })), ended: false, next: bytes.length + 1 };
+     }
+     if (bytes.length < end)

ledger/torn-tail-cuts-more (three nodes): Truncates the last complete record along with the torn tail.
@ ledger/read.js
- if (frameResult.type !== 'frame') {
+ if (frameResult.type !== 'frame') {
+             if (frameResult.type === 'torn')
+                 entries.pop();

ledger/believed-after-sync (three nodes whose disks fail): On startup, syncs the WAL instead of rewriting it, and trusts its contents even though an earlier sync failed.
@ ledger/rewrite.js
- ['write', 'sync', 'rename', 'sync-folder']
+ ['sync']

ledger/folder-not-synced (three nodes whose disks fail): Does not sync the directory after renaming the rewritten WAL.
@ ledger/rewrite.js
- ['write', 'sync', 'rename', 'sync-folder']
+ ['write', 'sync', 'rename']

# State lost on restart

restart/promise-forgotten (three nodes): An acceptor loses its promise on restart.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: record.type === 'promise' ? state.maxBal : Math.max(state.maxBal, bal)

restart/vote-forgotten (three nodes): An acceptor loses its vote on restart, and recovers only the promise that the vote implies.
@ acceptor.js
- { ...promised, maxVBal: bal, maxVal: record.val }
+ promised

restart/all-forgotten (three nodes): An acceptor ignores its WAL on restart.
@ acceptor.js
- record.type === 'ballot'
+ true

restart/vote-is-no-promise (three nodes): An acceptor recovers its vote on restart, but not the promise that the vote implies.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: record.type === 'vote' ? state.maxBal : Math.max(state.maxBal, bal)

restart/promise-wipes-vote (three nodes): An acceptor recovers only its last WAL record on restart, so a promise erases the preceding vote.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: bal, ...(record.type === 'promise' ? { maxVBal: -1, maxVal: undefined } : {})

restart/first-vote-kept (three nodes): An acceptor recovers its first vote on restart instead of its last.
@ acceptor.js
- bal <= state.maxVBal
+ state.maxVBal >= 0

restart/first-promise-kept (three nodes): An acceptor recovers its first promise on restart instead of its last.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: state.maxBal < 0 ? bal : state.maxBal

restart/ballot-forgotten (three nodes): A proposer does not recover its ballots on restart, so it reuses them with a different value.
@ proposer/proposer.js
- { ...state, ballot: Math.max(state.ballot, record.bal) }
+ state

restart/ballot-begun-again (three nodes): After a restart, a proposer treats the last ballot in its WAL as unused.
@ proposer/proposer.js
- { ...state, ballot: Math.max(state.ballot, record.bal) }
+ { ...state, ballot: record.bal - 1 }

# Excluding a node that has lost its WAL

acquaintance/emptied-votes (three nodes, one without its ledger): A node that has lost its WAL rejoins as a new node and votes again, and its peers accept the votes.
@ identity/handshake.js
- if (input.type === 'propose')
+ return false; if (input.type === 'propose')
@ identity/handshake.js
- !presentedIdentities.has(from) ||
+ true ||
@ identity/handshake.js
- rejectedIdentity === identity && isTrusted
+ false

acquaintance/newest-confirmed (three nodes, one without its ledger): When a node has lost its WAL, its peers accept the identity of its new WAL instead of rejecting the node.
@ identity/handshake.js
- (recordedIdentity !== undefined && recordedIdentity !== identity)
+ false
`);
