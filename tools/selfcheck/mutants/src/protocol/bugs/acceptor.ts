import { type Mistake, parseBugs } from '../bug.js';

/** Seeded bugs in a running acceptor. */
export const acceptorBugs: readonly Mistake[] = parseBugs(`
acceptor/vote-below-promise (three nodes): Votes in any ballot above its last vote, whatever it has promised.
@ acceptor.js vote
- bal < state.maxBal
+ bal < state.maxVBal

acceptor/promise-lower (three nodes): Promises any ballot it is asked for, one below its promise too.
@ acceptor.js promise
- bal < state.maxBal
+ false

acceptor/promise-compared-with-vote (three nodes): Compares a new ballot with its last vote and not with its last promise.
@ acceptor.js promise
- bal < state.maxBal
+ bal <= state.maxVBal

acceptor/promise-twice (three nodes): Takes a 1a that comes again for a new one, and promises its ballot again.
@ acceptor.js promise
- bal === state.maxBal
+ false

acceptor/vote-is-no-promise (three nodes): Does not raise its promise to the ballot that it votes in.
@ acceptor.js vote
- maxBal: bal,
+ maxBal: state.maxBal,

acceptor/votes-old-value (three nodes): Having voted once, it votes for the same value in every later ballot, whatever the 2a says.
@ acceptor.js vote
- const isDuplicate =
+ val = state.maxVal ?? val;
+     const isDuplicate =

acceptor/keeps-first-vote (five nodes): Remembers its first vote and none that comes after.
@ acceptor.js vote
- maxVBal: bal,
+ maxVBal: state.maxVal === undefined ? bal : state.maxVBal,
@ acceptor.js vote
- maxVal: val,
+ maxVal: state.maxVal ?? val,

acceptor/keeps-ballot-without-value (five nodes): Remembers the ballot of its last vote with the value of its first: maxVBal without maxVal.
@ acceptor.js vote
- maxVal: val,
+ maxVal: state.maxVal ?? val,

acceptor/keeps-value-without-ballot (five nodes): Remembers the value of its last vote with the ballot of its first: maxVal without maxVBal.
@ acceptor.js vote
- maxVBal: bal,
+ maxVBal: state.maxVal === undefined ? bal : state.maxVBal,

acceptor/reports-older-vote (five nodes): Its promise reports the vote before its last one.
@ acceptor.js vote
- maxVal: val,
+ maxVal: val, older: { maxVBal: state.maxVBal, maxVal: state.maxVal },
@ acceptor.js promise
- mbal: state.maxVBal, mval: state.maxVal
+ mbal: state.older?.maxVBal ?? -1, mval: state.older?.maxVal

acceptor/reports-no-vote (three nodes): Its promise does not report its last vote.
@ acceptor.js promise
- mbal: state.maxVBal, mval: state.maxVal
+ mbal: -1, mval: undefined

acceptor/reports-ballot-without-value (three nodes): Its promise reports maxVBal without maxVal.
@ acceptor.js promise
- mval: state.maxVal
+ mval: undefined

acceptor/reports-promise-as-vote (three nodes): Its promise reports the value of its last vote with the ballot of its last promise.
@ acceptor.js promise
- mbal: state.maxVBal
+ mbal: state.maxVal === undefined ? -1 : state.maxBal

acceptor/tells-promise-as-vote (five nodes): Tells a learner that asks its last vote as one in the ballot of its last promise.
@ acceptor.js reportLastVote
- maxVBal: bal
+ maxBal: bal
`);
