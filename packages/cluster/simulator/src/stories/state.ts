import type { Cluster, NodeId } from '@synod/roles';
import { quorumSystem, safeValue } from '@synod/roles/internal';
import type { StoryEvent, Vote } from './event.js';
import { lastVote, type View } from './view.js';

/** Queries on the current state of a story (a scripted Paxos scenario), for use in its assertions. */
export interface StoryState {
  /** The last vote in an acceptor's write-ahead log. */
  readonly vote: (acceptor: NodeId) => Vote | undefined;
  /** The highest ballot that an acceptor has promised or voted in, or -1. */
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
  /** All events narrated so far. */
  readonly facts: readonly StoryEvent[];
  /** The serialized state that the story's `remember` step saved under this name. */
  readonly remembered: (name: string) => string | undefined;
  /**
   * Serializes, for comparison, the states of the running acceptors and proposers, and the in-flight messages between
   * running nodes. Subtracts `ballotOffset` from every ballot, and omits timers and attempt counters.
   */
  readonly everything: (ballotOffset?: number) => string;
}

export function storyState(
  view: View,
  cluster: Cluster,
  events: readonly StoryEvent[],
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
        ids.map((id) => toPromiseFields(vote(id))),
        undefined,
      ),
    quorums: minimal,
    knows: (id) => view.inspect(id).state.learner?.chosen?.val,
    facts: events,
    remembered: (name) => savedStates.get(name),
    everything: (ballotOffset = 0) => serializeState(view, cluster, ballotOffset),
  };
}

function toPromiseFields(vote: Vote | undefined): {
  readonly mbal: number;
  readonly mval: string | undefined;
} {
  return { mbal: vote?.bal ?? -1, mval: vote?.val };
}

/** The chosen values, computed from the durable votes in all write-ahead logs. */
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

function serializeState(view: View, { acceptors, proposers }: Cluster, ballotOffset: number): string {
  const shift = (bal: number): number => (bal < 0 ? bal : bal - ballotOffset);
  const isUp = (id: NodeId): boolean => !view.inspect(id).isDown;
  const replacer = (key: string, value: unknown): unknown => {
    if (value instanceof Map) return [...value];
    if (key === 'timer' || key === 'attempts' || key === 'asked') return undefined;
    const isBallot = ['maxBal', 'maxVBal', 'ballot', 'highest', 'bal', 'mbal'].includes(key);
    return isBallot && typeof value === 'number' ? shift(value) : value;
  };
  const nodes = [...new Set([...acceptors, ...proposers])].filter(isUp);
  const states = nodes.map((id) => [id, view.inspect(id).state, view.inspect(id).unsynced]);
  const messages = view.world.messages
    .filter(({ from, to }) => isUp(from) && isUp(to))
    .map(({ from, to, message }) => JSON.stringify({ from, to, message }, replacer))
    .toSorted();
  return JSON.stringify([states, messages], replacer);
}
