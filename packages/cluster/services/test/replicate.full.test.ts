import { memoryNetwork } from '@synod/log';
import { type MemoryLogDisk, memoryLogDisk } from '@synod/log/internal';
import { type ReplicateOptions, replicate, type ServiceMember, type StateMachine } from '@synod/services';
import { settled, slowElections } from '@synod/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Divergence } from '../src/protocol/status.js';
import { listApplication } from './applications.js';

type Member = ServiceMember<string, unknown, string, unknown>;

/** Returns a function that starts a member of a three-member, in-process cluster. */
function cluster(): (
  id: string,
  application?: () => StateMachine<string>,
  options?: Partial<ReplicateOptions>,
) => Promise<Member> {
  const members = ['a1', 'a2', 'a3'];
  const network = memoryNetwork(members);
  const disks = new Map<string, MemoryLogDisk>(members.map((id) => [id, memoryLogDisk()]));
  return async (id, application = listApplication, options = {}) => {
    const member = await replicate(application as never, {
      id,
      members,
      transport: network.transport(id),
      data: disks.get(id) ?? memoryLogDisk(),
      tick: 10,
      // 3000 ticks are 30 s, so that a slow machine does not cause a timeout.
      timing: { ...slowElections, requestTimeout: 3000 },
      check: false,
      log: () => {},
      ...options,
    });
    onTestFinished(() => member.stop().catch(() => {}));
    return member as unknown as Member;
  };
}

test('all members report the member whose results diverge', async () => {
  const start = cluster();
  const options = { compareEvery: 0 };
  const [a1, a2] = await Promise.all([
    start('a1', listApplication, options),
    start('a2', listApplication, options),
    start('a3', () => listApplication({ apply: (text) => (text === 'y' ? 'mine' : text) }), options),
  ]);
  const divergences = Promise.all(
    [a1, a2].map(
      (member) =>
        new Promise<Divergence>((resolve) => {
          member.events.on('different', (divergence) => {
            if (divergence.members.length === 1) resolve(divergence);
          });
        }),
    ),
  );
  await a1.execute('x');
  const [first, second] = await divergences;
  expect(first).toEqual({ in: 'answers', index: expect.any(Number), members: ['a3'] });
  expect(second).toEqual(first);
  expect(a1.status()).toMatchObject({ different: first, sessions: 1 });
});

test('if only two of three members of a new cluster have started, errors name the third', async () => {
  const start = cluster();
  const options = { timeout: 50, timing: { requestTimeout: 5 } };
  const [a1] = await Promise.all([
    start('a1', listApplication, options),
    start('a2', listApplication, options),
  ]);
  const message = expect.stringMatching(/Try again later\. A new cluster .* a1 is still waiting for .*a3\./);
  await expect(a1.execute('x')).rejects.toMatchObject({ code: 'not-executed', message });
  await expect(a1.read('')).rejects.toMatchObject({ code: 'not-executed', message });
});

test('mutating the reply of a local read does not change the state', async () => {
  const texts: string[] = [];
  const create = (): StateMachine<string> =>
    listApplication({ apply: (text) => texts.push(text), query: () => texts });
  const start = cluster();
  const [a1] = await Promise.all([start('a1', create), start('a2'), start('a3')]);
  await a1.execute('x');
  for (const read of [await a1.read(''), a1.readStale('')]) (read as string[]).push('mine');
  expect(texts).toEqual(['x']);
});

test('a member that cannot restore its snapshot stops with a clear message', async () => {
  const start = cluster();
  const [a1] = await Promise.all([start('a1'), start('a2'), start('a3')]);
  await a1.execute('x');
  a1.takeSnapshot();
  while (a1.status().snapshot === 0) await new Promise((resolve) => void setImmediate(resolve));
  await a1.stop();
  await expect(a1.execute('y')).rejects.toMatchObject({ code: 'not-executed' });
  const restarted = await start('a1', () =>
    listApplication({
      restore() {
        throw new Error('format 7 is unknown');
      },
    }),
  );
  const message = 'the state machine failed to restore a snapshot: format 7 is unknown';
  await expect(restarted.stopped).rejects.toThrow(message);
});

test.each([
  ['synchronously', () => JSON.parse('')],
  [
    'mid-stream',
    async function* () {
      yield 'half';
      throw new Error('no more');
    },
  ],
])('a member that cannot take a snapshot stops with a clear message: %s', async (_, snapshot) => {
  const start = cluster();
  const [a1] = await Promise.all([
    start('a1', () => listApplication({ snapshot })),
    start('a2'),
    start('a3'),
  ]);
  await a1.execute('x');
  a1.takeSnapshot();
  await expect(a1.stopped).rejects.toThrow('failed to create a snapshot: ');
});

test('a member that stops fails its pending commands with outcome-unknown', async () => {
  const start = cluster();
  const [a1, a2, a3] = await Promise.all([start('a1'), start('a2'), start('a3')]);
  await a1.execute('x');
  await settled([a1, a2, a3]);
  await Promise.all([a2.stop(), a3.stop()]);
  const waiting = a1.execute('y');
  waiting.catch(() => {});
  // By then the command is in a1's log.
  await new Promise((resolve) => void setTimeout(resolve, 20));
  await a1.stop();
  await expect(waiting).rejects.toMatchObject({ code: 'outcome-unknown' });
});

test('a member whose application cannot take a snapshot warns, and loses no data', async () => {
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warned.mockRestore());
  const data = memoryLogDisk();
  const startSingle = async (application: () => StateMachine<string>): Promise<Member> => {
    const transport = memoryNetwork(['a1']).transport('a1');
    const options = { id: 'a1', members: ['a1'], transport, data, tick: 10 };
    const member = await replicate(application as never, options);
    onTestFinished(() => member.stop().catch(() => {}));
    return member as unknown as Member;
  };
  const broken = await startSingle(() => listApplication({ snapshot: () => [1 as unknown as string] }));
  expect(warned.mock.calls[0]?.[0]).toContain('"snapshot" must return an array');
  await broken.execute('x');
  broken.takeSnapshot();
  await expect(broken.stopped).rejects.toThrow('failed to create a snapshot');
  expect(warned.mock.calls[1]?.[0]).toContain('this member has stopped: the state machine failed');
  await expect(broken.execute('y')).rejects.toThrow('this member has stopped: the state machine failed');
  await expect(broken.read('')).rejects.toThrow('this member has stopped: the state machine failed');
  const fixed = await startSingle(listApplication);
  expect(await fixed.read('')).toBe('x');
});
