// Proposes the next line of a random trace. A proposal follows the protocol, so that a run gets far, but nothing checks it.

import type { Json, TlaSet, TlaValue } from '@synod/tla';
import { type Cluster, commands, type Line } from './module.js';

/** Returns an integer from 0 to `n - 1`. */
export type Random = (n: number) => number;

export interface LineGenerator {
  /** Defines the operator `Overview`, whose value `propose` takes. */
  readonly overview: string;
  propose(overview: TlaValue, cluster: Cluster, random: Random): Line;
}

function pick<T>(random: Random, items: readonly T[]): T {
  return items[random(items.length)] as T;
}

function weighted(random: Random, choices: readonly (readonly [weight: number, () => Line])[]): Line {
  return pick(
    random,
    choices.flatMap(([weight, choice]) => Array.from({ length: weight }, () => choice)),
  )();
}

function subset(random: Random, servers: readonly string[]): string[] {
  const kept = pick(random, servers);
  return servers.filter((server) => server === kept || random(2) === 0);
}

function toggled(voters: readonly string[], server: string): string[] {
  const others = voters.filter((voter) => voter !== server);
  return others.length === voters.length || others.length === 0 ? [...others, server] : others;
}

/** Changes one parameter of a line. */
export function corrupt([action, ...parameters]: Line, { servers }: Cluster, random: Random): Line {
  const change = (value: Json): Json => {
    if (typeof value === 'number') return Math.max(0, value + pick(random, [-2, -1, -1, 1, 1, 2]));
    if (value === 'x' || value === 'y') return value === 'x' ? 'y' : 'x';
    if (typeof value === 'string') return pick(random, servers);
    return action === 'Configure' ? subset(random, servers) : changeOne(value as Json[]);
  };
  const changeOne = (values: readonly Json[]): Json[] => {
    const target = random(Math.max(1, values.length));
    return values.map((value, at) => (at === target ? change(value) : value));
  };
  return [action, ...(changeOne(parameters) as [string, ...Json[]])];
}

/** A line of ObservedStateMachine.tla. */
export function clientLine(lastCommitted: number, { servers }: Cluster, random: Random): Line {
  const server = pick(random, servers);
  const index = lastCommitted - random(2);
  const id = pick(random, commands);
  return pick<Line>(random, [
    ['Digest', server, index, 'x'],
    ['Execute', server, index, id],
    ['Acknowledge', server, id],
    ['StartRead', server, 'x'],
    ['Read', server, 'x', index],
  ]);
}

type Entry = [term: number, command: string];

interface RaftServer {
  readonly name: string;
  readonly term: number;
  readonly vote: string;
  readonly log: Entry[];
  readonly voters: TlaSet;
  readonly truncated: TlaSet;
  readonly slot: number;
  readonly durable: number;
}

interface RaftLeader {
  readonly name: string;
  readonly term: number;
  readonly log: Entry[];
}

/** The element type of each set in `Overview`. */
interface Overview {
  readonly servers: RaftServer;
  readonly leaders: RaftLeader;
  readonly decided: { readonly index: number; readonly value: string };
}

function records<Field extends keyof Overview>(overview: TlaValue, field: Field): readonly Overview[Field][] {
  return (overview as Record<string, TlaSet>)[field]?.elements as unknown as Overview[Field][];
}

function electionLine(servers: readonly RaftServer[], isCalm: boolean, first: number, random: Random): Line {
  const { name, term, vote, log } = pick(random, servers);
  const highest = Math.max(...servers.map((server) => server.term));
  const candidates = servers.filter((server) => server.vote === server.name && server.term >= term);
  const candidate = candidates.length === 0 ? { name, term: term + 1 } : pick(random, candidates);
  return weighted(random, [
    [isCalm ? 2 : 1, () => ['Vote', name, name, pick(random, [highest, term]) + 1]],
    [isCalm ? 2 : 8, () => ['Vote', name, candidate.name, candidate.term]],
    [1, () => ['Vote', name, pick(random, [vote, 'None']), term]],
    [2, () => ['Enter', name, highest]],
    [1, () => ['Store', name, first + log.length, term + 1, 'x']],
    [1, () => ['Lead', candidate.name, candidate.term]],
  ]);
}

function replicationLine(server: RaftServer, leader: RaftLeader, first: number, random: Random): Line {
  const { name, log } = server;
  let shared = 0;
  while (shared < log.length && log[shared]?.[0] === leader.log[shared]?.[0]) shared += 1;
  // Any server may be the first to store the leader's next entry.
  const source: Entry[] = [...leader.log, [leader.term, pick(random, commands)]];
  const from = Math.max(-1, shared - random(3));
  const batch = [...(from < 0 ? [[0, 'x']] : []), ...source.slice(Math.max(0, from))];
  const slot = Math.max(0, leader.log.length - 1 - random(3));
  const [term, command] = source[slot] as Entry;
  return weighted(random, [
    [6, () => ['Store', name, first + shared, ...(source[shared] as Entry)]],
    [4, () => ['StoreBatch', name, first + from, batch.slice(0, batch.length - random(3))]],
    [4, () => ['Buffer', name, first + from, batch.slice(0, batch.length - random(3))]],
    [2, () => ['Flush', name, first + log.length - random(3)]],
    [2, () => ['Truncate', name, first + shared - 1 - random(2)]],
    [3, () => ['Commit', name, first + log.length - random(3)]],
    [3, () => ['Apply', name, first + slot, term, command]],
    [1, () => ['Snapshot', name, first + slot, term]],
  ]);
}

function membershipLine(
  { name, log, voters: current, truncated }: RaftServer,
  leader: RaftServer,
  { servers, voters: initial, firstIndex }: Cluster,
  random: Random,
): Line {
  const voters = current.elements as string[];
  const leaderVoters = leader.voters.elements as string[];
  const last = firstIndex + log.length - 1;
  return weighted(random, [
    [2, () => ['Configure', name, last, toggled(voters, pick(random, servers)), []]],
    [1, () => ['Configure', name, last, subset(random, servers), voters]],
    [2, () => ['Configure', name, last + 1, [name], []]],
    [2, () => ['Configure', leader.name, firstIndex + leader.slot, toggled(leaderVoters, name), []]],
    [3, () => ['Configure', name, firstIndex + leader.slot - 1, leaderVoters, []]],
    [1, () => ['Configure', name, firstIndex - 1, [...initial], []]],
    [
      2,
      () => [
        'Configure',
        name,
        last - random(2),
        pick(random, [voters, ...truncated.elements.map((set) => (set as TlaSet).elements as string[])]),
        [],
      ],
    ],
  ]);
}

export const raftLines: LineGenerator = {
  overview: `Overview == [
  servers |-> {[name |-> s, term |-> currentTerm[s], vote |-> votedFor[s], log |-> log[s],
                voters |-> UNION ConfigOf(s).sets, truncated |-> UNION {c.sets : c \\in configs[s].truncated},
                slot |-> ConfigOf(s).slot, durable |-> Len(disk[s])] : s \\in Server},
  leaders |-> {[name |-> leader[t], term |-> t, log |-> led[t]] : t \\in DOMAIN leader}]`,
  propose(overview, cluster, random) {
    const servers = records(overview, 'servers');
    const leaders = records(overview, 'leaders').toSorted((a, b) => b.term - a.term);
    const isCalm = servers.every(({ term }) => term <= (leaders[0]?.term ?? -1));
    const leader = leaders[random(4) === 0 ? 1 : 0] ?? leaders[0];
    if (leader === undefined || random(isCalm ? 5 : 2) === 0)
      return electionLine(servers, isCalm, cluster.firstIndex, random);
    const leading = servers.find(({ name }) => name === leader.name) as RaftServer;
    const server = pick(random, [leading, ...servers]);
    const { name, term, vote, log, durable } = server;
    return weighted(random, [
      [12, () => replicationLine(server, leader, cluster.firstIndex, random)],
      [1, () => ['Restart', name, term, vote, cluster.firstIndex + pick(random, [log.length, durable]) - 1]],
      [3, () => membershipLine(server, leading, cluster, random)],
    ]);
  },
};

export const logLines: LineGenerator = {
  overview: `Overview == [
  decided |-> {[index |-> i, value |-> decided[i]] : i \\in DOMAIN decided}]`,
  propose(overview, { servers, voters, firstIndex }, random) {
    const decided = records(overview, 'decided');
    const valueAt = (slot: number): string =>
      decided.find((entry) => entry.index === slot)?.value ?? (random(5) === 0 ? 'y' : 'x');
    const server = pick(random, servers);
    const index = firstIndex + decided.length + pick(random, [-2, -1, 0, 0, 0, 1]);
    const values = Array.from({ length: random(4) }, (_, at) => valueAt(index + at));
    return weighted(random, [
      [8, () => ['Write', server, index, valueAt(index)]],
      [3, () => ['WriteBatch', server, index, values]],
      [1, () => ['Truncate', server, index]],
      [6, () => ['Decide', server, index, valueAt(index)]],
      [3, () => ['Apply', server, index - 1, valueAt(index - 1)]],
      [4, () => ['Commit', server, firstIndex + random(3) - 1]],
      [1, () => ['Restart', server]],
      [2, () => ['Snapshot', server, index - 1]],
      [1, () => ['Configure', server, index + 1, toggled(voters, server)]],
    ]);
  },
};
