// Multi-Paxos with compaction, replies in two parts and repeated prepares, whose promises log their reports.
import { randomNumbers } from '@synod/spec/internal';
import { acceptors } from './traces.js';

export const bugs = [
  'omits the last slot',
  'omits earlier ballots',
  'keeps its first vote',
  'reports its promise as the ballot',
  'shifts the slots',
  'forgets its votes',
] as const;

interface Vote {
  readonly slot: number;
  readonly ballot: number;
  readonly value: string;
}

export interface Event {
  readonly action: string;
  readonly params: { readonly node: string; readonly [name: string]: unknown };
}

function distort(votes: readonly Vote[], promise: number, bug: (typeof bugs)[number] | undefined) {
  const latest = Math.max(...votes.map(({ ballot }) => ballot));
  if (bug === 'omits the last slot') return votes.slice(0, -1);
  if (bug === 'omits earlier ballots') return votes.filter(({ ballot }) => ballot === latest);
  if (bug === 'reports its promise as the ballot') return votes.map((vote) => ({ ...vote, ballot: promise }));
  if (bug === 'shifts the slots') return votes.map((vote) => ({ ...vote, slot: vote.slot + 1 }));
  return bug === 'forgets its votes' ? [] : votes;
}

/** The leaders use the true votes, so a bug does no harm, and only its report shows it. `first` indexes that event. */
export function reportingRun(seed: number, bug?: (typeof bugs)[number]) {
  const random = randomNumbers(seed);
  const some = (share: number) => acceptors.filter(() => random() < share);
  const events: Event[] = [];
  const log = (action: string, params: Event['params']) => events.push({ action, params });
  const all: (Vote & { node: string })[] = [];
  const decided = new Set<string>();
  const votesOf = (node: string, pick: 'find' | 'findLast') =>
    [1, 2, 3, 4].flatMap((slot) => {
      const vote = all[pick]((other) => other.node === node && other.slot === slot);
      return vote && !decided.has(`${node} ${slot}`) ? { slot, ballot: vote.ballot, value: vote.value } : [];
    });
  let first: number | undefined;
  const promise = (node: string, ballot: number) => {
    const from = [1, 2, 3, 4].find((slot) => !decided.has(`${node} ${slot}`)) ?? 5;
    const sent = distort(votesOf(node, bug === 'keeps its first vote' ? 'find' : 'findLast'), ballot, bug);
    const ranges: { from?: number; to?: number }[] =
      [[{}], [{ from }], [{ to: 2 }, { from: 3 }]][Math.floor(random() * 3)] ?? [];
    for (const range of ranges) {
      const { from: low = 0, to: high = 9 } = range;
      const part = (votes: readonly Vote[]) => votes.filter(({ slot }) => low <= slot && slot <= high);
      const open = (votes: readonly Vote[]) => votes.filter(({ slot }) => !decided.has(`${node} ${slot}`));
      const reported = open(part(sent));
      if (JSON.stringify(reported) !== JSON.stringify(part(votesOf(node, 'findLast'))))
        first ??= events.length;
      log('PromiseAll', { node, ballot, reported, ...range });
    }
  };
  for (let ballot = 1; ballot <= 5; ballot++) {
    const quorum = some(0.8);
    for (const node of quorum) promise(node, ballot);
    const replies = events.slice(-1);
    for (const slot of quorum.length > 1 ? [1, 2, 3, 4].filter(() => random() < 0.6) : []) {
      const value =
        all.findLast((vote) => vote.slot === slot && quorum.includes(vote.node))?.value ?? `v${ballot}`;
      log('Propose', { node: 'p', slot, ballot, value });
      const voters = some(0.55);
      for (const node of voters) {
        all.push({ node, slot, ballot, value });
        log('Accept', { node, slot, ballot, value });
      }
      for (const node of voters.length > 1 ? some(0.4) : []) {
        decided.add(`${node} ${slot}`);
        log('Decide', { node, slot, value });
      }
    }
    if (quorum.length > 0 && random() < 0.5) events.push(...replies);
  }
  return { events, first };
}
