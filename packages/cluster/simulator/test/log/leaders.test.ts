import { expect, it } from 'vitest';
import { expectLog, nodes, type Stage, stage } from './stage.js';

// Things that have broken real systems: those that are about leaders and clocks.

/** A cluster with a leader that has executed a command; and the other two nodes. */
function led(on: Stage = stage()): { on: Stage; old: string; others: readonly [string, string] } {
  on.run(20);
  const old = on.leader();
  const [one = '', other = ''] = nodes.filter((node) => node !== old);
  on.propose(old, 'first');
  on.run(2);
  expectLog(on, nodes, ['first']);
  return { on, old, others: [one, other] };
}

it('a paused process comes back and acts on what it knew', () => {
  const { on, old, others } = led();
  on.paused.add(old);
  on.run(40);
  const next = on.leader();
  expect(others).toContain(next);
  on.propose(next, 'second');
  on.run(2);
  const ballots = on.ballots();
  // It still takes itself for the leader, and a client wants to read what is current.
  expect(on.world.node(old).replica.status.role).toBe('leading');
  on.paused.delete(old);
  on.world.apply({ move: 'read', node: old });
  on.propose(old, 'third');
  expect([on.answer(), on.answer('third')]).toEqual([undefined, undefined]);
  on.run(10);
  expect(on.answer()).toBe('not-executed');
  expect([on.leader(), on.ballots()]).toEqual([next, ballots]);
  on.propose(old, 'fourth');
  on.run(3);
  expectLog(on, nodes, ['first', 'second', 'fourth']);
});

it('a node that was cut off comes back and unseats a working leader', () => {
  const { on, old, others } = led();
  const [lost, other] = others;
  const ballots = on.ballots();
  for (const node of [old, other]) on.cut.add(`${lost}>${node}`).add(`${node}>${lost}`);
  on.run(100);
  // At first it hears only the follower, and the leader hears it.
  on.cut.clear();
  on.cut.add(`${old}>${lost}`);
  on.run(40);
  on.cut.clear();
  on.run(40);
  expect([on.leader(), on.ballots()]).toEqual([old, ballots]);
  on.propose(lost, 'second');
  on.run(3);
  expectLog(on, nodes, ['first', 'second']);
});

it('links cut so that two nodes unseat each other for ever', () => {
  const { on, old, others } = led();
  const [far, between] = others;
  const ballots = on.ballots();
  // Each of them hears the third node, and only that one.
  on.cut.add(`${old}>${far}`).add(`${far}>${old}`);
  const commands = Array.from({ length: 20 }, (_, at) => `c${at}`);
  for (const command of commands) {
    on.propose(between, command);
    on.run(15);
    expect(on.answer(command)).toBe('executed');
  }
  expect(on.ballots()).toBe(ballots);
  expectLog(on, [old, between], ['first', ...commands]);
});

it('clocks that jump', () => {
  const { on, old, others } = led();
  const [fast, other] = others;
  const ballots = on.ballots();
  on.jump(fast, 1000);
  on.run(20);
  expect([on.leader(), on.ballots()]).toEqual([old, ballots]);
  // Now the leader's clock stands still, nobody hears it, and for the others much time goes by.
  for (const node of others) on.cut.add(`${old}>${node}`).add(`${node}>${old}`);
  on.paused.add(old);
  on.run(60);
  expect(others).toContain(on.leader());
  on.propose(other, 'second');
  on.run(3);
  on.paused.delete(old);
  on.world.apply({ move: 'read', node: old });
  expect(on.answer()).toBeUndefined();
  on.run(60);
  on.cut.clear();
  on.run(20);
  expectLog(on, nodes, ['first', 'second']);
});
