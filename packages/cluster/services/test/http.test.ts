import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { memoryLogDisk, memoryNetwork } from '@synod/log';
import { expect, it, onTestFinished, vi } from 'vitest';
import { replicate } from '../src/index.js';
import type { Service, ServiceStatus } from '../src/server/answer-clients.js';
import type { Figures } from '../src/server/http.js';
import { observation } from '../src/server/http.js';
import { watchLimit } from '../src/server/watch-limit.js';
import { machine } from '../src/state/machine.js';
import { list } from './applications.js';

const well: ServiceStatus = {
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

const nothing = (): void => undefined;

async function freeAddress(): Promise<string> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return `127.0.0.1:${port}`;
}

it('says whether a member is well, and its metrics', async () => {
  const http = await freeAddress();
  const figures = (): Figures => ({ 'own-number': 5, votes: 7, bytes: 7, quota: 9, keys: 1, revision: 2 });
  const tls = { ca: 'none', cert: 'none', key: 'none' };
  const observed = await observation({ id: 'a1', http, figures, tls });
  onTestFinished(() => observed.close());
  const get = async (path: string): Promise<readonly [number, string]> => {
    const response = await fetch(`http://${http}${path}`);
    return [response.status, await response.text()];
  };
  expect(await get('/health')).toEqual([200, 'a1 lives.\n']);
  expect(await get('/ready')).toEqual([503, 'a1 is not ready: it is starting.\n']);
  let status = well;
  let current: Service['current'] = () => Promise.resolve();
  const service = observed.measure({
    machine: machine({ apply: nothing, query: nothing, snapshot: () => [], restore: nothing }),
    status: () => status,
    current: () => current(),
    watches: watchLimit(),
    standing: () => undefined,
    glance: () => undefined,
    send: () => Promise.resolve({ type: 'unknown' }),
  });
  expect(await get('/ready')).toEqual([200, 'a1 is ready.\n']);
  status = { ...well, leader: undefined };
  expect(await get('/ready')).toEqual([503, 'a1 is not ready: it knows no leader.\n']);
  status = { ...well, waitsFor: 'a2' };
  expect(await get('/ready')).toEqual([503, 'a1 is not ready: it takes no part before it has met a2.\n']);
  status = { ...well, paused: true, full: true };
  expect((await get('/ready'))[1]).toContain('its disk is nearly full, and it leaves the work to others');
  status = { ...well, different: { in: 'answers', index: 5, members: ['a1'] } };
  expect(await get('/ready')).toEqual([
    503,
    'a1 is not ready: its state differs from that of other members.\n',
  ]);
  // It remembers a leader, who has lost the others.
  status = well;
  current = () => Promise.reject(new Error('nobody'));
  expect(await get('/ready')).toEqual([503, 'a1 is not ready: no majority of the members answers.\n']);
  await service.send(new Uint8Array());
  const [, metrics] = await get('/metrics');
  const values = ['leading', 'ballot', 'executed_index', 'applied_index', 'state_bytes'].map(
    (name) => new RegExp(`^synod_${name}\\{node="a1"\\} (.*)$`, 'm').exec(metrics)?.[1],
  );
  expect(values).toEqual(['1', '4', '9', '8', '7']);
  expect(metrics).toContain('synod_failed_requests_total{outcome="unknown",node="a1"} 1\n');
  expect(metrics).toContain('synod_state_own_number{node="a1"} 5\n');
  const page = readFileSync(join(import.meta.dirname, '../../../../docs/services.md'), 'utf8');
  const described = new Set(Array.from(page.matchAll(/\bsynod_[a-z_]+/g), ([name]) => name));
  expect(described.size).toBeGreaterThan(20);
  expect([...described].filter((name) => !metrics.includes(`# HELP ${name} `))).toEqual([]);
  await expect(observation({ id: 'a2', http })).rejects.toThrow(
    `health and metrics cannot be served at ${http}: another process listens there. Does a2 run already?`,
  );
});

it('counts no request as failed while members compare themselves', async () => {
  const http = await freeAddress();
  const members = ['a1'];
  const transport = memoryNetwork(members).transport('a1');
  const given = { id: 'a1', members, transport, data: memoryLogDisk(), http, tick: 10, compareEvery: 0 };
  const member = await replicate<string, unknown, string, unknown>(list as never, {
    ...given,
    log: () => {},
  });
  onTestFinished(() => member.stop());
  await member.execute('x');
  const { index } = member.status();
  // The member asks for a comparison, and answers.
  await vi.waitFor(() => expect(member.status().applied).toBeGreaterThan(index + 1), 10_000);
  const metrics = await (await fetch(`http://${http}/metrics`)).text();
  expect(metrics).toContain('synod_command_seconds_count{node="a1"} 1\n');
  expect(metrics).not.toContain('synod_failed_requests_total{');
});
