import { memoryNetwork } from '@synod/log';
import { memoryLogDisk } from '@synod/log/internal';
import { freeAddress } from '@synod/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { replicate } from '../src/index.js';
import type { ServiceStatus } from '../src/protocol/status.js';
import { createWatchLimit } from '../src/server/client-limits.js';
import { startHealthServer } from '../src/server/health-server.js';
import type { Gauges } from '../src/server/metrics.js';
import type { Service } from '../src/server/service.js';
import { createStateMachine } from '../src/state/machine.js';
import { listApplication } from './applications.js';

const healthy: ServiceStatus = {
  member: 'a1',
  cluster: 'shop',
  configuration: 1,
  role: 'leading',
  leader: 'a1',
  ballot: 4,
  index: 9,
  applied: 8,
  slot: 3,
  snapshot: 0,
  addresses: {},
  sessions: 0,
};

const noop = (): void => undefined;

it('serves health, readiness and metrics', async () => {
  const http = await freeAddress();
  const gauges = (): Gauges => ({ 'own-number': 5, bytes: 7 });
  const tls = { ca: 'none', cert: 'none', key: 'none' };
  const healthServer = await startHealthServer({ id: 'a1', http, gauges, tls });
  onTestFinished(() => healthServer.close());
  const get = async (path: string): Promise<readonly [number, string]> => {
    const response = await fetch(`http://${http}${path}`);
    return [response.status, await response.text()];
  };
  expect(await get('/health')).toEqual([200, 'a1 is alive.\n']);
  expect(await get('/ready')).toEqual([503, 'a1 is not ready: it is starting.\n']);
  let status = healthy;
  let readBarrier: Service['readBarrier'] = () => Promise.resolve();
  const service = healthServer.instrument({
    machine: createStateMachine({ apply: noop, query: noop, snapshot: () => [], restore: noop }),
    status: () => status,
    readBarrier: () => readBarrier(),
    watches: createWatchLimit(),
    quarantine: { isActive: false, isDisputed: false, onActive: noop, onEnded: noop },
    verifyState: async () => undefined,
    ballotPosition: () => undefined,
    unconfirmedReadPosition: () => undefined,
    send: () => Promise.resolve({ type: 'unknown' }),
  });
  expect(await get('/ready')).toEqual([200, 'a1 is ready.\n']);
  status = { ...healthy, leader: undefined };
  expect(await get('/ready')).toEqual([503, 'a1 is not ready: it has no leader.\n']);
  status = { ...healthy, waitsFor: 'a2' };
  expect(await get('/ready')).toEqual([
    503,
    'a1 is not ready: it is waiting for the initial handshake with a2.\n',
  ]);
  status = { ...healthy, paused: true, full: true };
  expect((await get('/ready'))[1]).toContain('paused because its disk is nearly full');
  status = { ...healthy, different: { in: 'answers', index: 5, members: ['a1'] } };
  expect(await get('/ready')).toEqual([
    503,
    'a1 is not ready: its state has diverged from that of other members.\n',
  ]);
  // The member still follows a leader that has lost its quorum.
  status = healthy;
  readBarrier = () => Promise.reject(new Error('no quorum'));
  expect(await get('/ready')).toEqual([503, 'a1 is not ready: a majority of the members is unreachable.\n']);
  await service.send(new Uint8Array());
  const [, metrics] = await get('/metrics');
  const values = ['leading', 'ballot', 'executed_index', 'applied_index', 'state_bytes'].map(
    (name) => new RegExp(`^synod_${name}\\{node="a1"\\} (.*)$`, 'm').exec(metrics)?.[1],
  );
  expect(values).toEqual(['1', '4', '9', '8', '7']);
  expect(metrics).toContain('synod_failed_requests_total{outcome="unknown",node="a1"} 1\n');
  expect(metrics).toContain('synod_state_own_number{node="a1"} 5\n');
  await expect(startHealthServer({ id: 'a2', http })).rejects.toThrow(
    `on ${http}: the address is already in use. Is a2 already running?`,
  );
});

it('does not count the entries of a consistency check as failed requests', async () => {
  const http = await freeAddress();
  const members = ['a1'];
  const transport = memoryNetwork(members).transport('a1');
  const options = { id: 'a1', members, transport, data: memoryLogDisk(), http, tick: 10, compareEvery: 0 };
  const member = await replicate<string, unknown, string, unknown>(listApplication as never, {
    ...options,
    log: () => {},
  });
  onTestFinished(() => member.stop());
  await member.execute('x');
  const { index } = member.status();
  // The member starts a consistency check, and reports its digest.
  await vi.waitFor(() => expect(member.status().applied).toBeGreaterThan(index + 1), 10_000);
  const metrics = await (await fetch(`http://${http}/metrics`)).text();
  expect(metrics).toContain('synod_command_seconds_count{node="a1"} 1\n');
  expect(metrics).not.toContain('synod_failed_requests_total{');
});

const fail = (): never => {
  throw new Error('quarantined');
};

it.each<[string, () => object, readonly string[]]>([
  ['a function that throws', fail, []],
  ['a rejected promise', async () => fail(), []],
  ['an undefined value', () => ({ a: undefined, b: 2n }), ['b 2']],
  ['a getter that throws', () => Object.defineProperty({ a: 0, b: 2 }, 'a', { get: fail }), ['b 2']],
  ['the name of a built-in metric', () => ({ different: 9, a: 2, b: 2 }), ['a 2', 'b 2']],
])('serves the other metrics despite %s, and logs it once', async (_, faulty, remaining) => {
  const http = await freeAddress();
  const gauges = vi.fn<() => object>(() => ({ a: 1, b: 1 }));
  const events: string[] = [];
  const member = await replicate(listApplication, {
    id: 'a1',
    members: ['a1'],
    transport: memoryNetwork(['a1']).transport('a1'),
    data: memoryLogDisk(),
    http,
    gauges: gauges as () => Gauges,
    log: ({ event }) => void events.push(event),
  });
  onTestFinished(() => member.stop());
  const scrape = async (): Promise<readonly string[]> => {
    const text = await (await fetch(`http://${http}/metrics`)).text();
    expect(text).toContain('synod_state_different{node="a1"} 0');
    return Array.from(
      text.matchAll(/^synod_state_(\w)\{.* (.*)/gm),
      ([, name, n]) => `${name} ${n}`,
    ).toSorted();
  };
  expect(await scrape()).toEqual(['a 1', 'b 1']);
  gauges.mockImplementationOnce(faulty).mockImplementationOnce(faulty);
  expect([await scrape(), await scrape(), await scrape()]).toEqual([remaining, remaining, ['a 1', 'b 1']]);
  expect(events.filter((event) => event === 'gauge-failed')).toHaveLength(1);
});
