// The bugs that `bench simulate` times. The public models are not part of this repository, so a bug is a list of edits.
import { copyFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { InputError } from '@synod/tla';

type Edit = readonly [file: string, before: string, after: string];

export interface Bug {
  readonly id: string;
  /** The model's folder in the directory of clones. Absent for a bundled model. */
  readonly folder?: string;
  readonly module: string;
  /** The default is the module's name. */
  readonly cfg?: string;
  readonly edits?: readonly Edit[];
}

const raft = (id: string, before: string, after: string): Bug => ({
  id,
  folder: 'raft-tlaplus/specifications/standard-raft',
  module: 'Raft',
  edits: [
    ['Raft.cfg', '{ v1 }', '{ v1, v2, v3 }'],
    ['Raft.cfg', 'MaxElections = 2', 'MaxElections = 4'],
    ['Raft.cfg', 'MaxRestarts = 0', 'MaxRestarts = 1'],
    ['Raft.tla', before, after],
  ],
});

const agreement = String.raw`IsChosen(v) == \E b \in Ballot, Q \in Quorum : \A a \in Q :
  [type |-> "2b", acc |-> a, bal |-> b, val |-> v] \in msgs
OneValue == \A v, w \in Value : IsChosen(v) /\ IsChosen(w) => v = w`;

const paxos = (id: string, before: string, after: string): Bug => ({
  id,
  module: 'MCPaxosFive',
  edits: [
    ['MCPaxosFive.cfg', '{0, 1}', '{0, 1, 2}'],
    ['MCPaxosFive.cfg', 'TypeOK Inv\nPROPERTIES ImplementsVoting ImplementsConsensus', 'OneValue'],
    ['MCPaxosFive.tla', 'ImplementsVoting == V!Spec', agreement],
    ['Paxos.tla', before, after],
  ],
});

const specula = (id: string, part = 'core'): Bug => ({
  id,
  folder: `specula-case-studies/systems/${id}/modules/${part}/runs/case-studies-${id}/spec`,
  module: 'MC',
});

export const bugs: readonly Bug[] = [
  raft('raft-vote', 'm.mlastLogTerm > LastTerm(log[i])', 'm.mlastLogIndex >= Len(log[i])'),
  raft('raft-append', 'm.mprevLogTerm = log[i][m.mprevLogIndex].term', 'TRUE'),
  paxos('paxos-proposal', String.raw`\A mm \in Q1bv : m.mbal >= mm.mbal`, 'TRUE'),
  paxos('paxos-promise', "[maxBal EXCEPT ![a] = m.bal]\n      /\\ maxVBal'", "maxBal\n      /\\ maxVBal'"),
  { ...specula('braft'), edits: [['MC.cfg', 'PendingPersistStateInv', '']] },
  { ...specula('dragonboat'), edits: [['MC.cfg', 'PendingConfigChangeConsistency', '']] },
  { ...specula('cometbft', 'consensus'), cfg: 'MC_ve' },
  // These bugs are not planted: the models have them, or have a constant that selects them.
  { ...specula('braft'), id: 'real-braft', cfg: 'MC-bug1' },
  { ...specula('substrate'), id: 'real-substrate', module: 'MC_mc4' },
  {
    id: 'real-fsync',
    folder: 'raft-tlaplus/specifications/raft-and-fsync',
    module: 'RaftFsync',
    edits: [
      ['RaftFsync.cfg', 'MaxRestarts = 0', 'MaxRestarts = 1'],
      ['RaftFsync.cfg', 'FollowerFsyncBeforeReply = TRUE', 'FollowerFsyncBeforeReply = FALSE'],
    ],
  },
  // The search was not tuned on the following models.
  {
    id: 'unseen-kraft',
    folder: 'raft-tlaplus/specifications/pull-raft',
    module: 'KRaft',
    // A longer log counts as newer, whatever its last epoch.
    edits: [
      ['KRaft.cfg', '{ v1 }', '{ v1, v2, v3 }'],
      ['KRaft.cfg', 'MaxElections = 2', 'MaxElections = 4'],
      ['KRaft.tla', 'epoch1 = epoch2 /\\ offset1 > offset2', 'offset1 > offset2'],
    ],
  },
  {
    id: 'unseen-multipaxos',
    folder: 'Examples/specifications/MultiPaxos-SMR',
    module: 'MultiPaxos_MC',
    // A replica accepts despite a higher promise. The first edit keeps Synod from translating the PlusCal again.
    edits: [
      ['MultiPaxos.tla', '--algorithm', 'algorithm'],
      ['MultiPaxos.tla', 'm.bal >= node[self].balMaxKnown', 'TRUE'],
      ['MultiPaxos_MC.cfg', 'CHECK_DEADLOCK TRUE', ''],
    ],
  },
  {
    id: 'unseen-mutex',
    folder: 'Examples/specifications/lamport_mutex',
    module: 'MCLamportMutex',
    // A clock does not catch up with that of a request.
    edits: [['LamportMutex.tla', 'IF c > clock[p] THEN c + 1 ELSE @ + 1', '@ + 1']],
  },
];

/** Copies a model, and applies the edits. @throws InputError unless each edit matches exactly once */
export async function plantBug({ edits = [] }: Bug, source: string, target: string): Promise<void> {
  await mkdir(target);
  for (const file of await readdir(source))
    if (/\.(?:tla|cfg)$/.test(file)) await copyFile(join(source, file), join(target, file));
  for (const [file, before, after] of edits) {
    const parts = (await readFile(join(target, file), 'utf8')).split(before);
    if (parts.length !== 2)
      throw new InputError('corpus', `${join(source, file)} must contain exactly once: ${before}`);
    await writeFile(join(target, file), parts.join(after));
  }
}
