import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterOf } from '@synod/roles';
import { type Ledger, openLedger, type RunningNode, startNode, type Transport } from '@synod/runtime';
import { expect, onTestFinished, test } from 'vitest';

const ids = ['a1', 'a2', 'a3'];
const cluster = clusterOf(ids, { timing: { retry: 20, tries: 3, backoff: { least: 5, most: 50 } } });

/** Nodes on a transport with only the required members, which encodes only the documented fields. */
function setup() {
  const dir = mkdtempSync(join(tmpdir(), 'synod-transport-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const running = new Map<string, Transport>();
  const open = (node: string): Promise<Ledger> =>
    openLedger(join(dir, node), { cluster: cluster.name, node });
  const start = async (id: string, ledger?: Ledger): Promise<RunningNode> => {
    const transport: Transport = {
      send(to, { instance, message }) {
        setImmediate(() => running.get(to)?.onReceive(id, structuredClone({ instance, message })));
      },
      onReceive() {},
      start: async () => void running.set(id, transport),
      stop: async () => void running.delete(id),
    };
    const node = await startNode({ id, cluster, transport, ledger: ledger ?? (await open(id)) });
    node.stopped.catch(() => {});
    onTestFinished(() => node.stop().catch(() => {}));
    return node;
  };
  return { dir, open, start, running };
}

async function expectChosen(node: RunningNode, instance: string): Promise<void> {
  expect(await node.ask({ type: 'propose', instance, value: 'v' })).toEqual({ type: 'chosen', val: 'v' });
}

test.each(['lost-ledger', 'old-ledger'])('a node stops with %s', async (code) => {
  const { dir, start } = setup();
  const [, a2] = await Promise.all([start('a1'), start('a2'), start('a3')]);
  await expectChosen(a2, 'first');
  await a2.stop();
  cpSync(join(dir, 'a2'), join(dir, 'copy'), { recursive: true });
  const restarted = await start('a2');
  await expectChosen(restarted, 'second');
  await restarted.stop();
  rmSync(join(dir, 'a2'), { recursive: true });
  if (code === 'old-ledger') cpSync(join(dir, 'copy'), join(dir, 'a2'), { recursive: true });
  await expect((await start('a2')).stopped).rejects.toMatchObject({ code });
});

test('a node whose WAL has no identity answers the handshake', async () => {
  const { start } = setup();
  const ledger: Ledger = { entries: [], append() {}, async sync() {}, async close() {} };
  const [a1] = await Promise.all([start('a1'), start('a2'), start('a3', ledger)]);
  await expectChosen(a1, 'law');
});

test('nodes that have promised without a handshake, as in 1.6.0, need only a quorum, and refuse an empty peer', async () => {
  const { open, start } = setup();
  for (const id of ['a1', 'a2']) {
    const ledger = await open(id);
    ledger.append({ instance: 'old', record: { type: 'promise', bal: 0 } });
    await ledger.sync();
    await ledger.close();
  }
  const [a1] = await Promise.all([start('a1'), start('a2')]);
  await expectChosen(a1, 'law');
  await expect((await start('a3')).stopped).rejects.toMatchObject({ code: 'lost-ledger' });
});

test.each(['', 'wA==', 'no base64'])('the malformed greeting %j is ignored', async (val) => {
  const { start, running } = setup();
  const [a1] = await Promise.all([start('a1'), start('a2'), start('a3')]);
  running.get('a1')?.onReceive('a2', { instance: '.greeting', message: { type: 'chosen', bal: 0, val } });
  await expectChosen(a1, 'law');
});
