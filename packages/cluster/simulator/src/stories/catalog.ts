import { chosenBeforeKnown } from './cases/chosen-before-known.js';
import { backOff, duel } from './cases/duel.js';
import { freeChoice } from './cases/free-choice.js';
import { highestBallot } from './cases/highest-ballot.js';
import { leaderDies } from './cases/leader-dies.js';
import { forgottenPromise, oneProposer, twoProposers } from './cases/lessons.js';
import { parliament } from './cases/parliament.js';
import { sixAcceptors } from './cases/six-acceptors.js';
import { threeAcceptors } from './cases/three-acceptors.js';
import type { Story } from './story.js';

/** The narrated scenarios of single-decree Paxos, in the recommended reading order. */
export const stories: readonly Story[] = [
  oneProposer,
  twoProposers,
  forgottenPromise,
  threeAcceptors,
  freeChoice,
  highestBallot,
  sixAcceptors,
  chosenBeforeKnown,
  duel,
  backOff,
  leaderDies,
  parliament,
];
