import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { StateMachine } from '../src/index.js';
import { encodeEntry } from '../src/protocol/entry.js';
import { clientOf, memoryService, runTimers, runTimersUntil, turn } from './memory-service.js';

/** A state machine that appends each command to a list, and returns its index. */
function list(): StateMachine<string, number, null, readonly string[]> {
  const all: string[] = [];
  return {
    apply: (command) => all.push(command) - 1,
    query: () => all,
    snapshot: () => [],
    restore: () => {},
  };
}

const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `c${i}`);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('the commands of a session', () => {
  it('execute exactly once and in order, whatever messages are lost', async () => {
    await fc.assert(
      fc.property(fc.iterator(fc.integer({ min: 0, max: 9 }), { minLength: Infinity }), async (randoms) => {
        const service = memoryService(list);
        const client = clientOf(service, { timeout: 1e9 });
        const next = (): number => randoms.next().value as number;
        service.before = () => {
          if (next() < 2) throw new Error('lost');
        };
        service.after = (_, outcome) => {
          const roll = next();
          if (roll === 0) service.dropConnections();
          return roll === 1 ? { type: 'unknown' } : outcome;
        };
        const commands = names(20);
        const results = await runTimers(Promise.all(commands.map((command) => client.execute(command))));
        expect(service.machine.query(null)).toEqual(commands);
        expect(results).toEqual(commands.map((_, i) => i));
      }),
      { numRuns: 10 },
    );
  });

  it('have their cached results discarded once the client acknowledges them', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await runTimers(Promise.all(names(600).map((command) => client.execute(command))));
    await runTimers(client.execute('last'));
    const [session] = service.machine.sessions.values();
    expect(session?.lastSequence).toBe(601);
    expect(session?.results.size).toBe(1);
  });
});

describe('many sessions of one client', () => {
  it('stay open with few keep-alives, even if they are opened faster than the log can process them', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    // The log processes one entry every 10 ms.
    let busyUntil = 0;
    service.after = async (_, outcome) => {
      busyUntil = Math.max(busyUntil, performance.now()) + 10;
      const time = busyUntil - performance.now();
      await new Promise((resolve) => void setTimeout(resolve, time));
      return outcome;
    };
    const sessions = await runTimers(Promise.all(names(150).map(() => client.openSession(1000))));
    const startedAt = performance.now();
    await runTimersUntil(() => performance.now() > startedAt + 3000);
    expect(sessions.filter(({ ended }) => ended.aborted)).toEqual([]);
    expect(service.entries.length).toBeLessThan(180);
  });

  it('end independently when the cluster closes some of them', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    const sessions = await runTimers(Promise.all(names(5).map(() => client.openSession(1000))));
    for (const i of [1, 3])
      service.machine.apply(1000, encodeEntry({ type: 'close', session: sessions[i]?.id ?? 0 }));
    const ended = (): readonly boolean[] => sessions.map((session) => session.ended.aborted);
    await runTimersUntil(() => ended().filter((is) => is).length === 2);
    expect(ended()).toEqual([false, true, false, true, false]);
  });

  it('are not delayed by a backlog of large commands', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await runTimers(client.execute('a'));
    service.after = () => new Promise(() => {});
    for (let i = 0; i < 20; i += 1) void client.execute('x'.repeat(1_000_000)).catch(() => undefined);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    expect(service.entries.length).toBe(2 + 5);
  });
});

describe('closing a client', () => {
  it.each(['immediately', 'slowly'])('lets pending commands finish when they run %s', async (speed) => {
    const service = memoryService(list);
    const client = clientOf(service);
    await runTimers(client.execute('a'));
    service.after = async (_, outcome) => {
      if (speed === 'slowly') await new Promise((resolve) => void setTimeout(resolve, 5000));
      return outcome;
    };
    const results = Promise.all(['b', 'c'].map((command) => client.execute(command)));
    await runTimers(client.close());
    expect(await results).toEqual([1, 2]);
    await expect(client.execute('d')).rejects.toThrow('the client is closed');
  });

  it('waits for pending queries', async () => {
    const client = clientOf(memoryService(list));
    await runTimers(client.status());
    const result = client.read(null);
    await runTimers(client.close());
    expect(await result).toEqual([]);
  });

  it('waits for a first command whose session is not open yet', async () => {
    const client = clientOf(memoryService(list));
    const result = client.execute('a');
    await runTimers(client.close());
    expect(await result).toBe(0);
  });
});

it('subscribe rejects a query that is passed instead of a function', async () => {
  const changes = clientOf(memoryService(list)).subscribe('x' as never);
  await expect(changes.next()).rejects.toMatchObject({
    code: 'bad-request',
    message: 'subscribe expects a function that returns the query.',
  });
});

describe('session termination', () => {
  it('the client reports whether each command executed, and retries none in the next session', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await runTimers(client.execute('a'));
    // The result of "b" is lost, "c" never reaches the log, and then the session ends.
    service.before = (entry) => {
      if (entry.type === 'run' && entry.sequence === 3) throw new Error('lost');
    };
    service.after = (entry, outcome) =>
      entry.type === 'run' && entry.sequence === 2 ? { type: 'unknown' } : outcome;
    const both = Promise.allSettled([client.execute('b'), client.execute('c')]);
    await runTimersUntil(() => service.entries.length >= 3);
    service.machine.apply(1000, Buffer.from([4, 0, 0, 0, 0, 0, 1]));
    service.before = () => {};
    service.after = (_, outcome) => outcome;
    expect(await runTimers(both)).toMatchObject([
      { reason: { code: 'session-ended', executed: true } },
      { reason: { code: 'session-ended', executed: false } },
    ]);
    expect(await runTimers(client.execute('d'))).toBe(2);
    expect(service.machine.query(null)).toEqual(['a', 'b', 'd']);
  });

  it('the client detects expiry no later than the cluster does', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    const session = await runTimers(client.openSession(1000));
    // Keep-alives arrive, but their responses are slow. The TTL counts from when a keep-alive was sent.
    const sent: number[] = [];
    service.before = () => sent.push(performance.now());
    service.after = async (_, outcome) => {
      const isLost = sent.length > 2;
      await new Promise((resolve) => {
        setTimeout(resolve, 500);
      });
      return isLost ? { type: 'unknown' } : outcome;
    };
    await runTimersUntil(() => session.ended.aborted);
    expect(session.ended.reason).toMatchObject({
      message: expect.stringContaining('expires after 1000 milliseconds'),
    });
    expect(performance.now() - (sent[1] as number)).toBeLessThanOrEqual(1005);
    expect(performance.now() - (sent[1] as number)).toBeGreaterThan(990);
  });

  it('expiry is signalled on time even if the session was slow to open', async () => {
    const service = memoryService(list);
    let sent = 0;
    service.before = ({ type }) => {
      if (type !== 'open') throw new Error('lost');
      sent = performance.now();
    };
    service.after = async (_, outcome) => {
      await new Promise((resolve) => void setTimeout(resolve, 800));
      return outcome;
    };
    const session = await runTimers(clientOf(service).openSession(1000));
    let endedAt = Infinity;
    session.ended.addEventListener('abort', () => {
      endedAt = performance.now();
    });
    await runTimersUntil(() => endedAt < Infinity);
    expect(endedAt - sent).toBeLessThanOrEqual(1005);
  });

  it('a new command does not overtake earlier ones that may still execute', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await runTimers(client.execute('a'));
    let attempts = 0;
    service.before = () => {
      attempts += 1;
      throw new Error('no leader');
    };
    const earlier = client.execute('b');
    // The client considers the session ended by now. The cluster does not, because a new leader restarts the TTL.
    const startedAt = performance.now();
    await runTimersUntil(() => performance.now() > startedAt + 11_000);
    // The next retry of "b" comes a little later.
    const before = attempts;
    await runTimersUntil(() => attempts > before);
    service.before = () => {};
    await runTimers(Promise.all([earlier, client.execute('c')]));
    expect(service.machine.query(null)).toEqual(['a', 'b', 'c']);
  });

  it('the TTL may exceed the maximum timer delay, but must be a valid duration', async () => {
    const client = clientOf(memoryService(list));
    const timers = [vi.spyOn(globalThis, 'setTimeout'), vi.spyOn(globalThis, 'setInterval')];
    const session = await runTimers(client.openSession(200 * 86_400_000));
    expect(session.ended.aborted).toBe(false);
    const times = timers.flatMap(({ mock }) => mock.calls.map(([, time = 0]) => time));
    expect(Math.max(...times)).toBe(2 ** 31 - 1);
    for (const ttl of [Number.NaN, Infinity, -1])
      await expect(client.openSession(ttl)).rejects.toMatchObject({ code: 'bad-request' });
  });

  it('no keep-alives are sent for a session if opening it timed out', async () => {
    const service = memoryService(list);
    const client = clientOf(service, { timeout: 100 });
    service.after = async (_, outcome) => {
      await new Promise((resolve) => void setTimeout(resolve, 200));
      return outcome;
    };
    await expect(runTimers(client.openSession(1000))).rejects.toMatchObject({ code: 'not-executed' });
    const startedAt = performance.now();
    await runTimersUntil(() => performance.now() > startedAt + 2000);
    expect(service.entries).toMatchObject([{ type: 'open' }]);
  });

  it('errors name the missing member if a new cluster has not finished bootstrapping', async () => {
    const service = memoryService(list);
    const client = clientOf(service, { timeout: 100 });
    service.status = { role: 'follower', leader: undefined, waitsFor: 'a3' };
    service.before = () => {
      throw new Error('no leader');
    };
    const message = expect.stringMatching(/A new cluster .* a1 is still waiting for a3\. Start a3\.$/);
    const calls = [client.execute('a'), client.read(null), client.openSession(1000)];
    for (const { reason } of (await runTimers(Promise.allSettled(calls))) as PromiseRejectedResult[])
      expect(reason).toMatchObject({ code: 'not-executed', message });
  });

  it('`close` does not hang when the cluster returns no results', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await runTimers(client.execute('a'));
    service.after = () => ({ type: 'unknown' });
    const result = client.execute('b').catch((error: unknown) => error);
    const startedAt = performance.now();
    await runTimers(client.close());
    expect(performance.now() - startedAt).toBeLessThan(3000);
    // The error has no `outcome` promise, because the outcome can never be determined.
    expect(await result).toMatchObject({
      code: 'outcome-unknown',
      message: expect.stringContaining('Read the state'),
    });
    expect(await result).not.toHaveProperty('outcome');
  });

  it('a command that never reached the log is reported as not executed', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await runTimers(client.execute('a'));
    service.before = () => {
      throw new Error('no leader');
    };
    const result = client.execute('b').catch((error: unknown) => error);
    await runTimers(client.close());
    expect(await result).toMatchObject({ code: 'session-ended', executed: false });
  });
});
