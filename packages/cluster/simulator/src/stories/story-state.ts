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

/** Queries on the current state of a story, for its claims. */
export interface StoryState {
  /** The last vote in an acceptor's ledger. */
  readonly vote: (acceptor: NodeId) => Vote | undefined;
  /** The highest ballot in which an acceptor has promised or voted, or -1. */
  readonly maxBal: (acceptor: NodeId) => number;
  /** All values for which a quorum has voted in one ballot. */
  readonly chosen: readonly string[];
  /**
   * The value that a proposer must propose if these acceptors promise now, or undefined if it may propose any value.
   */
  readonly allowed: (acceptors: readonly NodeId[]) => string | undefined;
  /** The minimal quorums. */
  readonly quorums: readonly (readonly NodeId[])[];
  /** The value that a learner has learned. */
  readonly knows: (learner: NodeId) => string | undefined;
  /** All facts narrated so far. */
  readonly facts: readonly Fact[];
  /** The serialized state that a `remember` part saved under this name. */
  readonly remembered: (name: string) => string | undefined;
  /**
   * Serializes all node states and in-flight messages for comparison. Subtracts `ballotOffset` from every ballot, and
   * omits timers and attempt counters.
   */
  readonly everything: (ballotOffset?: number) => string;
}

export function storyState(
  view: View,
  cluster: Cluster,
  facts: readonly Fact[],
  savedStates: ReadonlyMap<string, string>,
): StoryState {
  const quorums = quorumSystem(cluster.quorums, cluster.acceptors);
  const minimal = quorums.smallest();
  const acceptor = (id: NodeId) => view.inspect(id).state.acceptor;
  const vote = (id: NodeId): Vote | undefined => {
    const state = acceptor(id);
    return state && lastVote(state);
  };
  return {
    vote,
    maxBal: (id) => acceptor(id)?.maxBal ?? -1,
    chosen: chosenValues(view, cluster, (voters) => quorums.isQuorum(voters)),
    allowed: (ids) =>
      safeValue(
        ids.map((id) => reported(vote(id))),
        undefined,
      ),
    quorums: minimal,
    knows: (id) => view.inspect(id).state.learner?.chosen?.val,
    facts,
    remembered: (name) => savedStates.get(name),
    everything: (ballotOffset = 0) => everything(view, cluster, ballotOffset),
  };
}

function reported(vote: Vote | undefined): { readonly mbal: number; readonly mval: string | undefined } {
  return { mbal: vote?.bal ?? -1, mval: vote?.val };
}

/** The chosen values, computed from the durable votes in all ledgers. */
function chosenValues(
  view: View,
  { acceptors }: Cluster,
  isQuorum: (voters: ReadonlySet<NodeId>) => boolean,
): readonly string[] {
  const voters = new Map<string, Set<NodeId>>();
  for (const acceptor of acceptors) {
    for (const record of view.inspect(acceptor).durable) {
      if (record.type !== 'vote') continue;
      const key = JSON.stringify([record.bal, record.val]);
      voters.set(key, (voters.get(key) ?? new Set()).add(acceptor));
    }
  }
  const chosen = [...voters].filter(([, group]) => isQuorum(group));
  return [...new Set(chosen.map(([key]) => (JSON.parse(key) as [number, string])[1]))];
}

function everything(view: View, { acceptors, proposers }: Cluster, ballotOffset: number): string {
  const shift = (bal: number): number => (bal < 0 ? bal : bal - ballotOffset);
  const up = (id: NodeId): boolean => !view.inspect(id).down;
  const replacer = (key: string, value: unknown): unknown => {
    if (value instanceof Map) return [...value];
    if (key === 'timer' || key === 'attempts' || key === 'asked') return undefined;
    const isBallot = ['maxBal', 'maxVBal', 'ballot', 'highest', 'bal', 'mbal'].includes(key);
    return isBallot && typeof value === 'number' ? shift(value) : value;
  };
  const nodes = [...new Set([...acceptors, ...proposers])].filter(up);
  const states = nodes.map((id) => [id, view.inspect(id).state, view.inspect(id).unsynced]);
  const messages = view.world.messages
    .filter(({ from, to }) => up(from) && up(to))
    .map(({ from, to, message }) => JSON.stringify({ from, to, message }, replacer))
    .toSorted();
  return JSON.stringify([states, messages], replacer);
}

/** A read-only view of a node. */
export interface NodeView {
  readonly state: NodeState;
  readonly down: boolean;
  readonly takesPart: boolean;
  readonly durable: readonly LedgerRecord[];
  /** The records that are not durable yet. */
  readonly unsynced: readonly LedgerRecord[];
}

/** A simulated cluster that also tracks which records are durable, for narration. */
export interface View {
  readonly world: World;
  /** Applies a move. Returns false, and changes nothing, if the move is not enabled. */
  apply(move: Move): boolean;
  inspect(node: NodeId): NodeView;
}

/** Creates a simulated cluster for narration. */
export function openView(cluster: Cluster, options: WorldOptions = {}): View {
  const world = openWorld(cluster, options);
  // Cache each ledger's decoded records until a move may have changed them.
  const recordCache = new Map<
    NodeId,
    { readonly length: number; readonly records: readonly LedgerRecord[] }
  >();
  const durableCounts = new Map<NodeId, number>();
  const recordsOf = (id: NodeId): readonly LedgerRecord[] => {
    const { disk } = world.node(id);
    const cached = recordCache.get(id);
    if (cached?.length === disk.length) return cached.records;
    const records = world.node(id).records();
    recordCache.set(id, { length: disk.length, records });
    return records;
  };
  return {
    world,
    apply(move) {
      if (!world.apply(move)) return false;
      const id = 'node' in move ? move.node : move.to;
      if (move.move === 'crash' || move.move === 'restart' || move.move === 'empty') recordCache.delete(id);
      const { disk } = world.node(id);
      // With no unsynced bytes, all records are durable.
      if (disk.durable === disk.length) durableCounts.set(id, recordsOf(id).length);
      return true;
    },
    inspect(id) {
      const { up, takesPart, state } = world.node(id);
      const records = recordsOf(id);
      const durable = durableCounts.get(id) ?? 0;
      const [synced, unsynced] = [records.slice(0, durable), records.slice(durable)];
      return { state, down: !up, takesPart, durable: synced, unsynced };
    },
  };
}

/** An acceptor's last vote, if it has voted. */
export function lastVote({ maxVBal, maxVal }: AcceptorState): Vote | undefined {
  return maxVal === undefined ? undefined : { bal: maxVBal, val: maxVal };
}
