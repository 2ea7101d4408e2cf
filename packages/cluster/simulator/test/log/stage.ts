import { newWindow } from '@synod/multipaxos';
import type { Outcome } from '@synod/replica';
import { clusterOf, quorumSystem } from '@synod/roles';
import { expect } from 'vitest';
import { type LogRun, type LogWorld, type LogWorldOptions, openLogWorld } from '../../src/index.js';
import { deliverAll } from '../../src/stories/log-story.js';

/** Expects that a run breaks no rule, and that it is a behaviour of ReplicatedLog.tla. */
export function expectRight({ schedule: { cluster }, events, violations }: LogRun): void {
  expect(violations).toEqual([]);
  const quorums = quorumSystem(cluster.quorums, cluster.acceptors).smallest();
  const window = newWindow({ acceptors: cluster.acceptors, quorums });
  const refused = events.flatMap((event) => window.take(event) ?? []);
  expect(refused).toEqual([]);
}

/** Expects that all is right, and that each of these nodes has executed these commands. */
export function expectLog({ world }: Stage, those: readonly string[], commands: readonly string[]): void {
  expectRight(world.run());
  expect(world.journal.log).toEqual(commands);
  for (const id of those) expect([id, world.node(id).program.index]).toEqual([id, commands.length]);
}

/** Three nodes, n1 to n3, and everything that a scenario can stop. */
export interface Stage {
  readonly world: LogWorld;
  /** Links that carry nothing, such as `n1>n2`; processes that stand still; and disks that hang, or fail. */
  readonly cut: Set<string>;
  readonly paused: Set<string>;
  readonly hanging: Set<string>;
  readonly failing: Set<string>;
  /** Types of messages that stay on their way. */
  readonly held: Set<string>;
  /** Lets ticks go by. In each, all messages come that can, and all disks write. */
  run(ticks: number): void;
  /** Lets ticks go by for one node only, without anything else. */
  jump(node: string, ticks: number): void;
  propose(node: string, ...commands: readonly string[]): void;
  /** The answer to a command, or to the last read (without a name). */
  answer(command?: string): Outcome['type'] | 'none' | undefined;
  /** The node that leads in the highest ballot. */
  leader(): string;
  /** The number of ballots that have begun. */
  ballots(): number;
}

export const nodes: readonly string[] = ['n1', 'n2', 'n3'];

export function stage(options: LogWorldOptions = {}): Stage {
  const world = openLogWorld(clusterOf(nodes), options);
  /** Fails the sync of a node whose disk fails: the node stops. */
  const fails = (node: string): boolean => {
    const { up, isDirty } = world.node(node);
    return on.failing.has(node) && up && isDirty && world.apply({ move: 'crash', node, sync: 'failed' });
  };
  const on: Stage = {
    world,
    cut: new Set(),
    paused: new Set(),
    hanging: new Set(),
    failing: new Set(),
    held: new Set(),
    run(ticks) {
      for (let left = ticks; left > 0; left -= 1) {
        for (const node of nodes) {
          if (!on.paused.has(node)) on.jump(node, 1);
          if (on.failing.has(node)) world.apply({ move: 'restart', node });
        }
        deliverAll(world, {
          fate({ from, to, message }) {
            if (on.cut.has(`${from}>${to}`)) return 'lost';
            return on.paused.has(to) || on.held.has(message.type) ? 'stays' : 'comes';
          },
          writes: (node) => !on.paused.has(node) && !on.hanging.has(node) && !fails(node),
        });
      }
    },
    jump(node, ticks) {
      const chance = nodes.indexOf(node) / nodes.length;
      for (let left = ticks; left > 0; left -= 1) world.apply({ move: 'tick', node, chance });
    },
    propose(node, ...commands) {
      expect(world.apply({ move: 'propose', node, commands })).toBe(true);
    },
    answer: (command) =>
      world.journal.requests.findLast((request) => request.command === command)?.outcome?.type,
    leader() {
      const leading = nodes.filter((id) => world.node(id).up && status(id).role === 'leading');
      return leading.toSorted((one, other) => status(other).ballot - status(one).ballot)[0] ?? 'nobody';
    },
    ballots: () => world.journal.events.filter(({ action }) => action === 'Phase1a').length,
  };
  const status = (id: string) => world.node(id).replica.status;
  return on;
}
