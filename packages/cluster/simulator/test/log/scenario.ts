import { newWindow } from '@synod/multipaxos';
import type { Outcome } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { quorumSystem } from '@synod/roles/internal';
import { expect } from 'vitest';
import { type LogRun, type LogWorld, type LogWorldOptions, openLogWorld } from '../../src/index.js';
import { deliverAll } from '../../src/log/deliver-all.js';

/** Asserts that a run has no violation and is a behaviour of ReplicatedLog.tla. */
export function expectConforms({ schedule: { cluster }, events, violations }: LogRun): void {
  expect(violations).toEqual([]);
  const quorums = quorumSystem(cluster.quorums, cluster.acceptors).smallest();
  const window = newWindow({ acceptors: cluster.acceptors, quorums });
  const rejected = events.flatMap((event) => window.take(event) ?? []);
  expect(rejected).toEqual([]);
}

/** Asserts that the run conforms, and that each of the nodes has executed exactly these commands. */
export function expectLog({ world }: Scenario, ids: readonly string[], commands: readonly string[]): void {
  expectConforms(world.run());
  expect(world.journal.log).toEqual(commands);
  for (const id of ids) expect([id, world.node(id).program.index]).toEqual([id, commands.length]);
}

/** A three-node cluster, n1 to n3, with controls for scripted faults. */
export interface Scenario {
  readonly world: LogWorld;
  /** Blocked links, such as `n1>n2`. */
  readonly blocked: Set<string>;
  /** Nodes whose process is paused. */
  readonly paused: Set<string>;
  /** Nodes whose disk syncs hang. */
  readonly hanging: Set<string>;
  /** Nodes whose disk syncs fail. */
  readonly failing: Set<string>;
  /** Message types that are held in flight. */
  readonly held: Set<string>;
  /** Advances time. In each tick, all deliverable messages arrive and all working disks sync. */
  run(ticks: number): void;
  /** Advances the clock of one node only. */
  jump(node: string, ticks: number): void;
  propose(node: string, ...commands: readonly string[]): void;
  /** The outcome of a command or, without an argument, of the last read. */
  outcome(command?: string): Outcome['type'] | 'none' | undefined;
  /** The leader with the highest ballot. */
  leader(): string;
  /** The number of ballots started so far. */
  ballots(): number;
}

export const nodes: readonly string[] = ['n1', 'n2', 'n3'];

export function createScenario(options: LogWorldOptions = {}): Scenario {
  const world = openLogWorld(clusterOf(nodes), options);
  /** Fails the pending sync of a node with a failing disk, which stops the node. */
  const failSync = (node: string): boolean => {
    const { up, isDirty } = world.node(node);
    return (
      scenario.failing.has(node) && up && isDirty && world.apply({ move: 'crash', node, sync: 'failed' })
    );
  };
  const scenario: Scenario = {
    world,
    blocked: new Set(),
    paused: new Set(),
    hanging: new Set(),
    failing: new Set(),
    held: new Set(),
    run(ticks) {
      for (let remaining = ticks; remaining > 0; remaining -= 1) {
        for (const node of nodes) {
          if (!scenario.paused.has(node)) scenario.jump(node, 1);
          if (scenario.failing.has(node)) world.apply({ move: 'restart', node });
        }
        deliverAll(world, {
          outcome({ from, to, message }) {
            if (scenario.blocked.has(`${from}>${to}`)) return 'drop';
            return scenario.paused.has(to) || scenario.held.has(message.type) ? 'hold' : 'deliver';
          },
          canSync: (node) => !scenario.paused.has(node) && !scenario.hanging.has(node) && !failSync(node),
        });
      }
    },
    jump(node, ticks) {
      const chance = nodes.indexOf(node) / nodes.length;
      for (let remaining = ticks; remaining > 0; remaining -= 1) world.apply({ move: 'tick', node, chance });
    },
    propose(node, ...commands) {
      expect(world.apply({ move: 'propose', node, commands })).toBe(true);
    },
    outcome: (command) =>
      world.journal.requests.findLast((request) => request.command === command)?.outcome?.type,
    leader() {
      const leading = nodes.filter((id) => world.node(id).up && status(id).role === 'leading');
      return leading.toSorted((a, b) => status(b).ballot - status(a).ballot)[0] ?? 'none';
    },
    ballots: () => world.journal.events.filter(({ action }) => action === 'Phase1a').length,
  };
  const status = (id: string) => world.node(id).replica.status;
  return scenario;
}
