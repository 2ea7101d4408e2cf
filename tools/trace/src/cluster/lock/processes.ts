import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/**
 * An environment variable that marks the command run by `synod lock`, and all its descendants. Its value is the
 * supervising process's pid.
 */
export const markerVariable = 'SYNOD_LOCK_PROCESS';

export interface Process {
  readonly pid: number;
  readonly parent: number;
  /** Whether the process is outside synod's process group. */
  readonly isInOtherGroup: boolean;
  /** Whether the process can be attributed to the command (for example, through `markerVariable`) even if it is orphaned. */
  readonly isMarked: boolean;
}

/**
 * Finds the command's running processes, parents first. Processes that have detached as daemons (`setsid`) are
 * excluded.
 *
 * @param child the pid of the command's root process, while it is running
 * @param preexisting the pids that existed before the command started
 */
export function commandProcesses(
  child: number | undefined,
  preexisting: ReadonlySet<number>,
): readonly Process[] {
  const all = new Map(listProcesses(preexisting).map((entry) => [entry.pid, entry]));
  /** The depth of a process in the command's process tree, starting at 1, or 0 if it is not in the tree. */
  const depthOf = (pid: number): number => {
    const entry = all.get(pid);
    const parentDepth = entry === undefined || pid === process.pid ? 0 : depthOf(entry.parent);
    return parentDepth > 0 || pid === child || entry?.isMarked === true ? parentDepth + 1 : 0;
  };
  return [...all.values()]
    .map((entry) => ({ entry, depth: depthOf(entry.pid) }))
    .filter(({ depth }) => depth > 0)
    .toSorted((a, b) => a.depth - b.depth)
    .map(({ entry }) => entry);
}

export function listPids(): ReadonlySet<number> {
  return new Set(listProcesses(new Set()).map(({ pid }) => pid));
}

function listProcesses(preexisting: ReadonlySet<number>): readonly Process[] {
  if (process.platform === 'win32') return [];
  return existsSync('/proc/self/environ') ? fromProc() : fromPs(preexisting);
}

/** Lists processes on Linux, where /proc exposes their environments. */
function fromProc(): readonly Process[] {
  const [, , ownGroup, ownSession] = readStat('self');
  const marker = `${markerVariable}=${process.pid}`;
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      const [state, parent, group, session] = readStat(name);
      // A zombie stays listed until its parent reaps it.
      if (state === undefined || state === '' || state === 'Z') return [];
      const isMarked =
        session === ownSession && readProcFile(`/proc/${name}/environ`).split('\0').includes(marker);
      return [{ pid: Number(name), parent: Number(parent), isInOtherGroup: group !== ownGroup, isMarked }];
    });
}

/** Reads a process's state, parent, group and session. The fields are missing if the process has exited. */
function readStat(name: string): readonly string[] {
  // The fields follow the program name, which is in parentheses and may contain any character.
  return readProcFile(`/proc/${name}/stat`).split(') ').at(-1)?.split(' ').slice(0, 4) ?? [];
}

/** Reads a file in /proc. Returns an empty string if the process has exited or belongs to another user. */
function readProcFile(file: string): string {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    return '';
  }
}

/**
 * Lists processes with `ps`, on systems without /proc. An orphan is attributed to the command if it started after the
 * command did and is in synod's process group.
 */
export function fromPs(preexisting: ReadonlySet<number>): readonly Process[] {
  const lines = execFileSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'pgid=', '-o', 'stat='], {
    encoding: 'utf8',
  }).split('\n');
  const all = lines
    .map((line) => line.trim().split(/\s+/))
    .filter(([, , , state]) => state?.startsWith('Z') === false);
  const ownGroup = all.find(([pid]) => Number(pid) === process.pid)?.[2];
  return all.map(([pid, parent, group]) => ({
    pid: Number(pid),
    parent: Number(parent),
    isInOtherGroup: group !== ownGroup,
    isMarked: parent === '1' && group === ownGroup && !preexisting.has(Number(pid)),
  }));
}
