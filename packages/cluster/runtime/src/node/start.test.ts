import { describe, expect, it } from 'vitest';
import {
  type FakeDisk,
  type FakeTransport,
  fakeDisk,
  fakeTransport,
  ledgerOn,
  manualTimers,
  nextTurn,
  threeNodes,
  tracesOn,
} from '../../test/node/doubles.js';
import { RuntimeError } from '../error.js';
import type { NodeOptions } from './options.js';
import { type RunningNode, startNode } from './start.js';

interface StartedNode {
  readonly running: RunningNode;
  readonly transport: FakeTransport;
  readonly events: string[];
}

async function start(storage: FakeDisk, id = 'a2', options: Partial<NodeOptions> = {}): Promise<StartedNode> {
  const events: string[] = [];
  const record = (event: string): void => void events.push(event);
  const transport = fakeTransport(record);
  const running = await startNode({
    id,
    cluster: threeNodes,
    ledger: ledgerOn(storage, record),
    traces: tracesOn(storage, id, record),
    transport,
    timers: manualTimers(),
    random: () => 0,
    ...options,
  });
  return { running, transport, events };
}

function holdSyncs(storage: FakeDisk): () => void {
  let release = (): void => {};
  storage.gate = new Promise((resolve) => {
    release = resolve;
  });
  return release;
}

const prepare = (bal: number) => ({ instance: 'law', message: { type: '1a', bal } }) as const;
const accept = (bal: number, val: string) =>
  ({ instance: 'law', message: { type: '2a', bal, val } }) as const;
const vote = (acc: string, val = 'A') =>
  ({ instance: 'law', message: { type: '2b', acc, bal: 0, val } }) as const;

describe('a node', () => {
  it('appends, syncs, writes the trace, and only then replies', async () => {
    const { transport, events } = await start(fakeDisk());
    transport.onReceive('a1', prepare(0));
    await nextTurn();
    expect(events).toEqual(['append promise', 'sync 1', 'trace Phase1b', 'send 1b to a1']);
    expect(transport.sent[0]?.envelope.clock).toEqual({ a2: 1 });
  });

  it('sends nothing before the sync finishes, and shares one sync between instances', async () => {
    const storage = fakeDisk();
    const releaseSyncs = holdSyncs(storage);
    const { transport, events } = await start(storage);
    transport.onReceive('a1', prepare(0));
    transport.onReceive('a1', { ...prepare(0), instance: 'bill' });
    transport.onReceive('a3', { ...prepare(2), instance: 'decree' });
    await nextTurn();
    expect(events).toEqual(['append promise', 'append promise', 'append promise']);
    releaseSyncs();
    await nextTurn();
    expect(events.filter((event) => event.startsWith('sync'))).toEqual(['sync 1', 'sync 2']);
    expect(transport.sent.map(({ envelope }) => envelope.instance)).toEqual(['law', 'bill', 'decree']);
  });

  it('responds to a client with the chosen value once it is in the trace', async () => {
    const { running, transport, events } = await start(fakeDisk());
    const answer = running.ask({ type: 'propose', instance: 'law', value: 'B' });
    await nextTurn();
    transport.onReceive('a1', vote('a1'));
    transport.onReceive('a3', vote('a3'));
    await expect(answer).resolves.toEqual({ type: 'chosen', val: 'A' });
    expect(events).toContain('trace chosen');
    // The node now knows the value and sends no query.
    await expect(running.ask({ type: 'query', instance: 'law' })).resolves.toEqual({
      type: 'chosen',
      val: 'A',
    });
  });

  it('answers a query with `unknown` if nothing was chosen, but keeps a proposal pending', async () => {
    const { running, transport } = await start(fakeDisk());
    const proposal = running.ask({ type: 'propose', instance: 'law', value: 'B' });
    const query = running.ask({ type: 'query', instance: 'law' });
    transport.onReceive('a1', { instance: 'law', message: { type: 'nothing', bal: 3 } });
    await expect(query).resolves.toEqual({ type: 'unknown' });
    transport.onReceive('a1', { instance: 'law', message: { type: 'chosen', bal: 3, val: 'A' } });
    await expect(proposal).resolves.toEqual({ type: 'chosen', val: 'A' });
  });

  it('drops a pending request when its client cancels it', async () => {
    const { running } = await start(fakeDisk());
    const cancellation = new AbortController();
    const answer = running.ask({ type: 'query', instance: 'law' }, cancellation.signal);
    await expect(running.ask({ type: 'status' })).resolves.toMatchObject({ status: { waiting: 1 } });
    cancellation.abort();
    await expect(answer).resolves.toEqual({ type: 'unknown' });
    await expect(running.ask({ type: 'status' })).resolves.toMatchObject({ status: { waiting: 0 } });
  });

  it('stops without replying when the disk fails', async () => {
    const storage = fakeDisk();
    const { running, transport, events } = await start(storage);
    storage.failure = new RuntimeError('disk-failed', 'the disk is full.');
    transport.onReceive('a1', prepare(0));
    await expect(running.stopped).rejects.toBe(storage.failure);
    expect(events).toEqual(['append promise', 'ledger closed']);
    expect(transport).toMatchObject({ sent: [], stopped: true });
    transport.onReceive('a1', prepare(3));
    await nextTurn();
    expect(events).toHaveLength(2);
  });

  it('stops without sending when the trace cannot be written', async () => {
    const storage = fakeDisk();
    storage.traces.set = () => {
      throw new Error('no room');
    };
    const { running, transport, events } = await start(storage);
    transport.onReceive('a1', prepare(0));
    await expect(running.stopped).rejects.toThrow('no room');
    expect(events.slice(0, 2)).toEqual(['append promise', 'sync 1']);
    expect(transport.sent).toEqual([]);
  });

  it('finishes the work in progress when it is stopped, and accepts no more', async () => {
    const storage = fakeDisk();
    const releaseSyncs = holdSyncs(storage);
    const { running, transport, events } = await start(storage);
    transport.onReceive('a1', prepare(0));
    const query = running.ask({ type: 'query', instance: 'law' });
    const stopped = running.stop();
    transport.onReceive('a1', prepare(3));
    await expect(running.ask({ type: 'query', instance: 'law' })).rejects.toThrow('a2 is stopping');
    releaseSyncs();
    await stopped;
    await expect(query).resolves.toMatchObject({ type: 'failed', code: 'stopping' });
    const done = ['append promise', 'trace Phase1b', 'send 1b to a1', 'ledger closed'];
    expect(events.filter((event) => /append|1b|closed/.test(event))).toEqual(done);
  });
});

describe('a restarted node', () => {
  it('keeps its promises', async () => {
    const storage = fakeDisk();
    const first = await start(storage);
    first.transport.onReceive('a1', accept(3, 'A'));
    await nextTurn();
    const { transport } = await start(storage);
    transport.onReceive('a3', prepare(2));
    transport.onReceive('a3', prepare(5));
    await nextTurn();
    expect(transport.sent.map(({ envelope }) => envelope.message)).toEqual([
      { type: 'rejected', bal: 2, maxBal: 3 },
      { type: '1b', acc: 'a2', bal: 5, mbal: 3, mval: 'A' },
    ]);
  });

  it('first traces the actions that are in the WAL but not in the trace', async () => {
    const storage = fakeDisk();
    // The node crashes between writing the WAL and the trace.
    const { transport, running } = await start(storage, 'a2', {
      reached(moment) {
        if (moment === 'ledger') throw new Error('crash');
      },
    });
    transport.onReceive('a1', prepare(3));
    await expect(running.stopped).rejects.toThrow('crash');
    expect(transport.sent).toEqual([]);
    expect(storage.traces.size).toBe(0);
    const { events } = await start(storage);
    expect(events).toEqual(['trace Phase1b']);
    // The action is written only once.
    await expect(start(storage)).resolves.toMatchObject({ events: [] });
  });

  it('rejects a WAL that lacks actions recorded in the trace', async () => {
    const storage = fakeDisk();
    const { transport, running } = await start(storage);
    transport.onReceive('a1', accept(3, 'A'));
    await nextTurn();
    await running.stop();
    storage.durable = [{ instance: 'law', record: { type: 'promise', bal: 3 } }];
    await expect(start(storage)).rejects.toMatchObject({
      code: 'lost-data',
      message: expect.stringContaining("a2's trace contains a vote in ballot 3 in instance law"),
    });
    storage.durable = [];
    await expect(start(storage)).rejects.toMatchObject({ code: 'lost-data' });
  });

  it('never reuses a ballot', async () => {
    const storage = fakeDisk();
    const first = await start(storage, 'a1');
    void first.running.ask({ type: 'propose', instance: 'law', value: 'A' });
    await nextTurn();
    const { running, transport } = await start(storage, 'a1');
    void running.ask({ type: 'propose', instance: 'law', value: 'B' });
    await nextTurn();
    expect(transport.sent[0]?.envelope.message).toEqual({ type: '1a', bal: 3 });
  });
});

describe('the limits of a node', () => {
  it('closes the least recently used trace, and reopens it later', async () => {
    const storage = fakeDisk();
    const store = tracesOn(storage, 'a2');
    const { transport } = await start(storage, 'a2', { traces: store, limits: { openTraces: 2 } });
    for (const bal of [0, 3]) {
      for (const instance of ['x', 'y', 'z']) transport.onReceive('a1', { ...prepare(bal), instance });
    }
    await nextTurn();
    expect(store.opened).toBeGreaterThan(3);
    for (const text of storage.traces.values()) {
      const events = text
        .trimEnd()
        .split('\n')
        .slice(1)
        .map((line) => JSON.parse(line) as { seq: number });
      expect(events.map(({ seq }) => seq)).toEqual([0, 1]);
    }
  });

  it.each([
    [{ type: 'query', instance: '../law' }, 'invalid instance name "../law"'],
    [{ type: 'query', instance: '' }, 'invalid instance name ""'],
    [{ type: 'query', instance: 'x'.repeat(65) }, 'up to 64 letters'],
    [
      { type: 'propose', instance: 'law', value: 'ä'.repeat(33_000) },
      '66000 bytes, which exceeds the limit of 65536',
    ],
    [{ type: 'propose', instance: 'law', value: 'None' }, '"None" cannot be proposed'],
    [{ type: 'propose', instance: 'law', value: '' }, '"" cannot be proposed'],
    [{ type: 'propose', instance: 'law', value: 'A\uD800' }, 'not well-formed Unicode'],
    [{ type: 'propose', instance: 'law', value: new Map() as unknown as string }, 'got [object Map]'],
  ] as const)('rejects %j', async (request, message) => {
    const { running, events } = await start(fakeDisk());
    await expect(running.ask(request)).rejects.toMatchObject({
      code: 'bad-request',
      message: expect.stringContaining(message),
    });
    expect(events).toEqual([]);
  });

  it('rejects clients over its limit, and requests for a role that it lacks', async () => {
    const { running } = await start(fakeDisk(), 'a2', { limits: { clients: 1 } });
    void running.ask({ type: 'query', instance: 'law' });
    await expect(running.ask({ type: 'query', instance: 'law' })).rejects.toMatchObject({
      code: 'too-many-clients',
    });
    const cluster = { ...threeNodes, proposers: ['a1'] };
    const other = await start(fakeDisk(), 'a2', { cluster });
    await expect(other.running.ask({ type: 'propose', instance: 'law', value: 'A' })).rejects.toMatchObject({
      code: 'no-proposer',
      message: 'a2 is not a proposer. Send the request to one of a1.',
    });
  });

  it('ignores messages from non-members and for invalid instance names', async () => {
    const { transport, events } = await start(fakeDisk());
    transport.onReceive('a9', prepare(0));
    transport.onReceive('a1', { ...prepare(0), instance: '../../etc' });
    await nextTurn();
    expect(events).toEqual([]);
  });
});
