import { setTimeout as sleep } from 'node:timers/promises';

/** Part of the `LogStatus` of `@synod/log`, whose tests depend on this package. */
interface Status {
  readonly member: string;
  readonly configuration: number;
  readonly role: string;
  readonly leader: string | undefined;
  readonly index: number;
  readonly applied: number;
}

/** For `tick: 10`: the first election starts after 60 ms, but a leader is replaced only after a second of silence. */
export const slowElections = { electionTimeout: { min: 100, max: 200 }, startup: 6 } as const;

/** Waits until all members follow one of them, and have applied all that it has executed. @returns the leader */
export async function settled<Member extends { status(): Status | Promise<Status> }>(
  members: readonly Member[],
  { timeoutMs = 120_000 }: { readonly timeoutMs?: number } = {},
): Promise<Member> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const statuses = await Promise.all(members.map(async (member) => member.status()));
    const leader = statuses.findIndex((candidate) => statuses.every((status) => follows(status, candidate)));
    if (leader !== -1) return members[leader] as Member;
    if (performance.now() > deadline) {
      const lines = statuses.map((status) => JSON.stringify(status));
      throw new Error(`the members did not settle within ${timeoutMs} ms:\n${lines.join('\n')}`);
    }
    await sleep(20);
  }
}

function follows(status: Status, leader: Status): boolean {
  const hasRole = status.role === (status === leader ? 'leading' : 'follower');
  const knowsLeader = status.leader === leader.member && status.configuration === leader.configuration;
  return hasRole && knowsLeader && status.applied === leader.index;
}
