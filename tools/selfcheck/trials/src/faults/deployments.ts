import { setTimeout as delay } from 'node:timers/promises';
import { type Processes, type Random } from '@synod/trace/faults/internal';
import type { DeploymentReport } from '../suites/deployment-member.js';
import type { Release } from '../workload/journal.js';

export interface DeploymentContext {
  readonly members: Processes<Release>;
  /** In a random order. */
  readonly ids: readonly string[];
  readonly random: Random;
  readonly timeoutMs: number;
  /** Waits for more commands, and checks that every member serves all acknowledged ones under this release's version, in a confirmed state. */
  readonly verify: (release: Release) => Promise<void>;
  /** Waits until a member's report meets a condition. @param failure what is wrong with the member otherwise */
  readonly until: (
    id: string,
    failure: string,
    isMet: (report: DeploymentReport) => boolean,
  ) => Promise<void>;
}

/** @returns the release that all members run afterwards */
type Deployment = (context: DeploymentContext, current: Release) => Promise<Release>;

/** Longer than an election timeout, and shorter than a stop waits. */
const pauseMs = 700;

export const fullStops: Readonly<Record<string, Deployment>> = {
  'full stop': (context, current) => fullStop(context, current, false),
  'full stop with a paused leader': (context, current) => fullStop(context, current, true),
};

export const deployments: Readonly<Record<string, Deployment>> = {
  async 'new wording'(context, current) {
    const next = { ...current, wording: `${current.wording}!` };
    await roll(context, context.ids, next);
    return next;
  },
  async rollback(context, current) {
    const some = context.ids.slice(1);
    await roll(context, some, nextVersion(current));
    await context.verify(current);
    await roll(context, some, current);
    return current;
  },
  async 'new version'(context, current) {
    const { members, ids, verify } = context;
    const [victim = ''] = ids;
    const next = nextVersion(current);
    await roll(context, ids, next);
    await verify(next);
    await members.end(victim);
    await expectRefusal(context, victim, current, 'unsupported-version');
    await members.start(victim, next);
    return next;
  },
  'full stop with a new rule': (context, current) => fullStop(context, current, context.random() < 0.5),
  async 'full crash with a new rule'(context, current) {
    const { members, ids, verify } = context;
    // Each member needs commands and a report after its last snapshot, or there is nothing to contradict.
    await verify(current);
    await verify(current);
    await Promise.all(ids.map((id) => members.end(id)));
    const next = { ...current, bonus: current.bonus + 1 };
    await Promise.all(ids.map((id) => expectRefusal(context, id, next, 'replay-mismatch')));
    await Promise.all(ids.map((id) => members.start(id, current)));
    return current;
  },
};

/** Deploys a faulty release on some members, and recovers as docs/store/deploy-a-new-version.md says. */
type FaultyDeployment = (
  context: DeploymentContext,
  targets: readonly string[],
  current: Release,
) => Promise<void>;

export const faultyDeployments: Readonly<Record<string, FaultyDeployment>> = {
  async 'renamed field'(context, targets, current) {
    for (const id of targets) {
      await context.members.end(id, 'SIGTERM');
      await expectRefusal(context, id, { ...current, fault: 'renamed field' }, 'snapshot-misread');
    }
    await restart(context, targets, current);
  },
  'forgotten field': unconfirmed((current) => ({ ...current, fault: 'forgotten field' })),
  'swapped columns': unconfirmed((current) => ({ ...current, fault: 'swapped columns' })),
  'swapped columns in a new version': unconfirmed((current) => ({
    ...nextVersion(current),
    fault: 'swapped columns',
  })),
  async 'failing migration'(context, targets, current) {
    for (const id of targets)
      await restart(context, [id], { ...nextVersion(current), fault: 'failing migration' });
    for (const id of targets)
      await context.until(
        id,
        'does not serve and report its failed migration',
        ({ journal, migrationFailure }) => journal !== undefined && migrationFailure !== undefined,
      );
    await restart(context, targets, current);
  },
};

/** Longer than a version switch usually takes. After one, the old code would not start. */
const switchMs = 1500;

/** A release that serves wrong data, and must say so. */
function unconfirmed(change: (current: Release) => Release): FaultyDeployment {
  return async (context, targets, current) => {
    const { ids, until } = context;
    const faulty = change(current);
    for (const id of targets) {
      await restart(context, [id], faulty);
      await until(id, 'does not report an unconfirmed state', (report) => report.unconfirmed !== undefined);
    }
    if (faulty.machineVersion > current.machineVersion) await delay(switchMs);
    await restart(context, ids, { ...current, startFrom: 'log' });
    for (const id of ids) await until(id, 'serves no reads', ({ journal }) => journal !== undefined);
    // A member that has installed another's snapshot meanwhile cannot tell that it has recovered.
    if (ids.length > 1) await confirmAll(context);
    await restart(context, ids, current);
  };
}

/** Stops all members, together or in turn. A quorum then serves with a new rule before the last member starts. */
async function fullStop(
  context: DeploymentContext,
  current: Release,
  isLeaderPaused: boolean,
): Promise<Release> {
  const { members, ids, random, until } = context;
  const [last = '', ...quorum] = ids;
  let leader = '';
  await until(last, 'knows no leader', (report) => (leader = report.leader ?? '') !== '');
  const signalSoon = (id: string, signal: NodeJS.Signals): Promise<void> =>
    delay(30 * random()).then(() => members.signal(id, signal));
  const stop = (id: string): Promise<unknown> => signalSoon(id, 'SIGTERM').then(() => members.untilEnded(id));
  const paused =
    isLeaderPaused &&
    signalSoon(leader, 'SIGSTOP')
      .then(() => delay(pauseMs))
      .then(() => members.signal(leader, 'SIGCONT'));
  if (random() < 0.7) await Promise.all(ids.map(stop));
  else for (const id of ids.toReversed()) await stop(id);
  await paused;
  const next = { ...current, bonus: current.bonus + 1 };
  await Promise.all(quorum.map((id) => members.start(id, next)));
  await confirmAll({ ...context, ids: quorum });
  await members.start(last, next);
  await confirmAll(context);
  return next;
}

async function confirmAll({ members, ids, until }: DeploymentContext): Promise<void> {
  for (const id of ids)
    await until(id, 'cannot be confirmed', (report) => {
      if (report.unconfirmed !== undefined) members.tell(id, 'confirm');
      return report.journal !== undefined && report.unconfirmed === undefined;
    });
}

/** Stops members gracefully, which gives faulty code its chance to write a snapshot, and starts them with a release. */
export async function restart(
  { members }: DeploymentContext,
  ids: readonly string[],
  release: Release,
): Promise<void> {
  await Promise.all(ids.map((id) => members.end(id, 'SIGTERM')));
  await Promise.all(ids.map((id) => members.start(id, release)));
}

export function nextVersion(release: Release): Release {
  return { ...release, machineVersion: release.machineVersion + 1 };
}

/** Restarts members one at a time. Each is stopped, killed, or killed while it stops. */
async function roll(
  { members, random }: DeploymentContext,
  ids: readonly string[],
  release: Release,
): Promise<void> {
  for (const id of ids) {
    const choice = random();
    if (choice < 1 / 3) {
      members.signal(id, 'SIGTERM');
      await delay(100 * random());
    }
    await members.end(id, choice < 2 / 3 ? undefined : 'SIGTERM');
    await members.start(id, release);
    await delay(500 * random());
  }
}

async function expectRefusal(
  { members, timeoutMs }: DeploymentContext,
  id: string,
  release: Release,
  code: string,
): Promise<void> {
  members.start(id, release).catch(() => {});
  const exit = await Promise.race([members.untilEnded(id), delay(timeoutMs, undefined, { ref: false })]);
  if (exit?.lastWords.startsWith(code) !== true)
    throw new Error(`${id} did not stop with ${code}: ${exit?.lastWords ?? 'it keeps running'}`);
}
