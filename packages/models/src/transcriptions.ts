import { Consensus } from '@synod/consensus';
import { Log, LogByOne, MultiPaxos, MultiPaxosLeader, ReplicatedLog } from '@synod/multipaxos';
import { Paxos } from '@synod/paxos';
import type { Specification } from '@synod/spec';
import { InputError } from '@synod/tla';
import { Voting } from '@synod/voting';

/** The unscoped names of the packages that contain transcriptions. They are also the directory names. */
export type TranscriptionName = 'consensus' | 'voting' | 'paxos' | 'multipaxos';

/** A TLA+ module transcribed into TypeScript, and the package that exports it under the module name. */
export interface Transcription {
  readonly specification: Specification;
  readonly package: TranscriptionName;
  readonly url: string;
}

/**
 * The registry of all transcriptions. A specification comes after the one that it refines. A package with several modules keeps
 * each in `src/<module>`.
 */
export const transcriptions: readonly Transcription[] = [
  entry(Consensus, 'consensus'),
  entry(Voting, 'voting'),
  entry(Paxos, 'paxos'),
  entry(Log, 'multipaxos'),
  entry(MultiPaxos, 'multipaxos'),
  entry(MultiPaxosLeader, 'multipaxos'),
  entry(ReplicatedLog, 'multipaxos'),
];

function entry(specification: Specification, name: TranscriptionName): Transcription {
  return {
    specification,
    package: name,
    // Resolved lazily, because resolution takes milliseconds and few commands need it.
    get url() {
      return import.meta.resolve(`@synod/${name}`);
    },
  };
}

/** The distinct packages, in registry order. */
export const transcribedPackages: readonly TranscriptionName[] = [
  ...new Set(transcriptions.map(({ package: name }) => name)),
];

/** The names of the transcribed modules. */
export const transcribedModules: readonly string[] = transcriptions.map(
  ({ specification }) => specification.name,
);

/** Whether a model's module has been transcribed. */
export function isTranscribed({ module }: { readonly module: string }): boolean {
  return transcribedModules.includes(module);
}

/**
 * Looks up the transcription of a module.
 *
 * @throws InputError if there is none
 */
export function transcriptionOf(module: string): Transcription {
  const transcription = transcriptions.find(({ specification }) => specification.name === module);
  if (transcription !== undefined) return transcription;
  const known = transcribedModules.join(', ');
  throw new InputError(
    'unknown-module',
    `module ${module} has no TypeScript transcription; the transcribed modules are ${known}`,
  );
}

/** The specifications that transcribe a module, by export name. Log has one for each of `Spec` and `SpecOne`. */
export function specificationsOf(module: string): Readonly<Record<string, Specification>> {
  return { [module]: transcriptionOf(module).specification, ...(module === LogByOne.name && { LogByOne }) };
}

/** The transcribed modules among the given ones, and all that they refine. Each follows those that it refines. */
export function modulesUnder(modules: readonly string[]): readonly string[] {
  const refined = ({ name, refinements }: Specification): readonly string[] => [
    name,
    ...refinements.flatMap(({ above }) => refined(above)),
  ];
  const chosen = transcriptions.filter(({ specification }) => modules.includes(specification.name));
  const reached = new Set(chosen.flatMap(({ specification }) => refined(specification)));
  return transcribedModules.filter((name) => reached.has(name));
}
