import { decodeEntryOf, type Entry, encodeEntry } from '../src/protocol/entry.js';
import type { StateMachine } from '../src/state/application.js';
import { createLeaseExpiry, type LeaseExpiry } from '../src/state/lease-expiry.js';
import { createStateMachine, type SessionStateMachine } from '../src/state/machine.js';
import { listApplication } from './applications.js';

export const tickMs = 100;
export const graceMs = 3000;
export const endedRetentionMs = 60_000;

interface Member {
  readonly machine: SessionStateMachine;
  readonly expiry: LeaseExpiry;
}

/** Real state machines and lease timers on a log that is an array. Time advances only in `advance`. */
export class LeaseCluster {
  readonly log: Uint8Array[] = [];
  /** The members that are partitioned away. They know no leader and apply nothing. */
  readonly isolated: Set<number> = new Set();
  nowMs = 0;
  leader: number | undefined = 0;
  #ballot = 0;
  readonly #members: Member[] = [];
  /** The index of each member's snapshot. */
  readonly #snapshots: number[] = [];

  constructor(size: number) {
    for (let id = 0; id < size; id += 1) this.restart(id);
  }

  /** The state after all entries. */
  get state(): SessionStateMachine {
    const id = this.#members.findIndex((_, other) => !this.isolated.has(other));
    return this.#catchUp(id).machine;
  }

  append(entry: Entry): number {
    return this.log.push(encodeEntry(entry));
  }

  elect(id: number | undefined): void {
    this.leader = id;
    this.#ballot += 1;
  }

  takeSnapshot(id: number): void {
    this.#snapshots[id] = this.log.length;
  }

  /** Discards a member's timers. It replays only the checkpoints that follow its snapshot. */
  restart(id: number): void {
    if (this.leader === id && this.nowMs > 0) this.elect(undefined);
    const machine = createStateMachine(listApplication() as unknown as StateMachine);
    const expiry = createLeaseExpiry({
      sessions: machine.sessions,
      ended: machine.ended,
      isLeading: () => this.leader === id,
      hasLeader: () => this.leader !== undefined && !this.isolated.has(id),
      election: () => `${this.#ballot}`,
      snapshot: () => this.#snapshots[id] ?? 0,
      propose: async (entry) => this.append(entry),
      tickMs,
      graceMs: () => graceMs,
      endedRetentionMs,
    });
    this.#members[id] = { machine, expiry };
  }

  async advance(ms: number): Promise<void> {
    for (const end = this.nowMs + ms; this.nowMs < end;) {
      this.nowMs += tickMs;
      for (const id of this.#members.keys()) this.#catchUp(id).expiry.tick();
      // Let the proposals complete.
      await Promise.resolve();
    }
  }

  #catchUp(id: number): Member {
    const member = this.#members[id] as Member;
    if (this.isolated.has(id)) return member;
    for (let index = (member.machine.index ?? 0) + 1; index <= this.log.length; index += 1) {
      const bytes = this.log[index - 1] as Uint8Array;
      member.machine.apply(index, bytes);
      const checkpoint = decodeEntryOf('lease-checkpoint', bytes);
      if (checkpoint !== undefined && index > (this.#snapshots[id] ?? 0))
        member.expiry.onCheckpoint(checkpoint);
    }
    return member;
  }
}
