import { getOrCreate } from '@synod/state-space/internal';
import { type Ballot, compareBallots } from './ballots.js';
import { hasQuorum, type PaxosConstants } from './constants.js';
import type { Action, Line } from './lines.js';

/** An index of lines, from which reports quote. It has no part in accepting a line. */
export class History {
  readonly constants: PaxosConstants;
  /** The lines that repeat an earlier one. They are not indexed. */
  readonly repeats: Line[] = [];
  readonly #bySlot = new Map<Line['slot'], Line[]>();
  readonly #promisesForAll = new Map<Ballot, Line[]>();

  constructor(lines: readonly Line[], constants: PaxosConstants) {
    this.constants = constants;
    for (const line of lines) getOrCreate(this.#bySlot, line.slot, () => []).push(line);
    // Repeats are found slot by slot, because the keys of all lines would take more memory than the lines.
    for (const [slot, all] of this.#bySlot) {
      const distinct = new Map<string, Line>();
      for (const line of all) {
        const key = JSON.stringify([line.action, line.node, line.ballot.text, line.value]);
        if (getOrCreate(distinct, key, () => line) !== line) this.repeats.push(line);
      }
      this.#bySlot.set(slot, [...distinct.values()]);
    }
    for (const line of this.lines('PromiseAll'))
      getOrCreate(this.#promisesForAll, line.ballot, () => []).push(line);
  }

  get slots(): readonly Line['slot'][] {
    return [...this.#bySlot.keys()];
  }

  get nodes(): readonly string[] {
    return nodesOf([...this.#bySlot.values()].flat());
  }

  lines(action: Action, slot?: Line['slot']): readonly Line[] {
    return this.#bySlot.get(slot)?.filter((line) => line.action === action) ?? [];
  }

  /** The promises that cover a slot. */
  promises(slot: Line['slot']): readonly Line[] {
    return [...this.lines('PromiseAll'), ...this.lines('Promise', slot)];
  }

  promisesFor({ slot, ballot }: Line): readonly Line[] {
    const own = this.lines('Promise', slot).filter((promise) => promise.ballot === ballot);
    return [...(this.#promisesForAll.get(ballot) ?? []), ...own];
  }

  /** The highest vote below a proposal's ballot, of each acceptor that promised that ballot and has one. */
  lastVotes(proposal: Line): readonly Line[] {
    const earlier = this.lines('Accept', proposal.slot).filter((vote) => isBelow(vote, proposal));
    return nodesOf(this.promisesFor(proposal)).flatMap(
      (acceptor) => highest(earlier.filter(({ node }) => node === acceptor)) ?? [],
    );
  }

  /** One vote for each proposal that a quorum has accepted. */
  chosen(slot: Line['slot']): readonly Line[] {
    const byProposal = new Map<string, Line[]>();
    for (const vote of this.lines('Accept', slot))
      getOrCreate(byProposal, `${vote.ballot.text} ${vote.value}`, () => []).push(vote);
    return [...byProposal.values()]
      .filter((votes) => hasQuorum(this.constants.phase2, nodesOf(votes)))
      .map((votes) => votes.at(-1) as Line);
  }
}

export function nodesOf(lines: readonly Line[]): readonly string[] {
  return [...new Set(lines.map(({ node }) => node))];
}

export function isBelow(a: Line, b: Line): boolean {
  return compareBallots(a.ballot, b.ballot) < 0;
}

export function highest(lines: readonly Line[]): Line | undefined {
  return lines.toSorted((a, b) => compareBallots(b.ballot, a.ballot))[0];
}
