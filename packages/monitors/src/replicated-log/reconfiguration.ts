import { findBoundaryViolation, type LogConstants, type LogEnd, type LogStart } from '@synod/multipaxos';
import type { TraceReport } from '@synod/trace-validation/internal';
import { configurationNumber } from './configuration.js';
import type { TraceFile } from './read.js';

/** The start and end of a membership configuration, according to its members' traces. */
export interface ConfigurationBoundaries {
  readonly files: readonly string[];
  readonly starts: readonly LogStart[];
  readonly ends: readonly LogEnd[];
}

/** Extracts the boundaries from traces that have been read completely. Undefined if a trace has no configuration number. */
export function boundariesOf(
  traces: readonly TraceFile[],
  { acceptors: members }: LogConstants,
): ConfigurationBoundaries | undefined {
  const starts: LogStart[] = [];
  for (const { header } of traces) {
    const number = configurationNumber(header);
    if (number === undefined) return undefined;
    const before = fieldOf(header.meta, 'before');
    starts.push({ number, members, ...(typeof before === 'number' && { before }) });
  }
  const ends = traces.flatMap(({ metadata }) => metadata).flatMap((meta) => parseStop(meta) ?? []);
  return { files: traces.map(({ file }) => file), starts, ends };
}

/**
 * Checks each membership change against Members.tla, and returns one report per change.
 *
 * @param configurations configurations whose runs all conform
 */
export function reconfigurationReports(
  configurations: readonly ConfigurationBoundaries[],
): readonly TraceReport[] {
  const sorted = configurations.toSorted(
    (one, other) => configurationNumberOf(one) - configurationNumberOf(other),
  );
  return sorted
    .slice(1)
    .map((later, at) => checkReconfiguration(sorted[at] as ConfigurationBoundaries, later));
}

function checkReconfiguration(earlier: ConfigurationBoundaries, later: ConfigurationBoundaries): TraceReport {
  const started = performance.now();
  const [from, to] = [configurationNumberOf(earlier), configurationNumberOf(later)];
  const events = earlier.ends.length + later.starts.length;
  const report = {
    files: [...earlier.files, ...later.files],
    spec: 'Members',
    against: 'Members',
    engine: 'window',
    order: 'clock',
    events,
    warnings: [],
    seconds: (performance.now() - started) / 1000,
  } as const;
  const missing =
    to !== from + 1
      ? `the traces of configuration ${from + 1} are missing`
      : earlier.ends.length === 0
        ? `no trace of configuration ${from} contains its stop command: a file is truncated, or the members crashed at that point`
        : undefined;
  if (missing !== undefined) {
    const reason = `cannot determine whether configuration ${to} started from the final state of configuration ${from}: ${missing}.`;
    return { ...report, verdict: 'could not tell', reason, matched: 0 };
  }
  const violation = findBoundaryViolation(earlier.ends, later.starts);
  if (violation === undefined) return { ...report, verdict: 'conforms', matched: events };
  const reason = `configuration ${to} does not start from the final state of configuration ${from} (${violation.property} in Members.tla): ${violation.because}`;
  return { ...report, verdict: 'diverges', reason, matched: 0 };
}

function configurationNumberOf({ starts }: ConfigurationBoundaries): number {
  return starts[0]?.number ?? 0;
}

/** The stop command that an event's `meta` records, if any. */
function parseStop(meta: unknown): LogEnd | undefined {
  const ends = fieldOf(meta, 'ends');
  const [index, next] = [fieldOf(ends, 'index'), fieldOf(ends, 'next')];
  const [number, members] = [fieldOf(next, 'number'), fieldOf(next, 'members')];
  if (typeof index !== 'number' || typeof number !== 'number') return undefined;
  if (typeof members !== 'object' || members === null) return undefined;
  return { index, number, members: Object.keys(members) };
}

function fieldOf(value: unknown, name: string): unknown {
  const hasField = typeof value === 'object' && value !== null && Object.hasOwn(value, name);
  return hasField ? (value as Readonly<Record<string, unknown>>)[name] : undefined;
}
