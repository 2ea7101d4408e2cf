import { Consensus } from '@synod/consensus';
import { Log, MultiPaxos, MultiPaxosLeader, ReplicatedLog } from '@synod/multipaxos';
import { Paxos } from '@synod/paxos';
import type { Specification } from '@synod/spec';
import { InputError } from '@synod/tla';
import { Voting } from '@synod/voting';

/** The packages in the table below, without their scope, which are the names of their folders too. */
export type TranscriptionName = 'consensus' | 'voting' | 'paxos' | 'multipaxos';

/** A specification in TypeScript, and the package that exports it under the name of its module. */
export interface Transcription {
  readonly specification: Specification;
  readonly package: TranscriptionName;
  readonly url: string;
}

/**
 * Every specification that there is TypeScript for. This is the one place where a transcription is announced; it is here because
 * no tool that needs it lies lower. One that refines another stands after it. A package may have several modules: each then has a
 * folder of its name in `src`.
 */
export const transcriptions: readonly Transcription[] = [
  announced(Consensus, 'consensus'),
  announced(Voting, 'voting'),
  announced(Paxos, 'paxos'),
  announced(Log, 'multipaxos'),
  announced(MultiPaxos, 'multipaxos'),
  announced(MultiPaxosLeader, 'multipaxos'),
  announced(ReplicatedLog, 'multipaxos'),
];

function announced(specification: Specification, name: TranscriptionName): Transcription {
  return {
    specification,
    package: name,
    // Found when it is asked for: that takes some milliseconds, and few commands do.
    get url() {
      return import.meta.resolve(`@synod/${name}`);
    },
  };
}

/** The packages, each once, in the order of the table. */
export const transcribedPackages: readonly TranscriptionName[] = [
  ...new Set(transcriptions.map(({ package: name }) => name)),
];

/** The modules that there is TypeScript for. */
export const transcribedModules: readonly string[] = transcriptions.map(
  ({ specification }) => specification.name,
);

/** Whether there is TypeScript for the module of a model. */
export function isTranscribed({ module }: { readonly module: string }): boolean {
  return transcribedModules.includes(module);
}

/**
 * The specification in TypeScript of a module.
 *
 * @throws InputError if there is none
 */
export function transcriptionOf(module: string): Transcription {
  const found = transcriptions.find(({ specification }) => specification.name === module);
  if (found !== undefined) return found;
  const known = transcribedModules.join(', ');
  throw new InputError(
    'unknown-module',
    `there is no TypeScript for the module ${module}; there is for ${known}`,
  );
}

/** The models that mutants are tried on, each with the module it is of: those first that catch most for least. */
export const triedModels: readonly { readonly name: string; readonly module: string }[] = [
  { name: 'MCConsensus', module: 'Consensus' },
  { name: 'MCPaxosOne', module: 'Paxos' },
  { name: 'MCVoting', module: 'Voting' },
  { name: 'MCPaxosTiny', module: 'Paxos' },
  { name: 'MCLog', module: 'Log' },
  { name: 'MCMultiPaxosOne', module: 'MultiPaxos' },
  // The module extends MultiPaxos, so its models have the operators of both.
  { name: 'MCMultiPaxosLeader', module: 'MultiPaxos' },
  { name: 'MCMultiPaxosLeader', module: 'MultiPaxosLeader' },
  { name: 'MCReplicatedLogAlone', module: 'ReplicatedLog' },
  { name: 'MCReplicatedLogBehind', module: 'ReplicatedLog' },
];
