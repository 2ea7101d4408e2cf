import { it } from 'vitest';
import { decodeData } from '../../src/protocol/data.js';
import { encodeEntry } from '../../src/protocol/entry.js';
import { CommandRejectedError } from '../../src/protocol/errors.js';
import type { Result } from '../../src/protocol/results.js';
import type { StateMachine } from '../../src/state/application.js';
import { createStateMachine, type SessionStateMachine } from '../../src/state/machine.js';
import type { KeyValue, Operation, RangeReply, StoreCommand, StoreResult } from '../../src/store/commands.js';
import { store } from '../../src/store/state-machine.js';
import { commandEntry } from '../applications.js';
import { expectAllTransitions, restoredCopy } from './all-transitions.js';

/** The constants of MCStore.cfg. */
const keys = [1, 2];
const leases = [1];
const maxRevision = 4;

const open = encodeEntry({ type: 'open', ttl: 1 });

const bytes = (text: number): Buffer => Buffer.from(String(text));
const rangeEndAfter = (last: number): Uint8Array => bytes(last + 1);

/**
 * The command of each action. Each value is the revision that writes it, which distinguishes old values from new ones.
 */
function commandOf(action: string, [first = 0, second = 0]: readonly number[], next: number): StoreCommand {
  const put = (key: number, lease: number): Operation => ({
    type: 'put',
    key: bytes(key),
    value: bytes(next),
    lease,
  });
  switch (action) {
    case 'Put':
      return put(first, second) as StoreCommand;
    case 'Delete':
      return { type: 'delete', key: bytes(first), rangeEnd: rangeEndAfter(second) };
    case 'Txn':
      return {
        type: 'txn',
        compare: [{ key: bytes(1), target: 'mod', result: '=', value: first }],
        success: keys.map((key) => put(key, 0)),
        failure: [{ type: 'delete', key: bytes(1), rangeEnd: rangeEndAfter(2) }],
      };
    default:
      return { type: 'compact', revision: first };
  }
}

/** Runs the store inside a session state machine, with one client session and one session per lease. */
class StoreDriver {
  #machine: SessionStateMachine = createStateMachine(store() as StateMachine);
  readonly #client: number;
  #index = 0;
  #sequence = 0;

  constructor() {
    for (const _ of leases) this.#append(open);
    this.#client = this.#append(open);
  }

  #append(entry: Uint8Array): number {
    this.#index += 1;
    this.#machine.apply(this.#index, entry);
    return this.#index;
  }

  step(action: string, parameters: readonly number[]): void {
    if (action === 'End') {
      this.#append(encodeEntry({ type: 'close', session: parameters[0] as number }));
      return;
    }
    this.#sequence += 1;
    const command = commandOf(action, parameters, this.revision + 1);
    const entry = commandEntry(this.#client, this.#sequence, command, this.#sequence - 1);
    const outcome = this.#machine.outcomeOf(this.#append(entry), entry);
    if (outcome.type !== 'answered') throw new Error(`the outcome is ${outcome.type}`);
    const result = decodeData(outcome.answer) as Result;
    if ('answer' in result && (result.answer as StoreResult).revision !== this.revision)
      throw new Error(`the result's revision differs from the store's: ${JSON.stringify(result.answer)}`);
  }

  async restore(): Promise<void> {
    this.#machine = await restoredCopy(this.#machine, store() as StateMachine);
  }

  get revision(): number {
    return (this.#machine.query({ type: 'status' }) as { revision: number }).revision;
  }

  /** The keys at a revision, or undefined if it is compacted. */
  #at(revision: number): unknown {
    const query = { type: 'range', key: bytes(1), rangeEnd: rangeEndAfter(2), revision };
    try {
      const { kvs } = this.#machine.query(query) as RangeReply;
      return keys.map((key) => toSpecValue(kvs.find((kv) => bytes(key).equals(kv.key))));
    } catch (error) {
      if (error instanceof CommandRejectedError && error.code === 'compacted') return undefined;
      throw error;
    }
  }

  observe(): string {
    const openLeases = leases.filter((lease) => this.#machine.sessions.has(lease));
    const past: unknown[] = [];
    for (let oldest = this.revision; ; oldest -= 1) {
      const at = oldest === 0 ? undefined : this.#at(oldest);
      if (at === undefined) return JSON.stringify({ open: { '#set': openLeases }, oldest: oldest + 1, past });
      past.unshift(at);
    }
  }
}

function toSpecValue(kv: KeyValue | undefined): unknown {
  if (kv === undefined) return { create: 0, mod: 0, version: 0, lease: 0 };
  const { createRevision: create, modRevision: mod, version, lease, value } = kv;
  if (!bytes(mod).equals(value))
    throw new Error(`the value at revision ${mod} differs from the one that was written`);
  return { create, mod, version, lease };
}

it('the store takes every step of Store.tla, and no other', async () => {
  let driver = new StoreDriver();
  let observed = '';
  let steps = 0;
  await expectAllTransitions('MCStore', {
    reset() {
      driver = new StoreDriver();
      observed = driver.observe();
    },
    async step(action, parameters, expected) {
      // Stay within the model's bound.
      if (driver.revision === maxRevision && action !== 'Compact') return false;
      // Restore from a snapshot before every fourth step, to check that snapshots lose nothing.
      if (expected !== undefined) steps += 1;
      if (expected !== undefined && steps % 4 === 0) await driver.restore();
      driver.step(action, parameters as unknown as number[]);
      const before = observed;
      observed = driver.observe();
      // A command that changes nothing is a stuttering step, not an action.
      return observed !== before;
    },
    observe: () => JSON.parse(observed),
  });
});
