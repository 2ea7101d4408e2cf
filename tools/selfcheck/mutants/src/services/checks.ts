import { setTimeout as delay, setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { Lock } from '@synod/services';
import { type ServiceCheck, verify } from './internals.js';
import { memberChecks } from './member-checks.js';
import { createMemoryService, toByteChunks } from './memory-service.js';

/** The time within which a released lock must be acquired. */
const lockTimeoutMs = 500;

/**
 * Checks of the services from a client's point of view. Each throws `CheckFailure` if it observes a violation.
 * The keys are scenario names, which appear in JSON; `../protocol/scenario.ts` has their report labels.
 */
export const checks: Readonly<Record<string, ServiceCheck>> = {
  /** Each command must execute exactly once and get its response, despite lost responses and duplicate entries. */
  async 'retried commands'(internals) {
    const service = createMemoryService(internals, { isUnreliable: true });
    const { client } = service;
    let count = 0;
    for (const batchSize of [6, 6, 6]) {
      const added = await Promise.all(
        Array.from({ length: batchSize }, () => client.put('n', '+', { prevKv: true })),
      );
      for (const { prevKv } of added) {
        count += 1;
        const reported = (prevKv?.version ?? 0) + 1;
        verify(reported === count, `incrementing a counter at ${count - 1} returned ${reported}`);
      }
      await service.restoreFromSnapshot();
    }
  },

  /** A keep-alive must keep a session open, and an expired session must execute no more commands. */
  async 'ended sessions'({ encodeData, ...internals }) {
    const { machine, client, applyEntry } = createMemoryService({ encodeData, ...internals });
    const session = applyEntry({ type: 'open', ttl: 1000 });
    await client.put('leased', 'v', { lease: session });
    const staleActivity = machine.sessions.get(session)?.activity ?? 0;
    applyEntry({ type: 'renew', sessions: [session] });
    applyEntry({ type: 'expire', sessions: [{ session, activity: staleActivity }] });
    verify((await client.get('leased')) !== undefined, 'a lease expired despite an earlier keep-alive');
    applyEntry({
      type: 'expire',
      sessions: [{ session, activity: machine.sessions.get(session)?.activity ?? 0 }],
    });
    verify((await client.get('leased')) === undefined, 'a lease without keep-alives did not expire');
    const command = encodeData({ type: 'put', key: Buffer.from('late'), value: Buffer.from('v') });
    applyEntry({ type: 'run', session, sequence: 1, ackedSequence: 0, command });
    verify((await client.get('late')) === undefined, 'a command from an expired session was executed');
  },

  /** Only the leader expires sessions, and a new leader must first wait for a grace period. */
  'times of sessions'({ createLeaseExpiry }) {
    const member = { isLeading: true, expiries: 0 };
    const leaseExpiry = createLeaseExpiry({
      sessions: new Map([[7, { ttl: 1000, activity: 3 }]]),
      isLeading: () => member.isLeading,
      propose: async ({ type }) => {
        if (type === 'expire') member.expiries += 1;
      },
      tickMs: 100,
      graceMs: () => 3000,
    });
    /**
     * Advances the clock.
     *
     * @returns the total number of expiries proposed
     */
    const expiriesAfter = (ticks: number): number => {
      for (let i = 0; i < ticks; i += 1) leaseExpiry.tick();
      return member.expiries;
    };
    expiriesAfter(8);
    member.isLeading = false;
    verify(expiriesAfter(20) === 0, 'a member that is not the leader expired a session');
    member.isLeading = true;
    verify(expiriesAfter(8) === 0, 'a new leader expired a session before its grace period had elapsed');
    verify(expiriesAfter(8) > 0, 'a session without keep-alives did not expire');
  },

  /** A read must wait until its member has applied everything that was acknowledged before the read started. */
  async 'waiting reads'({ createService }) {
    let acknowledged = 5;
    let applied = 4;
    const pendingReplies: (() => void)[] = [];
    /** Captures the value now, and resolves with it when the test delivers the reply. */
    const deferred = <T>(value: T): Promise<T> =>
      new Promise((resolve) => {
        pendingReplies.push(() => resolve(value));
      });
    const log = {
      barrier: (): Promise<number> => deferred(acknowledged),
      async applied(index: number): Promise<void> {
        await deferred(undefined);
        applied = Math.max(applied, index);
      },
    };
    const service = createService(undefined, log, { members: [] });
    const read = async (): Promise<void> => {
      const acknowledgedAtStart = acknowledged;
      await service.readBarrier();
      verify(
        applied >= acknowledgedAtStart,
        `a read was served with ${applied} commands applied, but ${acknowledgedAtStart} had been acknowledged`,
      );
    };
    const first = read();
    // The first read's barrier is in flight when the next command is acknowledged and the second read starts.
    for (let i = 0; i < 3; i += 1) await yieldToEventLoop();
    acknowledged += 1;
    const second = read();
    const all = Promise.all([first, second]);
    all.catch(() => {});
    for (let i = 0; i < 20; i += 1) {
      await yieldToEventLoop();
      pendingReplies.shift()?.();
    }
    await all;
  },

  ...memberChecks,

  /** A transaction must create exactly one revision, and be observed atomically. */
  async transactions(internals) {
    const { client } = createMemoryService(internals);
    const { revision: before } = await client.put('a', '1');
    const signal = AbortSignal.timeout(1000);
    const changes = client.watch({ prefix: '' }, { revision: before + 1, signal });
    const success = ['a', 'b'].map((key) => ({ type: 'put', key, value: '2' }) as const);
    const { revision } = await client.txn({
      compare: [{ key: 'a', target: 'value', result: '=', value: '1' }],
      success,
    });
    verify(revision === before + 1, `a transaction created ${revision - before} revisions`);
    const next = await changes.next();
    const { events = [] } = next.value ?? {};
    verify(events.length === 2, `a watcher received ${events.length} of a transaction's 2 events`);
    await changes.return?.();
  },

  /** A watcher must receive every revision, starting at the requested one. */
  async watches(internals) {
    const { client } = createMemoryService(internals);
    const { revision: first } = await client.put('k', '1');
    await client.put('k', '2');
    const signal = AbortSignal.timeout(1000);
    const changes = client.watch('k', { revision: first, signal });
    const seen: string[] = [];
    for await (const { events } of changes) {
      seen.push(...events.map(({ kv }) => kv.value.toString()));
      if (seen.at(-1) === '2') await client.put('k', '3');
      if (seen.at(-1) === '3') break;
    }
    verify(
      seen.join() === '1,2,3',
      `a watcher expected changes 1, 2, 3, but received ${seen.join(', ') || 'nothing'}`,
    );
  },

  /** Compaction must discard the older revisions and nothing else. */
  async compaction(internals) {
    const { client } = createMemoryService(internals);
    const { revision: old } = await client.put('k', '1');
    const { revision } = await client.put('k', '2');
    await client.put('other', '1');
    await client.compact(revision);
    const retained = await client.get('k', { revision }).catch(() => undefined);
    verify(retained?.value.toString() === '2', `compaction at revision ${revision} discarded that revision`);
    const signal = AbortSignal.timeout(1000);
    for await (const { revision: seen } of client.watch({ prefix: '' }, { revision, signal })) {
      verify(
        seen === revision,
        `after compaction, a watch from revision ${revision} started at revision ${seen}`,
      );
      break;
    }
    const compacted = await client.get('k', { revision: old }).catch(() => undefined);
    verify(compacted === undefined, 'a compacted revision could still be read');
  },

  /** A snapshot must capture one point in time, although commands continue to execute. */
  async snapshots(internals) {
    const service = createMemoryService(internals);
    const { client, machine } = service;
    await client.put('k', 'before');
    await client.put('gone', 'v');
    // Compact, so that some keys have no history.
    const { revision } = await client.put('last', 'v');
    await client.compact(revision);
    const chunks = machine.snapshot();
    await client.put('k', 'after');
    await client.delete('gone');
    await client.put('new', 'v');
    const restored = internals.createStateMachine(internals.store());
    await restored.restore(toByteChunks(chunks));
    const allKeys = { type: 'range', key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
    const { kvs } = restored.query(allKeys) as {
      readonly kvs: readonly { readonly key: Uint8Array; readonly value: Uint8Array }[];
    };
    const actual = kvs
      .map(({ key, value }) => [key, value].map((bytes) => Buffer.from(bytes).toString()).join('='))
      .join(', ');
    const expected = 'gone=v, k=before, last=v';
    verify(actual === expected, `expected the snapshot to contain "${expected}", got "${actual}"`);
  },

  /** Locks must be granted in arrival order with increasing fencing tokens, and a release must wake only one waiter. */
  async locks(internals) {
    const { client, queries } = createMemoryService(internals);
    const held: Lock[] = [];
    for (let i = 0; i < 4; i += 1) {
      // After a failed check, the remaining waiters are eventually rejected because their sessions expire.
      void client.lock('l').then(
        (lock) => held.push(lock),
        () => undefined,
      );
      await delay(1);
    }
    for (let i = 0; i < 4; i += 1) {
      const deadline = performance.now() + lockTimeoutMs;
      while (held.length <= i && performance.now() < deadline) await delay(1);
      verify(held.length > i, 'no waiter acquired a released lock');
      verify(held.length === i + 1, 'two clients held a lock at the same time');
      const [previous, current] = [held[i - 1], held[i]] as const;
      const isHigher = previous === undefined || (current?.token ?? 0) > previous.token;
      verify(isHigher, `a lock's fencing token did not increase: ${previous?.token}, then ${current?.token}`);
      const queriesBefore = queries.length;
      await current?.release();
      await delay(5);
      const woken = queries.slice(queriesBefore).filter(({ type }) => type === 'range').length;
      verify(woken <= 1, `a release woke ${woken} waiters`);
    }
  },

  /** A waiter whose session has expired must not believe that it holds the lock. */
  async 'lost places in a queue'(internals) {
    const { client, machine, applyEntry } = createMemoryService(internals);
    const first = await client.lock('l');
    const existingSessions = new Set(machine.sessions.keys());
    const second = client.lock('l').then(
      () => 'held',
      () => 'lost',
    );
    await delay(5);
    const session = [...machine.sessions.keys()].find((id) => !existingSessions.has(id)) ?? 0;
    applyEntry({
      type: 'expire',
      sessions: [{ session, activity: machine.sessions.get(session)?.activity ?? 0 }],
    });
    await first.release();
    const outcome = await Promise.race([second, delay(lockTimeoutMs, 'nothing')]);
    verify(outcome === 'lost', 'a client whose session had expired did not report the lock as lost');
  },

  /** If two clients propose values for the same write-once register, one must win and both must learn the winner. */
  async 'decided names'(internals) {
    const { client } = createMemoryService(internals);
    const [first, second] = await Promise.all(
      ['ann', 'bob'].map((claimant) => client.variable('name').propose(claimant)),
    );
    verify(first === second, `two clients both claimed the same name successfully: ${first} and ${second}`);
  },
};
