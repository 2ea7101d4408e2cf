import { setTimeout as delay } from 'node:timers/promises';
import type { TestCluster } from '../cluster.js';
import { pickRandom, type Random } from '../random.js';
import { countFault, type Findings } from '../report.js';

/** A temporary fault that affects one member. */
type Fault = 'kill' | 'pause' | 'partition' | 'slow disk' | 'failing disk' | 'clock skew';

/** The maximum duration of a fault. It is long enough for an election to complete. */
const maxFaultMs = 1500;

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

/** How to inject and heal each fault. `members.trouble` updates a member's fault settings, and `members.end` kills it. */
const faults: Readonly<Record<Fault, (target: Required<FaultTarget>) => Promise<void>>> = {
  async kill({ members, id, durationMs }) {
    await members.end(id);
    await delay(durationMs / 3);
    await members.start(id);
  },
  async pause({ members, id, durationMs }) {
    members.signal(id, 'SIGSTOP');
    await delay(durationMs);
    members.signal(id, 'SIGCONT');
  },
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
    await faults.kill({ members, id, durationMs, variant: 0 });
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

/** Kills and pauses members repeatedly until `stop` is aborted. All members are running when it resolves. */
export async function killAndPauseUntil(
  stop: AbortSignal,
  members: TestCluster,
  random: Random,
  findings: Findings,
): Promise<void> {
  const { ids, failures } = members;
  while (!stop.aborted && failures.length === 0) {
    await delay(random() * 1200);
    const target = pickRandom(random, ids as [string, ...string[]]);
    const roll = random();
    // Occasionally fail a second member, so that no majority remains.
    const secondTarget =
      roll > 0.15 && roll < 0.3 ? [ids[(ids.indexOf(target) + 1) % ids.length] ?? target] : [];
    const fault = roll < 0.15 ? 'pause' : 'kill';
    const durationMs = fault === 'pause' ? maxFaultMs : random() * 900;
    // If a member fails to restart, `members.failures` has the reason.
    const injected = [...new Set([target, ...secondTarget])].map((id) =>
      injectFault(fault, { members, id, durationMs }, findings),
    );
    await Promise.allSettled(injected);
  }
}
