// The variables of ObservedRaft.tla, with the line that last changed each.

import type { Place } from '@synod/tla';
import type { EntryTable } from '../entry-table.js';
import { type Explanation, type MonitorContext, serverList } from '../monitor.js';
import { hasQuorum, type Purpose, type QuorumSizes } from '../quorums.js';
import type { Situations } from '../situations.js';
import { type Branch, emptyLog, type Log, lastTerm } from './logs.js';

export interface Configuration {
  readonly slot: number;
  /** One sorted set of voters, or two if the configuration is joint. */
  readonly sets: readonly (readonly string[])[];
  readonly place?: Place;
}

export interface Server {
  readonly name: string;
  currentTerm: number;
  votedFor: string | null;
  votePlace?: Place;
  log: Log;
  logPlace?: Place;
  /** The log without the writes that are still buffered. */
  disk: Log;
  /** The logs before and after each buffered truncation. A crash may leave a prefix of one on the disk. */
  queued: readonly Log[];
  /** The entries that count as replicas once they are flushed, in ascending order. */
  buffered: Accepted[];
  /** The number of slots that its snapshot covers. */
  snapshot: number;
  /** In ascending order of slots, starting with the initial configuration. */
  readonly configs: Configuration[];
  configPlace?: Place | undefined;
  /** The last entry of its log whose configuration it has adopted, even if it has gone back to an earlier one. */
  reached: number;
  /** The configurations of the entries that it has removed since its last Configure line, with the line that removed each. */
  truncated: readonly (readonly [Configuration, Place])[];
}

/** The first Configure line for an entry. */
export interface Report extends Configuration {
  readonly term: number;
  readonly server: string;
}

/** Consecutive slots with entries of one leader. */
interface Accepted {
  readonly leader: Leader;
  readonly first: number;
  last: number;
}

export interface Ballot {
  readonly voter: string;
  readonly log: Log;
  readonly place: Place;
}

/** `campaign` and `counted` of one candidate in one term. */
export interface Campaign {
  readonly log: Log;
  readonly config: Configuration;
  readonly place: Place;
  now: Configuration;
  readonly earlier: { readonly config: Configuration; readonly until: number }[];
}

export interface Candidate {
  ballots: readonly Ballot[];
  /** Absent until the candidate has saved its own vote. */
  campaign?: Campaign | undefined;
}

export interface Leader {
  readonly name: string;
  readonly campaign: Campaign;
  readonly branch: Branch;
  /** The vote that completed the quorum. */
  readonly place: Place;
  /** For each server, the last entry of this term that it has accepted. */
  readonly acked: Map<string, { readonly slot: number; readonly place: Place }>;
}

export function configurationText({ sets }: Configuration): string {
  return sets.map((voters) => `{${serverList(voters)}}`).join(' and ');
}

export function seenTerm({ currentTerm, log }: Server): number {
  return Math.max(currentTerm, lastTerm(log));
}

/** The server removes the entries after a slot. */
export function dropConfigsAfter(server: Server, slot: number, place: Place): void {
  const { configs } = server;
  const gone = configs.splice(configs.findLastIndex((config) => config.slot <= slot) + 1);
  server.truncated = [...server.truncated, ...gone.map((config) => [config, place] as const)];
  server.reached = Math.min(server.reached, slot);
}

/** In a sorted list, the number of items whose key is below a bound. */
export function countBelow<T>(items: readonly T[], keyOf: (item: T) => number, bound: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (keyOf(items[middle] as T) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class RaftState {
  readonly candidates: Map<number, Map<string, Candidate>> = new Map();
  readonly leaders: Map<number, Leader> = new Map();
  committed: Log = emptyLog;
  committedPlace: Place | undefined;
  commitTerm = 0;
  /** Describes the first Restart that does not tell which queued writes survived. */
  guess: string | undefined;
  /** For each term, the first entry before FirstIndex that a line mentions. */
  readonly skipped: Map<number, { readonly index: number; readonly place: Place }> = new Map();
  /** Only in a lenient check: the servers whose next line is a deferred Configure. */
  readonly deferred: Set<Server> | undefined;
  /** In ascending order of slots. */
  readonly reports: Report[] = [];
  readonly initial: Configuration;
  readonly adoptsOnAppend: boolean;
  readonly entries: EntryTable;
  readonly firstIndex: number;
  readonly situations: Situations;
  readonly #quorums: readonly QuorumSizes[];
  readonly #servers = new Map<string, Server>();
  /** In ascending order of terms. */
  readonly #leaderList: Leader[] = [];

  constructor({ constants, table, situations, leniency }: MonitorContext) {
    this.deferred = leniency && new Set();
    this.initial = { slot: 0, sets: [constants.voters] };
    this.adoptsOnAppend = constants.adoptsOnAppend === true;
    this.firstIndex = constants.firstIndex;
    this.entries = table;
    this.situations = situations;
    this.#quorums = constants.quorums;
  }

  isQuorum({ sets }: Configuration, purpose: Purpose, has: (server: string) => boolean): boolean {
    return sets.every((voters) => hasQuorum(this.#quorums, purpose, voters, has));
  }

  server(name: string): Server {
    return this.#servers.getOrInsertComputed(name, () => ({
      name,
      currentTerm: 0,
      votedFor: null,
      log: emptyLog,
      disk: emptyLog,
      queued: [],
      buffered: [],
      snapshot: 0,
      configs: [this.initial],
      reached: 0,
      truncated: [],
    }));
  }

  slot(index: number): number {
    return Math.max(0, index - this.firstIndex + 1);
  }

  /** Notes an entry that is not checked, if it comes before FirstIndex. */
  skip(index: number, term: number, place: Place): void {
    if (index < this.firstIndex) this.skipped.getOrInsertComputed(term, () => ({ index, place }));
  }

  index(slot: number): number {
    return slot + this.firstIndex - 1;
  }

  get highestLeaderTerm(): number {
    return this.#leaderList.at(-1)?.branch.term ?? 0;
  }

  addLeader(leader: Leader): void {
    this.leaders.set(leader.branch.term, leader);
    this.#leaderList.splice(this.#position(leader.branch.term), 0, leader);
  }

  /** The leader of the latest term that the server has seen, if that is the server itself. */
  leadership(server: Server): Leader | undefined {
    const leader = this.leaders.get(seenTerm(server));
    return leader?.name === server.name ? leader : undefined;
  }

  /** The first leader of `term` or a later one that satisfies the predicate. */
  findLeaderFrom(term: number, predicate: (leader: Leader) => boolean): Leader | undefined {
    for (let at = this.#position(term); at < this.#leaderList.length; at += 1) {
      const leader = this.#leaderList[at] as Leader;
      if (predicate(leader)) return leader;
    }
    return undefined;
  }

  /** The leaders of `term` and later ones, latest first. */
  *leadersDownTo(term: number): Generator<Leader> {
    const first = this.#position(term);
    for (let at = this.#leaderList.length - 1; at >= first; at -= 1) yield this.#leaderList[at] as Leader;
  }

  /** Describes a log by its last entry. */
  entryText(log: Log): string {
    return log.length === 0 ? 'no entry' : `entry ${this.index(log.length)} of term ${lastTerm(log)}`;
  }

  /** The line that first stored a log's last entry. */
  creation(log: Log): Explanation['evidence'][number] {
    const place = log.length === 0 ? undefined : this.entries.place(lastTerm(log), log.length);
    return [place, `${this.entryText(log)} is first stored`];
  }

  #position(term: number): number {
    return countBelow(this.#leaderList, ({ branch }) => branch.term, term);
  }
}

export function election({ name, branch, place }: Leader): Explanation['evidence'][number] {
  return [place, `this vote makes ${name} the leader of term ${branch.term}`];
}

export function lastVote({
  name,
  votedFor,
  currentTerm,
  votePlace,
}: Server): Explanation['evidence'][number] {
  const action = votedFor === null ? 'enters' : `votes for ${votedFor} in`;
  return [votePlace, `${name} ${action} term ${currentTerm}`];
}

export function lastWrite(
  state: RaftState,
  { name, log, logPlace }: Server,
): Explanation['evidence'][number] {
  return [logPlace, `the log of ${name} ends with ${state.entryText(log)}`];
}
