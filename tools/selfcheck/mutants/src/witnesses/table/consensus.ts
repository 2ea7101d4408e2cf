import type { StateWitness } from '../witness.js';
import { invariantReason, typeInvariantReason } from './reasons.js';

const file = 'packages/consensus/src/definitions.test.ts';
const constants = { Value: '{v1, v2, v3}' };

/** Witnesses for mutants of Consensus: states that distinguish a mutant from the original. */
export const consensus: readonly StateWitness[] = [
  {
    module: 'Consensus',
    why: typeInvariantReason,
    test: { file, title: 'TypeOK: a value outside Value' },
    constants,
    state: { chosen: '{v4}' },
    call: 'TypeOK',
    mutants: [
      'Consensus!TypeOK:isSubset(s.chosen,k.Value)→dropped',
      'Consensus!TypeOK:return isSubset(s.chosen,k.Value)&&s…en instanceof TlaSet→TRUE',
    ],
  },
  {
    module: 'Consensus',
    why: 'In every reachable state, chosen is a set, and all sets in the TypeScript transcription are finite.',
    test: { file, title: 'TypeOK: something that is not a set' },
    constants,
    state: { chosen: '[elements |-> <<>>]' },
    call: 'TypeOK',
    mutants: ['Consensus!TypeOK:s.chosen instanceof TlaSet→dropped'],
  },
  {
    module: 'Consensus',
    why: invariantReason,
    test: { file, title: 'Inv: two values are chosen' },
    constants,
    state: { chosen: '{v1, v2}' },
    call: 'Inv',
    mutants: [
      'Consensus!Inv:return TypeOK(k,s)&&s.chosen.size<=1→TRUE',
      'Consensus!Inv:s.chosen.size<=1→dropped',
      'Consensus!Inv:s.chosen.size<=1→2',
    ],
  },
  {
    module: 'Consensus',
    why: invariantReason,
    test: { file, title: 'Inv: a value outside Value' },
    constants,
    state: { chosen: '{v4}' },
    call: 'Inv',
    mutants: ['Consensus!Inv:TypeOK(k,s)→dropped'],
  },
];
