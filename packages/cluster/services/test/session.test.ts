import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Application } from '../src/index.js';
import { encodeEntry } from '../src/state/entry.js';
import { clientOf, memoryService, passing, passingUntil, turn } from './memory-service.js';

/** Keeps every command, and answers with the number of those before it. */
function list(): Application<string, number, null, readonly string[]> {
  const all: string[] = [];
  return {
    apply: (command) => all.push(command) - 1,
    query: () => all,
    snapshot: () => [],
    restore: () => {},
  };
}

const names = (count: number): string[] => Array.from({ length: count }, (_, at) => `c${at}`);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('the commands of a session', () => {
  it('run once and in their order, whatever is lost on the way', async () => {
    await fc.assert(
      fc.asyncProperty(fc.infiniteStream(fc.integer({ min: 0, max: 9 })), async (chance) => {
        const service = memoryService(list);
        const client = clientOf(service, { timeout: 1e9 });
        const next = (): number => chance.next().value as number;
        service.before = () => {
          if (next() < 2) throw new Error('lost');
        };
        service.after = (_, outcome) => {
          const luck = next();
          if (luck === 0) service.cut();
          return luck === 1 ? { type: 'unknown' } : outcome;
        };
        const commands = names(20);
        const answers = await passing(Promise.all(commands.map((command) => client.execute(command))));
        expect(service.machine.query(null)).toEqual(commands);
        expect(answers).toEqual(commands.map((_, at) => at));
      }),
      { numRuns: 10 },
    );
  });

  it('leave no answers in the log that the client has', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await passing(Promise.all(names(600).map((command) => client.execute(command))));
    await passing(client.execute('last'));
    const [session] = service.machine.sessions.values();
    expect(session?.last).toBe(601);
    expect(session?.answers.size).toBe(1);
  });
});

describe('many sessions of one client', () => {
  it('stay open with few signs of life, also if they are opened faster than the log takes them', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    // The log needs 10 ms for each entry, and takes one after the other.
    let free = 0;
    service.after = async (_, outcome) => {
      free = Math.max(free, performance.now()) + 10;
      const time = free - performance.now();
      await new Promise((resolve) => void setTimeout(resolve, time));
      return outcome;
    };
    const sessions = await passing(Promise.all(names(150).map(() => client.openSession(1000))));
    const begun = performance.now();
    await passingUntil(() => performance.now() > begun + 3000);
    expect(sessions.filter(({ ended }) => ended.aborted)).toEqual([]);
    expect(service.entries.length).toBeLessThan(180);
  });

  it('end one by one, where the log has ended some', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    const sessions = await passing(Promise.all(names(5).map(() => client.openSession(1000))));
    for (const at of [1, 3])
      service.machine.apply(1000, encodeEntry({ type: 'close', session: sessions[at]?.id ?? 0 }));
    const ended = (): readonly boolean[] => sessions.map((session) => session.ended.aborted);
    await passingUntil(() => ended().filter((is) => is).length === 2);
    expect(ended()).toEqual([false, true, false, true, false]);
  });

  it('are not kept waiting behind large commands', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await passing(client.execute('a'));
    service.after = () => new Promise(() => {});
    for (let at = 0; at < 20; at += 1) void client.execute('x'.repeat(1_000_000)).catch(() => undefined);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    expect(service.entries.length).toBe(2 + 5);
  });
});

describe('closing a client', () => {
  it.each(['at once', 'slowly'])(
    'lets the commands that are under way run, also if they run %s',
    async (speed) => {
      const service = memoryService(list);
      const client = clientOf(service);
      await passing(client.execute('a'));
      service.after = async (_, outcome) => {
        if (speed === 'slowly') await new Promise((resolve) => void setTimeout(resolve, 5000));
        return outcome;
      };
      const answers = Promise.all(['b', 'c'].map((command) => client.execute(command)));
      await passing(client.close());
      expect(await answers).toEqual([1, 2]);
      await expect(client.execute('d')).rejects.toThrow('this client is closed');
    },
  );

  it('waits for the answers to questions', async () => {
    const client = clientOf(memoryService(list));
    await passing(client.status());
    const answer = client.read(null);
    await passing(client.close());
    expect(await answer).toEqual([]);
  });

  it('waits for the first command, too, whose session is not open yet', async () => {
    const client = clientOf(memoryService(list));
    const answer = client.execute('a');
    await passing(client.close());
    expect(await answer).toBe(0);
  });
});

it('who gives a question in place of a function that returns it is told so', async () => {
  const changes = clientOf(memoryService(list)).follow('x' as never);
  await expect(changes.next()).rejects.toMatchObject({
    code: 'bad-request',
    message: 'follow takes a function that returns the question.',
  });
});

describe('a session that has ended', () => {
  it('tells of each command whether it ran, and repeats none under the next one', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await passing(client.execute('a'));
    // The answer to "b" is lost, "c" never comes, and then the session ends.
    service.before = (entry) => {
      if (entry.type === 'run' && entry.sequence === 3) throw new Error('lost');
    };
    service.after = (entry, outcome) =>
      entry.type === 'run' && entry.sequence === 2 ? { type: 'unknown' } : outcome;
    const both = Promise.allSettled([client.execute('b'), client.execute('c')]);
    await passingUntil(() => service.entries.length >= 3);
    service.machine.apply(1000, Buffer.from([4, 0, 0, 0, 0, 0, 1]));
    service.before = () => {};
    service.after = (_, outcome) => outcome;
    expect(await passing(both)).toMatchObject([
      { reason: { code: 'session-ended', executed: true } },
      { reason: { code: 'session-ended', executed: false } },
    ]);
    expect(await passing(client.execute('d'))).toBe(2);
    expect(service.machine.query(null)).toEqual(['a', 'b', 'd']);
  });

  it('is known to its owner no later than to the log', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    const session = await passing(client.openSession(1000));
    // Renewals arrive, but their answers take long: the time counts from when a renewal was sent.
    const sent: number[] = [];
    service.before = () => sent.push(performance.now());
    service.after = async (_, outcome) => {
      const isLost = sent.length > 2;
      await new Promise((resolve) => {
        setTimeout(resolve, 500);
      });
      return isLost ? { type: 'unknown' } : outcome;
    };
    await passingUntil(() => session.ended.aborted);
    expect(session.ended.reason).toMatchObject({
      message: expect.stringContaining('lives for 1000 milliseconds'),
    });
    expect(performance.now() - (sent[1] as number)).toBeLessThanOrEqual(1005);
    expect(performance.now() - (sent[1] as number)).toBeGreaterThan(990);
  });

  it('ends in time for those who listen, too, if it was opened slowly', async () => {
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
    const session = await passing(clientOf(service).openSession(1000));
    let heard = Infinity;
    session.ended.addEventListener('abort', () => {
      heard = performance.now();
    });
    await passingUntil(() => heard < Infinity);
    expect(heard - sent).toBeLessThanOrEqual(1005);
  });

  it('lets no later command overtake those that the log may still run', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await passing(client.execute('a'));
    let tries = 0;
    service.before = () => {
      tries += 1;
      throw new Error('nobody leads');
    };
    const earlier = client.execute('b');
    // For the client the session is over by now. The log has it, for a new leader counts anew.
    const begun = performance.now();
    await passingUntil(() => performance.now() > begun + 11_000);
    // The next try of "b" comes a little later.
    const before = tries;
    await passingUntil(() => tries > before);
    service.before = () => {};
    await passing(Promise.all([earlier, client.execute('c')]));
    expect(service.machine.query(null)).toEqual(['a', 'b', 'c']);
  });

  it('may live for longer than a timer of Node, but not for a time that is none', async () => {
    const client = clientOf(memoryService(list));
    const timers = [vi.spyOn(globalThis, 'setTimeout'), vi.spyOn(globalThis, 'setInterval')];
    const session = await passing(client.openSession(200 * 86_400_000));
    expect(session.ended.aborted).toBe(false);
    const times = timers.flatMap(({ mock }) => mock.calls.map(([, time = 0]) => time));
    expect(Math.max(...times)).toBe(2 ** 31 - 1);
    for (const ttl of [Number.NaN, Infinity, -1])
      await expect(client.openSession(ttl)).rejects.toMatchObject({ code: 'bad-request' });
  });

  it('is not kept open if it was opened too late', async () => {
    const service = memoryService(list);
    const client = clientOf(service, { timeout: 100 });
    service.after = async (_, outcome) => {
      await new Promise((resolve) => void setTimeout(resolve, 200));
      return outcome;
    };
    await expect(passing(client.openSession(1000))).rejects.toMatchObject({ code: 'not-executed' });
    const begun = performance.now();
    await passingUntil(() => performance.now() > begun + 2000);
    expect(service.entries).toMatchObject([{ type: 'open' }]);
  });

  it('cannot be had before the members of a new cluster have met: the error names who is missing', async () => {
    const service = memoryService(list);
    const client = clientOf(service, { timeout: 100 });
    service.status = { role: 'follower', leader: undefined, waitsFor: 'a3' };
    service.before = () => {
      throw new Error('nobody leads');
    };
    const message = expect.stringMatching(/^no.*All members.*a1 has not met a3 yet: start a3\.$/);
    const asked = [client.execute('a'), client.read(null), client.openSession(1000)];
    for (const { reason } of (await passing(Promise.allSettled(asked))) as PromiseRejectedResult[])
      expect(reason).toMatchObject({ code: 'not-executed', message });
  });

  it('does not keep those waiting who close it', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await passing(client.execute('a'));
    service.after = () => ({ type: 'unknown' });
    const answer = client.execute('b').catch((error: unknown) => error);
    const begun = performance.now();
    await passing(client.close());
    expect(performance.now() - begun).toBeLessThan(3000);
    // Nobody can wait for what nobody will ever know.
    expect(await answer).toMatchObject({
      code: 'outcome-unknown',
      message: expect.stringContaining('look at the state'),
    });
    expect(await answer).not.toHaveProperty('outcome');
  });

  it('says that a command did not run, if it never came into the log', async () => {
    const service = memoryService(list);
    const client = clientOf(service);
    await passing(client.execute('a'));
    service.before = () => {
      throw new Error('nobody leads');
    };
    const answer = client.execute('b').catch((error: unknown) => error);
    await passing(client.close());
    expect(await answer).toMatchObject({ code: 'session-ended', executed: false });
  });
});
