import { type RemarkOptions } from '@synod/checklist/internal';
import { didYouMean } from '@synod/conformance/internal';
import { chooseModels, type ModelEntry, openModel, type Project } from '@synod/models/internal';
import { type Cluster, clusterOf, type LearningMode, type Timing } from '@synod/roles';
import { makeFolder } from '@synod/runtime/internal';
import { type FaultName, faultNames } from '@synod/simulator/internal';
import { InputError, key, TlaSet, type TlaValue } from '@synod/tla';
import type { ShardReport } from '@synod/validate';
import type { Shard } from '@synod/validate/internal';

export interface SimulateOptions extends RemarkOptions {
  readonly seeds: string;
  readonly shard?: Shard;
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

/** Everything that a worker needs: the cluster to simulate, and the model to check runs against. */
export interface SimulationPlan {
  readonly cluster: Cluster;
  /** The values that clients propose. */
  readonly values: readonly string[];
  readonly faults: readonly FaultName[];
  /** Whether each event records only the acting node's state (`own`) or the full cluster state (`all`). */
  readonly observe: 'own' | 'all';
  /** The maximum number of moves (simulator steps) in a run. */
  readonly moves: number | undefined;
  readonly project: Project;
  /** The bounded model that the runs stay within. They are validated against its exported state graph. */
  readonly model: string | undefined;
  /** Whether to measure the runs' coverage of the model's state graph. */
  readonly coverage: boolean;
  /** The directory to which each run's trace is written. */
  readonly record: string | undefined;
}

/** An inclusive range of seeds. */
export interface Seeds {
  readonly from: number;
  readonly to: number;
}

/** With more acceptors, enumerating all majorities takes longer than the simulation. */
const maxNodes = 9;

/** The values to propose if there is no model. */
const defaultValues = ['v1', 'v2', 'v3'];

/** Builds the simulation plan from the options. @throws InputError if they are invalid */
export async function readPlan(project: Project, options: SimulateOptions): Promise<SimulationPlan> {
  const { model, coverage = false, minStates, nodes, learning, mapping } = options;
  if (minStates !== undefined && !coverage) rejectOptions('--min-states requires --coverage');
  if (coverage && model === undefined) rejectOptions('--coverage requires --model');
  if (model !== undefined && (nodes ?? learning) !== undefined) {
    rejectOptions('--nodes and --learning cannot be used with --model, which defines its own acceptors');
  }
  const common = {
    project,
    faults: parseFaults(options.faults),
    observe: mapping === true ? 'all' : 'own',
    model,
    coverage,
    record: createRecordDir(options.record),
  } as const;
  if (model !== undefined) return { ...common, ...(await modelBounds(project, model)) };
  return {
    ...common,
    cluster: clusterFrom(nodes ?? 3, learning ?? 'all'),
    values: defaultValues,
    moves: undefined,
  };
}

/** Parses a range such as `1..1000`, or a single seed. */
export function parseSeeds(text: string): Seeds {
  const [, first, last = first] = /^(\d{1,16})(?:\.\.(\d{1,16}))?$/.exec(text) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (first === undefined || !Number.isSafeInteger(to) || !Number.isSafeInteger(from)) {
    rejectOptions(`--seeds: expected an integer or a range such as 1..1000, got "${text}"`);
  }
  if (from > to) rejectOptions(`--seeds ${text} is an empty range: the first seed must not exceed the last`);
  return { from, to };
}

/** The seeds to run: all of them, or one shard's consecutive part. */
export interface SelectedSeeds {
  readonly seeds: Seeds;
  readonly shard?: ShardReport;
}

/** @throws InputError if the seeds are invalid, or cannot be divided */
export function selectSeeds(options: Pick<SimulateOptions, 'seeds' | 'shard' | 'minStates'>): SelectedSeeds {
  const seeds = parseSeeds(options.seeds);
  if (options.shard === undefined) return { seeds };
  const { index, count } = options.shard;
  const total = seeds.to - seeds.from + 1;
  if (options.minStates !== undefined)
    rejectOptions('--min-states cannot be used with --shard: coverage depends on all seeds together');
  if (count > total) rejectOptions(`--shard: --seeds ${options.seeds} has too few seeds for ${count} shards`);
  // The product can exceed 2^53.
  const offset = (part: number): number => Number((BigInt(total) * BigInt(part)) / BigInt(count));
  const [from, to] = [seeds.from + offset(index - 1), seeds.from + (offset(index) - 1)];
  return { seeds: { from, to }, shard: { index, count, selected: to - from + 1, total } };
}

export function parseFaults(text: string): readonly FaultName[] {
  if (text === 'all') return faultNames;
  if (text === 'none') return [];
  return text.split(',').map((part) => {
    const name = part.trim();
    const match = faultNames.find((fault) => fault === name);
    if (match !== undefined) return match;
    const suggestion = didYouMean(name, faultNames);
    return rejectOptions(
      `--faults: unknown fault "${name}"${suggestion}; expected ${faultNames.join(', ')}, all or none`,
    );
  });
}

export function clusterFrom(count: number, learning: NonNullable<SimulateOptions['learning']>): Cluster {
  if (count < 1 || count > maxNodes) rejectOptions(`--nodes must be from 1 to ${maxNodes}`);
  const nodes = Array.from({ length: count }, (_, index) => `n${index + 1}`);
  const strategies: Readonly<Record<typeof learning, LearningMode>> = {
    all: { type: 'all' },
    distinguished: { type: 'distinguished', learner: 'n1' },
    set: { type: 'set', learners: nodes.slice(0, 2) },
  };
  return clusterOf(nodes, { learning: strategies[learning] });
}

export function createRecordDir(dir: string | undefined): string | undefined {
  if (dir === undefined) return undefined;
  try {
    makeFolder(dir, 0o777);
  } catch (cause) {
    const message = `cannot create the directory: ${(cause as Error).message}`;
    throw new InputError('record', message, { file: dir }, { cause });
  }
  return dir;
}

export function rejectOptions(message: string): never {
  throw new InputError('options', `${message}.`);
}

/**
 * Each proposer has only one ballot, so it should rarely give up. The retransmission interval is long because
 * most of the model's states are reached only while some messages remain undelivered.
 */
const singleBallotTiming: Timing = { retry: 2000, tries: 1000, backoff: { least: 50, most: 2000 } };

/**
 * Builds a cluster that stays within a bounded Paxos model: it has the model's acceptors, quorums and values, and one
 * proposer per ballot.
 *
 * The proposers are not acceptors, and votes go to a separate learner. A proposer therefore does not stop as soon as
 * its value is chosen, and the runs cover more of the model.
 */
async function modelBounds(
  project: Project,
  name: string,
): Promise<Pick<SimulationPlan, 'cluster' | 'values' | 'moves'>> {
  const [entry] = chooseModels(project, [name], () => false) as [ModelEntry];
  if (entry.module !== 'Paxos') {
    throw new InputError(
      'options',
      `--model: expected a model of Paxos, but ${name} is a model of ${entry.module}.`,
    );
  }
  const { constants } = await openModel(project, entry);
  const acceptors = names(constants['Acceptor']);
  const ballots = elements(constants['Ballot']);
  if (ballots.some((ballot, index) => ballot !== index)) {
    throw new InputError('options', `--model: the ballots of ${name} must be a range 0..N.`);
  }
  const uniqueName = uniqueNamer(acceptors);
  const proposers = ballots.map((ballot) => uniqueName(`p${key(ballot)}`));
  const learner = uniqueName('l');
  const quorums = elements(constants['Quorum']).map(names);
  const cluster: Cluster = clusterOf(acceptors, {
    name,
    proposers,
    learners: [...proposers, learner],
    learning: { type: 'distinguished', learner },
    quorums: { type: 'explicit', quorums },
    lastBallot: ballots.length - 1,
    timing: singleBallotTiming,
  });
  return { cluster, values: names(constants['Value']), moves: 300 };
}

function elements(value: TlaValue | undefined): readonly TlaValue[] {
  return value instanceof TlaSet ? value.elements : [];
}

function names(value: TlaValue | undefined): readonly string[] {
  return elements(value).map((element) => (typeof element === 'string' ? element : key(element)));
}

/** Returns a function that appends a prime (`'`) to a name that is already taken. */
function uniqueNamer(taken: readonly string[]): (name: string) => string {
  return (name) => (taken.includes(name) ? `${name}'` : name);
}
