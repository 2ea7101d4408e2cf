// Logs in constant space. By Log Matching, the index and term of its last entry identify a log, so all logs are paths in
// one tree, which has a node for each leader.

/** The entries that the leader of one term has created. */
export interface Branch {
  readonly term: number;
  /** The leader's log when it was elected. */
  readonly base: Log;
  /** The length of the leader's log, as far as any server has stored it. */
  length: number;
  /** The number of branches on the path to the root, and an ancestor that makes searches on that path logarithmic. */
  readonly depth: number;
  readonly jump: Branch | undefined;
}

export interface Log {
  readonly length: number;
  /** The branch of the last entry. Undefined for the empty log. */
  readonly last: Branch | undefined;
}

export const emptyLog: Log = { length: 0, last: undefined };

export function createBranch(term: number, base: Log): Branch {
  const parent = base.last;
  // Skew-binary jump pointers: two adjacent jumps of equal length merge into one.
  const merges =
    depthOf(parent) - depthOf(parent?.jump) === depthOf(parent?.jump) - depthOf(parent?.jump?.jump);
  const jump = merges ? parent?.jump?.jump : parent;
  return { term, base, length: base.length, depth: depthOf(parent) + 1, jump };
}

function depthOf(branch: Branch | undefined): number {
  return branch?.depth ?? 0;
}

export function lastTerm(log: Log): number {
  return log.last?.term ?? -1;
}

/** The log of a branch's leader. */
export function leaderLog(branch: Branch): Log {
  return branch.length > branch.base.length ? { length: branch.length, last: branch } : branch.base;
}

/** The first `length` entries, or the whole log if it has fewer. */
export function prefix(log: Log, length: number): Log {
  if (length >= log.length) return log;
  let { last } = log;
  while (last !== undefined && last.base.length >= length)
    last = last.jump !== undefined && last.jump.base.length >= length ? last.jump : last.base.last;
  return { length, last };
}

export function isPrefix(start: Log, log: Log): boolean {
  return start.length <= log.length && prefix(log, start.length).last === start.last;
}

/** The entries of terms before `term`. */
export function before(log: Log, term: number): Log {
  let result = log;
  while (result.last !== undefined && result.last.term >= term) result = result.last.base;
  return result;
}

export function isUpToDate(log: Log, other: Log): boolean {
  return lastTerm(log) === lastTerm(other) ? log.length >= other.length : lastTerm(log) > lastTerm(other);
}

/** The length of the longest common prefix. */
export function commonLength(a: Log, b: Log): number {
  let [low, high] = [0, Math.min(a.length, b.length)];
  if (isPrefix(prefix(a, high), b)) return high;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (isPrefix(prefix(a, middle), b)) low = middle;
    else high = middle - 1;
  }
  return low;
}
