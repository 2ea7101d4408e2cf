import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** A variable in the environment of a command: all that it begins inherit it. It has the id of the process that looks after the command. */
export const mark = 'SYNOD_LOCK_PROCESS';

export interface Process {
  readonly pid: number;
  readonly parent: number;
  /** Whether it is in another process group than this program. */
  readonly isApart: boolean;
  /** Whether it belongs to the command, although its parent may have ended. */
  readonly isMarked: boolean;
}

/**
 * Finds the processes that a command has begun, and that still run, each after its parent. A process that has left the command, as
 * a daemon does (`setsid`), is none of them.
 *
 * @param child the first process of the command, while it runs
 * @param before all processes that there were before
 */
export function processesOf(child: number | undefined, before: ReadonlySet<number>): readonly Process[] {
  const all = new Map(processes(before).map((one) => [one.pid, one]));
  /** The number of those above it that belong to the command, with itself. */
  const depthOf = (pid: number): number => {
    const found = all.get(pid);
    const above = found === undefined || pid === process.pid ? 0 : depthOf(found.parent);
    return above > 0 || pid === child || found?.isMarked === true ? above + 1 : 0;
  };
  return [...all.values()]
    .map((found) => ({ found, depth: depthOf(found.pid) }))
    .filter(({ depth }) => depth > 0)
    .toSorted((one, other) => one.depth - other.depth)
    .map(({ found }) => found);
}

export function allProcesses(): ReadonlySet<number> {
  return new Set(processes(new Set()).map(({ pid }) => pid));
}

function processes(before: ReadonlySet<number>): readonly Process[] {
  if (process.platform === 'win32') return [];
  return existsSync('/proc/self/environ') ? inProc() : fromPs(before);
}

/** Linux shows the environment of each process. */
function inProc(): readonly Process[] {
  const [, , ownGroup, ownSession] = fieldsOf('self');
  const wanted = `${mark}=${process.pid}`;
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      const [state, parent, group, session] = fieldsOf(name);
      // One that has ended stays in the list until its parent has asked how.
      if (state === undefined || state === '' || state === 'Z') return [];
      const isMarked = session === ownSession && textOf(`/proc/${name}/environ`).split('\0').includes(wanted);
      return [{ pid: Number(name), parent: Number(parent), isApart: group !== ownGroup, isMarked }];
    });
}

/** The state of a process, its parent, group and session; nothing if it has ended. */
function fieldsOf(name: string): readonly string[] {
  // The name of its program stands before them, in brackets, and may have anything in it.
  return textOf(`/proc/${name}/stat`).split(') ').at(-1)?.split(' ').slice(0, 4) ?? [];
}

/** The content of a file; empty for a process that has ended, or is somebody else's. */
function textOf(file: string): string {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    return '';
  }
}

/** Elsewhere, those without a parent belong to the command that are in the same process group, and were not there before. */
export function fromPs(before: ReadonlySet<number>): readonly Process[] {
  const lines = execFileSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'pgid=', '-o', 'stat='], {
    encoding: 'utf8',
  }).split('\n');
  const all = lines
    .map((line) => line.trim().split(/\s+/))
    .filter(([, , , state]) => state?.startsWith('Z') === false);
  const own = all.find(([pid]) => Number(pid) === process.pid)?.[2];
  return all.map(([pid, parent, group]) => ({
    pid: Number(pid),
    parent: Number(parent),
    isApart: group !== own,
    isMarked: parent === '1' && group === own && !before.has(Number(pid)),
  }));
}
