import { type Mistake, parseBugs } from '../bug.js';

/** Seeded bugs in persistence: what is written to the ledger, when it is written, and what a restart recovers. */
export const ledgerBugs: readonly Mistake[] = parseBugs(String.raw`
# Records, and the time at which they are written

ledger/promise-not-written (three nodes): Keeps its promises in memory only.
@ acceptor.js promise
- { type: 'persist', record: { type: 'promise', bal } },

ledger/vote-not-written (three nodes): Keeps its votes in memory only.
@ acceptor.js vote
- { type: 'persist', record: { type: 'vote', bal, val } },

ledger/ballot-not-written (three nodes): Keeps the ballot it begins in memory only: after a restart it begins the same one, with another value.
@ proposer/ballots.js
- { type: 'persist', record: { type: 'ballot', bal } },

ledger/vote-written-with-old-value (three nodes): Writes a vote with the value of the vote before.
@ acceptor.js vote
- record: { type: 'vote', bal, val }
+ record: { type: 'vote', bal, val: state.maxVal ?? val }

ledger/promise-answered-first (three nodes): Sends its promise before it is durable.
@ acceptor.js promise
- { type: 'persist', record: { type: 'promise', bal } },
+ send, { type: 'persist', record: { type: 'promise', bal } },

ledger/vote-answered-first (three nodes): Sends its vote before it is durable.
@ acceptor.js vote
- { type: 'persist', record: { type: 'vote', bal, val } },
+ ...sends, { type: 'persist', record: { type: 'vote', bal, val } },

ledger/ballot-begun-first (three nodes): Asks for promises before its ballot is durable.
@ proposer/ballots.js
- { type: 'persist', record: { type: 'ballot', bal } },
+ ...cluster.acceptors.map((to) => ({ type: 'send', to, message })), { type: 'persist', record: { type: 'ballot', bal } },

# The file: compaction, a record that a crash has torn, and how it is written anew

ledger/compaction-keeps-first (three nodes, ledgers compacted): Compaction keeps the first promise, vote and ballot instead of the last.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     const kept = new Set();
+     return entries.filter(({ record: { type } }) => !kept.has(type) && kept.add(type));

ledger/compaction-drops-promises (three nodes, ledgers compacted): Compaction keeps the last vote, and no promise that came after it.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     entries = entries.filter(({ record }) => record.type !== 'promise');

ledger/compaction-drops-votes (three nodes, ledgers compacted): Compaction keeps the last record of an acceptor only: a promise drops the vote before it.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     entries = entries.filter(({ record }, at) => record.type !== 'vote' || !entries.slice(at).some((later) => later.record.type === 'promise'));

ledger/compaction-drops-ballots (three nodes, ledgers compacted): Compaction does not keep the ballot that was begun last.
@ ledger/rewrite.js
- export function compactEntries(entries) {
+ export function compactEntries(entries) {
+     entries = entries.filter(({ record }) => record.type !== 'ballot');

ledger/torn-record-accepted (three nodes): Takes what is there of a torn record for a record.
@ ledger/frame.js
- if (bytes.length < end)
+ const [, type, digits] = /"type":"(\w+)","bal":(\d+)/.exec(new TextDecoder().decode(bytes.subarray(begin))) ?? [];
+     if (bytes.length < end && digits !== undefined) {
+         const record = { type, bal: Number(digits), ...(type === 'vote' ? { val: '' } : {}) };
+         return { type: 'frame', payload: new TextEncoder().encode(JSON.stringify({ record })), ended: false, next: bytes.length + 1 };
+     }
+     if (bytes.length < end)

ledger/torn-tail-cuts-more (three nodes): Cuts the last whole record together with the torn one.
@ ledger/read.js
- if (found.type !== 'frame') {
+ if (found.type !== 'frame') {
+             if (found.type === 'torn')
+                 entries.pop();

ledger/believed-after-sync (three nodes whose disks fail): A node that starts syncs its ledger and believes it, though the sync before had failed.
@ ledger/rewrite.js
- ['write', 'sync', 'rename', 'sync-folder']
+ ['sync']

ledger/folder-not-synced (three nodes whose disks fail): A ledger that is written anew has its name, and its folder is not synced.
@ ledger/rewrite.js
- ['write', 'sync', 'rename', 'sync-folder']
+ ['write', 'sync', 'rename']

# Things that a node forgets when it starts again

restart/promise-forgotten (three nodes): An acceptor that starts again has forgotten its promise.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: record.type === 'promise' ? state.maxBal : Math.max(state.maxBal, bal)

restart/vote-forgotten (three nodes): An acceptor that starts again has forgotten its vote, and knows only the promise in it.
@ acceptor.js
- { ...promised, maxVBal: bal, maxVal: record.val }
+ promised

restart/all-forgotten (three nodes): An acceptor that starts again knows nothing of what is in its ledger.
@ acceptor.js
- record.type === 'ballot'
+ true

restart/vote-is-no-promise (three nodes): An acceptor that starts again remembers its vote, and not that it was a promise for its ballot.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: record.type === 'vote' ? state.maxBal : Math.max(state.maxBal, bal)

restart/promise-wipes-vote (three nodes): An acceptor that starts again has only the last record of its ledger: a promise wipes the vote before it.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: bal, ...(record.type === 'promise' ? { maxVBal: -1, maxVal: undefined } : {})

restart/first-vote-kept (three nodes): An acceptor that starts again has the first of its votes instead of the last.
@ acceptor.js
- bal <= state.maxVBal
+ state.maxVBal >= 0

restart/first-promise-kept (three nodes): An acceptor that starts again has the first of its promises instead of the last.
@ acceptor.js
- maxBal: Math.max(state.maxBal, bal)
+ maxBal: state.maxBal < 0 ? bal : state.maxBal

restart/ballot-forgotten (three nodes): A proposer that starts again does not read its ballots: it begins the same ones, with another value.
@ proposer/proposer.js
- { ...state, ballot: Math.max(state.ballot, record.bal) }
+ state

restart/ballot-begun-again (three nodes): A proposer that starts again takes the last ballot of its ledger for one that it has still to begin.
@ proposer/proposer.js
- { ...state, ballot: Math.max(state.ballot, record.bal) }
+ { ...state, ballot: record.bal - 1 }

# How nodes keep one out that has lost its ledger

acquaintance/emptied-votes (three nodes, one without its ledger): A node that has lost its ledger starts as a new one: it votes again, and the others listen.
@ identity/handshake.js
- if (input.type === 'propose')
+ return false; if (input.type === 'propose')
@ identity/handshake.js
- !present.has(from) ||
+ true ||
@ identity/handshake.js
- refuses === identity && isTrusted
+ false

acquaintance/newest-confirmed (three nodes, one without its ledger): The others take the new ledger of a node that has lost one for its own, and confirm it.
@ identity/handshake.js
- (known !== undefined && known !== identity)
+ false
`);
