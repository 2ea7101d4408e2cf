// The election rules of ObservedRaft.tla.

import type { Place } from '@synod/tla';
import { deferral, serverList, type Violation } from '../monitor.js';
import { before, createBranch, isPrefix, isUpToDate, lastTerm } from './logs.js';
import { pending, violated } from './rules.js';
import {
  type Ballot,
  type Campaign,
  type Candidate,
  type Configuration,
  configurationText,
  election,
  type Leader,
  lastVote,
  type RaftState,
  type Server,
} from './state.js';
import { outdatedVoters, wrongElectorate } from './voters.js';

/** A server's term and vote, and the line that saves them. */
export interface HardState {
  readonly term: number;
  readonly vote: string | null;
  readonly place: Place;
}

/** Whether the new state keeps the vote that the server has cast in the same term. */
export function keepsVote({ currentTerm, votedFor }: Server, { term, vote }: HardState): boolean {
  return term !== currentTerm || votedFor === null || votedFor === vote;
}

export function castVote(state: RaftState, server: Server, next: HardState): Violation | undefined {
  const { name, currentTerm, votedFor } = server;
  const { term, vote } = next;
  if (term < currentTerm) {
    return violated('TermNeverDecreases', () => ({
      message: `${name} goes back from term ${currentTerm} to term ${term}`,
      evidence: [lastVote(server)],
    }));
  }
  if (keepsVote(server, next)) return saveVote(state, server, next);
  return violated('OneVotePerTerm', () => ({
    message: `${name} ${vote === null ? 'clears its vote' : `votes for ${vote}`} in term ${term}, in which it has voted for ${votedFor}`,
    evidence: [lastVote(server)],
  }));
}

export function saveVote(state: RaftState, server: Server, next: HardState): Violation | undefined {
  const { term, vote, place } = next;
  if (term === server.currentTerm && vote === server.votedFor) return undefined;
  if (vote !== null) {
    const log = before(server.log, term);
    const known = state.candidates.get(term)?.get(vote);
    const candidate: Candidate = {
      ballots: [...(known?.ballots ?? []), { voter: server.name, log, place }],
      campaign: known?.campaign ?? (vote === server.name ? campaignOf(server, term, place) : undefined),
    };
    const isNew = known?.campaign !== candidate.campaign;
    const violation =
      (isNew ? outdatedCandidate(state, server, term) : undefined) ?? count(state, vote, candidate, next);
    if (violation !== undefined) return violation;
    const rivals = candidatesOf(state, term).set(vote, candidate);
    state.situations.note('several candidates in a term', known === undefined && rivals.size === 2);
  }
  server.currentTerm = term;
  server.votedFor = vote;
  server.votePlace = place;
  return undefined;
}

function candidatesOf({ candidates }: RaftState, term: number): Map<string, Candidate> {
  return candidates.getOrInsertComputed(term, () => new Map<string, Candidate>());
}

/** A candidate has adopted the configurations in its snapshot, and perhaps those in its log. One that has lost does no harm. */
function outdatedCandidate(state: RaftState, server: Server, term: number): Violation | undefined {
  if (state.leaders.has(term)) return undefined;
  const { length } = before(server.log, term);
  const slot = state.adoptsOnAppend ? length : Math.min(server.snapshot, length);
  return outdatedVoters(state, server, slot, `campaigns in term ${term}`);
}

function campaignOf({ log, configs }: Server, term: number, place: Place): Campaign {
  const config = configs.at(-1) as Configuration;
  return { log: before(log, term), config, place, now: config, earlier: [] };
}

/**
 * Whether the server may lead a term as the sole voter, before it has saved its vote. Such a line is deferred, because the
 * configuration may be an old one, and other servers' lines may yet show who has won the term.
 */
export function winsAlone(state: RaftState, server: Server, term: number): boolean {
  const { name, log, configs, currentTerm, votedFor } = server;
  return (
    !state.leaders.has(term) &&
    term > lastTerm(log) &&
    (term > currentTerm || (term === currentTerm && votedFor === null)) &&
    (configs.at(-1) as Configuration).sets.every((voters) => voters.length === 1 && voters[0] === name)
  );
}

export function electAlone(
  state: RaftState,
  server: Server,
  term: number,
  place: Place,
): Violation | undefined {
  const campaign = campaignOf(server, term, place);
  const violation =
    outdatedCandidate(state, server, term) ?? elect(state, server.name, campaign, term, place);
  if (violation !== undefined) return violation;
  const candidates = candidatesOf(state, term);
  candidates.set(server.name, { ballots: candidates.get(server.name)?.ballots ?? [], campaign });
  return undefined;
}

/** Counts a candidate's votes after a new one, and makes it the leader if they are a quorum. */
function count(
  state: RaftState,
  name: string,
  { ballots, campaign }: Candidate,
  { term, place }: HardState,
): Violation | undefined {
  if (campaign === undefined) return undefined;
  const leader = state.leaders.get(term);
  const better = ballots.find(({ log }) => !isUpToDate(campaign.log, log));
  if (better !== undefined && (leader === undefined || leader.name === name))
    return staleCandidate(state, name, term, campaign, better);
  if (leader?.name === name) return undefined;
  if (!state.isQuorum(campaign.config, 'election', (server) => ballots.some(({ voter }) => voter === server)))
    return undefined;
  return leader === undefined ? elect(state, name, campaign, term, place) : secondLeader(leader, name);
}

function elect(
  state: RaftState,
  name: string,
  campaign: Campaign,
  term: number,
  place: Place,
): Violation | undefined {
  const { committed, committedPlace } = state;
  const wrong = wrongElectorate(state, name, campaign, term);
  if (wrong !== undefined) return wrong;
  if (term > state.commitTerm && !isPrefix(committed, campaign.log)) {
    return violated('LeaderCompleteness', () => ({
      message: `${name} wins term ${term} without ${state.entryText(committed)}, which is committed`,
      evidence: [
        [committedPlace, `${state.entryText(committed)} is committed`],
        [campaign.place, `${name} campaigns with a log that ends with ${state.entryText(campaign.log)}`],
      ],
    }));
  }
  state.situations.note('a new leader that inherits entries', campaign.log.length > 0);
  state.addLeader({ name, campaign, branch: createBranch(term, campaign.log), place, acked: new Map() });
  return undefined;
}

function staleCandidate(
  state: RaftState,
  name: string,
  term: number,
  campaign: Campaign,
  { voter, log, place }: Ballot,
): Violation {
  return pending('ElectionRestriction', term, () => ({
    message: `${voter} has ${state.entryText(log)}, but votes in term ${term} for ${name}, whose log ends with ${state.entryText(campaign.log)}`,
    evidence: [
      state.creation(log),
      [campaign.place, `${name} campaigns in term ${term}`],
      [place, `${voter} votes for ${name}`],
    ],
  }));
}

function secondLeader(leader: Leader, name: string): Violation {
  return violated('ElectionSafety', () => ({
    message: `${name} and ${leader.name} are both leaders of term ${leader.branch.term}`,
    evidence: [election(leader)],
  }));
}

export function lead(state: RaftState, server: Server, term: number, force: boolean): Violation | undefined {
  if (winsAlone(state, server, term)) return force ? undefined : deferral;
  const { name } = server;
  const leader = state.leaders.get(term);
  if (leader === undefined) return noLeader(state, term, `${name} leads term ${term}`);
  return leader.name === name ? undefined : secondLeader(leader, name);
}

/** @param claim what a server does that requires the term to have a leader */
export function noLeader(state: RaftState, term: number, claim: string): Violation {
  return pending('LeaderHasMajority', term, () => {
    const candidates = [...(state.candidates.get(term) ?? [])];
    const tallies = candidates.map(([name, { ballots, campaign }]) =>
      campaign === undefined
        ? `${name} has not saved its own vote`
        : `${name} has the votes of ${serverList(ballots.map(({ voter }) => voter))} out of ${configurationText(campaign.config)}`,
    );
    const advice =
      state.leaders.size === 0
        ? '. If the library writes its first entries without an election, set the constant FirstIndex to the index after them'
        : '';
    return {
      message: `${claim}, but nobody has won that term: ${tallies.join('; ') || `it has no votes${advice}`}`,
      evidence: candidates.flatMap(([name, { ballots }]) =>
        ballots.map(({ voter, place }) => [place, `${voter} votes for ${name} in term ${term}`] as const),
      ),
    };
  });
}
