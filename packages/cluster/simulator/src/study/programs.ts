import { firstValue, majority, type StudyCluster, type StudyProgram } from './world.js';

// In these programs, `hear` handles a message, which is the sender's current state. `query` returns the results that a
// client can read, given the states of the nodes that are `up`.

/** Always returns a constant. */
const hardCoded: StudyProgram<null> = {
  start: () => null,
  query: (_, { values }) => [values[0]],
};

interface Register {
  readonly value?: string;
}

/** The first node stores the value, and each proposal overwrites it. */
const plainVariable: StudyProgram<Register> = {
  start: () => ({}),
  propose: (state, value, { me: self, cluster }) => (self === cluster.nodes[0] ? { value } : state),
  query: (up, { nodes }) => [up.get(nodes[0] as string)?.value],
};

/** The first node stores the first value that it receives. */
const oneLeader: StudyProgram<Register> = {
  ...plainVariable,
  propose: (state, value, { me: self, cluster }) =>
    self === cluster.nodes[0] && state.value === undefined ? { value } : state,
};

interface ReplicaState extends Register {
  readonly isLeading: boolean;
}

/** The leader replicates its value to the others, and any node takes over after a timeout. */
const failover: StudyProgram<ReplicaState> = {
  start: (self, { nodes }) => ({ isLeading: self === nodes[0] }),
  propose: (state, value) => (state.isLeading && state.value === undefined ? { ...state, value } : state),
  hear(state, { isLeading, value }) {
    return isLeading && value !== undefined && state.value === undefined ? { ...state, value } : state;
  },
  timeOut: (state) => (state.isLeading ? state : { ...state, isLeading: true }),
  query: (up) => [...up.values()].map(({ isLeading, value }) => (isLeading ? value : undefined)),
};

interface ExchangeState {
  /** The node's own proposal (`says` in FixedRule.tla). */
  readonly proposal?: string;
  /** The proposals that the node has received, by proposer. */
  readonly values: { readonly [node: string]: string };
}

/** Nodes exchange their proposals. Each applies the same deterministic rule once it has `threshold` of them. */
function fixedRule(threshold: number): StudyProgram<ExchangeState> {
  return {
    start: () => ({ values: {} }),
    propose: (state, value, { me: self }) =>
      state.proposal === undefined ? { proposal: value, values: { ...state.values, [self]: value } } : state,
    hear: (state, { proposal }, from) =>
      proposal === undefined || from in state.values
        ? state
        : { ...state, values: { ...state.values, [from]: proposal } },
    query: (up, cluster) =>
      [...up.values()].map(({ values }) => {
        const known = Object.values(values);
        return known.length >= threshold ? firstValue(cluster, known) : undefined;
      }),
  };
}

interface Server {
  readonly value?: string;
  /** The server that continues alone after a failover. A view server chooses it, and the primary and backup learn it. */
  readonly soleServer?: string;
}

interface ViewServerOptions {
  /** Whether every response needs a view server's confirmation. */
  readonly confirmsReads: boolean;
  /** Whether the failure detector is imperfect, so that a view server may suspect a node that is only slow. */
  readonly maySuspectSlow: boolean;
}

/**
 * Primary-backup replication. The first node is the primary, the second the backup, and the others are view servers
 * that monitor them.
 */
function viewServer({ confirmsReads, maySuspectSlow }: ViewServerOptions): StudyProgram<Server> {
  return {
    start: () => ({}),
    propose(state, value, { me: self, cluster, up }) {
      const [primary, backup] = primaryAndBackup(cluster);
      if (state.value !== undefined || !(self === primary || self === backup)) return state;
      const isForwarded = self === backup && state.soleServer === undefined && isReplicating(up(primary));
      return state.soleServer === self || isForwarded ? { ...state, value } : state;
    },
    hear(state, remote, from, { me: self, cluster }) {
      const [primary, backup] = primaryAndBackup(cluster);
      if (!(self === primary || self === backup) || state.soleServer !== undefined) return state;
      if (from !== primary && from !== backup) {
        return remote.soleServer === undefined ? state : { ...state, soleServer: remote.soleServer };
      }
      const isConfirmed = self === primary && from === backup && state.value === undefined;
      return isConfirmed && remote.value !== undefined ? { ...state, value: remote.value } : state;
    },
    timeOut(state, suspect, { me: self, cluster, up }) {
      const [primary, backup] = primaryAndBackup(cluster);
      if (self === primary || self === backup || state.soleServer !== undefined) return state;
      if (suspect !== primary && suspect !== backup) return state;
      const maySuspect = maySuspectSlow || up(suspect) === undefined;
      return maySuspect ? { ...state, soleServer: suspect === primary ? backup : primary } : state;
    },
    query(up, cluster) {
      const [primary, backup] = primaryAndBackup(cluster);
      const hasViewServer = cluster.nodes.slice(2).some((node) => up.has(node));
      if (confirmsReads && !hasViewServer) return [];
      return [primary, backup].map((node) => {
        const state = up.get(node);
        const serves = isReplicating(state) ? node === primary : state?.soleServer === node;
        return serves ? state?.value : undefined;
      });
    },
  };
}

function primaryAndBackup({ nodes }: StudyCluster): readonly [string, string] {
  return [nodes[0] as string, nodes[1] as string];
}

/** Whether a server is up and still acts as one of a primary-backup pair. */
function isReplicating(state: Server | undefined): boolean {
  return state !== undefined && state.soleServer === undefined;
}

interface Voter {
  readonly vote?: string;
}

/** Each node votes for the first value that it receives. */
const majorityVote: StudyProgram<Voter> = {
  start: () => ({}),
  propose: (state, vote) => (state.vote === undefined ? { vote } : state),
  query: (up, cluster) => [majority(votesOf(up), cluster)],
};

/** If no value has a majority and at most `maxMissing` votes are missing, a deterministic rule breaks the tie. */
function tieBreak(maxMissing: number): StudyProgram<Voter> {
  return {
    ...majorityVote,
    query(up, cluster) {
      const votes = votesOf(up);
      const decided = majority(votes, cluster);
      const cast = votes.filter((vote) => vote !== undefined);
      if (decided !== undefined || cast.length + maxMissing < cluster.nodes.length) return [decided];
      const count = (value: string): number => cast.filter((vote) => vote === value).length;
      const maxCount = Math.max(...cluster.values.map(count));
      return [
        firstValue(
          cluster,
          cluster.values.filter((value) => count(value) === maxCount),
        ),
      ];
    },
  };
}

/** A node may change its vote after a timeout. */
const revote: StudyProgram<Voter> = {
  ...majorityVote,
  timeOut: (state, vote, { cluster }) =>
    state.vote === undefined || vote === undefined || !cluster.values.includes(vote) ? state : { vote },
};

function votesOf(up: ReadonlyMap<string, Voter>): readonly (string | undefined)[] {
  return [...up.values()].map(({ vote }) => vote);
}

interface BallotState {
  /** The value that a ballot's leader has proposed (`named` in the specification). */
  readonly proposal?: string;
  /** A node's last vote. `ballot` is the ballot of that vote. */
  readonly vote?: string;
  readonly ballot: number;
}

/** Paxos without phase 1: leaders propose without collecting promises. A leader's name is its ballot number. */
const phaseTwoOnly: StudyProgram<BallotState> = {
  start: () => ({ ballot: 0 }),
  propose: (state, proposal, { me: self, cluster }) =>
    isLeader(cluster, self) && state.proposal === undefined ? { ...state, proposal } : state,
  hear(state, { proposal }, from, { me: self, cluster }) {
    if (isLeader(cluster, self) || proposal === undefined || Number(from) <= state.ballot) return state;
    return { ballot: Number(from), vote: proposal };
  },
  query(up, cluster) {
    const ballots = new Set([...up.values()].map(({ ballot }) => ballot));
    return [...ballots].map((ballot) =>
      majority(
        [...up.values()].map((state) => (state.ballot === ballot ? state.vote : undefined)),
        cluster,
      ),
    );
  },
};

function isLeader({ leaders = [] }: StudyCluster, self: string): boolean {
  return leaders.includes(self);
}

interface Vote {
  readonly ballot: number;
  readonly value?: string;
}

/** The state of a proposer or an acceptor. */
interface PaxosState {
  /** A proposer's current ballot, or the highest ballot that an acceptor has seen. */
  readonly ballot: number;
  /** The votes reported to the proposer, by acceptor. */
  readonly promises: { readonly [node: string]: Vote };
  readonly proposal?: string;
  readonly vote: Vote;
}

/**
 * A minimal Paxos, for comparison with the other algorithms; the production implementation is `@synod/roles`. Proposers use the current time as the
 * ballot number, so a higher ballot always exists.
 */
const paxos: StudyProgram<PaxosState> = {
  start: () => ({ ballot: 0, promises: {}, vote: { ballot: 0 } }),
  timeOut: ({ vote, ...state }, _, { time, me: self, cluster: { leaders = [] } }) =>
    leaders.includes(self) ? { ballot: time, promises: {}, vote } : { ...state, vote },
  hear(state, remote, from, { me: self, cluster }) {
    const { leaders = [], values, nodes } = cluster;
    if (leaders.includes(from)) return onProposerMessage(state, remote);
    // An acceptor's response: it has either promised this ballot or rejected it for a higher one.
    if (remote.ballot !== state.ballot || state.proposal !== undefined) return state;
    const promises = { ...state.promises, [from]: remote.vote };
    if (2 * Object.keys(promises).length <= nodes.length) return { ...state, promises };
    const [latest] = Object.values(promises).toSorted((a, b) => b.ballot - a.ballot);
    return { ...state, promises, proposal: latest?.value ?? (values[leaders.indexOf(self)] as string) };
  },
  query(up, cluster) {
    const votes = [...up.values()].map(({ vote }) => vote);
    return votes.map(({ ballot }) =>
      majority(
        votes.map((vote) => (vote.ballot === ballot ? vote.value : undefined)),
        cluster,
      ),
    );
  },
};

function onProposerMessage(state: PaxosState, { ballot, proposal }: PaxosState): PaxosState {
  if (proposal === undefined) return ballot > state.ballot ? { ...state, ballot } : state;
  if (ballot < state.ballot || state.vote.ballot === ballot) return state;
  return { ...state, ballot, vote: { ballot, value: proposal } };
}

/** Executable versions of the consensus algorithms in `specs/study`, keyed by model name. */
export const studyPrograms: { readonly [model: string]: StudyProgram<unknown> } = {
  HardCoded: hardCoded,
  PlainVariable: plainVariable,
  OneLeader: oneLeader,
  FixedRule: fixedRule(1),
  FixedRuleOfAll: fixedRule(2),
  Failover: failover,
  ViewServer: viewServer({ confirmsReads: true, maySuspectSlow: true }),
  ViewServerSure: viewServer({ confirmsReads: false, maySuspectSlow: false }),
  ViewServerDoubled: viewServer({ confirmsReads: false, maySuspectSlow: true }),
  Majority: majorityVote,
  MajorityOfFour: majorityVote,
  MajorityThreeValues: majorityVote,
  TieBreak: tieBreak(0),
  TieBreakEarly: tieBreak(1),
  Revote: revote,
  PhaseTwoAlone: phaseTwoOnly,
  MCEndlessPaxos: paxos,
};
