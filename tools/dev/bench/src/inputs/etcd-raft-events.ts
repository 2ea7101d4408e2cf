// A cluster of three servers that logs the actions of tla/etcdraft.tla in etcd-io/raft.
import type { Event, Random } from './event-streams.js';

const servers = ['s1', 's2', 's3'];
const roundsPerTerm = 200;

interface Cluster {
  term: number;
  leader: string;
  /** The length of every log, between rounds. */
  length: number;
  /** The term of their last entry. */
  lastTerm: number;
}

const event = (action: string, ...params: unknown[]): Event => ({ action, params });

/** No message is lost, so a run has elections and replication, but no conflicts between logs. */
export function* etcdRaft(below: Random): Generator<Event> {
  const cluster: Cluster = { term: 0, leader: '', length: 0, lastTerm: 0 };
  for (;;) {
    yield* election(cluster, servers[below(servers.length)] as string);
    for (let round = 0; round < roundsPerTerm; round++) {
      yield* replication(cluster, 1 + below(3));
      if (below(4) === 0) yield* heartbeats(cluster);
    }
    yield* heartbeats(cluster);
    yield event('StepDownToFollower', cluster.leader);
  }
}

const followersOf = ({ leader }: Cluster): readonly string[] => servers.filter((server) => server !== leader);

function request({ term, leader }: Cluster, mtype: string, mdest: string, fields: object): object {
  return { mtype, mterm: term, msource: leader, mdest, ...fields };
}

function response({ term, leader }: Cluster, mtype: string, msource: string, fields: object): object {
  return { mtype, mterm: term, msource, mdest: leader, ...fields };
}

function* election(cluster: Cluster, leader: string): Generator<Event> {
  const lastEntry = { mlastLogTerm: cluster.lastTerm, mlastLogIndex: cluster.length };
  cluster.term += 1;
  cluster.leader = leader;
  yield event('Timeout', leader);
  for (const server of servers) yield event('RequestVote', leader, server);
  yield event('Ready', leader);
  for (const follower of followersOf(cluster)) {
    const received = event('Receive', request(cluster, 'RequestVoteRequest', follower, lastEntry));
    // The first step only adopts the term.
    yield* [received, received, event('Ready', follower)];
  }
  for (const server of servers)
    yield event('Receive', response(cluster, 'RequestVoteResponse', server, { mvoteGranted: true }));
  yield event('BecomeLeader', leader);
}

function* replication(cluster: Cluster, entries: number): Generator<Event> {
  const { term, leader, length } = cluster;
  const append = {
    msubtype: 'app',
    mprevLogIndex: length,
    mprevLogTerm: cluster.lastTerm,
    mentries: Array.from({ length: entries }, () => ({ term, type: 'ValueEntry', value: { val: 0 } })),
    mcommitIndex: length,
  };
  cluster.length += entries;
  cluster.lastTerm = term;
  for (let i = 0; i < entries; i++) yield event('ClientRequest', leader, 0);
  yield event('AppendEntriesToSelf', leader);
  for (const follower of followersOf(cluster))
    yield event('AppendEntries', leader, follower, [length + 1, cluster.length + 1]);
  yield event('Ready', leader);
  for (const follower of followersOf(cluster)) {
    const received = event('Receive', request(cluster, 'AppendEntriesRequest', follower, append));
    // The first step appends the entries. The second could do so again, so its state shows that it replies.
    const pendingMessages = { '#map': [[acknowledgement(cluster, follower, 'app', cluster.length), 1]] };
    yield* [received, { ...received, state: { pendingMessages } }, event('Ready', follower)];
  }
  for (const server of servers)
    yield event('Receive', acknowledgement(cluster, server, 'app', cluster.length));
  yield { ...event('AdvanceCommitIndex', leader), state: { commitIndex: { [leader]: cluster.length } } };
}

function* heartbeats(cluster: Cluster): Generator<Event> {
  const beat = {
    msubtype: 'heartbeat',
    mprevLogIndex: 0,
    mprevLogTerm: 0,
    mentries: [],
    mcommitIndex: cluster.length,
  };
  for (const follower of followersOf(cluster)) yield event('Heartbeat', cluster.leader, follower);
  yield event('Ready', cluster.leader);
  for (const follower of followersOf(cluster)) {
    yield event('Receive', request(cluster, 'AppendEntriesRequest', follower, beat));
    yield event('Ready', follower);
    yield event('Receive', acknowledgement(cluster, follower, 'heartbeat', 0));
  }
}

function acknowledgement(cluster: Cluster, server: string, msubtype: string, mmatchIndex: number): object {
  return response(cluster, 'AppendEntriesResponse', server, { msubtype, msuccess: true, mmatchIndex });
}
