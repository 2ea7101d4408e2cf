import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogMetrics, LogStatus, ReplicatedLog } from '@synod/log';
import type { NodeLog } from '@synod/runtime';
import { spaceOn } from '@synod/runtime/internal';
import type { Difference } from '../state/comparison.js';

/** The disk of a member, in bytes. */
export interface Space {
  /** Those that are free for it, and all. */
  readonly free: number;
  readonly total: number;
  /** The size of its data folder. */
  readonly data: number;
}

/** How a member is, beside what its log says. Some of it is as of the last look, a few seconds ago. */
export interface Condition {
  /** The version of the program that runs it, if it says one. */
  readonly program?: string;
  /** When its leader began to lead, as far as it knows, or it lost the last one: in milliseconds since 1970, by its own clock. */
  readonly since?: number;
  /** The commands that anybody may have been told of, and its state lacks. Undefined if nobody could say. */
  readonly behind?: number;
  /** Undefined if its data is not in a folder. */
  readonly space?: Space;
  /** Those that its log has named, and that are not over. */
  readonly troubles?: readonly Trouble[];
  /** The active alarms, if it is a member of a store. */
  readonly alarms?: readonly AlarmType[];
}

/** etcd's alarms: the store has reached its quota, or a member's state may be corrupt. */
export type AlarmType = 'NOSPACE' | 'CORRUPT';

export const alarmTypes: readonly AlarmType[] = ['NOSPACE', 'CORRUPT'];

/**
 * The reason for which a member can answer nobody, as far as it knows itself. Without one it may still be cut off: that shows
 * when it is asked for a current state.
 */
export function problemIn(status: LogStatus & { readonly different?: Difference }): string | undefined {
  const { member, waitsFor, joining, full, paused, leader, different } = status;
  if (waitsFor !== undefined) return `it takes no part before it has met ${waitsFor}`;
  if (joining !== undefined) return 'it has no state yet, and takes no part';
  if (paused === true && full === true) return 'its disk is nearly full, and it leaves the work to others';
  if (paused === true) return 'more commands wait than it may have in memory';
  if (leader === undefined) return 'it knows no leader';
  if (different?.members.includes(member) === true) return 'its state differs from that of other members';
  return undefined;
}

/** The cause and the remedy where a member takes no part because it has not met all others: those of a new cluster must. */
export function unmetBy({ member, waitsFor }: Pick<LogStatus, 'member' | 'waitsFor'>): string | undefined {
  if (waitsFor === undefined) return undefined;
  return `All members of a new cluster must meet once before it begins, and ${member} has not met ${waitsFor} yet: start ${waitsFor}.`;
}

export interface Observed {
  readonly id: string;
  readonly program?: string;
  readonly data?: unknown;
  readonly log?: NodeLog;
}

/** Looks after a member, and tells its log what lasts: a slow disk, and a state far behind the others. */
export interface Watch {
  readonly condition: () => Condition;
  /** The same metrics, which the watch hears, too. */
  readonly hearing: (metrics: LogMetrics | undefined) => LogMetrics;
  readonly leader: () => void;
  /** Begins to look, until the log stops. */
  begin(log: Looked): void;
}

type Looked = Pick<ReplicatedLog, 'barrier' | 'status' | 'stopped'>;

/** The time between two looks, in milliseconds. */
const between = 5000;

/** The part of the condition that looks find out. */
interface Known {
  since?: number;
  behind: number | undefined;
  space: Space | undefined;
  readonly troubles: Set<Trouble>;
}

export function watchOver(observed: Observed): Watch {
  const { program, data } = observed;
  const known: Known = { behind: undefined, space: undefined, troubles: new Set() };
  const disk = diskPace();
  return {
    condition() {
      const { since, behind, space, troubles } = known;
      return {
        ...(program !== undefined && { program }),
        ...(since !== undefined && { since }),
        ...(behind !== undefined && { behind }),
        ...(space && { space }),
        ...(troubles.size > 0 && { troubles: [...troubles] }),
      };
    },
    hearing: (metrics) => ({
      connections: () => {},
      snapshot: () => {},
      ...metrics,
      synced(seconds) {
        disk.synced(seconds);
        metrics?.synced(seconds);
      },
    }),
    leader() {
      known.since = Date.now();
    },
    begin(member) {
      const lookAtSpace = oneAtATime(async () => {
        known.space = typeof data === 'string' ? await spaceOf(data) : undefined;
      });
      const lookAtDistance = oneAtATime(distanceOf(observed, known, member));
      const look = (): void => {
        note(observed, known, 'disk-slow', disk.look());
        lookAtSpace();
        lookAtDistance();
      };
      const timer = setInterval(look, between).unref();
      const end = (): void => clearInterval(timer);
      member.stopped.then(end, end);
      look();
    },
  };
}

/** Finds out how far a member is behind the leader, each time that it is called. */
function distanceOf(observed: Observed, known: Known, member: Looked): () => Promise<void> {
  const judge = pace();
  return async () => {
    // Until somebody says it, nobody knows.
    known.behind = undefined;
    // Who stands still is told nothing. One whose program is too slow lacks something; one whose disk is full may lack nothing.
    const { paused, full } = member.status();
    const isPaused = paused === true && full !== true;
    const told = isPaused ? undefined : await member.barrier().catch(() => undefined);
    const { applied } = member.status();
    if (told !== undefined) known.behind = Math.max(0, told - applied);
    const current = isPaused ? applied + 1 : told;
    note(observed, known, 'far-behind', judge({ current, applied, now: performance.now() }));
  };
}

/** Tells the log of a trouble when it begins, and when it is over. */
function note({ id, log }: Observed, { troubles }: Known, trouble: Trouble, change: Change): void {
  if (change === undefined) return;
  const isOver = change === 'over';
  if (isOver) troubles.delete(trouble);
  else troubles.add(trouble);
  const message = sentences[trouble][change](id);
  log?.({
    level: isOver ? 'info' : 'warn',
    event: isOver ? `${trouble}-over` : trouble,
    fields: {},
    message,
  });
}

const sentences: Readonly<Record<Trouble, Readonly<Record<'begun' | 'over', (id: string) => string>>>> = {
  'disk-slow': {
    begun: (id) => `the disk of ${id} is slow: it often takes more than 0.1 s to make something durable`,
    over: (id) => `the disk of ${id} is fast enough again`,
  },
  'far-behind': {
    begun: (id) => `${id} is far behind the leader: its state is more than 10 s old`,
    over: (id) => `${id} has caught up with the leader`,
  },
};

/** Begins some work unless it is still under way. */
export function oneAtATime(work: () => Promise<void>): () => void {
  let isUnderWay = false;
  return () => {
    if (isUnderWay) return;
    isUnderWay = true;
    void work().finally(() => {
      isUnderWay = false;
    });
  };
}

/** Undefined if the disk does not say it. */
async function spaceOf(folder: string): Promise<Space | undefined> {
  try {
    return { ...(await spaceOn(folder)), data: await sizeOf(folder) };
  } catch {
    return undefined;
  }
}

async function sizeOf(folder: string): Promise<number> {
  const files = (await readdir(folder, { recursive: true, withFileTypes: true })).filter((one) =>
    one.isFile(),
  );
  const sizes = await Promise.all(
    files.map(async ({ parentPath, name }) => {
      // The log removes files when it needs them no more.
      const { size } = await stat(join(parentPath, name)).catch(() => ({ size: 0 }));
      return size;
    }),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** A lasting trouble of a member, which its log names once when it begins, and once when it is over. */
export type Trouble = 'disk-slow' | 'far-behind';

/** Has a trouble begun, or is it over? Undefined if nothing has changed. */
export type Change = 'begun' | 'over' | undefined;

/** A sync that takes longer is slow, in seconds: commands wait for it. */
const slow = 0.1;
/** One slow sync is no slow disk: so many must be, and half of all. A process that stood still has one, too. */
const fewest = 5;
/** The looks whose syncs count. */
const remembered = 6;

/** Judges a disk by how long it took to make things durable. */
export interface DiskPace {
  synced(seconds: number): void;
  /** To be called from time to time. */
  look(): Change;
}

export function diskPace(): DiskPace {
  let latest = { all: 0, slow: 0 };
  let looks: readonly { readonly all: number; readonly slow: number }[] = [];
  let isSlow = false;
  return {
    synced(seconds) {
      latest = { all: latest.all + 1, slow: latest.slow + (seconds > slow ? 1 : 0) };
    },
    look() {
      looks = [latest, ...looks].slice(0, remembered);
      latest = { all: 0, slow: 0 };
      const all = looks.reduce((sum, look) => sum + look.all, 0);
      const slowOnes = looks.reduce((sum, look) => sum + look.slow, 0);
      const wasSlow = isSlow;
      if (slowOnes >= fewest && 2 * slowOnes >= all) isSlow = true;
      // Where little is written, nobody can tell that it is well again.
      else if (all >= fewest && 10 * slowOnes <= all) isSlow = false;
      if (isSlow === wasSlow) return undefined;
      return isSlow ? 'begun' : 'over';
    },
  };
}

/** A member whose state lacks what others were told so long ago is far behind, in milliseconds. */
const late = 10_000;

/** Where a member was at a look. */
export interface Distance {
  /** The last command that anybody may have been told of; undefined if nobody could say. */
  readonly current: number | undefined;
  /** The last command that its state has. */
  readonly applied: number;
  /** The time in milliseconds. */
  readonly now: number;
}

/**
 * Judges how far behind a member is, by the time that it takes to come to where the leader was: a number of commands would
 * say little.
 */
export function pace(): (distance: Distance) => Change {
  let goal: { readonly index: number; readonly since: number } | undefined;
  let isFar = false;
  return ({ current, applied, now }) => {
    const wasFar = isFar;
    const hasAll = current !== undefined && applied >= current;
    if (goal !== undefined && applied >= goal.index) {
      if (now - goal.since < late) isFar = false;
      goal = undefined;
    }
    if (hasAll) isFar = false;
    else if (current !== undefined) goal ??= { index: current, since: now };
    if (goal !== undefined && now - goal.since >= late) isFar = true;
    if (isFar === wasFar) return undefined;
    return isFar ? 'begun' : 'over';
  };
}
