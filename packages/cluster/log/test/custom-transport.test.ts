import { randomUUID } from 'node:crypto';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { clusterOf } from '@synod/roles';
import { tcpTransport } from '@synod/runtime';
import { freePorts, temporaryDir } from '@synod/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type LogTransport, openLog, type ReplicatedLog } from '../src/index.js';
import { decodePeerMessage, greetingHeader } from '../src/member/wire.js';
import { openLogStorage } from '../src/storage/open.js';
import { broadcastTransport } from './transport-example.js';

const members = ['a1', 'a2', 'a3'];
const patience = { timeout: 20_000 };

type Network = (id: string) => LogTransport;

function broadcast(): Network {
  const name = randomUUID();
  return (id) => broadcastTransport(name, id);
}

/** Loses each member's first greetings, as a transport does that is still connecting. */
function slowToConnect(): Network {
  const network = broadcast();
  return (id) => {
    const transport = network(id);
    const send = transport.channel.send.bind(transport.channel);
    let greetings = 0;
    transport.channel.send = (to, bytes) => {
      if (bytes[0] !== greetingHeader[0] || ++greetings > 2) send(to, bytes);
    };
    return transport;
  };
}

/** Hides TCP's greeting frames on some members. */
async function wrapped(ids: readonly string[]): Promise<Network> {
  const ports = await freePorts(3);
  const addresses = Object.fromEntries(
    members.map((id, i) => [id, { host: '127.0.0.1', port: ports[i] ?? 0 }]),
  );
  return (id) => {
    const inner = tcpTransport({ id, cluster: clusterOf(members), addresses, logConfiguration: 1 });
    if (!ids.includes(id)) return inner;
    return { channel: inner.channel, start: () => inner.start(), stop: () => inner.stop() };
  };
}

function setup(network: Network): { dir: string; open: (id: string) => Promise<ReplicatedLog> } {
  const dir = temporaryDir();
  const open = async (id: string): Promise<ReplicatedLog> => {
    const log = await openLog({ id, members, transport: network(id), data: join(dir, id), reserve: 0 });
    log.stopped.catch(() => {});
    onTestFinished(() => log.stop().catch(() => {}));
    return log;
  };
  return { dir, open };
}

const write = (log: ReplicatedLog): Promise<number> => vi.waitFor(() => log.propose('x'), patience);

describe.each([
  ['the example', broadcast],
  ['a transport that loses greetings', slowToConnect],
  ['wrappers on all members', () => wrapped(members)],
  ['a wrapper on the member itself', () => wrapped(['a2'])],
  ['wrappers on its peers', () => wrapped(['a1', 'a3'])],
])('with %s', (_, createNetwork) => {
  test('a member that has lost its disk stops, and rejoins with the original', async () => {
    const { dir, open } = setup(await createNetwork());
    const [, a2] = await Promise.all([open('a1'), open('a2'), open('a3')]);
    await write(a2);
    await a2.stop();
    cpSync(join(dir, 'a2'), join(dir, 'original'), { recursive: true });
    rmSync(join(dir, 'a2'), { recursive: true });
    await expect((await open('a2')).stopped).rejects.toMatchObject({ code: 'lost-ledger' });
    rmSync(join(dir, 'a2'), { recursive: true });
    cpSync(join(dir, 'original'), join(dir, 'a2'), { recursive: true });
    await write(await open('a2'));
  });
});

test('members that have voted without a handshake, as in 1.6.0, need only a quorum, and refuse an empty peer', async () => {
  const { dir, open } = setup(broadcast());
  const cluster = clusterOf(members, { name: 'log' });
  for (const node of ['a1', 'a2']) {
    const store = await openLogStorage({ folder: join(dir, node), node, cluster, configuration: 1 });
    store.append([{ type: 'promise', bal: 0 }]);
    await store.sync();
    await store.close();
  }
  const [a1] = await Promise.all([open('a1'), open('a2')]);
  await write(a1);
  await expect((await open('a3')).stopped).rejects.toMatchObject({
    code: 'lost-ledger',
    message: expect.stringMatching(/cannot rejoin over a custom transport.*remove it/),
  });
});

test('the decoder of other messages, which is all that 1.6.0 has, ignores a greeting', () => {
  expect(decodePeerMessage(greetingHeader, members)).toBeUndefined();
});
