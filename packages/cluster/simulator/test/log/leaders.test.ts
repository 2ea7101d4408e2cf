import { expect, it } from 'vitest';
import { createScenario, expectLog, nodes, type Scenario } from './scenario.js';

// Scenarios with leaders and clocks that have broken real systems.

/** A cluster whose leader has executed one command. Also returns the leader and the two followers. */
function withLeader(scenario: Scenario = createScenario()): {
  scenario: Scenario;
  old: string;
  followers: readonly [string, string];
} {
  scenario.run(20);
  const old = scenario.leader();
  const [one = '', other = ''] = nodes.filter((node) => node !== old);
  scenario.propose(old, 'first');
  scenario.run(2);
  expectLog(scenario, nodes, ['first']);
  return { scenario, old, followers: [one, other] };
}

it('a deposed leader that resumes after a pause serves neither reads nor writes', () => {
  const { scenario, old, followers } = withLeader();
  scenario.paused.add(old);
  scenario.run(40);
  const next = scenario.leader();
  expect(followers).toContain(next);
  scenario.propose(next, 'second');
  scenario.run(2);
  const ballots = scenario.ballots();
  // The old leader has not noticed that it was deposed, and a client submits a linearizable read.
  expect(scenario.world.node(old).replica.status.role).toBe('leading');
  scenario.paused.delete(old);
  scenario.world.apply({ move: 'read', node: old });
  scenario.propose(old, 'third');
  expect([scenario.outcome(), scenario.outcome('third')]).toEqual([undefined, undefined]);
  scenario.run(10);
  expect(scenario.outcome()).toBe('not-executed');
  expect([scenario.leader(), scenario.ballots()]).toEqual([next, ballots]);
  scenario.propose(old, 'fourth');
  scenario.run(3);
  expectLog(scenario, nodes, ['first', 'second', 'fourth']);
});

it('a node that returns from a partition does not depose a healthy leader', () => {
  const { scenario, old, followers } = withLeader();
  const [isolated, other] = followers;
  const ballots = scenario.ballots();
  for (const node of [old, other]) scenario.blocked.add(`${isolated}>${node}`).add(`${node}>${isolated}`);
  scenario.run(100);
  // At first the partition heals except for the link from the leader to the isolated node.
  scenario.blocked.clear();
  scenario.blocked.add(`${old}>${isolated}`);
  scenario.run(40);
  scenario.blocked.clear();
  scenario.run(40);
  expect([scenario.leader(), scenario.ballots()]).toEqual([old, ballots]);
  scenario.propose(isolated, 'second');
  scenario.run(3);
  expectLog(scenario, nodes, ['first', 'second']);
});

it('a partial partition does not make two nodes depose each other repeatedly', () => {
  const { scenario, old, followers } = withLeader();
  const [partitioned, bridge] = followers;
  const ballots = scenario.ballots();
  // The leader and one follower cannot reach each other, but both can reach the other follower.
  scenario.blocked.add(`${old}>${partitioned}`).add(`${partitioned}>${old}`);
  const commands = Array.from({ length: 20 }, (_, i) => `c${i}`);
  for (const command of commands) {
    scenario.propose(bridge, command);
    scenario.run(15);
    expect(scenario.outcome(command)).toBe('executed');
  }
  expect(scenario.ballots()).toBe(ballots);
  expectLog(scenario, [old, bridge], ['first', ...commands]);
});

it('clock jumps neither depose the leader nor allow a stale read', () => {
  const { scenario, old, followers } = withLeader();
  const [fast, other] = followers;
  const ballots = scenario.ballots();
  scenario.jump(fast, 1000);
  scenario.run(20);
  expect([scenario.leader(), scenario.ballots()]).toEqual([old, ballots]);
  // Now the leader is partitioned and its clock stops, while time passes for the others.
  for (const node of followers) scenario.blocked.add(`${old}>${node}`).add(`${node}>${old}`);
  scenario.paused.add(old);
  scenario.run(60);
  expect(followers).toContain(scenario.leader());
  scenario.propose(other, 'second');
  scenario.run(3);
  scenario.paused.delete(old);
  scenario.world.apply({ move: 'read', node: old });
  expect(scenario.outcome()).toBeUndefined();
  scenario.run(60);
  scenario.blocked.clear();
  scenario.run(20);
  expectLog(scenario, nodes, ['first', 'second']);
});
