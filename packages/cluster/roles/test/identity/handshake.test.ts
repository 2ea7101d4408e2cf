import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { customLedgerIdentity } from '../../src/identity/state.js';
import { clusterOf, identityHandshake, type NodeId } from '../../src/index.js';
import { createWorld, type HandshakeWorld } from './world.js';

const threeNodes = clusterOf(['a1', 'a2', 'a3']);
/** a1 and a2 are acceptors; a1 and p are proposers. */
const separateProposer = clusterOf(['a1', 'a2'], { proposers: ['a1', 'p'] });

function admittedCluster(cluster = threeNodes, legacy = false): HandshakeWorld {
  const world = createWorld(cluster, legacy);
  for (const id of world.participated.keys()) world.restart(id);
  world.settle();
  return world;
}

const isParticipating = (world: HandshakeWorld, id: NodeId): boolean => {
  const { up, machine, state } = world.member(id);
  return up && machine.takesPart(state);
};

describe('under arbitrary message and disk faults', () => {
  const choices = fc.array(fc.record({ kind: fc.nat(99), target: fc.nat(), variant: fc.nat(3) }), {
    minLength: 100,
    maxLength: 250,
    size: 'max',
  });

  it.each([
    ['a new cluster', threeNodes, false],
    ['a new cluster with a separate proposer', separateProposer, false],
    ['a legacy cluster', threeNodes, true],
    ['a legacy cluster with a separate proposer', separateProposer, true],
  ])('no node ever participates under two identities: %s', async (_, cluster, legacy) => {
    let lost = 0;
    const property = fc.property(choices, fc.constantFrom(...cluster.acceptors), (schedule, intactNode) => {
      const world = createWorld(cluster, legacy);
      const ids = [...world.participated.keys()];
      for (const { kind, target, variant } of schedule) {
        const id = ids[target % ids.length] as NodeId;
        const packet = world.packets[target % (world.packets.length || 1)];
        if (kind < 45 && packet !== undefined) {
          // Packets are lost, duplicated and reordered.
          if (variant !== 0) world.deliver(packet);
          if (variant !== 1) world.packets.splice(world.packets.indexOf(packet), 1);
        } else if (kind < 70) world.sync(id);
        else if (kind < 75) world.crash(id, variant);
        else if (kind < 90) world.restart(id);
        else if (kind < 95) world.step(id, { type: 'timeout' });
        else if (id !== intactNode) world.loseDisk(id);
      }
      for (const identities of world.participated.values()) expect(identities.size).toBeLessThanOrEqual(1);
      // Count only the WALs that were lost after their node had participated.
      lost += ids.filter((id) => world.participated.get(id)?.has(world.member(id).identity) === false).length;
    });
    await fc.assert(property, { seed: 15, numRuns: 100, endOnFailure: true });
    expect(lost).toBeGreaterThan(20);
  });
});

describe('a new cluster', () => {
  it('admits its nodes once all acceptors have completed the handshake, in any start order', () => {
    const world = createWorld(threeNodes);
    for (const id of ['a2', 'a1']) {
      world.restart(id);
      world.settle();
    }
    expect(['a1', 'a2'].map((id) => isParticipating(world, id))).toEqual([false, false]);
    expect(world.member('a1').machine.waitsFor(world.member('a1').state)).toEqual(['a3']);
    world.restart('a3');
    world.settle();
    expect(['a1', 'a2', 'a3'].map((id) => isParticipating(world, id))).toEqual([true, true, true]);
  });

  it('does not wait for a proposer that is not an acceptor, while that proposer waits for all acceptors', () => {
    const world = createWorld(separateProposer);
    for (const id of ['a1', 'a2']) world.restart(id);
    world.settle();
    expect(isParticipating(world, 'a1')).toBe(true);
    world.restart('p');
    world.settle();
    expect(isParticipating(world, 'p')).toBe(true);
  });

  it('accepts the confirmation of a node with custom storage, and records no identity for it', () => {
    const world = createWorld(threeNodes);
    for (const id of ['a1', 'a2']) world.restart(id);
    world.settle();
    const greet = (to: NodeId, confirms?: string): void => {
      const greeting = {
        identity: customLedgerIdentity,
        met: true,
        position: 0,
        ...(confirms && { confirms }),
      };
      world.deliver({ from: 'a3', to, greeting });
      world.settle();
    };
    greet('a1');
    greet('a2', 'another ledger of a2');
    expect([isParticipating(world, 'a1'), isParticipating(world, 'a2')]).toEqual([false, false]);
    for (const id of ['a1', 'a2']) greet(id, world.member(id).identity);
    expect([isParticipating(world, 'a1'), isParticipating(world, 'a2')]).toEqual([true, true]);
    const { machine, state, disk } = world.member('a1');
    expect(machine.listensTo(state, 'a3')).toBe(true);
    expect(disk).not.toContainEqual(expect.objectContaining({ node: 'a3' }));
  });

  it('with a single acceptor does not wait', () => {
    expect(isParticipating(admittedCluster(clusterOf(['a1'])), 'a1')).toBe(true);
  });

  it('retransmits lost handshake messages', () => {
    const world = createWorld(threeNodes);
    for (const id of ['a1', 'a2', 'a3']) world.restart(id);
    for (let rounds = 0; rounds < 4; rounds += 1) {
      world.packets.length = 0;
      for (const id of ['a1', 'a2', 'a3']) world.step(id, { type: 'timeout' });
      if (rounds % 2 === 1) world.settle();
    }
    expect(isParticipating(world, 'a1')).toBe(true);
  });

  it("relies only on durable records, its own and its peers'", () => {
    const world = createWorld(clusterOf(['a1', 'a2']));
    for (const id of ['a1', 'a2']) world.restart(id);
    const deliver = (): void => {
      for (const packet of world.packets.splice(0)) world.deliver(packet);
    };
    deliver();
    deliver();
    world.sync('a1');
    // A handshake message may be sent at any time.
    world.step('a2', { type: 'timeout' });
    deliver();
    // a1 has confirmed a2, but a2 has not yet persisted the identity of a1.
    expect(world.member('a2').state.confirmedBy).toEqual(new Set(['a1']));
    expect(world.member('a2').state.meeting).toBe(false);
    expect(world.member('a1').state.confirmedBy.size).toBe(0);
  });
});

describe('an acceptor that has lost its WAL', () => {
  it.each(['a1', 'a3'])('is stopped even if only %s is up', (other) => {
    const world = admittedCluster();
    for (const id of ['a1', 'a3']) if (id !== other) world.crash(id, 0);
    world.loseDisk('a2');
    world.restart('a2');
    world.settle();
    expect(world.member('a2').stateLoss).toEqual({ type: 'lost-ledger', by: other });
    expect(isParticipating(world, other)).toBe(true);
  });

  it('is also stopped in a cluster that predates WAL identities', () => {
    const world = createWorld(threeNodes, true);
    world.restart('a1');
    world.loseDisk('a2');
    world.restart('a2');
    world.settle();
    expect(world.member('a2').stateLoss).toEqual({ type: 'lost-ledger', by: 'a1' });
  });

  it('is ignored by nodes with an intact WAL, and cannot make them stop', () => {
    const world = admittedCluster();
    for (const id of ['a1', 'a2']) world.loseDisk(id);
    for (const id of ['a1', 'a2']) world.restart(id);
    world.packets.splice(0).forEach((packet) => packet.to !== 'a3' && world.deliver(packet));
    for (const id of ['a1', 'a2']) world.sync(id);
    // a1 has recorded the new identity of a2. Now the old WAL of a2 is restored.
    const freshMember = createWorld(threeNodes).member('a2');
    const { machine } = freshMember;
    const legacy = machine.restored('a2/2', [
      { type: 'known', node: 'a1', identity: 'a1/1' },
      { type: 'met' },
    ]);
    const greeting = world.member('a1').machine.greeting(world.member('a1').state, 'a2', 0);
    const rejection = { ...greeting, refuses: 'a2/2' };
    const { state, effects } = machine.step(legacy, {
      type: 'greeting',
      from: 'a1',
      greeting: rejection,
      position: 0,
    });
    expect(effects).not.toContainEqual(expect.objectContaining({ type: 'outcast' }));
    expect(machine.listensTo(state, 'a1')).toBe(false);
    expect(machine.listensTo(state, 'a3')).toBe(true);
  });
});

describe('a stale copy of a WAL', () => {
  it('is detected by a peer that has seen a later WAL position, even after that peer restarts', () => {
    const world = admittedCluster();
    const copy = [...world.member('a2').disk];
    world.member('a2').position = 7;
    for (const id of ['a2', 'a1']) world.step(id, { type: 'start' });
    world.settle();
    world.step('a1', { type: 'note' });
    world.settle();
    world.crash('a1', 0);
    world.crash('a2', 0);
    Object.assign(world.member('a2'), { disk: copy, position: 6 });
    world.restart('a1');
    world.restart('a2');
    world.settle();
    expect(world.member('a2').stateLoss).toEqual({ type: 'old-ledger', by: 'a1', heard: 7, position: 6 });
  });

  it('is also detected from the WAL positions carried by messages, but only for a known identity', () => {
    const machine = identityHandshake('a1', threeNodes);
    const { state } = machine.step(machine.restored('i1', [{ type: 'known', node: 'a2', identity: 'i2' }]), {
      type: 'progress',
      from: 'a2',
      position: 7,
    });
    expect(machine.greeting(state, 'a2', 0)).toMatchObject({ confirms: 'i2', heard: 7 });
    const unknown = machine.step(state, { type: 'progress', from: 'a3', position: 7 });
    expect(unknown.state.heard.has('a3')).toBe(false);
  });

  it('is not reported if the WAL reaches the highest position that peers have seen', () => {
    const world = admittedCluster();
    world.member('a2').position = 7;
    world.step('a2', { type: 'start' });
    world.settle();
    world.crash('a2', 0);
    world.restart('a2');
    world.settle();
    expect(isParticipating(world, 'a2')).toBe(true);
  });
});

describe('a node that runs an older version', () => {
  it('does not confirm the identities of its peers, and is accepted unless it had an identity before', () => {
    const world = createWorld(threeNodes);
    world.restart('a1');
    world.deliver({ from: 'a2', to: 'a1', greeting: undefined });
    const { machine, state } = world.member('a1');
    expect([machine.takesPart(state), machine.listensTo(state, 'a2')]).toEqual([false, true]);
    const upgraded = admittedCluster();
    upgraded.deliver({ from: 'a2', to: 'a1', greeting: undefined });
    // An older version cannot open a WAL that has an identity, so a2 must have a different WAL.
    expect(upgraded.member('a1').machine.listensTo(upgraded.member('a1').state, 'a2')).toBe(false);
  });
});
