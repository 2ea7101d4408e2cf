import { setTimeout as delay } from 'node:timers/promises';
import {
  countFault,
  type Findings,
  kill,
  maxFaultMs,
  pause,
  pickRandom,
  type Random,
} from '@synod/trace/faults/internal';
import type { TestCluster } from '../cluster.js';

/** A temporary fault that affects one member. */
type Fault = 'kill' | 'pause' | 'partition' | 'slow disk' | 'failing disk' | 'clock skew';

interface FaultTarget {
  readonly members: TestCluster;
  readonly id: string;
  readonly durationMs: number;
  /** A number in [0, 1) that selects the variant or severity of the fault. */
  readonly variant?: number;
}

/** Injects one fault, and resolves when it has been healed. */
export async function injectFault(
  fault: Fault,
  target: FaultTarget,
  findings: Pick<Findings, 'faults'>,
): Promise<void> {
  countFault(findings, fault);
  await faults[fault]({ variant: 0, ...target });
}

/** How to inject and heal each fault. `members.trouble` updates a member's fault settings. */
const faults: Readonly<Record<Fault, (target: Required<FaultTarget>) => Promise<void>>> = {
  kill,
  pause,
  /** Drops a member's incoming messages (`losesFrom`), its outgoing messages (`losesTo`), or both. */
  async partition({ members, id, durationMs, variant }) {
    const peers = members.ids.filter((other) => other !== id);
    members.trouble(id, { losesFrom: variant < 0.75 ? peers : [], losesTo: variant > 0.25 ? peers : [] });
    await delay(durationMs);
    members.trouble(id, { losesFrom: [], losesTo: [] });
  },
  async 'slow disk'({ members, id, durationMs, variant }) {
    members.trouble(id, { diskDelay: 20 + variant * 200 });
    await delay(durationMs);
    members.trouble(id, { diskDelay: 0 });
  },
  /** The member must exit by itself, and then recover from its on-disk state. */
  async 'failing disk'({ members, id, durationMs }) {
    const ended = members.untilEnded(id);
    members.trouble(id, { diskFails: true });
    await Promise.race([ended, delay(maxFaultMs, undefined, { ref: false })]);
    await kill({ members, id, durationMs });
  },
  /** The clock jumps by up to a day, and runs four times too fast or too slow. */
  async 'clock skew'({ members, id, durationMs, variant }) {
    members.trouble(id, { jump: (variant - 0.5) * 2 * 86_400_000, speed: variant < 0.5 ? 0.25 : 4 });
    await delay(durationMs);
    members.trouble(id, { speed: 1 });
  },
};

const allFaults = Object.keys(faults) as [Fault, ...Fault[]];

/** Injects independent random faults into up to three members, and resolves when all have been healed. */
export async function injectRandomFaults(
  members: TestCluster,
  random: Random,
  findings: Findings,
): Promise<void> {
  const leader = await members.leader();
  const peers = members.ids.filter((id) => id !== leader);
  if (random() < 0.5) peers.reverse();
  // Usually target the leader first, because leader failures matter most.
  const order = random() < 0.3 ? [...peers, leader] : [leader, ...peers];
  const targets = order.slice(0, pickRandom(random, [1, 1, 2, 2, 3]));
  await Promise.all(
    targets.map(async (id) => {
      const fault = pickRandom(random, allFaults);
      const [startMs, durationMs, variant] = [random() * 400, 200 + random() * (maxFaultMs - 200), random()];
      await delay(startMs);
      await injectFault(fault, { members, id, durationMs, variant }, findings);
    }),
  );
}
