import { setTimeout as delay, setImmediate as turn } from 'node:timers/promises';
import type { Lock } from '@synod/services';
import { memberChecks } from './member-checks.js';
import { bytesIn, memoryService } from './memory-service.js';
import { claim, type ServiceCheck } from './service-parts.js';

/** The time in which a lock that is free must be had, in milliseconds. */
const soon = 500;

/** Checks of the services, from the side of their users. Each throws `Noticed` if something is not as it must be. */
export const checks: Readonly<Record<string, ServiceCheck>> = {
  /** Answers are lost, and entries come twice: still, each command runs once, and is answered. */
  async 'retried commands'(parts) {
    const service = memoryService(parts, { isUnreliable: true });
    const { client } = service;
    let count = 0;
    for (const many of [6, 6, 6]) {
      const added = await Promise.all(
        Array.from({ length: many }, () => client.put('n', '+', { prevKv: true })),
      );
      for (const { prevKv } of added) {
        count += 1;
        const told = (prevKv?.version ?? 0) + 1;
        claim(told === count, `a counter that was at ${count - 1} was told to be at ${told} after one more`);
      }
      await service.moveOn();
    }
  },

  /** A sign of life keeps a session open; and one that has ended runs nothing more. */
  async 'ended sessions'({ encodeData, ...parts }) {
    const { machine, client, put } = memoryService({ encodeData, ...parts });
    const session = put({ type: 'open', ttl: 1000 });
    await client.put('leased', 'v', { lease: session });
    const early = machine.sessions.get(session)?.activity ?? 0;
    put({ type: 'renew', sessions: [session] });
    put({ type: 'expire', sessions: [{ session, activity: early }] });
    claim(
      (await client.get('leased')) !== undefined,
      'a lease ended although a sign of life had come before',
    );
    put({ type: 'expire', sessions: [{ session, activity: machine.sessions.get(session)?.activity ?? 0 }] });
    claim((await client.get('leased')) === undefined, 'a lease without a sign of life did not end');
    const command = encodeData({ type: 'put', key: Buffer.from('late'), value: Buffer.from('v') });
    put({ type: 'run', session, sequence: 1, forget: 0, command });
    claim((await client.get('late')) === undefined, 'a command of an ended session was executed');
  },

  /** The leader counts the time of sessions by itself, and a new one begins anew. */
  'times of sessions'({ createLeaseExpiry }) {
    const member = { isLeading: true, ends: 0 };
    const times = createLeaseExpiry({
      sessions: new Map([[7, { ttl: 1000, activity: 3 }]]),
      isLeading: () => member.isLeading,
      propose: async () => {
        member.ends += 1;
      },
      tickMs: 100,
    });
    /** Lets time go by. @returns how many ends were proposed in all */
    const endsAfter = (ticks: number): number => {
      for (let at = 0; at < ticks; at += 1) times.tick();
      return member.ends;
    };
    endsAfter(8);
    member.isLeading = false;
    claim(endsAfter(20) === 0, 'a member that does not lead has ended a session');
    member.isLeading = true;
    claim(endsAfter(8) === 0, 'a new leader ended a session without giving it its time');
    claim(endsAfter(8) > 0, 'nobody ended a session that gave no sign of life');
  },

  /** A read waits until its member has executed everything that was acknowledged before it came. */
  async 'waiting reads'({ createService }) {
    let acknowledged = 5;
    let applied = 4;
    const answers: (() => void)[] = [];
    /** Answers later, with what is so now. */
    const later = <T>(now: T): Promise<T> =>
      new Promise((resolve) => {
        answers.push(() => resolve(now));
      });
    const log = {
      barrier: (): Promise<number> => later(acknowledged),
      async applied(index: number): Promise<void> {
        await later(undefined);
        applied = Math.max(applied, index);
      },
    };
    const service = createService(undefined, log, { members: [] });
    const read = async (): Promise<void> => {
      const known = acknowledged;
      await service.readBarrier();
      claim(
        applied >= known,
        `a read was answered after ${applied} commands, when ${known} had been acknowledged`,
      );
    };
    const first = read();
    // Its question is under way when the next command is acknowledged, and the second one comes.
    for (let turns = 0; turns < 3; turns += 1) await turn();
    acknowledged += 1;
    const second = read();
    const all = Promise.all([first, second]);
    all.catch(() => {});
    for (let turns = 0; turns < 20; turns += 1) {
      await turn();
      answers.shift()?.();
    }
    await all;
  },

  ...memberChecks,

  /** A transaction is one revision, and is seen whole. */
  async transactions(parts) {
    const { client } = memoryService(parts);
    const { revision: before } = await client.put('a', '1');
    const signal = AbortSignal.timeout(1000);
    const changes = client.watch({ prefix: '' }, { revision: before + 1, signal });
    const success = ['a', 'b'].map((key) => ({ type: 'put', key, value: '2' }) as const);
    const { revision } = await client.txn({
      compare: [{ key: 'a', target: 'value', result: '=', value: '1' }],
      success,
    });
    claim(revision === before + 1, `a transaction made ${revision - before} revisions`);
    const next = await changes.next();
    const { events = [] } = next.value ?? {};
    claim(events.length === 2, `a watcher saw ${events.length} of the 2 changes of a transaction`);
    await changes.return?.();
  },

  /** A watcher gets every revision from the first that it wants. */
  async watches(parts) {
    const { client } = memoryService(parts);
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
    claim(seen.join() === '1,2,3', `a watcher of three changes saw ${seen.join(', ') || 'nothing'}`);
  },

  /** Compaction forgets what is old, and nothing else. */
  async compaction(parts) {
    const { client } = memoryService(parts);
    const { revision: old } = await client.put('k', '1');
    const { revision } = await client.put('k', '2');
    await client.put('other', '1');
    await client.compact(revision);
    const kept = await client.get('k', { revision }).catch(() => undefined);
    claim(kept?.value.toString() === '2', `compaction at revision ${revision} forgot that revision`);
    const signal = AbortSignal.timeout(1000);
    for await (const { revision: seen } of client.watch({ prefix: '' }, { revision, signal })) {
      claim(
        seen === revision,
        `a watcher from revision ${revision} on began with ${seen}, after a compaction`,
      );
      break;
    }
    const forgotten = await client.get('k', { revision: old }).catch(() => undefined);
    claim(forgotten === undefined, 'a revision could be read that was forgotten');
  },

  /** A snapshot is the state of one moment, although commands go on. */
  async snapshots(parts) {
    const service = memoryService(parts);
    const { client, machine } = service;
    await client.put('k', 'before');
    await client.put('gone', 'v');
    // Some keys are from before all history.
    const { revision } = await client.put('last', 'v');
    await client.compact(revision);
    const pieces = machine.snapshot();
    await client.put('k', 'after');
    await client.delete('gone');
    await client.put('new', 'v');
    const other = parts.createStateMachine(parts.store());
    await other.restore(bytesIn(pieces));
    const all = { type: 'range', key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
    const { kvs } = other.query(all) as {
      readonly kvs: readonly { readonly key: Uint8Array; readonly value: Uint8Array }[];
    };
    const found = kvs
      .map(({ key, value }) => [key, value].map((bytes) => Buffer.from(bytes).toString()).join('='))
      .join(', ');
    const expected = 'gone=v, k=before, last=v';
    claim(found === expected, `a snapshot of "${expected}" holds "${found}"`);
  },

  /** Locks are had in the order of arrival, with higher and higher tokens, and a release wakes one who waits. */
  async locks(parts) {
    const { client, questions } = memoryService(parts);
    const held: Lock[] = [];
    for (let at = 0; at < 4; at += 1) {
      // Once a mistake is found, those who wait are told after a while that their sessions have ended.
      void client.lock('l').then(
        (lock) => held.push(lock),
        () => undefined,
      );
      await delay(1);
    }
    for (let at = 0; at < 4; at += 1) {
      const until = performance.now() + soon;
      while (held.length <= at && performance.now() < until) await delay(1);
      claim(held.length > at, 'nobody got a lock that was released');
      claim(held.length === at + 1, 'two had a lock at once');
      const [before, now] = [held[at - 1], held[at]] as const;
      const isHigher = before === undefined || (now?.token ?? 0) > before.token;
      claim(isHigher, `a lock had the token ${before?.token}, and then ${now?.token}`);
      const asked = questions.length;
      await now?.release();
      await delay(5);
      const woken = questions.slice(asked).filter(({ type }) => type === 'range').length;
      claim(woken <= 1, `a release woke ${woken} of those who waited`);
    }
  },

  /** One whose session has ended while it waited must not believe that it holds the lock. */
  async 'lost places in a queue'(parts) {
    const { client, machine, put } = memoryService(parts);
    const first = await client.lock('l');
    const known = new Set(machine.sessions.keys());
    const second = client.lock('l').then(
      () => 'held',
      () => 'lost',
    );
    await delay(5);
    const session = [...machine.sessions.keys()].find((id) => !known.has(id)) ?? 0;
    put({ type: 'expire', sessions: [{ session, activity: machine.sessions.get(session)?.activity ?? 0 }] });
    await first.release();
    const outcome = await Promise.race([second, delay(soon, 'nothing')]);
    claim(outcome === 'lost', 'one whose session had ended believed that it held a lock');
  },

  /** A name that two want is given to one, and both hear to whom. */
  async 'decided names'(parts) {
    const { client } = memoryService(parts);
    const [one, other] = await Promise.all(['ann', 'bob'].map((who) => client.variable('name').propose(who)));
    claim(one === other, `two people were told that a name is theirs: ${one} and ${other}`);
  },
};
