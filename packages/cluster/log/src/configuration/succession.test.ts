import { expect, it } from 'vitest';
import type { latestAt } from './ask-others.js';
import type { Eras } from './era.js';
import { lookAround } from './succession.js';

const place = (id: string) => ({ address: `${id}:1`, disk: `disk of ${id}` });
const all = { a1: place('a1'), a2: place('a2'), a3: place('a3') };

/** A member that has heard of no leader for some time, as far as a look around needs it. */
function forsaken(): Eras {
  const configuration = { number: 2, identity: 'cluster', members: all };
  return {
    options: { id: 'a3' },
    members: { cluster: { name: 'log' } },
    older: [],
    looks: 0,
    alone: 7,
    present: {
      configuration: 2,
      store: { beginning: { configuration, index: 0 }, origin: { identity: all.a3.disk } },
      member: { hasSnapshot: false, replica: { slot: 4, ballot: 1, leader: undefined } },
    },
  } as unknown as Eras;
}

/** The others have gone on without it, and have executed so many slots there. */
function goneOn(slot: number): typeof latestAt {
  const { a3: _, ...members } = all;
  const latest = { number: 3, identity: 'cluster', members, by: { slot } };
  return async () => latest as unknown as Awaited<ReturnType<typeof latestAt>>;
}

it('a removed member stays until the others have chosen something: it may be the only one with the state', async () => {
  await lookAround(forsaken(), goneOn(0));
  await expect(lookAround(forsaken(), goneOn(1))).rejects.toMatchObject({ code: 'removed' });
});

it('one that was told to leave asks whether it may, although it still knows the leader', async () => {
  const left = forsaken();
  Object.assign(left.present.member.replica, { leader: 'a1' });
  await lookAround(left, goneOn(1));
  Object.assign(left, { alone: 7, isLeftOut: true });
  await expect(lookAround(left, goneOn(1))).rejects.toMatchObject({ code: 'removed' });
});

it('a node with a new disk joins those that have added it, although it was to be one of the first members', async () => {
  const disk = 'a new disk';
  const waiting = {
    ...forsaken(),
    options: { id: 'a3', members: { a1: 'a1:1', a2: 'a2:1', a3: 'a3:1' } },
    members: { cluster: { name: 'log', acceptors: Object.keys(all) } },
    isWaiting: true,
    transport: {},
    present: {
      configuration: 1,
      store: { origin: { identity: disk } },
      others: { identityOf: (id: keyof typeof all) => all[id].disk },
      member: { hasSnapshot: false, replica: { slot: 0, ballot: -1, leader: undefined } },
    },
  } as unknown as Eras;
  const members = { ...all, a3: { address: 'a3:1', disk } };
  const latest = { number: 2, identity: 'cluster', members, by: { slot: 1 } };
  const ask = (async () => latest) as unknown as typeof latestAt;
  // It goes as far as to the way to the others, which is missing here.
  await expect(lookAround(waiting, ask)).rejects.toMatchObject({ code: 'transport' });
});

it('whoever stops a node that removes earlier logs can wait for that, and it is quick then', async () => {
  const eras = forsaken();
  let finish = (): void => {};
  let isUrgent: (() => boolean) | undefined;
  const forgetBefore: Eras['disk']['forgetBefore'] = (_, urgent) => {
    isUrgent = urgent;
    return new Promise((resolve) => {
      finish = resolve;
    });
  };
  Object.assign(eras.present.member, { hasSnapshot: true, tellGoneOn: () => {} });
  Object.assign(eras, { looks: 99, alone: 0, isOver: false, ended: [], disk: { forgetBefore } });
  const looking = lookAround(eras, goneOn(0));
  const later = new Promise((resolve) => void setImmediate(() => resolve('later')));
  expect(await Promise.race([eras.tidying, later])).toBe('later');
  expect(isUrgent?.()).toBe(false);
  eras.isOver = true;
  expect(isUrgent?.()).toBe(true);
  finish();
  await Promise.all([eras.tidying, looking]);
});
