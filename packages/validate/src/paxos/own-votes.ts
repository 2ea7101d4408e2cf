import type { Line } from './lines.js';
import { covers, type PromiseReport, type ReportedVote } from './promise-report.js';
import type { RunLines } from './run-lines.js';
import type { PagedArray } from './storage/pager.js';

/**
 * Indexes the lines that were taken, to find the slots that a report concerns. The time for that depends on the votes
 * since the start of its range, not on the length of the run. Links are indexes of lines, counting from 1.
 */
export class OwnVotes {
  readonly #lines: RunLines;
  /** By acceptor: its latest vote. */
  readonly #latest: PagedArray;
  /** By vote: the acceptor's vote before it. */
  readonly #previous: PagedArray;
  /** By vote: the one with the highest slot, of the acceptor's votes up to it. */
  readonly #peak: PagedArray;
  /** By line: 1 for a decision. */
  readonly #decisions: PagedArray;

  constructor(lines: RunLines) {
    this.#lines = lines;
    this.#latest = lines.createArray();
    this.#previous = lines.createArray();
    this.#peak = lines.createArray();
    this.#decisions = lines.createArray();
  }

  add(line: Line): void {
    const link = line.index + 1;
    if (line.action === 'Decide') this.#decisions.set(link, 1);
    if (line.action !== 'Accept') return;
    const acceptor = this.#lines.acceptorKey(line.groupId, line.node);
    const previous = this.#latest.get(acceptor);
    const isBehind = previous > 0 && Number(line.slot) < this.#highestSlot(previous);
    this.#peak.set(link, isBehind ? this.#peak.get(previous) : link);
    this.#previous.set(link, previous);
    this.#latest.set(acceptor, link);
  }

  /** The line in which a node has decided the slot with a key. */
  decision(node: string, key: number): Line | undefined {
    for (const line of this.#lines.withKey(key))
      if (line.node === node && this.#decisions.get(line.index + 1) > 0) return line;
    return undefined;
  }

  /** What a promise reports, by the key of the slot. That is nothing for a covered slot that it omits. */
  slotsOf(promise: Line): ReadonlyMap<number, readonly ReportedVote[]> {
    const { action, groupId, node, report } = promise;
    if (report === undefined) return new Map();
    if (action === 'Promise') return new Map([[promise.key, report.votes]]);
    const slots = new Map<number, ReportedVote[]>();
    for (const vote of report.votes)
      slots.getOrInsertComputed(this.#lines.slotKey(groupId, vote.slot), () => []).push(vote);
    const { from, to } = report;
    const latest = this.#latest.get(this.#lines.acceptorKey(groupId, node));
    // An early part of a long reply is shorter than the votes above it.
    const isEarlyPart =
      latest > 0 && to - from < Math.min(this.#highestSlot(latest) - to, this.#lines.length);
    const covered = isEarlyPart
      ? Array.from({ length: Math.max(0, to - from + 1) }, (_, i) =>
          this.#lines.slotKey(groupId, `${from + i}`),
        )
      : this.#omitted(promise, report, slots);
    for (const key of covered) slots.set(key, slots.get(key) ?? []);
    return slots;
  }

  /** In the order of the votes. A decided slot may always be omitted, so once it has been, its votes are unlinked. */
  #omitted(
    { groupId, node }: Line,
    report: PromiseReport,
    reported: ReadonlyMap<number, unknown>,
  ): readonly number[] {
    const omitted: number[] = [];
    let [links, position] = [this.#latest, this.#lines.acceptorKey(groupId, node)];
    for (let link = links.get(position); link > 0; link = links.get(position)) {
      if (this.#highestSlot(link) < report.from) break;
      const { key, slot } = this.#lines.at(link - 1);
      const isOmitted = !reported.has(key) && covers(report, slot);
      if (isOmitted) omitted.push(key);
      if (isOmitted && this.decision(node, key)) links.set(position, this.#previous.get(link));
      else [links, position] = [this.#previous, link];
    }
    return omitted.toReversed();
  }

  #highestSlot(link: number): number {
    return Number(this.#lines.at(this.#peak.get(link) - 1).slot);
  }
}
