import {
  type AcceptorState,
  type Cluster,
  type LedgerRecord,
  type NodeId,
  type NodeState,
  quorumSystem,
  safeValue,
} from '@synod/roles';
import type { Move } from '../paxos/paxos-run.js';
import { openWorld, type World, type WorldOptions } from '../paxos/paxos-world.js';
import type { Fact, Vote } from './story-fact.js';

/** The situation at one point of a story, for its claims. */
export interface StoryState {
  /** The last vote in an acceptor's ledger. */
  readonly vote: (acceptor: NodeId) => Vote | undefined;
  /** The highest ballot that an acceptor has taken part in, or -1. */
  readonly maxBal: (acceptor: NodeId) => number;
  /** All values for which a quorum has voted in one ballot. */
  readonly chosen: readonly string[];
  /** The value that a proposer must propose if these acceptors answer now; undefined if it may choose. */
  readonly allowed: (acceptors: readonly NodeId[]) => string | undefined;
  /** The smallest quorums. */
  readonly quorums: readonly (readonly NodeId[])[];
  /** The value that a learner knows. */
  readonly knows: (learner: NodeId) => string | undefined;
  /** All facts told so far. */
  readonly facts: readonly Fact[];
  /** The situation that an earlier part of the story has remembered. */
  readonly remembered: (name: string) => string | undefined;
  /**
   * All states and messages as a text. Ballots are lowered by `lowered`, and timers and attempts are left
   * out.
   */
  readonly everything: (lowered?: number) => string;
}

export function storyState(
  view: View,
  cluster: Cluster,
  facts: readonly Fact[],
  memory: ReadonlyMap<string, string>,
): StoryState {
  const quorums = quorumSystem(cluster.quorums, cluster.acceptors);
  const smallest = quorums.smallest();
  const acceptor = (id: NodeId) => view.look(id).state.acceptor;
  const vote = (id: NodeId): Vote | undefined => {
    const state = acceptor(id);
    return state && lastVote(state);
  };
  return {
    vote,
    maxBal: (id) => acceptor(id)?.maxBal ?? -1,
    chosen: chosenIn(view, cluster, (voters) => quorums.isQuorum(voters)),
    allowed: (ids) =>
      safeValue(
        ids.map((id) => reported(vote(id))),
        undefined,
      ),
    quorums: smallest,
    knows: (id) => view.look(id).state.learner?.chosen?.val,
    facts,
    remembered: (name) => memory.get(name),
    everything: (lowered = 0) => everything(view, cluster, lowered),
  };
}

function reported(vote: Vote | undefined): { readonly mbal: number; readonly mval: string | undefined } {
  return { mbal: vote?.bal ?? -1, mval: vote?.val };
}

/** The chosen values, by the votes in all ledgers. */
function chosenIn(
  view: View,
  { acceptors }: Cluster,
  isQuorum: (voters: ReadonlySet<NodeId>) => boolean,
): readonly string[] {
  const voters = new Map<string, Set<NodeId>>();
  for (const acceptor of acceptors) {
    for (const record of view.look(acceptor).durable) {
      if (record.type !== 'vote') continue;
      const key = JSON.stringify([record.bal, record.val]);
      voters.set(key, (voters.get(key) ?? new Set()).add(acceptor));
    }
  }
  const chosen = [...voters].filter(([, those]) => isQuorum(those));
  return [...new Set(chosen.map(([key]) => (JSON.parse(key) as [number, string])[1]))];
}

function everything(view: View, { acceptors, proposers }: Cluster, lowered: number): string {
  const low = (bal: number): number => (bal < 0 ? bal : bal - lowered);
  const up = (id: NodeId): boolean => !view.look(id).down;
  const replacer = (key: string, value: unknown): unknown => {
    if (value instanceof Map) return [...value];
    if (key === 'timer' || key === 'attempts' || key === 'asked') return undefined;
    const isBallot = ['maxBal', 'maxVBal', 'ballot', 'highest', 'bal', 'mbal'].includes(key);
    return isBallot && typeof value === 'number' ? low(value) : value;
  };
  const nodes = [...new Set([...acceptors, ...proposers])].filter(up);
  const states = nodes.map((id) => [id, view.look(id).state, view.look(id).unsynced]);
  const messages = view.world.messages
    .filter(({ from, to }) => up(from) && up(to))
    .map(({ from, to, message }) => JSON.stringify({ from, to, message }, replacer))
    .toSorted();
  return JSON.stringify([states, messages], replacer);
}

/** A node, seen from outside. */
export interface NodeView {
  readonly state: NodeState;
  readonly down: boolean;
  readonly takesPart: boolean;
  readonly durable: readonly LedgerRecord[];
  /** The records that are not durable yet. */
  readonly unsynced: readonly LedgerRecord[];
}

/** A simulated cluster, seen by a narrator. */
export interface View {
  readonly world: World;
  /** Makes a move. Returns false if it is impossible; then nothing changes. */
  apply(move: Move): boolean;
  look(node: NodeId): NodeView;
}

/** Opens a new cluster to be narrated. */
export function openView(cluster: Cluster, options: WorldOptions = {}): View {
  const world = openWorld(cluster, options);
  // The records of each ledger, read again only after a move that may have changed them. `certain` is the
  // number of durable ones.
  const read = new Map<NodeId, { readonly length: number; readonly records: readonly LedgerRecord[] }>();
  const certain = new Map<NodeId, number>();
  const recordsOf = (id: NodeId): readonly LedgerRecord[] => {
    const { disk } = world.node(id);
    const known = read.get(id);
    if (known?.length === disk.length) return known.records;
    const records = world.node(id).records();
    read.set(id, { length: disk.length, records });
    return records;
  };
  return {
    world,
    apply(move) {
      if (!world.apply(move)) return false;
      const id = 'node' in move ? move.node : move.to;
      if (move.move === 'crash' || move.move === 'restart' || move.move === 'empty') read.delete(id);
      const { disk } = world.node(id);
      // If a disk has nothing to do, all records are durable.
      if (disk.durable === disk.length) certain.set(id, recordsOf(id).length);
      return true;
    },
    look(id) {
      const { up, takesPart, state } = world.node(id);
      const records = recordsOf(id);
      const durable = certain.get(id) ?? 0;
      const [there, unsynced] = [records.slice(0, durable), records.slice(durable)];
      return { state, down: !up, takesPart, durable: there, unsynced };
    },
  };
}

/** An acceptor's last vote, if it has voted. */
export function lastVote({ maxVBal, maxVal }: AcceptorState): Vote | undefined {
  return maxVal === undefined ? undefined : { bal: maxVBal, val: maxVal };
}
