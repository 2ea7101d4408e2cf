import { type Cluster, clusterProblems, type Learning, type Quorums } from '@synod/roles';
import type { Move, Schedule } from '../paxos/paxos-run.js';
import type { MachineMove } from '../simulation/simulated-node.js';
import { ScheduleError } from '../simulator-errors.js';
import { type Fields, fieldsOf, textOf } from './schedule-fields.js';

/** The version of the format. */
const scheduleVersion = 1;

/**
 * Writes a schedule as a file. Its first line has the cluster and the seed, and each other line a move, all
 * as JSON.
 */
export function scheduleText({ cluster, moves, seed }: Schedule): string {
  return [{ schedule: scheduleVersion, seed, cluster }, ...moves]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
}

const mostMoves = 1_000_000;

/**
 * Reads a schedule file, strictly.
 *
 * @throws ScheduleError with the line and the field, if anything breaks the format
 */
export function readSchedule(text: string): Schedule {
  const opened = openSchedule(text);
  const { header, seed, cluster } = opened;
  if (header.has('log')) {
    const message = 'this is a schedule of a cluster that keeps a log: "synod simulate --log" replays it.';
    throw new ScheduleError('log', message, 1);
  }
  header.end();
  return { cluster, moves: readMoves(opened, kinds), ...seed };
}

/** Everything that schedules of all kinds have. Each reader asks for the fields that are left. */
interface OpenSchedule {
  readonly header: Fields;
  readonly seed: { readonly seed?: number };
  readonly cluster: Cluster;
  /** The ids of all nodes. */
  readonly nodes: ReadonlySet<string>;
  /** The lines that have the moves. */
  readonly moves: readonly { readonly fields: Fields; readonly at: number }[];
}

export function openSchedule(text: string): OpenSchedule {
  // Editors add a byte-order mark before the first line, and blank lines.
  const lines = text.replace(/^\uFEFF/, '').split('\n');
  const [first, ...rest] = Array.from(lines, (line, at) => ({ line, at: at + 1 })).filter(
    ({ line }) => line.trim() !== '',
  );
  const wrong = (code: string, message: string): ScheduleError =>
    new ScheduleError(code, message, first?.at ?? 1);
  const begins = 'a schedule begins with {"schedule":1,"cluster":…}';
  if (first === undefined) throw wrong('empty', `${begins}; here there is nothing.`);
  if (rest.length > mostMoves) throw new ScheduleError('limit', `a schedule has at most ${mostMoves} moves.`);
  const header = fieldsOf(parse(first.line, first.at), first.at);
  if (!header.has('schedule')) throw wrong('version', `${begins}: this is not a schedule.`);
  const version = header.value('schedule');
  if (version !== scheduleVersion) {
    const known = `only version ${scheduleVersion} is known here`;
    throw wrong('version', `the schedule has version ${JSON.stringify(version)}; ${known}.`);
  }
  const seed = header.has('seed') ? { seed: header.whole('seed', 0) } : {};
  const cluster = header.object('cluster', (fields) => readCluster(fields, first.at));
  checkCluster(cluster, first.at);
  const nodes = new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners]);
  const moves = rest.map(({ line, at }) => ({ fields: fieldsOf(parse(line, at), at), at }));
  return { header, seed, cluster, nodes, moves };
}

function parse(line: string, at: number): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw new ScheduleError('json', 'this is not JSON; every line of a schedule is one object.', at);
  }
}

/** The fields of each kind of move, in their order. Those with a question mark may be missing. */
export type MoveKinds<M extends { readonly move: string }> = Readonly<Record<M['move'], readonly string[]>>;

/** The moves of a machine, whatever its program is. */
export const machineMoves: MoveKinds<MachineMove> = {
  sync: ['node'],
  crash: ['node', 'kept?', 'between?', 'sync?'],
  restart: ['node'],
  empty: ['node'],
  greet: ['from', 'to'],
};

const kinds: MoveKinds<Move> = {
  propose: ['node', 'value', 'chance?'],
  query: ['node', 'chance?'],
  deliver: ['from', 'to', 'type', 'bal?', 'chance?'],
  lose: ['from', 'to', 'type', 'bal?'],
  duplicate: ['from', 'to', 'type', 'bal?'],
  timeout: ['node', 'of', 'chance?'],
  ...machineMoves,
};

/** Reads the moves of a schedule. */
export function readMoves<M extends { readonly move: string }>(
  { moves, nodes }: Pick<OpenSchedule, 'moves' | 'nodes'>,
  known: MoveKinds<M>,
): readonly M[] {
  const names = Object.keys(known) as M['move'][];
  return moves.map(({ fields, at }) => {
    const move = fields.oneOf('move', names);
    const read: Record<string, unknown> = { move };
    for (const field of known[move]) {
      const name = field.replace('?', '');
      if (name === field || fields.has(name)) read[name] = moveField(fields, name, nodes, at);
    }
    fields.end();
    return read as M;
  });
}

function moveField(fields: Fields, name: string, nodes: ReadonlySet<string>, line: number): unknown {
  switch (name) {
    case 'node':
    case 'from':
    case 'to': {
      const node = fields.text(name);
      if (nodes.has(node)) return node;
      throw new ScheduleError(
        'field',
        `${name} is ${JSON.stringify(node)}, and there is no such node.`,
        line,
      );
    }
    case 'type':
    case 'value':
      return fields.text(name);
    case 'commands':
      return fields.texts(name);
    case 'of':
      return fields.oneOf(name, ['proposer', 'learner']);
    case 'between':
      return fields.oneOf(name, ['ledger', 'trace']);
    case 'sync':
      return fields.oneOf(name, ['failed']);
    case 'chance': {
      const drawn = fields.amount(name);
      if (drawn < 1) return drawn;
      throw new ScheduleError('field', `chance must be from 0 up to 1 (excluded), and is ${drawn}.`, line);
    }
    default:
      return fields.whole(name, 0);
  }
}

/** Finding the smallest quorums takes a look at all sets of acceptors. */
const mostAcceptors = 12;
const mostNodes = 100;

function readCluster(fields: Fields, line: number): Cluster {
  return {
    name: fields.text('name'),
    acceptors: fields.texts('acceptors'),
    proposers: fields.texts('proposers'),
    learners: fields.texts('learners'),
    quorums: fields.object('quorums', (quorums) => readQuorums(quorums, line)),
    learning: fields.object('learning', readLearning),
    timing: fields.object('timing', readTiming),
    ...(fields.has('lastBallot') ? { lastBallot: fields.whole('lastBallot', 0) } : {}),
  };
}

/** @throws ScheduleError if a cluster is too large, or could choose two values */
function checkCluster(cluster: Cluster, line: number): void {
  const { acceptors, proposers, learners } = cluster;
  if (acceptors.length > mostAcceptors || proposers.length > mostNodes || learners.length > mostNodes) {
    const most = `at most ${mostAcceptors} acceptors, ${mostNodes} proposers and ${mostNodes} learners`;
    throw new ScheduleError('limit', `a simulated cluster has ${most}.`, line);
  }
  const problem = clusterProblems(cluster)[0];
  if (problem !== undefined) throw new ScheduleError('cluster', `with this cluster, ${problem}`, line);
}

function readQuorums(fields: Fields, line: number): Quorums {
  const sets = (name: string): readonly (readonly string[])[] =>
    fields.list(name, (set, where) => {
      if (!Array.isArray(set)) throw new ScheduleError('field', `${where} must be a list.`, line);
      return set.map((one, at) => textOf(one, `${where}[${at}]`, line));
    });
  const type = fields.oneOf('type', ['majority', 'weighted', 'grid', 'explicit']);
  switch (type) {
    case 'majority':
      return { type };
    case 'weighted':
      return { type, weights: Object.fromEntries(fields.object('weights', amountsIn)) };
    case 'grid':
      return { type, rows: sets('rows') };
    case 'explicit':
      return { type, quorums: sets('quorums') };
  }
}

function amountsIn(fields: Fields): readonly (readonly [name: string, amount: number])[] {
  return fields.names().map((name) => [name, fields.amount(name)]);
}

function readLearning(fields: Fields): Learning {
  const type = fields.oneOf('type', ['all', 'distinguished', 'set']);
  if (type === 'all') return { type };
  return type === 'set'
    ? { type, learners: fields.texts('learners') }
    : { type, learner: fields.text('learner') };
}

function readTiming(fields: Fields): Cluster['timing'] {
  const backoff = fields.object('backoff', (times) => ({
    least: times.amount('least'),
    most: times.amount('most'),
  }));
  return { retry: fields.amount('retry'), tries: fields.whole('tries', 1), backoff };
}
