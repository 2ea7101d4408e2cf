import { parseBugs, type SeededBug } from '../bug.js';

/** Seeded bugs in how an acceptor handles messages. */
export const acceptorBugs: readonly SeededBug[] = parseBugs(`
acceptor/vote-below-promise (three nodes): Ignores its promise, and votes in any ballot above that of its last vote.
@ acceptor.js vote
- bal < state.maxBal
+ bal < state.maxVBal

acceptor/promise-lower (three nodes): Promises every ballot, even one below its current promise.
@ acceptor.js promise
- bal < state.maxBal
+ false

acceptor/promise-compared-with-vote (three nodes): Compares a new ballot with its last vote instead of its last promise.
@ acceptor.js promise
- bal < state.maxBal
+ bal <= state.maxVBal

acceptor/promise-twice (three nodes): Treats a duplicate 1a as new, and promises the same ballot again.
@ acceptor.js promise
- bal === state.maxBal
+ false

acceptor/vote-is-no-promise (three nodes): Does not raise maxBal to the ballot in which it votes.
@ acceptor.js vote
- maxBal: bal,
+ maxBal: state.maxBal,

acceptor/votes-old-value (three nodes): After its first vote, votes for the same value in every later ballot, ignoring the value in the 2a.
@ acceptor.js vote
- const isDuplicate =
+ val = state.maxVal ?? val;
+     const isDuplicate =

acceptor/keeps-first-vote (five nodes): Stores only its first vote.
@ acceptor.js vote
- maxVBal: bal,
+ maxVBal: state.maxVal === undefined ? bal : state.maxVBal,
@ acceptor.js vote
- maxVal: val,
+ maxVal: state.maxVal ?? val,

acceptor/keeps-ballot-without-value (five nodes): Updates maxVBal but not maxVal, which pairs the ballot of its last vote with the value of its first.
@ acceptor.js vote
- maxVal: val,
+ maxVal: state.maxVal ?? val,

acceptor/keeps-value-without-ballot (five nodes): Updates maxVal but not maxVBal, which pairs the value of its last vote with the ballot of its first.
@ acceptor.js vote
- maxVBal: bal,
+ maxVBal: state.maxVal === undefined ? bal : state.maxVBal,

acceptor/reports-older-vote (five nodes): Reports its second-to-last vote in a promise.
@ acceptor.js vote
- maxVal: val,
+ maxVal: val, older: { maxVBal: state.maxVBal, maxVal: state.maxVal },
@ acceptor.js promise
- mbal: state.maxVBal, mval: state.maxVal
+ mbal: state.older?.maxVBal ?? -1, mval: state.older?.maxVal

acceptor/reports-no-vote (three nodes): Omits its last vote from a promise.
@ acceptor.js promise
- mbal: state.maxVBal, mval: state.maxVal
+ mbal: -1, mval: undefined

acceptor/reports-ballot-without-value (three nodes): Reports maxVBal but not maxVal in a promise.
@ acceptor.js promise
- mval: state.maxVal
+ mval: undefined

acceptor/reports-promise-as-vote (three nodes): In a promise, reports maxBal instead of maxVBal as the ballot of its last vote.
@ acceptor.js promise
- mbal: state.maxVBal
+ mbal: state.maxVal === undefined ? -1 : state.maxBal

acceptor/tells-promise-as-vote (five nodes): In a reply to a learner, reports maxBal instead of maxVBal as the ballot of its last vote.
@ acceptor.js reportLastVote
- maxVBal: bal
+ maxBal: bal
`);
