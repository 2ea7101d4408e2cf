/** The stop command that ended a configuration, as executed by one of its members. */
export interface LogEnd {
  /** The number of commands before the stop command, counted across all configurations. */
  readonly index: number;
  /** The number of the next configuration. `members` lists its members. */
  readonly number: number;
  readonly members: readonly string[];
}

/** The start of the next configuration, as recorded by one of its members. */
export interface LogStart {
  readonly number: number;
  readonly members: readonly string[];
  /** The number of commands before this configuration. Absent for a member that did not execute the stop command. */
  readonly before?: number;
}

/** A property of Members.tla that is violated at the boundary between two configurations. */
export interface BoundaryViolation {
  readonly property: 'OneSuccessor' | 'StartedByStop' | 'SameStart';
  /** The reason for the violation, for the report. */
  readonly because: string;
}

/**
 * Checks a configuration boundary: the new configuration must start from the state at which the previous one stopped.
 * No single trace can show this, because each configuration is a separate run of ReplicatedLog.tla.
 *
 * @param ends the stop command as executed by members of the previous configuration; there must be at least one
 * @param starts the start of the new configuration, from each of its traces
 * @returns the violated property, or undefined
 */
export function findBoundaryViolation(
  ends: readonly LogEnd[],
  starts: readonly LogStart[],
): BoundaryViolation | undefined {
  const [end, ...otherEnds] = ends;
  if (end === undefined)
    return {
      property: 'StartedByStop',
      because: 'no member of the previous configuration has executed a stop command',
    };
  const stop = describeConfiguration(end);
  const conflictingStop = otherEnds.map(describeConfiguration).find((name) => name !== stop);
  if (conflictingStop !== undefined)
    return {
      property: 'OneSuccessor',
      because: `one member executed a stop command for ${stop}, and another for ${conflictingStop}`,
    };
  const unexpectedStart = starts.map(describeConfiguration).find((name) => name !== stop);
  if (unexpectedStart !== undefined)
    return {
      property: 'StartedByStop',
      because: `the stop command specifies ${stop}, but ${unexpectedStart} has started`,
    };
  const indices = new Set([
    ...ends.map(({ index }) => index),
    ...starts.flatMap(({ before }) => before ?? []),
  ]);
  if (indices.size === 1) return undefined;
  const startIndices = starts.flatMap(({ before }) => before ?? []);
  const because =
    startIndices.length > 0 && ends.every(({ index }) => index === end.index)
      ? `the stop command follows ${end.index} commands, but a member started from index ${startIndices.find((index) => index !== end.index)}`
      : `members executed the stop command after different numbers of commands: ${ends.map(({ index }) => index).join(', ')}`;
  return { property: 'SameStart', because };
}

function describeConfiguration({ number, members }: LogEnd | LogStart): string {
  return `configuration ${number} with members ${members.toSorted().join(', ')}`;
}
