import type { Cluster, Message, NodeId } from '@synod/roles';
import { type InFlight, type Move, openWorld, type Protocol, type World } from '@synod/simulator';
import { fromJson, key } from '@synod/tla';
import type { RunRow } from '../components/run-list.js';
import { describeStep, messageSources, type StepDescription } from '../describe/step.js';
import { toBallotState } from '../state/ballot-state.js';
import type { StateText } from '../types.js';

/** A row in a simulation's step list: a step of the specification, or a stuttering step such as a lost message. */
export interface SimulationRow extends RunRow {
  /** The number of moves applied up to and including this row. */
  readonly moves: number;
  /** The specification's state after this row. */
  readonly state: StateText;
}

/** A single-decree Paxos cluster after a sequence of moves (simulator inputs such as deliveries and crashes). */
export interface Simulation {
  readonly world: World;
  readonly rows: readonly SimulationRow[];
  /** The initial state. */
  readonly start: StateText;
  /** The proposed values, which determine the colours in the ballot diagram. */
  readonly values: readonly string[];
  /** The number of ballots. The ballot diagram has a column for each, if they fit. */
  readonly ballots: number;
}

/** A row that has not been numbered or linked to earlier rows yet. */
type DraftRow = Omit<SimulationRow, 'number' | 'reads'> & Pick<StepDescription, 'ballot'>;

/** A single-decree Paxos cluster. `protocol`, if set, replaces the production implementation. */
export interface ClusterSetup {
  readonly cluster: Cluster;
  readonly protocol?: Protocol | undefined;
}

/** Replays the moves in a new cluster and describes each of them. */
export function simulate({ cluster, protocol }: ClusterSetup, moves: readonly Move[]): Simulation {
  const drafts: DraftRow[] = [];
  // A node may respond to a message only after its disk has synced. Hold back the row for the delivery, and drop it if
  // the sync produces a step, whose row already describes the delivery.
  let pendingDelivery: DraftRow | undefined;
  let moveCount = 0;
  const world = openWorld(cluster, {
    protocol,
    onMove(move, { message, events: allEvents }) {
      moveCount += 1;
      // An event without an action only records what a learner knows.
      const events = allEvents.filter(({ action }) => action !== undefined);
      const state = stateText(world);
      if (pendingDelivery !== undefined && (move.move !== 'sync' || events.length === 0)) {
        drafts.push({ ...pendingDelivery, moves: move.move === 'sync' ? moveCount : pendingDelivery.moves });
        pendingDelivery = undefined;
      }
      if (events.length > 0) pendingDelivery = undefined;
      for (const { action = '', params = {} } of events) {
        const label = `${action}(${Object.values(params).map(toTla).join(', ')})`;
        drafts.push({ ...describeStep(label, state), moves: moveCount, state });
      }
      const description = events.length > 0 ? undefined : describeStutteringMove(move, message, world);
      if (description === undefined) return;
      const marker = move.move === 'crash' ? 'crash' : 'stuttering';
      const row: DraftRow = {
        description,
        label: description,
        lane: moveLane(move),
        marker,
        moves: moveCount,
        state,
      };
      if (move.move === 'deliver' && world.node(move.to).waiting > 0) pendingDelivery = row;
      else drafts.push(row);
    },
  });
  const start = stateText(world);
  for (const move of moves) world.apply(move);
  if (pendingDelivery !== undefined) drafts.push(pendingDelivery);
  const owners = new Map(
    drafts.flatMap(({ marker, ballot }) =>
      marker === 'prepare' ? [[ballot, ballotOwner(cluster, ballot ?? 0)]] : [],
    ),
  );
  const reads = messageSources(drafts);
  const rows = drafts.map((row, index): SimulationRow => {
    const owner = row.lane.startsWith('p') ? owners.get(row.ballot) : undefined;
    return { ...row, lane: owner ?? row.lane, number: index + 1, reads: reads[index] ?? [] };
  });
  const ballotState = toBallotState(rows.at(-1)?.state ?? start);
  return {
    world,
    rows,
    start,
    values: world.run().proposed.toSorted(),
    ballots: Math.max(1, ...(ballotState?.started ?? []), ...(ballotState?.promised.values() ?? [])) + 1,
  };
}

/** Appends a move, followed by a sync of every disk that has pending writes. */
export function appendMove(setup: ClusterSetup, moves: readonly Move[], move: Move): readonly Move[] {
  const { world } = simulate(setup, [...moves, move]);
  const waiting = world.nodes.filter((node) => world.node(node).up && world.node(node).waiting > 0);
  return [...moves, move, ...waiting.map((node): Move => ({ move: 'sync', node }))];
}

/** The proposer that owns a ballot. */
function ballotOwner({ proposers }: Cluster, ballot: number): NodeId {
  return proposers[ballot % proposers.length] as NodeId;
}

export type Packet = Pick<InFlight, 'from' | 'to' | 'message'>;

/** Why a message cannot be delivered now, if that is so. */
export function obstacleOf(
  { from, to }: Pick<Packet, 'from' | 'to'>,
  world: { node(name: NodeId): { readonly up: boolean } },
  isolated: Iterable<NodeId>,
): string | undefined {
  const cutOff = [...isolated].find((node) => node === from || node === to);
  if (cutOff !== undefined) return `${cutOff} is isolated`;
  return world.node(to).up ? undefined : `${to} has crashed`;
}

/** The fields by which a move identifies an in-flight message. */
export function messageSelector({ from, to, message }: Packet): {
  from: NodeId;
  to: NodeId;
  type: string;
  bal?: number;
} {
  return { from, to, type: message.type, ...('bal' in message ? { bal: message.bal } : {}) };
}

/** A short label for a message. */
export function messageText(message: Message): string {
  switch (message.type) {
    case '1a':
      return `prepare ${message.bal}`;
    case '1b':
      return message.mval === undefined
        ? `promise ${message.bal}`
        : `promise ${message.bal} (${message.mval} in ${message.mbal})`;
    case '2a':
      return `propose ${message.val} in ${message.bal}`;
    case '2b':
      return `vote ${message.val} in ${message.bal}`;
    case 'rejected':
      return `reject (ballot ${message.maxBal})`;
    case 'chosen':
      return `${message.val} is chosen`;
    case 'ask':
      return 'query';
    case 'finish':
      return 'request proposal';
    case 'nothing':
      return 'no value chosen';
  }
}

/** Leaves a number or an identifier unquoted, and formats anything else as a TLA+ string. */
function toTla(value: string | number): string {
  return /^\w+$/u.test(String(value)) ? String(value) : key(String(value));
}

/** The global state of the cluster, in terms of the specification's variables. */
function stateText(world: World): StateText {
  const state = world.state();
  const names = [
    ...Object.keys(state.maxBal),
    ...Object.values(state.maxVal),
    ...world.run().proposed,
    'None',
  ];
  const modelValues = new Set(names.filter((name) => toTla(name) === name));
  return Object.fromEntries(
    Object.entries(state).map(([name, json]) => [name, key(fromJson(json, { modelValues }))]),
  );
}

/** The node in whose diagram lane a move is drawn. */
function moveLane(move: Move): string {
  return 'node' in move ? move.node : move.to;
}

/** Describes a move that is not a step of the specification. Returns undefined for moves that are not displayed. */
function describeStutteringMove(move: Move, message: Message | undefined, world: World): string | undefined {
  switch (move.move) {
    case 'sync':
    case 'greet':
      return undefined;
    case 'deliver':
      return message && describeDelivery(move, message, world);
    case 'lose':
      return `"${message && messageText(message)}" to ${move.to} is dropped`;
    case 'duplicate':
      return `"${message && messageText(message)}" to ${move.to} is duplicated`;
    case 'crash':
      return `${move.node} crashes`;
    case 'restart':
      return `${move.node} restarts`;
    case 'empty':
      return `${move.node} loses its disk`;
    case 'timeout':
      return `${move.node} times out`;
    case 'propose':
      return undefined;
    case 'query':
      return `a client queries ${move.node} for the chosen value`;
  }
}

function describeDelivery(
  { from, to }: { from: NodeId; to: NodeId },
  message: Message,
  world: World,
): string | undefined {
  const { proposer, learner } = world.node(to).state;
  if (message.type === '1b' && proposer?.phase.type === 'preparing')
    return `${to} receives ${from}'s promise (${proposer.phase.promises.size} so far)`;
  if (message.type === 'rejected') return `${to} is rejected: ${from} has promised ballot ${message.maxBal}`;
  const chosen = learner?.chosen?.val;
  if (chosen !== undefined && (message.type === '2b' || message.type === 'chosen'))
    return `${to} learns that ${chosen} is chosen`;
  return `${to} receives "${messageText(message)}" from ${from}`;
}
