import { expect, it } from 'vitest';
import { createScenario, expectLog, nodes } from './scenario.js';

// Scenarios with lagging followers that have broken real systems.

it('a stale snapshot that arrives after a leader change is ignored', () => {
  const scenario = createScenario({ limits: { kept: 0 } });
  scenario.run(20);
  const old = scenario.leader();
  const [next = '', lagging = ''] = nodes.filter((node) => node !== old);
  for (const node of [old, next]) scenario.blocked.add(`${node}>${lagging}`);
  const commands: string[] = [];
  const propose = (node: string, count: number): void => {
    for (let remaining = count; remaining > 0; remaining -= 1) {
      commands.push(`c${commands.length}`);
      scenario.propose(node, commands.at(-1) ?? '');
      scenario.run(1);
    }
  };
  propose(old, 10);
  scenario.world.apply({ move: 'snapshot', node: old });
  scenario.held.add('state');
  scenario.run(1);
  scenario.blocked.clear();
  scenario.run(3);
  const sent = (): readonly (number | undefined)[] =>
    scenario.world.network.flights.flatMap(({ message }) => (message.type === 'state' ? [message.slot] : []));
  expect(sent()).toContain(10);
  // The leader crashes. Its successor has the whole log, and sends it to the lagging node batch by batch.
  scenario.world.apply({ move: 'crash', node: old });
  scenario.run(60);
  expect(scenario.leader()).not.toBe(old);
  propose(next, 5);
  scenario.run(1);
  expect(scenario.world.node(lagging).program.index).toBe(15);
  scenario.world.apply({ move: 'snapshot', node: lagging });
  scenario.run(1);
  // Now the stale snapshot arrives.
  scenario.held.clear();
  scenario.run(3);
  expect(scenario.world.node(lagging).program.index).toBe(15);
  scenario.world.apply({ move: 'crash', node: lagging });
  scenario.world.apply({ move: 'restart', node: lagging });
  scenario.world.apply({ move: 'restart', node: old });
  scenario.run(20);
  propose(lagging, 1);
  scenario.run(5);
  expectLog(scenario, nodes, commands);
});

it('a permanently slow follower neither delays commands nor prevents compaction', () => {
  const scenario = createScenario({ limits: { kept: 5 } });
  scenario.run(20);
  const leader = scenario.leader();
  const [other = '', slow = ''] = nodes.filter((node) => node !== leader);
  const commands = Array.from({ length: 120 }, (_, i) => `c${i}`);
  let maxRecords = 0;
  for (const [i, command] of commands.entries()) {
    // The follower is paused for 14 of every 15 ticks, and messages to it are dropped meanwhile.
    const isPaused = i % 15 !== 14;
    for (const node of [leader, other]) scenario.blocked[isPaused ? 'add' : 'delete'](`${node}>${slow}`);
    scenario.paused[isPaused ? 'add' : 'delete'](slow);
    scenario.propose(other, command);
    scenario.run(1);
    // Commands do not wait for the slow follower.
    expect([command, scenario.outcome(command)]).toEqual([command, 'executed']);
    if (i % 10 === 9) for (const node of nodes) scenario.world.apply({ move: 'snapshot', node });
    // The other nodes do not retain the log for the slow follower.
    maxRecords = Math.max(
      maxRecords,
      ...[leader, other].map((node) => scenario.world.node(node).replica.checkpoint().length),
    );
  }
  expect(maxRecords).toBeLessThan(40);
  // The slow follower catches up through snapshots.
  const installed = scenario.world.journal.events.filter(({ action }) => action === 'Install');
  expect(installed.map(({ process }) => process)).toEqual(installed.map(() => slow));
  expect(installed.length).toBeGreaterThan(3);
  scenario.paused.clear();
  scenario.blocked.clear();
  scenario.run(20);
  expectLog(scenario, nodes, commands);
});
