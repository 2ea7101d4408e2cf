import type { ReplicaTiming } from './timing.js';
import type { LogWorld } from './world.js';

/** The timing of a run after its faults have stopped. */
export interface ElectionConditions {
  /** The minimum (`least`) and maximum (`most`) election timeout, in ticks. */
  readonly timeout: ReplicaTiming['patience'];
  readonly syncMs: number;
  readonly tickMs: number;
}

/** Takes the number of ticks since the last fault, and returns a message if the election has exceeded a bound. */
export type ElectionCheck = (ticks: number) => string | undefined;

/** An upper bound on the message delays in phase 1, in milliseconds. */
const networkMs = 32;

/**
 * Checks bounds on the ballots and the time that an election takes after the leader of a healthy cluster crashes. All
 * members may time out at once and start a ballot, and this can repeat for each doubling of the election timeout.
 */
export function failoverCheck(world: LogWorld, conditions: ElectionConditions): ElectionCheck {
  const doublings = timeoutDoublings(conditions);
  return electionCheck(world, conditions, {
    ballots: world.cluster.acceptors.length * (1 + doublings),
    ticks: 4 * conditions.timeout.most * 2 ** doublings,
  });
}

/**
 * Checks a bound on the ballots that an election takes after arbitrary faults. The bound is higher than in
 * `failoverCheck`, because delayed messages can still preempt ballots.
 * Timeouts may have backed off already, so only the deadline of the whole run limits the time.
 */
export function recoveryCheck(world: LogWorld, conditions: ElectionConditions): ElectionCheck {
  const ballots = world.cluster.acceptors.length * (4 + timeoutDoublings(conditions));
  return electionCheck(world, conditions, { ballots, ticks: Infinity });
}

/** The number of times the election timeout must double to cover phase 1, which takes two sequential syncs. */
function timeoutDoublings({ timeout, syncMs, tickMs }: ElectionConditions): number {
  const phase1Ms = 2.2 * syncMs + networkMs;
  // The first tick can come immediately.
  return Math.max(0, Math.ceil(Math.log2(phase1Ms / ((timeout.least - 1) * tickMs))));
}

function electionCheck(
  world: LogWorld,
  { syncMs }: ElectionConditions,
  max: { readonly ballots: number; readonly ticks: number },
): ElectionCheck {
  const { events } = world.journal;
  const isLeader = (id: string): boolean =>
    world.node(id).up && world.node(id).replica.status.role === 'leading';
  let nextEvent = events.length;
  let ballots = 0;
  return (ticks) => {
    for (; nextEvent < events.length; nextEvent += 1)
      if (events[nextEvent]?.action === 'Phase1a') ballots += 1;
    if (ballots > max.ballots)
      return `the election after the last fault took more than ${max.ballots} ballots (sync latency: ${syncMs} ms).`;
    if (ticks > max.ticks && !world.cluster.acceptors.some(isLeader))
      return `no leader was elected within ${max.ticks} ticks of the last fault (sync latency: ${syncMs} ms).`;
    return undefined;
  };
}
