import type { StateWitness } from '../witness.js';
import { logWitnesses } from './log-defaults.js';
import { assumptionReason, twoBallotsReason } from './reasons.js';

const smallModelReason = 'The models of this module have only one quorum, or only two slots.';

/**
 * Witnesses for mutants of the actions and assumptions of ReplicatedLog. Each witness is a fixed state or set of
 * constants that kills mutants which survive the bundled models.
 */
export const replicatedLogActions: readonly StateWitness[] = [
  ...logWitnesses(twoBallotsReason, [
    {
      title: 'the command of the highest vote is allowed',
      module: 'ReplicatedLog',
      call: 'Allows(2, {a1, a2}, 1, v2)',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, votes |-> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>, base |-> 0], [type |-> "1b", acc |-> a2, bal |-> 2, votes |-> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: [
        'ReplicatedLog!Allows:exists(R)→forAll',
        'ReplicatedLog!Allows:exists(R)→the first only',
        'ReplicatedLog!Allows:r.bal>=→<=',
      ],
    },
    {
      title: 'the command of a lower vote is not allowed',
      module: 'ReplicatedLog',
      call: 'Allows(2, {a1, a2}, 1, v1)',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, votes |-> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>, base |-> 0], [type |-> "1b", acc |-> a2, bal |-> 2, votes |-> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: [
        'ReplicatedLog!Allows:forAll(R)→exists',
        'ReplicatedLog!Allows:forAll(R)→the first only',
        'ReplicatedLog!Allows:forAll(R,(q)=>r.bal>=q.bal)→dropped',
      ],
    },
  ]),
  ...logWitnesses(smallModelReason, [
    {
      title: 'Phase2a: the second of two earlier slots has no proposal',
      module: 'ReplicatedLog',
      call: 'Phase2a(1, 3, v1)',
      file: 'guards',
      constants: { Slot: '{1, 2, 3}' },
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 0], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 0], [type |-> "2a", bal |-> 1, slot |-> 1, val |-> v1]}',
      },
      mutants: ['ReplicatedLog!Allows:forAll(range(1,s-1))→the first only'],
    },
    {
      title: 'Phase2a: only one of two quorums has promised',
      module: 'ReplicatedLog',
      call: 'Phase2a(1, 1, v1)',
      file: 'guards',
      constants: { Quorum: '{{a1}, {a1, a2}}' },
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: ['ReplicatedLog!Phase2a:exists(k.Quorum)→forAll'],
    },
  ]),
  ...logWitnesses(
    'In the small models, the first of two promises always reports at least as many compacted slots as the second.',
    [
      {
        title: 'Forgotten is true even if only the second member of a quorum has compacted the slot',
        module: 'ReplicatedLog',
        call: 'Forgotten(1, {a1, a2}, 1)',
        state: {
          msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 0], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 1]}',
        },
        mutants: ['ReplicatedLog!Forgotten:exists(Promises(state,b,Q))→the first only'],
      },
    ],
  ),
  ...logWitnesses(assumptionReason, [
    {
      title: 'None is a command',
      module: 'ReplicatedLog',
      call: 'constants',
      constants: { None: 'v1' },
      mutants: [
        'ReplicatedLog!CommandAssumption:!k.Command.has(k.None)→dropped',
        'ReplicatedLog!CommandAssumption:return k.Command.has(k.Noop)&&!k.Command.has(k.None)→TRUE',
        "ReplicatedLog!constants:assume('ReplicatedLog','CommandAssum…ssumption(k),advice)→left out",
      ],
    },
    {
      title: 'Noop is not a command',
      module: 'ReplicatedLog',
      call: 'constants',
      constants: { Noop: 'idle' },
      mutants: ['ReplicatedLog!CommandAssumption:k.Command.has(k.Noop)→dropped'],
    },
    {
      title: 'two disjoint quorums',
      module: 'ReplicatedLog',
      call: 'constants',
      constants: { Quorum: '{{a1}, {a2}}' },
      mutants: ["ReplicatedLog!constants:assumeSlots('ReplicatedLog',k)→left out"],
    },
  ]),
];
