import { setTimeout as delay } from 'node:timers/promises';
import type { Members } from './members.js';
import { pickRandom, type Random } from './random.js';
import { countFault, type Findings } from './report.js';

/** The maximum duration of a fault. It is long enough for an election to complete. */
export const maxFaultMs = 1500;

interface FaultTarget {
  readonly members: Members;
  readonly id: string;
  readonly durationMs: number;
}

/** Kills a member, and restarts it. */
export async function kill({ members, id, durationMs }: FaultTarget): Promise<void> {
  await members.end(id);
  await delay(durationMs / 3);
  await members.start(id);
}

/** Suspends a member, and resumes it. */
export async function pause({ members, id, durationMs }: FaultTarget): Promise<void> {
  members.signal(id, 'SIGSTOP');
  await delay(durationMs);
  members.signal(id, 'SIGCONT');
}

/** Kills and pauses members repeatedly until `stop` is aborted. All members are running when it resolves. */
export async function killAndPauseUntil(
  stop: AbortSignal,
  members: Members,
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
    const injected = [...new Set([target, ...secondTarget])].map((id) => {
      countFault(findings, fault);
      return { kill, pause }[fault]({ members, id, durationMs });
    });
    await Promise.allSettled(injected);
  }
}
