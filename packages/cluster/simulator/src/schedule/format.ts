import { type Cluster, type LearningMode, type Quorums, validateCluster } from '@synod/roles';
import { decode, requireValid } from '@synod/text/internal';
import { ScheduleError } from '../errors.js';
import type { MachineMove } from '../simulation/node.js';
import { expectString, type FieldReader, fieldReader } from './field-reader.js';

export const scheduleVersion = 1;

const maxMoves = 1_000_000;

// A schedule is a replayable simulation in NDJSON: a header line, then one move (a simulator step, such as a message
// delivery or a crash) per line.

/** The parts common to Paxos and replicated log schedules. The caller reads the remaining header fields. */
interface ParsedSchedule {
  readonly header: FieldReader;
  readonly seed: { readonly seed?: number };
  readonly cluster: Cluster;
  /** The ids of all nodes. */
  readonly nodes: ReadonlySet<string>;
  /** The move lines, with their line numbers. */
  readonly moves: readonly { readonly fields: FieldReader; readonly lineNumber: number }[];
}

const encodingError = (message: string, line: number): Error =>
  new ScheduleError('json', `${message}.`, line);

export function parseSchedule(text: string): ParsedSchedule {
  const lines = requireValid(decode(text, encodingError), encodingError).split('\n');
  const [first, ...rest] = Array.from(lines, (line, i) => ({ line, lineNumber: i + 1 })).filter(
    ({ line }) => line.trim() !== '',
  );
  const headerError = (code: string, message: string): ScheduleError =>
    new ScheduleError(code, message, first?.lineNumber ?? 1);
  const expected = 'expected a header line {"schedule":1,"cluster":…}';
  if (first === undefined) throw headerError('empty', `the schedule is empty; ${expected}.`);
  if (rest.length > maxMoves) throw new ScheduleError('limit', `too many moves: the limit is ${maxMoves}.`);
  const header = fieldReader(parseLine(first.line, first.lineNumber), first.lineNumber);
  if (!header.has('schedule')) throw headerError('version', `not a schedule; ${expected}.`);
  const version = header.value('schedule');
  if (version !== scheduleVersion) {
    const supported = `expected version ${scheduleVersion}`;
    throw headerError('version', `unsupported schedule version ${JSON.stringify(version)}; ${supported}.`);
  }
  const seed = header.has('seed') ? { seed: header.integer('seed', 0) } : {};
  const cluster = header.object('cluster', (fields) => readCluster(fields, first.lineNumber));
  checkCluster(cluster, first.lineNumber);
  const nodes = new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners]);
  const moves = rest.map(({ line, lineNumber }) => ({
    fields: fieldReader(parseLine(line, lineNumber), lineNumber),
    lineNumber,
  }));
  return { header, seed, cluster, nodes, moves };
}

function parseLine(line: string, lineNumber: number): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw new ScheduleError('json', 'invalid JSON; expected one object per line.', lineNumber);
  }
}

/** The fields of each kind of move, in order. A question mark makes a field optional. */
export type MoveFields<M extends { readonly move: string }> = Readonly<Record<M['move'], readonly string[]>>;

/**
 * The moves common to single-decree Paxos and replicated log schedules. `empty` wipes a node's disk, and `greet`
 * delivers a handshake message.
 */
export const commonMoveFields: MoveFields<MachineMove> = {
  sync: ['node'],
  crash: ['node', 'kept?', 'between?', 'sync?'],
  restart: ['node'],
  empty: ['node'],
  greet: ['from', 'to'],
};

/** Parses and validates the moves of a schedule. */
export function readMoves<M extends { readonly move: string }>(
  { moves, nodes }: Pick<ParsedSchedule, 'moves' | 'nodes'>,
  fieldsByMove: MoveFields<M>,
): readonly M[] {
  const names = Object.keys(fieldsByMove) as M['move'][];
  return moves.map(({ fields, lineNumber }) => {
    const move = fields.oneOf('move', names);
    const values: Record<string, unknown> = { move };
    for (const field of fieldsByMove[move]) {
      const name = field.replace('?', '');
      if (name === field || fields.has(name)) values[name] = moveField(fields, name, nodes, lineNumber);
    }
    fields.end();
    return values as M;
  });
}

function moveField(fields: FieldReader, name: string, nodes: ReadonlySet<string>, line: number): unknown {
  switch (name) {
    case 'node':
    case 'from':
    case 'to': {
      const node = fields.string(name);
      if (nodes.has(node)) return node;
      throw new ScheduleError('field', `${name}: unknown node ${JSON.stringify(node)}.`, line);
    }
    case 'type':
    case 'value':
      return fields.string(name);
    case 'commands':
      return fields.strings(name);
    case 'of':
      return fields.oneOf(name, ['proposer', 'learner']);
    case 'between':
      return fields.oneOf(name, ['ledger', 'trace']);
    case 'sync':
      return fields.oneOf(name, ['failed']);
    case 'chance': {
      const chance = fields.nonNegative(name);
      if (chance < 1) return chance;
      throw new ScheduleError('field', `chance must be at least 0 and less than 1, got ${chance}.`, line);
    }
    default:
      return fields.integer(name, 0);
  }
}

/** The limit is low because finding the minimal quorums enumerates all subsets of the acceptors. */
const maxAcceptors = 12;
const maxNodes = 100;

function readCluster(fields: FieldReader, line: number): Cluster {
  return {
    name: fields.string('name'),
    acceptors: fields.strings('acceptors'),
    proposers: fields.strings('proposers'),
    learners: fields.strings('learners'),
    quorums: fields.object('quorums', (quorums) => readQuorums(quorums, line)),
    learning: fields.object('learning', readLearning),
    timing: fields.object('timing', readTiming),
    ...(fields.has('lastBallot') ? { lastBallot: fields.integer('lastBallot', 0) } : {}),
  };
}

/** @throws ScheduleError if the cluster is too large or its configuration is unsafe */
function checkCluster(cluster: Cluster, line: number): void {
  const { acceptors, proposers, learners } = cluster;
  if (acceptors.length > maxAcceptors || proposers.length > maxNodes || learners.length > maxNodes) {
    const limits = `at most ${maxAcceptors} acceptors, ${maxNodes} proposers and ${maxNodes} learners`;
    throw new ScheduleError('limit', `the cluster is too large: the simulator supports ${limits}.`, line);
  }
  const problem = validateCluster(cluster)[0];
  if (problem !== undefined) throw new ScheduleError('cluster', `invalid cluster: ${problem}`, line);
}

function readQuorums(fields: FieldReader, line: number): Quorums {
  const sets = (name: string): readonly (readonly string[])[] =>
    fields.list(name, (set, path) => {
      if (!Array.isArray(set)) throw new ScheduleError('field', `${path} must be an array.`, line);
      return set.map((item, i) => expectString(item, `${path}[${i}]`, line));
    });
  const type = fields.oneOf('type', ['majority', 'weighted', 'grid', 'explicit']);
  switch (type) {
    case 'majority':
      return { type };
    case 'weighted':
      return { type, weights: Object.fromEntries(fields.object('weights', readWeights)) };
    case 'grid':
      return { type, rows: sets('rows') };
    case 'explicit':
      return { type, quorums: sets('quorums') };
  }
}

function readWeights(fields: FieldReader): readonly (readonly [name: string, amount: number])[] {
  return fields.names().map((name) => [name, fields.nonNegative(name)]);
}

function readLearning(fields: FieldReader): LearningMode {
  const type = fields.oneOf('type', ['all', 'distinguished', 'set']);
  if (type === 'all') return { type };
  return type === 'set'
    ? { type, learners: fields.strings('learners') }
    : { type, learner: fields.string('learner') };
}

function readTiming(fields: FieldReader): Cluster['timing'] {
  const backoff = fields.object('backoff', (range) => ({
    least: range.nonNegative('least'),
    most: range.nonNegative('most'),
  }));
  return { retry: fields.nonNegative('retry'), tries: fields.integer('tries', 1), backoff };
}
