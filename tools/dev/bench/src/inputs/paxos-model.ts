import { cp, mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** The bounds of a Paxos model with majority quorums. */
export interface PaxosSize {
  readonly acceptors: number;
  readonly values: number;
  /** The number of ballots, which are numbered from 0. */
  readonly ballots: number;
}

/** The properties to check during exploration. */
type PropertySet = 'none' | 'Inv and Voting' | 'Inv, Voting and Consensus';

/** A model in its own directory, with the modules that it needs. */
export interface ModelFiles {
  readonly dir: string;
  readonly module: string;
}

const propertyLines: Readonly<Record<PropertySet, readonly string[]>> = {
  none: [],
  'Inv and Voting': ['INVARIANT Inv', 'PROPERTY ImplementsVoting'],
  'Inv, Voting and Consensus': ['INVARIANT Inv', 'PROPERTIES ImplementsVoting ImplementsConsensus'],
};

/** The minimal majorities of a set. */
export function majorities(members: readonly string[]): readonly (readonly string[])[] {
  const size = Math.floor(members.length / 2) + 1;
  const choose = (from: readonly string[], count: number): readonly (readonly string[])[] => {
    const [first, ...rest] = from;
    if (count === 0) return [[]];
    if (first === undefined) return [];
    return [...choose(rest, count - 1).map((subset) => [first, ...subset]), ...choose(rest, count)];
  };
  return choose(members, size);
}

const set = (elements: readonly (string | number)[]): string => `{${elements.join(', ')}}`;
const names = (letter: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);

/** The cfg file of a model of Paxos. */
export function paxosCfg({ acceptors, values, ballots }: PaxosSize, properties: PropertySet): string {
  const quorums = majorities(names('a', acceptors)).map(set);
  return [
    'CONSTANTS',
    `    Value = ${set(names('v', values))}`,
    `    Acceptor = ${set(names('a', acceptors))}`,
    `    Quorum = ${set(quorums)}`,
    `    Ballot = ${set([...Array(ballots).keys()])}`,
    '    None = None',
    'SPECIFICATION Spec',
    ...propertyLines[properties],
    '',
  ].join('\n');
}

/** Writes a Paxos model to a new directory, for use by both TLC and Synod. */
export async function writePaxosModel(
  specs: string,
  scratch: string,
  size: PaxosSize,
  properties: PropertySet,
): Promise<ModelFiles> {
  const module = `Paxos${size.acceptors}x${size.values}x${size.ballots}`;
  const dir = join(scratch, `${module}-${properties.replaceAll(/\W+/g, '-')}`);
  await mkdir(dir, { recursive: true });
  for (const file of await readdir(specs)) {
    if (/^(?:Consensus|Voting|Paxos)\.tla$/.test(file)) await cp(join(specs, file), join(dir, file));
  }
  const text = [
    `---- MODULE ${module} ----`,
    'EXTENDS Paxos',
    'ImplementsVoting == V!Spec',
    'ImplementsConsensus == V!C!Spec',
    '====',
    '',
  ].join('\n');
  await writeFile(join(dir, `${module}.tla`), text);
  await writeFile(join(dir, `${module}.cfg`), paxosCfg(size, properties));
  return { dir, module };
}
