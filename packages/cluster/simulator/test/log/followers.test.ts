import { expect, it } from 'vitest';
import { expectLog, nodes, stage } from './stage.js';

// Things that have broken real systems: those that are about nodes that are behind.

it('a snapshot sent while the leader changes', () => {
  const on = stage({ limits: { kept: 0 } });
  on.run(20);
  const old = on.leader();
  const [next = '', late = ''] = nodes.filter((node) => node !== old);
  for (const node of [old, next]) on.cut.add(`${node}>${late}`);
  const commands: string[] = [];
  const propose = (node: string, count: number): void => {
    for (let left = count; left > 0; left -= 1) {
      commands.push(`c${commands.length}`);
      on.propose(node, commands.at(-1) ?? '');
      on.run(1);
    }
  };
  propose(old, 10);
  on.world.apply({ move: 'snapshot', node: old });
  on.held.add('state');
  on.run(1);
  on.cut.clear();
  on.run(3);
  const sent = (): readonly (number | undefined)[] =>
    on.world.network.flights.flatMap(({ message }) => (message.type === 'state' ? [message.slot] : []));
  expect(sent()).toContain(10);
  // The leader is gone; the next one has everything, and gives the late node batch after batch.
  on.world.apply({ move: 'crash', node: old });
  on.run(60);
  expect(on.leader()).not.toBe(old);
  propose(next, 5);
  on.run(1);
  expect(on.world.node(late).program.index).toBe(15);
  on.world.apply({ move: 'snapshot', node: late });
  on.run(1);
  // Now the old snapshot comes.
  on.held.clear();
  on.run(3);
  expect(on.world.node(late).program.index).toBe(15);
  on.world.apply({ move: 'crash', node: late });
  on.world.apply({ move: 'restart', node: late });
  on.world.apply({ move: 'restart', node: old });
  on.run(20);
  propose(late, 1);
  on.run(5);
  expectLog(on, nodes, commands);
});

it('a follower slower than everybody else, without end', () => {
  const on = stage({ limits: { kept: 5 } });
  on.run(20);
  const lead = on.leader();
  const [other = '', slow = ''] = nodes.filter((node) => node !== lead);
  const commands = Array.from({ length: 120 }, (_, at) => `c${at}`);
  let most = 0;
  for (const [at, command] of commands.entries()) {
    // Of fifteen ticks it stands still for fourteen, and what the others send it meanwhile is lost.
    const isStill = at % 15 !== 14;
    for (const node of [lead, other]) on.cut[isStill ? 'add' : 'delete'](`${node}>${slow}`);
    on.paused[isStill ? 'add' : 'delete'](slow);
    on.propose(other, command);
    on.run(1);
    // Nobody waits for it,
    expect([command, on.answer(command)]).toEqual([command, 'executed']);
    if (at % 10 === 9) for (const node of nodes) on.world.apply({ move: 'snapshot', node });
    // nobody keeps the log for it,
    most = Math.max(most, ...[lead, other].map((node) => on.world.node(node).replica.checkpoint().length));
  }
  expect(most).toBeLessThan(40);
  // and it comes after, by snapshots.
  const installed = on.world.journal.events.filter(({ action }) => action === 'Install');
  expect(installed.map(({ process }) => process)).toEqual(installed.map(() => slow));
  expect(installed.length).toBeGreaterThan(3);
  on.paused.clear();
  on.cut.clear();
  on.run(20);
  expectLog(on, nodes, commands);
});
