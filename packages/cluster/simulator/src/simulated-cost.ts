import type { ReplicaLimits } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import { openLogWorld } from './log/log-world.js';
import { type Move, nameOf } from './paxos/paxos-run.js';
import { hookedWorld } from './paxos/paxos-world.js';
import { allKnow } from './paxos/simulate-paxos.js';
import { Agenda } from './simulation/agenda.js';
import { deployed, type LogProtocol, type Protocol } from './simulation/deployed-protocols.js';
import { drawChance, randomFrom } from './simulation/seeded-random.js';

/** The cost of having a value chosen, or a command executed. */
export interface Cost {
  /** The messages that one node sent to another. */
  readonly messages: number;
  /** The time that it took, as a multiple of the time that a message takes. */
  readonly delays: number;
}

/** The simulated time that a message takes, in milliseconds. The timers of the nodes are in milliseconds, too. */
export const messageTime = 10;

/** A simulated time in which nothing goes wrong, and disks write at once. */
class Timeline {
  now = 0;
  private readonly agenda = new Agenda<() => void>();

  at(time: number, event: () => void): void {
    this.agenda.add(time, event);
  }

  /** Goes on to the next event. @throws Error if there is none */
  next(): void {
    const due = this.agenda.take();
    if (due === undefined) throw new Error('nothing is left to happen, and the run is not at its end');
    this.now = due.time;
    due.what();
  }
}

export interface ValueRun {
  readonly cluster: Cluster;
  readonly protocol?: Protocol | undefined;
  /** Everything that clients and machines do, at its time. Only what comes from the time 0 on is counted. */
  readonly moves: readonly { readonly time: number; readonly move: Move }[];
}

/** The cost until every learner that is up knows the chosen value, from the time 0 on. */
export function costOfValue({ cluster, protocol = deployed, moves }: ValueRun, seed: number): Cost {
  const timeline = new Timeline();
  const random = randomFrom(seed);
  let messages = 0;
  const world = hookedWorld(
    cluster,
    { protocol },
    {
      sent(flight) {
        const isOwn = flight.from === flight.to;
        if (!isOwn && timeline.now >= 0) messages += 1;
        timeline.at(timeline.now + (isOwn ? 0 : messageTime), () => {
          const name = nameOf(flight);
          const chance = drawChance(random);
          if (!world.apply({ move: 'deliver', ...name, chance })) world.apply({ move: 'lose', ...name });
        });
      },
      timer(node, of, id, delay) {
        timeline.at(timeline.now + delay, () => {
          if (world.node(node).timer(of) !== id) return;
          world.apply({ move: 'timeout', node, of, chance: drawChance(random) });
        });
      },
      wrote: (node) => timeline.at(timeline.now, () => world.apply({ move: 'sync', node })),
    },
  );
  for (const { time, move } of moves) timeline.at(time, () => world.apply(move));
  while (!allKnow(world)) timeline.next();
  const delays = timeline.now / messageTime;
  // What is on its way still has its answers.
  while (world.messages.length > 0) timeline.next();
  refuseViolations(world.violations);
  return { messages, delays };
}

interface LogCommands {
  readonly cluster: Cluster;
  readonly protocol: LogProtocol;
  readonly limits?: Partial<ReplicaLimits> | undefined;
  /** How many times as long as others a message between two nodes takes. */
  readonly distance?: ((from: NodeId, to: NodeId) => number) | undefined;
}

/**
 * The cost of a command, until its client has the answer: the average of some that a client of the leader proposes,
 * each when it has the answer to the one before.
 */
export function costOfCommand(
  { cluster, protocol, limits, distance = () => 1 }: LogCommands,
  commands: number,
): Cost {
  const timeline = new Timeline();
  let messages = 0;
  const world = openLogWorld(cluster, {
    protocol,
    limits,
    onSent(flight) {
      messages += 1;
      timeline.at(timeline.now + messageTime * distance(flight.from, flight.to), () => {
        world.apply({ move: 'deliver', ...world.network.nameOf(flight) });
      });
    },
    onWrote: (node) => timeline.at(timeline.now, () => world.apply({ move: 'sync', node })),
  });
  const [leader = ''] = cluster.acceptors;
  for (let command = 1; command <= commands; command += 1) {
    world.apply({ move: 'propose', node: leader, commands: [`command ${command}`] });
    while (world.journal.answers.executed < command) timeline.next();
  }
  const delays = timeline.now / messageTime;
  while (world.network.flights.length > 0) timeline.next();
  refuseViolations(world.journal.violations);
  return { messages: messages / commands, delays: delays / commands };
}

/** The figures of a run that breaks a rule would be those of something else than Paxos. */
function refuseViolations([violation]: readonly { readonly message: string }[]): void {
  if (violation !== undefined) throw new Error(`a run that was measured is wrong: ${violation.message}`);
}
