import { first, majority, type StudyCluster, type StudyProgram } from './study-world.js';

/** The answer is in the program. */
const hardCoded: StudyProgram<null> = {
  start: () => null,
  query: (_, { values }) => [values[0]],
};

interface Kept {
  readonly value?: string;
}

/** The first node keeps the value, and each proposal replaces it. */
const plainVariable: StudyProgram<Kept> = {
  start: () => ({}),
  propose: (state, value, { me, cluster }) => (me === cluster.nodes[0] ? { value } : state),
  query: (up, { nodes }) => [up.get(nodes[0] as string)?.value],
};

/** The first node keeps the first value that it hears of. */
const oneLeader: StudyProgram<Kept> = {
  ...plainVariable,
  propose: (state, value, { me, cluster }) =>
    me === cluster.nodes[0] && state.value === undefined ? { value } : state,
};

interface Copy extends Kept {
  readonly leads: boolean;
}

/** The leader copies its value to the others, and a node that hears nothing takes over. */
const failover: StudyProgram<Copy> = {
  start: (me, { nodes }) => ({ leads: me === nodes[0] }),
  propose: (state, value) => (state.leads && state.value === undefined ? { ...state, value } : state),
  hear(state, { leads, value }) {
    return leads && value !== undefined && state.value === undefined ? { ...state, value } : state;
  },
  timeOut: (state) => (state.leads ? state : { ...state, leads: true }),
  query: (up) => [...up.values()].map(({ leads, value }) => (leads ? value : undefined)),
};

interface Heard {
  /** The value that the node proposes itself. */
  readonly says?: string;
  /** The values that it knows of, by who proposes them. */
  readonly values: { readonly [node: string]: string };
}

/** Nodes tell each other their values, and each answers by the same rule once it has heard from enough of them. */
function fixedRule(enough: number): StudyProgram<Heard> {
  return {
    start: () => ({ values: {} }),
    propose: (state, value, { me }) =>
      state.says === undefined ? { says: value, values: { ...state.values, [me]: value } } : state,
    hear: (state, { says }, from) =>
      says === undefined || from in state.values
        ? state
        : { ...state, values: { ...state.values, [from]: says } },
    query: (up, cluster) =>
      [...up.values()].map(({ values }) => {
        const known = Object.values(values);
        return known.length >= enough ? first(cluster, known) : undefined;
      }),
  };
}

interface Server {
  readonly value?: string;
  /** Who serves alone: as a view server has decided, or as one of the two has heard. */
  readonly alone?: string;
}

interface Options {
  /** Whether each answer needs the word of a view server. */
  readonly asked: boolean;
  /** Whether a view server may take a slow node for a crashed one. */
  readonly guess: boolean;
}

/** The first node is the primary, the second its backup; the others are view servers, and watch them. */
function viewServer({ asked, guess }: Options): StudyProgram<Server> {
  return {
    start: () => ({}),
    propose(state, value, { me, cluster, up }) {
      const [primary, backup] = pairOf(cluster);
      if (state.value !== undefined || !(me === primary || me === backup)) return state;
      const isPassedOn = me === backup && state.alone === undefined && isTogether(up(primary));
      return state.alone === me || isPassedOn ? { ...state, value } : state;
    },
    hear(state, news, from, { me, cluster }) {
      const [primary, backup] = pairOf(cluster);
      if (!(me === primary || me === backup) || state.alone !== undefined) return state;
      if (from !== primary && from !== backup) {
        return news.alone === undefined ? state : { ...state, alone: news.alone };
      }
      const isConfirmed = me === primary && from === backup && state.value === undefined;
      return isConfirmed && news.value !== undefined ? { ...state, value: news.value } : state;
    },
    timeOut(state, missed, { me, cluster, up }) {
      const [primary, backup] = pairOf(cluster);
      if (me === primary || me === backup || state.alone !== undefined) return state;
      if (missed !== primary && missed !== backup) return state;
      const mayMiss = guess || up(missed) === undefined;
      return mayMiss ? { ...state, alone: missed === primary ? backup : primary } : state;
    },
    query(up, cluster) {
      const [primary, backup] = pairOf(cluster);
      const hasWord = cluster.nodes.slice(2).some((node) => up.has(node));
      if (asked && !hasWord) return [];
      return [primary, backup].map((node) => {
        const state = up.get(node);
        const serves = isTogether(state) ? node === primary : state?.alone === node;
        return serves ? state?.value : undefined;
      });
    },
  };
}

function pairOf({ nodes }: StudyCluster): readonly [string, string] {
  return [nodes[0] as string, nodes[1] as string];
}

function isTogether(state: Server | undefined): boolean {
  return state !== undefined && state.alone === undefined;
}

interface Voter {
  readonly vote?: string;
}

/** Each node votes for the first value that it hears of. */
const majorityVote: StudyProgram<Voter> = {
  start: () => ({}),
  propose: (state, vote) => (state.vote === undefined ? { vote } : state),
  query: (up, cluster) => [majority(votesOf(up), cluster)],
};

/** Where no value has a majority, and so many votes are missing at the most, a fixed rule decides. */
function tieBreak(missing: number): StudyProgram<Voter> {
  return {
    ...majorityVote,
    query(up, cluster) {
      const votes = votesOf(up);
      const decided = majority(votes, cluster);
      const cast = votes.filter((vote) => vote !== undefined);
      if (decided !== undefined || cast.length + missing < cluster.nodes.length) return [decided];
      const count = (value: string): number => cast.filter((vote) => vote === value).length;
      const most = Math.max(...cluster.values.map(count));
      return [
        first(
          cluster,
          cluster.values.filter((value) => count(value) === most),
        ),
      ];
    },
  };
}

/** A node votes for another value when nothing is decided for a long time, as far as it knows. */
const revote: StudyProgram<Voter> = {
  ...majorityVote,
  timeOut: (state, vote, { cluster }) =>
    state.vote === undefined || vote === undefined || !cluster.values.includes(vote) ? state : { vote },
};

function votesOf(up: ReadonlyMap<string, Voter>): readonly (string | undefined)[] {
  return [...up.values()].map(({ vote }) => vote);
}

interface Ballots {
  /** The value that the leader of a ballot has named. */
  readonly named?: string;
  /** A node's last vote, and the ballot that it was in. */
  readonly vote?: string;
  readonly ballot: number;
}

/** The second phase of Paxos alone: leaders name values without asking before. Who leads ballot 2 is called 2. */
const phaseTwoAlone: StudyProgram<Ballots> = {
  start: () => ({ ballot: 0 }),
  propose: (state, named, { me, cluster }) =>
    isLeader(cluster, me) && state.named === undefined ? { ...state, named } : state,
  hear(state, { named }, from, { me, cluster }) {
    if (isLeader(cluster, me) || named === undefined || Number(from) <= state.ballot) return state;
    return { ballot: Number(from), vote: named };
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

function isLeader({ leaders = [] }: StudyCluster, me: string): boolean {
  return leaders.includes(me);
}

interface Vote {
  readonly ballot: number;
  readonly value?: string;
}

/** A proposer leads a ballot; a node promises and votes. */
interface Paxos {
  /** The ballot that a proposer leads, or the highest that a node has heard of. */
  readonly ballot: number;
  /** The votes that the proposer was told of, by who promised. */
  readonly promises: { readonly [node: string]: Vote };
  readonly named?: string;
  readonly vote: Vote;
}

/**
 * Paxos as the study needs it: proposers take the time for the number of a ballot, so that there is always a higher one. What
 * runs in a cluster is `@synod/roles`.
 */
const paxos: StudyProgram<Paxos> = {
  start: () => ({ ballot: 0, promises: {}, vote: { ballot: 0 } }),
  timeOut: ({ vote, ...state }, _, { time, me, cluster: { leaders = [] } }) =>
    leaders.includes(me) ? { ballot: time, promises: {}, vote } : { ...state, vote },
  hear(state, news, from, { me, cluster }) {
    const { leaders = [], values, nodes } = cluster;
    if (leaders.includes(from)) return heardFromProposer(state, news);
    // The answer of a node: it has promised this ballot, or refuses it for a later one.
    if (news.ballot !== state.ballot || state.named !== undefined) return state;
    const promises = { ...state.promises, [from]: news.vote };
    if (2 * Object.keys(promises).length <= nodes.length) return { ...state, promises };
    const [latest] = Object.values(promises).toSorted((a, b) => b.ballot - a.ballot);
    return { ...state, promises, named: latest?.value ?? (values[leaders.indexOf(me)] as string) };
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

function heardFromProposer(state: Paxos, { ballot, named }: Paxos): Paxos {
  if (named === undefined) return ballot > state.ballot ? { ...state, ballot } : state;
  if (ballot < state.ballot || state.vote.ballot === ballot) return state;
  return { ...state, ballot, vote: { ballot, value: named } };
}

/** The algorithms of the study as programs, by the names of their models in `specs/study`. */
export const studyPrograms: { readonly [model: string]: StudyProgram<unknown> } = {
  HardCoded: hardCoded,
  PlainVariable: plainVariable,
  OneLeader: oneLeader,
  FixedRule: fixedRule(1),
  FixedRuleOfAll: fixedRule(2),
  Failover: failover,
  ViewServer: viewServer({ asked: true, guess: true }),
  ViewServerSure: viewServer({ asked: false, guess: false }),
  ViewServerDoubled: viewServer({ asked: false, guess: true }),
  Majority: majorityVote,
  MajorityOfFour: majorityVote,
  MajorityThreeValues: majorityVote,
  TieBreak: tieBreak(0),
  TieBreakEarly: tieBreak(1),
  Revote: revote,
  PhaseTwoAlone: phaseTwoAlone,
  MCEndlessPaxos: paxos,
};
