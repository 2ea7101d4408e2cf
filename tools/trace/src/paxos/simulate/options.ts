import { didYouMean } from '@synod/conformance/internal';
import { type ModelEntry, openModel, type Project } from '@synod/models/internal';
import { type Cluster, clusterOf, type Learning, type Timing } from '@synod/roles';
import { makeFolder } from '@synod/runtime';
import { type FaultName, faultNames } from '@synod/simulator';
import { InputError, key, TlaSet, type TlaValue } from '@synod/tla';
import { chooseModels } from '../../checker/open/specification.js';

export interface SimulateOptions {
  readonly seeds: string;
  readonly faults: string;
  readonly log?: boolean;
  readonly nodes?: number;
  readonly learning?: 'all' | 'distinguished' | 'set';
  readonly model?: string;
  readonly coverage?: boolean;
  readonly minStates?: number;
  readonly mapping?: boolean;
  readonly record?: string;
  readonly replay?: string;
  readonly save?: string;
  readonly savings?: boolean;
  readonly workers?: number;
  readonly json?: boolean;
  readonly color: boolean;
}

/** The cluster to simulate, and the model to compare runs with: everything that a worker must know. */
export interface Plan {
  readonly cluster: Cluster;
  /** The values that clients propose. */
  readonly values: readonly string[];
  readonly faults: readonly FaultName[];
  readonly observe: 'own' | 'all';
  /** After how many moves a run ends at the latest. */
  readonly moves: number | undefined;
  readonly project: Project;
  /** The bounded model that the runs are confined to, and whose exported graph they are held against. */
  readonly model: string | undefined;
  /** Whether it is counted what they exercise of that graph. */
  readonly coverage: boolean;
  /** The folder that each run's trace is written to. */
  readonly record: string | undefined;
}

/** Seeds, both ends included. */
export interface Seeds {
  readonly from: number;
  readonly to: number;
}

/** With more acceptors than this, there are so many majorities that looking at all of them takes longer than simulating. */
const mostNodes = 9;

/** The proposed values if no model gives any. */
const values = ['v1', 'v2', 'v3'];

/** Reads the plan for simulating from the options. @throws InputError if it is impossible */
export async function readPlan(project: Project, options: SimulateOptions): Promise<Plan> {
  const { model, coverage = false, minStates, nodes, learning, mapping } = options;
  if (minStates !== undefined && !coverage) refuse('--min-states is about what --coverage counts: give both');
  if (coverage && model === undefined)
    refuse('--coverage counts in the graph of a model: name it with --model');
  if (model !== undefined && (nodes ?? learning) !== undefined) {
    refuse('--nodes and --learning are not for --model: a model has its acceptors');
  }
  const common = {
    project,
    faults: readFaults(options.faults),
    observe: mapping === true ? 'all' : 'own',
    model,
    coverage,
    record: recordFolder(options.record),
  } as const;
  if (model !== undefined) return { ...common, ...(await modelBounds(project, model)) };
  return { ...common, cluster: clusterFrom(nodes ?? 3, learning ?? 'all'), values, moves: undefined };
}

/** `1..1000`, or one number. */
export function readSeeds(text: string): Seeds {
  const [, first, last = first] = /^(\d{1,16})(?:\.\.(\d{1,16}))?$/.exec(text) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (first === undefined || !Number.isSafeInteger(to) || !Number.isSafeInteger(from)) {
    refuse(`--seeds takes whole numbers, such as 1..1000, and not "${text}"`);
  }
  if (from > to) refuse(`--seeds ${text} has no seeds: the first one must not be above the last`);
  return { from, to };
}

export function readFaults(text: string): readonly FaultName[] {
  if (text === 'all') return faultNames;
  if (text === 'none') return [];
  return text.split(',').map((part) => {
    const name = part.trim();
    const found = faultNames.find((fault) => fault === name);
    if (found !== undefined) return found;
    const guess = didYouMean(name, faultNames);
    return refuse(
      `--faults: there is no fault "${name}"${guess}; there are ${faultNames.join(', ')}, all and none`,
    );
  });
}

export function clusterFrom(count: number, learning: NonNullable<SimulateOptions['learning']>): Cluster {
  if (count < 1 || count > mostNodes) refuse(`--nodes must be from 1 to ${mostNodes}`);
  const nodes = Array.from({ length: count }, (_, at) => `n${at + 1}`);
  const ways: Readonly<Record<typeof learning, Learning>> = {
    all: { type: 'all' },
    distinguished: { type: 'distinguished', learner: 'n1' },
    set: { type: 'set', learners: nodes.slice(0, 2) },
  };
  return clusterOf(nodes, { learning: ways[learning] });
}

export function recordFolder(folder: string | undefined): string | undefined {
  if (folder === undefined) return undefined;
  try {
    makeFolder(folder);
  } catch (cause) {
    const message = `the folder cannot be made: ${(cause as Error).message}`;
    throw new InputError('record', message, { file: folder }, { cause });
  }
  return folder;
}

export function refuse(message: string): never {
  throw new InputError('options', `${message}.`);
}

/** Whoever gives a ballot up has no other one; and what is asked again soon leaves no holes, in which most of the states are. */
const patient: Timing = { retry: 2000, tries: 1000, backoff: { least: 50, most: 2000 } };

/**
 * A cluster that goes nowhere but where a bounded model of Paxos goes: its acceptors, its quorums, its values, and for each ballot
 * a proposer that has it and no other.
 *
 * Proposers are not acceptors, and a learner that is neither is told of the votes: so a proposer does not stop as soon as its value is
 * chosen, and more of the model is reached.
 */
async function modelBounds(
  project: Project,
  name: string,
): Promise<Pick<Plan, 'cluster' | 'values' | 'moves'>> {
  const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
  if (entry.module !== 'Paxos') {
    throw new InputError(
      'options',
      `--model: ${name} is a model of ${entry.module}; a run is checked against a model of Paxos.`,
    );
  }
  const { constants } = await openModel(project, entry);
  const acceptors = names(constants['Acceptor']);
  const ballots = elements(constants['Ballot']);
  if (ballots.some((ballot, at) => ballot !== at)) {
    throw new InputError('options', `--model: the ballots of ${name} are not 0 to a last one.`);
  }
  const others = newNames(acceptors);
  const proposers = ballots.map((ballot) => others(`p${key(ballot)}`));
  const learner = others('l');
  const quorums = elements(constants['Quorum']).map(names);
  const cluster: Cluster = clusterOf(acceptors, {
    name,
    proposers,
    learners: [...proposers, learner],
    learning: { type: 'distinguished', learner },
    quorums: { type: 'explicit', quorums },
    lastBallot: ballots.length - 1,
    timing: patient,
  });
  return { cluster, values: names(constants['Value']), moves: 300 };
}

function elements(value: TlaValue | undefined): readonly TlaValue[] {
  return value instanceof TlaSet ? value.elements : [];
}

function names(value: TlaValue | undefined): readonly string[] {
  return elements(value).map((element) => (typeof element === 'string' ? element : key(element)));
}

/** Gives names that nobody has. */
function newNames(taken: readonly string[]): (wanted: string) => string {
  return (wanted) => (taken.includes(wanted) ? `${wanted}'` : wanted);
}
