import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { acquaintance, clusterOf, type NodeId, ownLedger } from '../../src/index.js';
import { type Meeting, meeting } from './meeting.js';

const three = clusterOf(['a1', 'a2', 'a3']);
/** a1 and a2 are acceptors; a1 and p are proposers. */
const apart = clusterOf(['a1', 'a2'], { proposers: ['a1', 'p'] });

function met(cluster = three, old = false): Meeting {
  const world = meeting(cluster, old);
  for (const id of world.part.keys()) world.restart(id);
  world.settle();
  return world;
}

const takesPart = (world: Meeting, id: NodeId): boolean => {
  const { up, machine, state } = world.member(id);
  return up && machine.takesPart(state);
};

describe('whatever happens to messages and disks', () => {
  const choices = fc.array(fc.record({ kind: fc.nat(99), which: fc.nat(), more: fc.nat(3) }), {
    minLength: 100,
    maxLength: 250,
    size: 'max',
  });

  it.each([
    ['a new cluster', three, false],
    ['a new cluster with a proposer apart', apart, false],
    ['a cluster from before', three, true],
    ['a cluster from before with a proposer apart', apart, true],
  ])('no two identities of a node ever both take part: %s', (_, cluster, old) => {
    let lost = 0;
    const property = fc.property(choices, fc.constantFrom(...cluster.acceptors), (all, intact) => {
      const world = meeting(cluster, old);
      const ids = [...world.part.keys()];
      for (const { kind, which, more } of all) {
        const id = ids[which % ids.length] as NodeId;
        const letter = world.letters[which % (world.letters.length || 1)];
        if (kind < 45 && letter !== undefined) {
          // Letters are lost, doubled, and delivered in any order.
          if (more !== 0) world.deliver(letter);
          if (more !== 1) world.letters.splice(world.letters.indexOf(letter), 1);
        } else if (kind < 70) world.sync(id);
        else if (kind < 75) world.crash(id, more);
        else if (kind < 90) world.restart(id);
        else if (kind < 95) world.give(id, { type: 'timeout' });
        else if (id !== intact) world.loseDisk(id);
      }
      for (const identities of world.part.values()) expect(identities.size).toBeLessThanOrEqual(1);
      // Only a ledger that is lost after its node has taken part matters.
      lost += ids.filter((id) => world.part.get(id)?.has(world.member(id).identity) === false).length;
    });
    fc.assert(property, { seed: 15, numRuns: 100, endOnFailure: true });
    expect(lost).toBeGreaterThan(20);
  });
});

describe('a new cluster', () => {
  it('takes part once all acceptors have met, in whatever order they start', () => {
    const world = meeting(three);
    for (const id of ['a2', 'a1']) {
      world.restart(id);
      world.settle();
    }
    expect(['a1', 'a2'].map((id) => takesPart(world, id))).toEqual([false, false]);
    expect(world.member('a1').machine.waitsFor(world.member('a1').state)).toEqual(['a3']);
    world.restart('a3');
    world.settle();
    expect(['a1', 'a2', 'a3'].map((id) => takesPart(world, id))).toEqual([true, true, true]);
  });

  it('does not wait for a proposer that is not an acceptor; that one waits for all acceptors', () => {
    const world = meeting(apart);
    for (const id of ['a1', 'a2']) world.restart(id);
    world.settle();
    expect(takesPart(world, 'a1')).toBe(true);
    world.restart('p');
    world.settle();
    expect(takesPart(world, 'p')).toBe(true);
  });

  it('takes the word of a node that keeps its ledger in its own way, and remembers no identity of it', () => {
    const world = meeting(three);
    for (const id of ['a1', 'a2']) world.restart(id);
    world.settle();
    const hear = (to: NodeId, confirms?: string): void => {
      const greeting = { identity: ownLedger, met: true, position: 0, ...(confirms && { confirms }) };
      world.deliver({ from: 'a3', to, greeting });
      world.settle();
    };
    hear('a1');
    hear('a2', 'another ledger of a2');
    expect([takesPart(world, 'a1'), takesPart(world, 'a2')]).toEqual([false, false]);
    for (const id of ['a1', 'a2']) hear(id, world.member(id).identity);
    expect([takesPart(world, 'a1'), takesPart(world, 'a2')]).toEqual([true, true]);
    const { machine, state, disk } = world.member('a1');
    expect(machine.listensTo(state, 'a3')).toBe(true);
    expect(disk).not.toContainEqual(expect.objectContaining({ node: 'a3' }));
  });

  it('of one acceptor waits for nobody', () => {
    expect(takesPart(met(clusterOf(['a1'])), 'a1')).toBe(true);
  });

  it('asks again, where what it said was lost', () => {
    const world = meeting(three);
    for (const id of ['a1', 'a2', 'a3']) world.restart(id);
    for (let rounds = 0; rounds < 4; rounds += 1) {
      world.letters.length = 0;
      for (const id of ['a1', 'a2', 'a3']) world.give(id, { type: 'timeout' });
      if (rounds % 2 === 1) world.settle();
    }
    expect(takesPart(world, 'a1')).toBe(true);
  });

  it('does not believe a record that is not durable: neither its own nor that of another', () => {
    const world = meeting(clusterOf(['a1', 'a2']));
    for (const id of ['a1', 'a2']) world.restart(id);
    const deliver = (): void => {
      for (const letter of world.letters.splice(0)) world.deliver(letter);
    };
    deliver();
    deliver();
    world.sync('a1');
    // A greeting may leave at any moment.
    world.give('a2', { type: 'timeout' });
    deliver();
    // a1 has confirmed a2, but a2 has not yet written down who a1 is.
    expect(world.member('a2').state.confirmedBy).toEqual(new Set(['a1']));
    expect(world.member('a2').state.meeting).toBe(false);
    expect(world.member('a1').state.confirmedBy.size).toBe(0);
  });
});

describe('an acceptor without its ledger', () => {
  it.each(['a1', 'a3'])('is an outcast, though of the others only %s is up', (other) => {
    const world = met();
    for (const id of ['a1', 'a3']) if (id !== other) world.crash(id, 0);
    world.loseDisk('a2');
    world.restart('a2');
    world.settle();
    expect(world.member('a2').outcast).toEqual({ type: 'lost-ledger', by: other });
    expect(takesPart(world, other)).toBe(true);
  });

  it('is one in a cluster from before, too, which never heard of an identity of it', () => {
    const world = meeting(three, true);
    world.restart('a1');
    world.loseDisk('a2');
    world.restart('a2');
    world.settle();
    expect(world.member('a2').outcast).toEqual({ type: 'lost-ledger', by: 'a1' });
  });

  it('does not end those that are whole, nor do they listen to it', () => {
    const world = met();
    for (const id of ['a1', 'a2']) world.loseDisk(id);
    for (const id of ['a1', 'a2']) world.restart(id);
    world.letters.splice(0).forEach((letter) => letter.to !== 'a3' && world.deliver(letter));
    for (const id of ['a1', 'a2']) world.sync(id);
    // a1 has come to know the new ledger of a2. Now the old one is found again.
    const found = meeting(three).member('a2');
    const { machine } = found;
    const old = machine.restored('a2/2', [{ type: 'known', node: 'a1', identity: 'a1/1' }, { type: 'met' }]);
    const greeting = world.member('a1').machine.greeting(world.member('a1').state, 'a2', 0);
    const refusing = { ...greeting, refuses: 'a2/2' };
    const { state, effects } = machine.step(old, {
      type: 'greeting',
      from: 'a1',
      greeting: refusing,
      position: 0,
    });
    expect(effects).not.toContainEqual(expect.objectContaining({ type: 'outcast' }));
    expect(machine.listensTo(state, 'a1')).toBe(false);
    expect(machine.listensTo(state, 'a3')).toBe(true);
  });
});

describe('an old copy of a ledger', () => {
  it('is an outcast when somebody knows of later entries, also after that one has started again', () => {
    const world = met();
    const copy = [...world.member('a2').disk];
    world.member('a2').position = 7;
    for (const id of ['a2', 'a1']) world.give(id, { type: 'start' });
    world.settle();
    world.give('a1', { type: 'note' });
    world.settle();
    world.crash('a1', 0);
    world.crash('a2', 0);
    Object.assign(world.member('a2'), { disk: copy, position: 6 });
    world.restart('a1');
    world.restart('a2');
    world.settle();
    expect(world.member('a2').outcast).toEqual({ type: 'old-ledger', by: 'a1', heard: 7, position: 6 });
  });

  it('is noticed by what messages have said, too, and not by those of a ledger that nobody knows', () => {
    const machine = acquaintance('a1', three);
    const { state } = machine.step(machine.restored('i1', [{ type: 'known', node: 'a2', identity: 'i2' }]), {
      type: 'progress',
      from: 'a2',
      position: 7,
    });
    expect(machine.greeting(state, 'a2', 0)).toMatchObject({ confirms: 'i2', heard: 7 });
    const stranger = machine.step(state, { type: 'progress', from: 'a3', position: 7 });
    expect(stranger.state.heard.has('a3')).toBe(false);
  });

  it('is none as long as all that was said is there', () => {
    const world = met();
    world.member('a2').position = 7;
    world.give('a2', { type: 'start' });
    world.settle();
    world.crash('a2', 0);
    world.restart('a2');
    world.settle();
    expect(takesPart(world, 'a2')).toBe(true);
  });
});

describe('a node with an older program', () => {
  it('confirms nothing, and is listened to unless it had an identity before', () => {
    const world = meeting(three);
    world.restart('a1');
    world.deliver({ from: 'a2', to: 'a1', greeting: undefined });
    const { machine, state } = world.member('a1');
    expect([machine.takesPart(state), machine.listensTo(state, 'a2')]).toEqual([false, true]);
    const later = met();
    later.deliver({ from: 'a2', to: 'a1', greeting: undefined });
    // a1 could not have opened that ledger: it has another one.
    expect(later.member('a1').machine.listensTo(later.member('a1').state, 'a2')).toBe(false);
  });
});
