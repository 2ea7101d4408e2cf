import { it } from 'vitest';
import { decodeEntryOf, type Entry, encodeEntry } from '../../src/protocol/entry.js';
import type { StateMachine } from '../../src/state/application.js';
import { createLeaseExpiry, type LeaseExpiry } from '../../src/state/lease-expiry.js';
import { createStateMachine } from '../../src/state/machine.js';
import type { RangeReply } from '../../src/store/commands.js';
import { store } from '../../src/store/state-machine.js';
import { commandEntry } from '../applications.js';
import { expectAllTransitions } from './all-transitions.js';

/** The constants of MCLeases.cfg. */
const members = [1, 2];
const ttl = 2;
const grace = 2;
const maxTime = ttl + grace + 3;
const none = 0;

/** At this length, the leader writes a checkpoint at every tick. */
const tickMs = 5000;

/** A second session is renewed with the lease and never expires. Its remaining time reveals timers beyond the TTL. */
const [lease, probe] = [1, 2];
const probeTtlMs = 1000 * tickMs;
const key = Buffer.from('lock');

/** Runs the store, with a key on the lease, and one `LeaseExpiry` per member. */
class LeaseDriver {
  readonly #machine = createStateMachine(store() as StateMachine);
  readonly #expiries = new Map<number, LeaseExpiry>();
  #proposed: Entry[] = [];
  #isTimePassing = false;
  #ballot = 0;
  #leader = none;
  #proposal: Entry | undefined;
  #history = { term: 0, isStale: false, idle: 0, steady: members };

  constructor() {
    for (const ms of [ttl * tickMs, probeTtlMs]) this.#append(encodeEntry({ type: 'open', ttl: ms }));
    this.#append(commandEntry(probe, 1, { type: 'put', key, value: key, lease }, 0));
    this.#renew();
    for (const member of members) this.#start(member);
  }

  #start(member: number): void {
    const expiry = createLeaseExpiry({
      sessions: this.#machine.sessions,
      isLeading: () => this.#leader === member,
      hasLeader: () => this.#isTimePassing,
      election: () => `${this.#ballot}`,
      propose: async (entry) => this.#proposed.push(entry),
      tickMs,
      graceMs: () => grace * tickMs,
    });
    this.#expiries.set(member, expiry);
  }

  #append(entry: Uint8Array): void {
    this.#machine.apply((this.#machine.index ?? 0) + 1, entry);
    const checkpoint = decodeEntryOf('lease-checkpoint', entry);
    if (checkpoint !== undefined)
      for (const expiry of this.#expiries.values()) expiry.onCheckpoint(checkpoint);
  }

  #renew(): void {
    this.#append(encodeEntry({ type: 'renew', sessions: [lease, probe] }));
  }

  /**
   * Ticks all members, and commits their checkpoints. A tick without a leader must not advance the timers, so it shows
   * what the members do at the current time.
   *
   * @returns the expiry that the leader proposes
   */
  async #tick(isTimePassing: boolean = false): Promise<Entry | undefined> {
    this.#isTimePassing = isTimePassing;
    this.#proposed = [];
    for (const expiry of this.#expiries.values()) expiry.tick();
    await Promise.resolve();
    for (const entry of this.#proposed) if (entry.type !== 'expire') this.#append(encodeEntry(entry));
    return this.#proposed.find(({ type }) => type === 'expire');
  }

  get #isOpen(): boolean {
    return (this.#machine.query({ type: 'range', key }) as RangeReply).kvs.length > 0;
  }

  /** The implementation decides whether the expiry is due. The other guards describe its environment. */
  async step(action: string, member: number): Promise<boolean> {
    const due = this.#proposal === undefined ? await this.#tick() : undefined;
    const isSettled = this.#isOpen && due === undefined;
    const hasLeader = this.#leader !== none;
    const isEnabled: Readonly<Record<string, boolean>> = {
      Propose: due !== undefined,
      Commit: hasLeader && this.#proposal !== undefined,
      Renew: hasLeader && this.#isOpen,
      Tick: isSettled && hasLeader && this.#proposal === undefined,
      StepDown: isSettled && hasLeader,
      Elect: isSettled && !hasLeader,
      Restart: isSettled && !hasLeader,
    };
    if (!isEnabled[action]) return false;
    if (action === 'Propose') this.#proposal = due;
    else if (action === 'Tick') await this.#tick(true);
    else this.#disturb(action, member);
    this.#updateHistory(action, member);
    await this.#tick();
    return true;
  }

  #disturb(action: string, member: number): void {
    if (action === 'Renew') this.#renew();
    else if (action === 'Restart') this.#start(member);
    else if (action === 'Commit') {
      this.#append(encodeEntry(this.#proposal as Entry));
      this.#proposal = undefined;
    } else {
      this.#leader = member;
      this.#ballot += 1;
    }
  }

  #updateHistory(action: string, member: number): void {
    const { term, idle, steady } = this.#history;
    const changes: Readonly<Record<string, object>> = {
      Propose: { isStale: false },
      Renew: { isStale: true, idle: 0, steady: members },
      Tick: { term: Math.min(term + 1, grace), idle: Math.min(idle + 1, maxTime) },
      StepDown: { term: 0 },
      Restart: { steady: steady.filter((other) => other !== member) },
    };
    this.#history = { ...this.#history, ...changes[action] };
  }

  observe(): object {
    const { term, isStale, idle, steady } = this.#history;
    const open = this.#isOpen;
    const timer = Array.from(this.#expiries.values(), (expiry) =>
      open ? Math.min((probeTtlMs - (expiry.remainingMs(probe) ?? 0)) / tickMs, maxTime) : 0,
    );
    const proposal = this.#proposal === undefined ? 'none' : isStale ? 'stale' : 'current';
    return { open, leader: this.#leader, term, timer, proposal, idle, steady: { '#set': steady } };
  }
}

it('lease expiry takes every step of Leases.tla, and no other', async () => {
  let driver = new LeaseDriver();
  await expectAllTransitions('MCLeases', {
    reset() {
      driver = new LeaseDriver();
    },
    step: (action, parameters) => driver.step(action, (parameters as unknown as number[])[0] ?? none),
    observe: () => driver.observe() as never,
  });
});
