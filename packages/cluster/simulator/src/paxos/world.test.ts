import { clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { productionProtocol } from '../simulation/protocols.js';
import type { Move } from './run.js';
import { type MoveResult, openWorld, type World } from './world.js';

const cluster = clusterOf(['a1', 'a2', 'a3']);
const propose: Move = { move: 'propose', node: 'a1', value: 'v' };
const sync = (node: string): Move => ({ move: 'sync', node });
const deliver = (from: string, to: string, type: string, bal?: number): Move => ({
  move: 'deliver',
  from,
  to,
  type,
  ...(bal === undefined ? {} : { bal }),
});

/** Creates a simulated cluster and applies the moves (scheduler steps), asserting that each is enabled. */
function worldAfter(moves: readonly Move[], options: Parameters<typeof openWorld>[1] = {}): World {
  const world = openWorld(cluster, options);
  for (const move of moves) expect([move, world.apply(move)]).toEqual([move, true]);
  return world;
}

const actions = (world: World): readonly (string | undefined)[] =>
  world.run().events.map(({ action }) => action);

/** a2 has written a promise but not synced it. */
const unsyncedPromise: readonly Move[] = [propose, sync('a1'), deliver('a1', 'a2', '1a')];

describe('effects wait for the sync', () => {
  it('trace events and messages are held until the sync', () => {
    const world = worldAfter([propose]);
    expect(actions(world)).toEqual([]);
    expect(world.messages).toEqual([]);
    expect(world.node('a1').waiting).toBeGreaterThan(0);
    world.apply(sync('a1'));
    expect(actions(world)).toEqual(['Phase1a']);
    expect(world.messages.map(({ to }) => to)).toEqual(['a1', 'a2', 'a3']);
    expect(world.node('a1').waiting).toBe(0);
  });

  it('timers start only after the sync', () => {
    expect(worldAfter([propose]).node('a1').timer('proposer')).toBeUndefined();
    expect(
      worldAfter([propose, sync('a1')])
        .node('a1')
        .timer('proposer'),
    ).toBe(1);
  });
});

describe('a crash', () => {
  const restarted = (crash: Partial<Move & { move: 'crash' }>): World =>
    worldAfter([
      ...unsyncedPromise,
      { move: 'crash', node: 'a2', ...crash },
      { move: 'restart', node: 'a2' },
    ]);

  it('loses unsynced records', () => {
    const world = restarted({});
    expect(world.node('a2').records()).toEqual([]);
    expect(world.node('a2').state.acceptor?.maxBal).toBe(-1);
    expect(actions(world)).toEqual(['Phase1a']);
  });

  it('drops a torn record, and later records can be appended', () => {
    const before = worldAfter(unsyncedPromise).node('a2').disk;
    const size = before.length - before.durable;
    for (const kept of [1, 12, size - 2]) {
      const world = restarted({ kept });
      expect(world.node('a2').records()).toEqual([]);
      expect(world.node('a2').disk).toMatchObject({ length: before.durable });
      expect(world.state().maxBal['a2']).toBe(-1);
      world.apply(sync('a1'));
      expect(world.apply({ move: 'timeout', node: 'a1', of: 'proposer' })).toBe(true);
      world.apply(deliver('a1', 'a2', '1a'));
      world.apply(sync('a2'));
      expect(world.node('a2').records()).toEqual([{ type: 'promise', bal: 0 }]);
    }
  });

  it('may keep a complete record: its action is traced on restart, and nothing is sent', () => {
    const before = worldAfter(unsyncedPromise).node('a2').disk;
    const size = before.length - before.durable;
    for (const kept of [size - 1, size, size + 100]) {
      const world = restarted({ kept });
      expect(world.node('a2').records()).toEqual([{ type: 'promise', bal: 0 }]);
      expect(world.node('a2').state.acceptor?.maxBal).toBe(0);
      expect(actions(world)).toEqual(['Phase1a', 'Phase1b']);
      expect(world.messages.map(({ to }) => to)).toEqual(['a1', 'a3']);
      expect(world.violations).toEqual([]);
    }
  });

  it('between the WAL sync and the trace write: the action is traced on restart', () => {
    const crashed = worldAfter([...unsyncedPromise, { move: 'crash', node: 'a2', between: 'ledger' }]);
    expect(actions(crashed)).toEqual(['Phase1a']);
    expect(actions(restarted({ between: 'ledger' }))).toEqual(['Phase1a', 'Phase1b']);
  });

  it('between the trace write and the send: the action is traced once, and nothing is sent', () => {
    const crashed = worldAfter([...unsyncedPromise, { move: 'crash', node: 'a2', between: 'trace' }]);
    expect(actions(crashed)).toEqual(['Phase1a', 'Phase1b']);
    expect(crashed.messages.map(({ to }) => to)).toEqual(['a1', 'a3']);
    expect(actions(restarted({ between: 'trace' }))).toEqual(['Phase1a', 'Phase1b']);
  });

  it('leaves messages in flight, and preserves the sequence number and vector clock', () => {
    const world = worldAfter([
      propose,
      sync('a1'),
      { move: 'crash', node: 'a1' },
      deliver('a1', 'a2', '1a'),
      { move: 'restart', node: 'a1' },
      propose,
      sync('a1'),
    ]);
    expect(
      world.run().events.map(({ process, seq, clock, params }) => ({ process, seq, clock, params })),
    ).toEqual([
      { process: 'a1', seq: 0, clock: { a1: 1 }, params: { b: 0 } },
      { process: 'a1', seq: 1, clock: { a1: 2 }, params: { b: 3 } },
    ]);
  });
});

describe('a failed sync', () => {
  const failed: Move = { move: 'crash', node: 'a2', sync: 'failed' };
  const crash: Move = { move: 'crash', node: 'a2' };
  const restart: Move = { move: 'restart', node: 'a2' };

  it('leaves records that are readable but not durable until the WAL is rewritten', () => {
    const world = worldAfter([...unsyncedPromise, failed]);
    expect(world.node('a2').records()).toEqual([{ type: 'promise', bal: 0 }]);
    expect(world.node('a2').disk.durable).toBeLessThan(world.node('a2').disk.length);
    for (const move of [restart, crash, restart]) expect(world.apply(move)).toBe(true);
    expect(world.node('a2').records()).toEqual([{ type: 'promise', bal: 0 }]);
    expect(world.violations).toEqual([]);
    expect(world.apply(failed)).toBe(false);
  });

  /** Delivers a request to a node, syncs, and delivers the response. */
  const roundTrip = (
    node: string,
    from: string,
    request: string,
    response: string,
    bal: number,
  ): readonly Move[] => [deliver(from, node, request, bal), sync(node), deliver(node, from, response, bal)];
  /** a1 and a2 choose v, but a2's vote is not durable. Then a2's machine crashes, and a3 proposes another value. */
  const conflictingProposals: readonly Move[] = [
    propose,
    sync('a1'),
    ...roundTrip('a1', 'a1', '1a', '1b', 0),
    ...roundTrip('a2', 'a1', '1a', '1b', 0),
    ...roundTrip('a1', 'a1', '2a', '2b', 0),
    { move: 'duplicate', from: 'a1', to: 'a2', type: '2a' },
    deliver('a1', 'a2', '2a'),
    failed,
    restart,
    deliver('a1', 'a2', '2a'),
    deliver('a2', 'a1', '2b'),
    crash,
    restart,
    { move: 'propose', node: 'a3', value: 'w' },
    sync('a3'),
    ...roundTrip('a2', 'a3', '1a', '1b', 2),
    ...roundTrip('a3', 'a3', '1a', '1b', 2),
    ...roundTrip('a2', 'a3', '2a', '2b', 2),
    ...roundTrip('a3', 'a3', '2a', '2b', 2),
  ];

  it('does not lead to a second chosen value', () => {
    const { learned, violations } = worldAfter(conflictingProposals).run();
    expect(learned.map(({ node, val }) => [node, val])).toEqual([
      ['a1', 'v'],
      ['a3', 'v'],
    ]);
    expect(violations).toEqual([]);
  });

  it('violates agreement if recovery only retries the sync instead of rewriting the WAL', () => {
    const { violations } = worldAfter(conflictingProposals, {
      protocol: { ...productionProtocol, replaceSteps: ['sync'] },
    }).run();
    expect(violations).toContainEqual(
      expect.objectContaining({
        type: 'agreement',
        message: 'a3 learned that w is chosen, but a1 had learned v.',
      }),
    );
  });
});

describe('a disabled move changes nothing', () => {
  it.each<Move>([
    { move: 'propose', node: 'nobody', value: 'v' },
    { move: 'restart', node: 'a1' },
    sync('a3'),
    deliver('a2', 'a1', '1b'),
    { move: 'deliver', from: 'a1', to: 'a2', type: '1a', bal: 3 },
    { move: 'lose', from: 'a3', to: 'a2', type: '1a' },
    { move: 'timeout', node: 'a2', of: 'proposer' },
  ])('%j', (move) => {
    const world = worldAfter([propose, sync('a1')]);
    const before = JSON.stringify([world.run(), world.messages]);
    expect(world.apply(move)).toBe(false);
    expect(JSON.stringify([world.run(), world.messages])).toBe(before);
  });

  it('a node that is down cannot receive, sync or propose', () => {
    const world = worldAfter([propose, sync('a1'), { move: 'crash', node: 'a2' }]);
    for (const move of [deliver('a1', 'a2', '1a'), sync('a2'), { ...propose, node: 'a2' }]) {
      expect(world.apply(move)).toBe(false);
    }
    expect(world.messages.length).toBe(3);
  });
});

it('a move selects the oldest matching message, and a duplicate is appended', () => {
  const world = worldAfter([propose, sync('a1'), { move: 'duplicate', from: 'a1', to: 'a2', type: '1a' }]);
  expect(world.messages.map(({ to }) => to)).toEqual(['a1', 'a2', 'a3', 'a2']);
  world.apply({ move: 'lose', from: 'a1', to: 'a2', type: '1a' });
  expect(world.messages.map(({ to }) => to)).toEqual(['a1', 'a3', 'a2']);
});

it('onMove reports the result of every move', () => {
  const results: [string, MoveResult][] = [];
  worldAfter(unsyncedPromise, { onMove: (move, result) => results.push([move.move, result]) });
  expect(results.map(([move]) => move)).toEqual(['propose', 'sync', 'deliver']);
  expect(results.map(([, { written }]) => written)).toEqual([
    [{ type: 'ballot', bal: 0 }],
    [],
    [{ type: 'promise', bal: 0 }],
  ]);
  expect(results[1]?.[1].effects.map(({ type }) => type)).toContain('send');
  expect(results[1]?.[1].events.map(({ action }) => action)).toEqual(['Phase1a']);
  expect(results[2]?.[1].message).toEqual({ type: '1a', bal: 0 });
});

it('a corrupt WAL stops the node', () => {
  const readLedger: typeof productionProtocol.readLedger = (bytes) => ({
    ...productionProtocol.readLedger(bytes),
    rest: 'damaged',
  });
  const world = worldAfter([{ move: 'crash', node: 'a1' }], {
    protocol: { ...productionProtocol, readLedger },
  });
  expect(world.apply({ move: 'restart', node: 'a1' })).toBe(true);
  expect(world.node('a1').up).toBe(false);
  expect(world.violations.map(({ type }) => type)).toEqual(['crash']);
});

it('node() throws for an unknown id', () => {
  expect(() => openWorld(cluster).node('b')).toThrow('unknown node b in cluster synod');
});
