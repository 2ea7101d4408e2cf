import { compareBallots } from '@synod/models/internal';
import { acceptorNames, type Change, Configurations, changeOf } from './configurations.js';
import { hasQuorum, type PaxosConstants } from './constants.js';
import { type Action, isSlotLine, type Line } from './lines.js';
import type { Merge } from './merge.js';
import type { RunLines } from './run-lines.js';
import { cached, cacheSize } from './storage/cached.js';

/** The distinct lines with one key, and the number of repeats. */
type Index = ReadonlyMap<Action, { readonly lines: Line[]; repeats: number }>;
type Voter = Pick<Line, 'node'>;
type HasBallot = Pick<Line, 'ballot'>;

/** An index of lines, from which reports quote. It has no part in accepting a line. */
export class History {
  readonly run: RunLines;
  readonly constants: PaxosConstants;
  readonly configurations: Configurations = new Configurations();
  readonly #stepOf: Merge['stepOf'];
  /** Most are used once, and a small cache lets them die young. */
  readonly #indexOf = cached((key: number) => this.#index(key), cacheSize / 16);
  readonly #floors = cached((groupId: number) => this.#findFloors(groupId));

  /** @param merged limits it to the lines that were taken */
  constructor(run: RunLines, merged?: Merge) {
    this.run = run;
    this.constants = run.constants;
    this.#stepOf = merged?.stepOf ?? ((index) => index + 1);
    if (run.actions.has('Configure'))
      for (const line of this.all('Configure')) this.configurations.add(changeOf(line, run.constants));
  }

  #index(key: number): Index {
    const index = new Map<Action, { readonly lines: Line[]; repeats: number }>();
    const seen = new Set<string>();
    for (const line of this.run.withKey(key)) {
      if (this.#stepOf(line.index) === 0) continue;
      const entry = index.getOrInsertComputed(line.action, () => ({ lines: [] as Line[], repeats: 0 }));
      const text = `${line.action} ${line.ballot.key} ${line.valueId} ${line.node}`;
      if (seen.has(text)) entry.repeats += 1;
      else entry.lines.push(line);
      seen.add(text);
    }
    for (const { lines } of index.values())
      if (lines.length > 1) lines.sort((a, b) => this.#stepOf(a.index) - this.#stepOf(b.index));
    return index;
  }

  /** The keys of the slots. */
  *slots(): Generator<number> {
    for (const first of this.run.firstLines()) if (isSlotLine(first)) yield first.key;
  }

  /** Scans the whole run. */
  *all(action: Action): Generator<Line> {
    for (const first of this.run.firstLines())
      if (isSlotLine({ action }) ? isSlotLine(first) : first.action === action)
        yield* this.lines(action, first.key);
  }

  lines(action: Action, key: number): readonly Line[] {
    return this.#indexOf(key).get(action)?.lines ?? [];
  }

  repeats(action: Action, key: number): number {
    return this.#indexOf(key).get(action)?.repeats ?? 0;
  }

  /** The promises of a line's slot, and each acceptor's highest promise for all slots of its group. */
  promises({ groupId, key }: Line): readonly Line[] {
    return [...this.#floors(groupId), ...this.lines('Promise', key)];
  }

  #findFloors(groupId: number): readonly Line[] {
    const floors = new Map<string, Line>();
    for (const line of this.all('PromiseAll'))
      if (line.groupId === groupId && !isBelow(line, floors.get(line.node) ?? line))
        floors.set(line.node, line);
    return [...floors.values()];
  }

  promisesFor(line: Line, acceptors: readonly string[] = this.acceptorsOf(line)): readonly Line[] {
    const { groupId, key, ballot } = line;
    const promises = this.lines('Promise', key).filter(
      (promise) => isSameBallot(promise, line) && acceptors.includes(promise.node),
    );
    for (const node of this.run.actions.has('PromiseAll') ? acceptors : [])
      promises.push(...this.lines('PromiseAll', this.run.promiseKey(groupId, node, ballot)));
    return promises;
  }

  /** The configuration that the proposer of a line's ballot used, or else that of its slot. */
  changeFor(line: Line): Change | undefined {
    if (this.configurations.groups.size === 0) return undefined;
    const proposal =
      line.action === 'Propose'
        ? line
        : this.lines('Propose', line.key).find((other) => isSameBallot(other, line));
    return this.configurations.of(line, proposal?.node).at(Number(line.slot), proposal?.index);
  }

  acceptorsOf(line: Line): readonly string[] {
    return acceptorNames(this.changeFor(line), this.constants);
  }

  /** Whether the nodes of some lines are a quorum for the ballot of a line. */
  isQuorum(kind: 'phase1' | 'phase2' | 'blocking', lines: readonly Voter[], line: Line): boolean {
    const acceptors = this.acceptorsOf(line);
    const members = nodesOf(lines).filter((node) => acceptors.includes(node));
    if (acceptors === this.constants.acceptors)
      return hasQuorum(this.constants[kind === 'phase2' ? kind : 'phase1'], members);
    return 2 * members.length + Number(kind === 'blocking') > acceptors.length;
  }

  /** The highest vote below a proposal's ballot, of each acceptor that promised that ballot and has one. */
  lastVotes(proposal: Line): readonly Line[] {
    const earlier = this.lines('Accept', proposal.key).filter((vote) => isBelow(vote, proposal));
    if (earlier.length === 0) return earlier;
    return nodesOf(this.promisesFor(proposal)).flatMap(
      (acceptor) => highest(earlier.filter(({ node }) => node === acceptor)) ?? [],
    );
  }

  /** The votes below a proposal's ballot for other values that may still be chosen. */
  openVotes(proposal: Line): readonly Line[] {
    const promises = this.promises(proposal);
    const isOpen = (votes: readonly Line[], vote = votes[0] as Line): boolean => {
      const competes = isBelow(vote, proposal) && vote.valueId !== proposal.valueId;
      const isSameConfiguration = this.acceptorsOf(vote).join() === this.acceptorsOf(proposal).join();
      const refusals = promises.filter(
        (promise) => isBelow(vote, promise) && !nodesOf(votes).includes(promise.node),
      );
      return competes && isSameConfiguration && !this.isQuorum('blocking', refusals, proposal);
    };
    return this.#votesByProposal(proposal.key).flatMap((votes) => (isOpen(votes) ? votes : []));
  }

  /** One vote for each proposal that a quorum has accepted. */
  chosen(key: number): readonly Line[] {
    return this.#votesByProposal(key)
      .filter((votes) => this.isQuorum('phase2', votes, votes[0] as Line))
      .map((votes) => votes.at(-1) as Line);
  }

  #votesByProposal(key: number): readonly (readonly Line[])[] {
    const byProposal = new Map<string, Line[]>();
    for (const vote of this.lines('Accept', key))
      byProposal.getOrInsertComputed(`${vote.ballot.key} ${vote.valueId}`, () => []).push(vote);
    return [...byProposal.values()];
  }
}

export function isSameBallot(a: HasBallot, b: HasBallot): boolean {
  return a.ballot.key === b.ballot.key;
}

export function nodesOf(lines: readonly Voter[]): readonly string[] {
  return [...new Set(lines.map(({ node }) => node))];
}

export function isBelow(a: HasBallot, b: HasBallot): boolean {
  return compareBallots(a.ballot, b.ballot) < 0;
}

export function highest<Vote extends HasBallot>(lines: readonly Vote[]): Vote | undefined {
  return lines.toSorted((a, b) => compareBallots(b.ballot, a.ballot))[0];
}
