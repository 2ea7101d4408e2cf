import type { LogAction, LogRecord } from '@synod/replica';
import { batchId } from '@synod/replica/internal';

/** Votes in consecutive slots, in one ballot, for batches first proposed in ballot `origin` (-1 for no-ops). */
type VoteRun = [from: number, to: number, bal: number, origin: number];

/** A member's part of the state of ReplicatedLog.tla, as recorded in the first line of each trace segment. */
export interface Checkpoint {
  readonly maxBal: number;
  /** The last slot that the snapshot covers. */
  readonly base: number;
  /** The last executed slot. */
  readonly done: number;
  /** The last vote for each slot above `done`. */
  readonly votes: readonly VoteRun[];
  /** The member's last proposal since it started. */
  readonly proposed?: { readonly bal: number; readonly slot: number } | undefined;
}

/**
 * The state that the recorded actions imply. It lags behind the replica's own state, which includes promises and votes
 * that are not durable yet.
 */
export class TraceSummary {
  #maxBal: number;
  #base: number;
  #done: number;
  #proposed: Checkpoint['proposed'];
  /** The ballot `b` and batch ID `v` of the last vote in each slot. */
  readonly #votes = new Map<number, { readonly b: number; readonly v: string }>();

  /** @param records the WAL records that the replica recovered after its snapshot, which covers `base` slots */
  constructor(maxBal: number, base: number, records: readonly LogRecord[]) {
    this.#maxBal = maxBal;
    this.#base = base;
    this.#done = base;
    for (const record of records) {
      if (record.type === 'vote') this.#votes.set(record.slot, { b: record.bal, v: batchId(record.batch) });
    }
  }

  apply({ action, params }: LogAction): void {
    switch (action) {
      case 'Phase1a':
        return;
      case 'Phase1b':
        this.#maxBal = params.b;
        return;
      case 'Phase2a':
        this.#proposed = { bal: params.b, slot: params.s };
        return;
      case 'Phase2b':
        this.#maxBal = params.b;
        if (params.s > this.#done) this.#votes.set(params.s, params);
        return;
      case 'Execute':
        this.#done = params.s;
        this.#votes.delete(params.s);
        return;
      case 'Snapshot':
      case 'Install':
        this.#base = params.s;
        this.#done = Math.max(this.#done, params.s);
        for (const slot of this.#votes.keys()) if (slot <= params.s) this.#votes.delete(slot);
    }
  }

  checkpoint(): Checkpoint {
    const votes: VoteRun[] = [];
    for (const [slot, { b, v }] of [...this.#votes].toSorted(([left], [right]) => left - right)) {
      const origin = v === 'noop' ? -1 : Number.parseInt(v, 10);
      const last = votes.at(-1);
      if (last?.[1] === slot - 1 && last[2] === b && last[3] === origin) last[1] = slot;
      else votes.push([slot, slot, b, origin]);
    }
    return { maxBal: this.#maxBal, base: this.#base, done: this.#done, votes, proposed: this.#proposed };
  }
}
