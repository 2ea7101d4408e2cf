/**
 * Lamport's Voting specification in TypeScript, with its refinement of Consensus.
 *
 * @packageDocumentation
 */

export * from './exports.js';

import { argumentChecks } from '@synod/spec/internal';
import * as plain from './exports.js';

const { action, mapping, operator } = argumentChecks(plain.Voting);

/** @internal These replace the plain functions at run time. The declarations omit them, so editors show the originals. */
export const Init = action('Init(k)', plain.Init),
  Next = action('Next(k, s)', plain.Next),
  IncreaseMaxBal = action('IncreaseMaxBal(s, a, b)', plain.IncreaseMaxBal, 'b > maxBal[a]'),
  VoteFor = action(
    'VoteFor(k, s, a, b, v)',
    plain.VoteFor,
    'b >= maxBal[a], no vote in b by a or for another value, and a quorum that shows v safe at b',
  ),
  C = mapping('C(k, s)', plain.C),
  VotedFor = operator('VotedFor(s, a, b, v)', plain.VotedFor),
  ChosenAt = operator('ChosenAt(k, s, b, v)', plain.ChosenAt),
  DidNotVoteAt = operator('DidNotVoteAt(k, s, a, b)', plain.DidNotVoteAt),
  CannotVoteAt = operator('CannotVoteAt(k, s, a, b)', plain.CannotVoteAt),
  NoneOtherChoosableAt = operator('NoneOtherChoosableAt(k, s, b, v)', plain.NoneOtherChoosableAt),
  SafeAt = operator('SafeAt(k, s, b, v)', plain.SafeAt),
  ShowsSafeAt = operator('ShowsSafeAt(k, s, Q, b, v)', plain.ShowsSafeAt),
  chosen = operator('chosen(k, s)', plain.chosen),
  TypeOK = operator('TypeOK(k, s)', plain.TypeOK),
  Inv = operator('Inv(k, s)', plain.Inv),
  OneVote = operator('OneVote(k, s)', plain.OneVote),
  OneValuePerBallot = operator('OneValuePerBallot(k, s)', plain.OneValuePerBallot),
  VotesSafe = operator('VotesSafe(k, s)', plain.VotesSafe),
  AllSafeAtZero = operator('AllSafeAtZero(k, s)', plain.AllSafeAtZero),
  ChoosableThm = operator('ChoosableThm(k, s)', plain.ChoosableThm),
  ShowsSafety = operator('ShowsSafety(k, s)', plain.ShowsSafety),
  VotesSafeImpliesConsistency = operator(
    'VotesSafeImpliesConsistency(k, s)',
    plain.VotesSafeImpliesConsistency,
  );
