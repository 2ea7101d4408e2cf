/**
 * Lamport's Paxos specification in TypeScript, with its refinement of Voting.
 *
 * @packageDocumentation
 */

export * from './exports.js';

import { argumentChecks } from '@synod/spec/internal';
import * as plain from './exports.js';

const { action, mapping, operator } = argumentChecks(plain.Paxos);

/** @internal These replace the plain functions at run time. The declarations omit them, so editors show the originals. */
export const Init = action('Init(k)', plain.Init),
  Next = action('Next(k, s)', plain.Next),
  Phase1a = action('Phase1a(s, b)', plain.Phase1a),
  Phase1b = action('Phase1b(s, a)', plain.Phase1b, 'a 1a message with a ballot above maxBal[a]'),
  Phase2a = action(
    'Phase2a(k, s, b, v)',
    plain.Phase2a,
    'no 2a message for b yet, and 1b messages for b from a quorum whose highest vote, if any, is for v',
  ),
  Phase2b = action('Phase2b(s, a)', plain.Phase2b, 'a 2a message with a ballot of at least maxBal[a]'),
  V = mapping('V(k, s)', plain.V),
  Send = operator('Send(s, m)', plain.Send),
  isMessage = operator('isMessage(k, m)', plain.isMessage),
  votes = operator('votes(k, s)', plain.votes),
  TypeOK = operator('TypeOK(k, s)', plain.TypeOK),
  Inv = operator('Inv(k, s)', plain.Inv),
  InductiveInv = operator('InductiveInv(k, s)', plain.InductiveInv),
  LastVote = operator('LastVote(k, s)', plain.LastVote);
