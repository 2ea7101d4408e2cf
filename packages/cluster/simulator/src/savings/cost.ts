import type { ReplicaLimits } from '@synod/replica/internal';
import type { Cluster, NodeId } from '@synod/roles';
import { openLogWorld } from '../log/world.js';
import { type Move, nameOf } from '../paxos/run.js';
import { allLearned } from '../paxos/simulate.js';
import { openWorldWithHooks } from '../paxos/world.js';
import { EventQueue } from '../simulation/event-queue.js';
import { type LogProtocol, type Protocol, productionProtocol } from '../simulation/protocols.js';
import { drawChance, seededRandom } from '../simulation/random.js';

/** The cost of choosing a value or executing a command. */
export interface Cost {
  /** The number of messages between different nodes. */
  readonly messages: number;
  /** The latency, in message delays. */
  readonly delays: number;
}

/** The simulated one-way message delay. */
export const messageDelayMs = 10;

/** A simulated clock and event loop, without faults or disk latency. */
class Timeline {
  now = 0;
  private readonly queue = new EventQueue<() => void>();

  at(time: number, event: () => void): void {
    this.queue.add(time, event);
  }

  /**
   * Runs the next event.
   *
   * @throws Error if there is none
   */
  next(): void {
    const event = this.queue.pop();
    if (event === undefined) throw new Error('the event queue is empty, but the run has not finished');
    this.now = event.time;
    event.event();
  }
}

export interface ValueScenario {
  readonly cluster: Cluster;
  readonly protocol?: Protocol | undefined;
  /** The scripted simulation events (moves) and their times. Moves before time 0 are setup, and are not measured. */
  readonly moves: readonly { readonly time: number; readonly move: Move }[];
}

/** Measures the cost from time 0 until every running learner has learned the chosen value. */
export function costOfValue(
  { cluster, protocol = productionProtocol, moves }: ValueScenario,
  seed: number,
): Cost {
  const timeline = new Timeline();
  const random = seededRandom(seed);
  let messages = 0;
  const world = openWorldWithHooks(
    cluster,
    { protocol },
    {
      onSend(packet) {
        const isLoopback = packet.from === packet.to;
        if (!isLoopback && timeline.now >= 0) messages += 1;
        timeline.at(timeline.now + (isLoopback ? 0 : messageDelayMs), () => {
          const selector = nameOf(packet);
          const chance = drawChance(random);
          if (!world.apply({ move: 'deliver', ...selector, chance }))
            world.apply({ move: 'lose', ...selector });
        });
      },
      onTimer(node, timer, id, delay) {
        timeline.at(timeline.now + delay, () => {
          if (world.node(node).timer(timer) !== id) return;
          world.apply({ move: 'timeout', node, of: timer, chance: drawChance(random) });
        });
      },
      onWrite: (node) => timeline.at(timeline.now, () => world.apply({ move: 'sync', node })),
    },
  );
  for (const { time, move } of moves) timeline.at(time, () => world.apply(move));
  while (!allLearned(world)) timeline.next();
  const delays = timeline.now / messageDelayMs;
  // Drain the network, so that the responses to in-flight messages are counted too.
  while (world.messages.length > 0) timeline.next();
  assertNoViolations(world.violations);
  return { messages, delays };
}

interface LogScenario {
  readonly cluster: Cluster;
  readonly protocol: LogProtocol;
  readonly limits?: Partial<ReplicaLimits> | undefined;
  /** The delay between two nodes, as a multiple of the base message delay. */
  readonly distance?: ((from: NodeId, to: NodeId) => number) | undefined;
}

/**
 * Measures the mean cost of a command from submission to response, for one client that submits commands to the leader
 * sequentially.
 */
export function costOfCommand(
  { cluster, protocol, limits, distance = () => 1 }: LogScenario,
  commands: number,
): Cost {
  const timeline = new Timeline();
  let messages = 0;
  const world = openLogWorld(cluster, {
    protocol,
    limits,
    onSent(packet) {
      messages += 1;
      timeline.at(timeline.now + messageDelayMs * distance(packet.from, packet.to), () => {
        world.apply({ move: 'deliver', ...world.network.nameOf(packet) });
      });
    },
    onWrote: (node) => timeline.at(timeline.now, () => world.apply({ move: 'sync', node })),
  });
  const [leader = ''] = cluster.acceptors;
  for (let command = 1; command <= commands; command += 1) {
    world.apply({ move: 'propose', node: leader, commands: [`command ${command}`] });
    while (world.journal.answers.executed < command) timeline.next();
  }
  const delays = timeline.now / messageDelayMs;
  while (world.network.flights.length > 0) timeline.next();
  assertNoViolations(world.journal.violations);
  return { messages: messages / commands, delays: delays / commands };
}

/** A run that violates safety does not follow Paxos, so its measurements are invalid. */
function assertNoViolations([violation]: readonly { readonly message: string }[]): void {
  if (violation !== undefined) throw new Error(`safety violation in a measured run: ${violation.message}`);
}
