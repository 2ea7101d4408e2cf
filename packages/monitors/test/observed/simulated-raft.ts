// A Raft cluster under seeded faults, with many changes of members, that logs the lines of ObservedRaft.

import { seededRandom } from '../replicated-log/corrupt.js';

export interface Design {
  readonly adoptsOnAppend: boolean;
  /** Sets `AdoptsOnAppend`, if that is true. */
  readonly declares: boolean;
  /** A follower logs one `StoreBatch` and at most one `Configure` for a message. */
  readonly batches: boolean;
  /** A leader logs `Configure` before `Store`. */
  readonly configuresFirst: boolean;
  readonly joint: boolean;
  readonly learners: boolean;
  /** The first configuration is entry 1, which no leader creates, and the header has no `Voters`. */
  readonly bootstraps: boolean;
  readonly logsRevert: boolean;
  readonly logsCommit: boolean;
  /** A snapshot does not keep the index of its configuration's entry. */
  readonly usesSnapshotIndex: boolean;
  /** A new server logs `Configure` after a restart even if it knows no voters. */
  readonly logsNoVoters: boolean;
}

export type Bug =
  | 'changes before it commits'
  | 'applies a change to the first voters'
  | 'applies a change twice'
  | 'skips a change'
  | 'counts learners'
  | 'keeps a truncated change'
  | 'reverts too far'
  | 'restarts without the changes in its log'
  | 'restarts with the first voters'
  | 'installs a snapshot without its voters'
  | 'installs a snapshot without its configuration'
  | 'installs a snapshot without its outgoing voters';

export interface Run {
  readonly design: Design;
  readonly constants: object;
  readonly events: readonly { readonly action: string; readonly params: readonly unknown[] }[];
  /** The number of events before the bug first made a difference. */
  readonly firedAt: number | undefined;
}

type Names = readonly string[];
type Configuration = Readonly<{ index: number; voters: Names; outgoing: Names; learners: Names }>;
/** Each server in `toggles` joins or leaves the voters. A change that is not joint ends a joint configuration. */
type Change = Readonly<{ toggles: Names; joint: boolean; learners: Names }>;
type Entry = Readonly<{ term: number; command: number; change?: Change }>;
type Snapshot = Readonly<{ index: number; configuration: Configuration }>;

interface Server {
  readonly name: string;
  term: number;
  vote: string;
  role: 'follower' | 'candidate' | 'leader';
  /** Includes the entries that the snapshot covers. */
  log: Entry[];
  snapshot: Snapshot;
  configuration: Configuration;
  commit: number;
  applied: number;
  side: number;
  votes: Set<string>;
  next: Map<string, number>;
  match: Map<string, number>;
}

export const names: Names = ['a', 'b', 'c', 'd', 'e'];

const termAt = (log: readonly Entry[], index: number) => log[index - 1]?.term ?? 0;
const membersOf = ({ voters, outgoing }: Configuration) => JSON.stringify([voters, outgoing]);
const votesIn = ({ voters, outgoing }: Configuration, name: string) =>
  [...voters, ...outgoing].includes(name);

function changed(base: Configuration, { toggles, joint, learners }: Change, index: number): Configuration {
  const voters = names.filter((name) => base.voters.includes(name) !== toggles.includes(name));
  return { index, voters, outgoing: joint ? base.voters : [], learners };
}

function configurationAt({ log, snapshot }: Server, last: number): Configuration {
  let { configuration } = snapshot;
  for (let index = snapshot.index + 1; index <= last; index++) {
    const change = log[index - 1]?.change;
    if (change) configuration = changed(configuration, change, index);
  }
  return configuration;
}

function isQuorum({ voters, outgoing }: Configuration, has: (name: string) => boolean): boolean {
  const hasMajority = (group: Names) => 2 * group.filter(has).length > group.length;
  return hasMajority(voters) && (outgoing.length === 0 || hasMajority(outgoing));
}

/** Runs a cluster. The seed chooses the schedule, and the parts of the design that are not `fixed`. */
export function simulate(seed: number, fixed: Partial<Design> = {}, bug?: Bug, steps = 2500): Run {
  const random = seededRandom(seed);
  const pick = <T>(items: readonly T[]) => items[random(items.length)] as T;
  const toss = () => random(2) === 0;
  const design: Design = {
    adoptsOnAppend: random(3) > 0,
    declares: toss(),
    batches: toss(),
    configuresFirst: toss(),
    joint: toss(),
    learners: toss(),
    bootstraps: toss(),
    logsRevert: toss(),
    logsCommit: toss(),
    usesSnapshotIndex: toss(),
    logsNoVoters: toss(),
    ...fixed,
  };
  const Voters = names.slice(0, pick([1, 2, 3, 3, 3, 4, 5]));
  const first: Configuration = {
    index: 0,
    voters: design.bootstraps ? [] : Voters,
    outgoing: [],
    learners: [],
  };
  const events: Run['events'][number][] = [];
  const network: (() => void)[] = [];
  let firedAt: number | undefined;
  let commands = 0;
  const servers = names.map((name): Server => {
    const durable = { term: 0, vote: 'None', log: [], snapshot: { index: 0, configuration: first } };
    const election = {
      role: 'follower' as const,
      votes: new Set<string>(),
      next: new Map(),
      match: new Map(),
    };
    return { name, ...durable, ...election, configuration: first, commit: 0, applied: 0, side: 0 };
  });

  const emit = (s: Server, action: string, ...rest: unknown[]) =>
    events.push({ action, params: [s.name, ...rest] });

  /** Returns `wrong` if this bug is seeded and strikes. */
  function unless(seeded: Bug, right: Configuration, wrong: Configuration): Configuration {
    if (bug !== seeded || membersOf(right) === membersOf(wrong) || wrong.voters.length === 0 || toss())
      return right;
    firedAt ??= events.length;
    return wrong;
  }

  function report(s: Server) {
    const { index, voters, outgoing } = s.configuration;
    if (voters.length > 0 || design.logsNoVoters) emit(s, 'Configure', index, voters, outgoing);
  }

  /** Adopts the entry at `index`, and tells whether it is a change. */
  function adopt(s: Server, index: number): boolean {
    const change = s.log[index - 1]?.change;
    if (!change) return false;
    const before = s.configuration;
    let after = changed(before, change, index);
    if (s.role !== 'leader' && index > 1) {
      const everyone = names.filter((name) => [...after.voters, ...after.learners].includes(name));
      after = unless(
        'applies a change to the first voters',
        after,
        changed({ ...first, voters: Voters }, change, index),
      );
      after = unless('applies a change twice', after, changed(after, change, index));
      after = unless('counts learners', after, { ...after, voters: everyone });
      after = unless('skips a change', after, before);
    }
    s.configuration = after;
    return after !== before;
  }

  function send(from: Server, to: Server, receive: () => void) {
    const { term } = from;
    network.push(() => {
      if (from.side !== to.side) return;
      if (term > to.term) {
        Object.assign(to, { term, vote: 'None', role: 'follower' });
        emit(to, 'Enter', term);
      }
      if (term === to.term) receive();
    });
  }

  function campaign(s: Server) {
    // A server that an uncommitted entry removes may still be needed as leader.
    const mayLead = votesIn(s.configuration, s.name) || s.configuration.index > Math.max(s.commit, 1);
    const hasUnappliedChange = s.log.slice(s.applied, s.commit).some(({ change }) => change);
    if (s.role === 'leader' || !mayLead || (!design.adoptsOnAppend && hasUnappliedChange)) return;
    Object.assign(s, { term: s.term + 1, vote: s.name, role: 'candidate', votes: new Set() });
    emit(s, 'Vote', s.name, s.term);
    const last = s.log.length;
    const lastTerm = termAt(s.log, last);
    for (const voter of servers.filter((other) => other !== s && votesIn(s.configuration, other.name))) {
      send(s, voter, () => {
        const advantage = lastTerm - termAt(voter.log, voter.log.length) || last - voter.log.length;
        if (voter.vote !== 'None' || advantage < 0) return;
        voter.vote = s.name;
        emit(voter, 'Vote', s.name, voter.term);
        send(voter, s, () => countVote(s, voter));
      });
    }
    countVote(s, s);
  }

  function countVote(s: Server, voter: Server) {
    s.votes.add(voter.name);
    if (s.role !== 'candidate' || !isQuorum(s.configuration, (name) => s.votes.has(name))) return;
    Object.assign(s, { role: 'leader', next: new Map(), match: new Map() });
    if (seed % 2 === 0) emit(s, 'Lead', s.term);
    propose(s);
  }

  function propose(s: Server, change?: Change) {
    const index = s.log.push({ term: s.term, command: ++commands, ...(change && { change }) });
    const adopted = design.adoptsOnAppend && adopt(s, index);
    if (adopted && design.configuresFirst) report(s);
    emit(s, 'Store', index, s.term, commands);
    if (adopted && !design.configuresFirst) report(s);
    acknowledge(s, s, index);
    if (random(3) > 0) replicate(s);
  }

  function proposeChange(s: Server) {
    const { voters, outgoing } = s.configuration;
    const settled = design.adoptsOnAppend ? s.commit : s.applied;
    if (s.log.slice(settled).some(({ change }) => change)) return;
    const joint = design.joint && outgoing.length === 0 && random(3) > 0;
    const keepsVoters = outgoing.length > 0 || (design.learners && random(4) === 0);
    const toggles = joint ? names.filter(toss) : keepsVoters ? [] : [pick(names)];
    const after = changed(s.configuration, { toggles, joint, learners: [] }, 0).voters;
    if (after.length === 0 || (after.length < voters.length && after.length < 3 && toss())) return;
    if (!joint && toggles.length > 0 && termAt(s.log, s.commit) !== s.term) {
      if (bug !== 'changes before it commits') return;
      firedAt ??= events.length;
    }
    const learners = names.filter((name) => design.learners && !after.includes(name) && toss());
    propose(s, { toggles, joint, learners });
  }

  function commit(s: Server, index: number) {
    if (index <= s.commit) return;
    s.commit = index;
    if (design.logsCommit) emit(s, 'Commit', index);
  }

  function acknowledge(s: Server, follower: Server, stored: number) {
    if (s.role !== 'leader') return;
    s.match.set(follower.name, Math.max(stored, s.match.get(follower.name) ?? 0));
    s.next.set(follower.name, stored + 1);
    let index = s.log.length;
    while (index > s.commit && !isQuorum(s.configuration, (name) => (s.match.get(name) ?? 0) >= index))
      index--;
    if (termAt(s.log, index) === s.term) commit(s, index);
    if (!votesIn(s.configuration, s.name) && s.configuration.index <= s.commit) s.role = 'follower';
  }

  function replicate(s: Server) {
    const { snapshot, configuration, commit: committed } = s;
    if (s.role !== 'leader') return;
    for (const to of servers) {
      if (to === s || !(votesIn(configuration, to.name) || configuration.learners.includes(to.name)))
        continue;
      const previous = Math.min(s.log.length, (s.next.get(to.name) ?? s.log.length) - 1);
      const sendsSnapshot = previous < snapshot.index;
      const log = s.log.slice(0, sendsSnapshot ? snapshot.index : previous + pick([1, 3, 20]));
      send(s, to, () => {
        to.role = 'follower';
        if (sendsSnapshot) install(to, snapshot, log);
        else if (termAt(to.log, previous) === termAt(log, previous)) append(to, log, previous, committed);
        else return send(to, s, () => s.next.set(to.name, to.commit + 1));
        send(to, s, () => acknowledge(s, to, log.length));
      });
    }
  }

  /** Removes the entries after `kept`, and tells whether one was the configuration in force. */
  function truncate(s: Server, kept: number): boolean {
    s.log = s.log.slice(0, kept);
    if (s.configuration.index <= kept) return false;
    const restored = unless('reverts too far', configurationAt(s, kept), s.snapshot.configuration);
    s.configuration = unless('keeps a truncated change', restored, s.configuration);
    return true;
  }

  function append(s: Server, log: readonly Entry[], previous: number, committed: number) {
    let kept = previous;
    while (kept < log.length && termAt(s.log, kept + 1) === termAt(log, kept + 1)) kept++;
    const fresh = log.slice(kept);
    if (fresh.length > 0) {
      if (!design.batches && kept < s.log.length) emit(s, 'Truncate', kept);
      let reports = truncate(s, kept) && design.logsRevert;
      if (reports && !design.batches) report(s);
      for (const entry of fresh) {
        const index = s.log.push(entry);
        const adopted = design.adoptsOnAppend && adopt(s, index);
        reports ||= adopted;
        if (!design.batches) emit(s, 'Store', index, entry.term, entry.command);
        if (!design.batches && adopted) report(s);
      }
      const batch = fresh.map(({ term, command }) => [term, command]);
      if (design.batches) emit(s, 'StoreBatch', kept + 1, batch);
      if (design.batches && reports) report(s);
    }
    commit(s, Math.min(committed, log.length));
  }

  function install(s: Server, snapshot: Snapshot, log: Entry[]) {
    const { index } = snapshot;
    if (index <= s.commit) return;
    if (termAt(s.log, index) !== termAt(log, index)) s.log = [...log];
    Object.assign(s, { snapshot, commit: index, applied: index });
    emit(s, 'Snapshot', index, termAt(log, index));
    let after = configurationAt(s, design.adoptsOnAppend ? s.log.length : index);
    after = unless('installs a snapshot without its voters', after, {
      ...s.configuration,
      index: after.index,
    });
    after = unless('installs a snapshot without its outgoing voters', after, { ...after, outgoing: [] });
    s.configuration = unless('installs a snapshot without its configuration', after, s.configuration);
    report(s);
  }

  function apply(s: Server) {
    // A seeded bug can lose committed entries.
    const last = Math.min(s.commit, s.log.length);
    for (let budget = pick([1, 20]); budget > 0 && s.applied < last; budget--) {
      const { term, command } = s.log[s.applied++] as Entry;
      emit(s, 'Apply', s.applied, term, command);
      if (!design.adoptsOnAppend && s.applied > s.configuration.index && adopt(s, s.applied)) report(s);
    }
  }

  function compact(s: Server) {
    const index = s.applied;
    if (index <= s.snapshot.index) return;
    const configuration = design.adoptsOnAppend ? configurationAt(s, index) : s.configuration;
    s.snapshot = {
      index,
      configuration: design.usesSnapshotIndex ? { ...configuration, index } : configuration,
    };
    emit(s, 'Snapshot', index, termAt(s.log, index));
  }

  function restart(s: Server) {
    const { index, configuration } = s.snapshot;
    // Adoption on apply is safe only with a durable commit index.
    Object.assign(s, { role: 'follower', applied: index, commit: design.adoptsOnAppend ? index : s.commit });
    emit(s, 'Restart', s.term, s.vote, s.log.length);
    const bootstrapped = configurationAt(s, design.bootstraps ? 1 : 0);
    let after = design.adoptsOnAppend ? configurationAt(s, s.log.length) : bootstrapped;
    after = unless('restarts without the changes in its log', after, configuration);
    const initial = { ...first, voters: Voters, index: design.bootstraps ? 1 : 0 };
    s.configuration = index > 0 ? unless('restarts with the first voters', after, initial) : after;
    report(s);
  }

  function deliver() {
    const [message] = network.splice(random(4) % Math.max(network.length, 1), 1);
    if (message && random(30) === 0) network.push(message);
    if (random(30) > 0) message?.();
  }

  function partition(isolated: Server) {
    const kind = random(4);
    for (const s of servers) s.side = Number((kind === 0 && s === isolated) || (kind === 1 && toss()));
  }

  const onLeader = (act: (s: Server) => void) => () => {
    const leaders = servers.filter(({ role }) => role === 'leader');
    if (leaders.length > 0) act(pick(leaders));
  };
  const weighted: [number, (s: Server) => void][] = [
    [300, deliver],
    [60, apply],
    [25, onLeader(replicate)],
    [8, onLeader(propose)],
    [pick([10, 40]), onLeader(proposeChange)],
    [pick([5, 12]), campaign],
    [pick([2, 8]), restart],
    [pick([1, 8]), compact],
    [3, partition],
    [2, onLeader(partition)],
  ];
  for (const s of design.bootstraps ? servers.slice(0, Voters.length) : []) {
    s.term = 1;
    s.log.push({ term: 1, command: 0, change: { toggles: Voters, joint: false, learners: [] } });
    emit(s, 'Enter', 1);
    emit(s, 'Store', 1, 1, 0);
    adopt(s, 1);
    report(s);
  }
  const lottery = weighted.flatMap(([weight, act]) => Array.from({ length: weight }, () => act));
  for (let step = 0; step < steps; step++) pick(lottery)(pick(servers));

  const declared = design.adoptsOnAppend && design.declares && { AdoptsOnAppend: true };
  return {
    design,
    constants: { ...(design.bootstraps ? { FirstIndex: 2 } : { Voters }), ...declared },
    events,
    firedAt,
  };
}
