import { defaultReplicaLimits, defaultReplicaTiming } from '@synod/replica';
import type { LogMove, LogSchedule } from '../log/log-run.js';
import { ScheduleError } from '../simulator-errors.js';
import type { Fields } from './schedule-fields.js';
import { type MoveKinds, machineMoves, openSchedule, readMoves } from './schedule-file.js';

/** Writes a schedule as a file, as `scheduleText` does. Its first line also has the waiting times and limits. */
export function logScheduleText({ cluster, timing, limits, moves, seed }: LogSchedule): string {
  return [{ schedule: 1, seed, cluster, log: { timing, limits } }, ...moves]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
}

/**
 * Reads the schedule of a cluster that keeps a log, strictly.
 *
 * @throws ScheduleError with the line and the field, if anything breaks the format
 */
export function readLogSchedule(text: string): LogSchedule {
  const opened = openSchedule(text);
  const { header, seed, cluster } = opened;
  if (!header.has('log')) {
    const message = 'this is a schedule of a cluster that chooses single values: leave --log out.';
    throw new ScheduleError('log', message, 1);
  }
  const log = header.object('log', (fields) => ({
    timing: fields.object('timing', readTiming),
    limits: fields.object('limits', (limits) => numbers(limits, Object.keys(defaultReplicaLimits), 0)),
  }));
  header.end();
  return { cluster, ...log, moves: readMoves(opened, kinds), ...seed };
}

function readTiming(fields: Fields): LogSchedule['timing'] {
  const rest = Object.keys(defaultReplicaTiming).filter((name) => name !== 'patience');
  return {
    ...numbers(fields, [...rest, 'startup'], 1),
    ...(fields.has('patience') && {
      patience: fields.object('patience', (times) => ({
        least: times.whole('least', 1),
        most: times.whole('most', 1),
      })),
    }),
  };
}

function numbers(fields: Fields, names: readonly string[], least: number): Readonly<Record<string, number>> {
  const given = names.filter((name) => fields.has(name));
  return Object.fromEntries(given.map((name) => [name, fields.whole(name, least)]));
}

const kinds: MoveKinds<LogMove> = {
  propose: ['node', 'commands'],
  read: ['node'],
  tick: ['node', 'chance?'],
  deliver: ['from', 'to', 'type', 'bal?', 'slot?', 'nth?'],
  lose: ['from', 'to', 'type', 'bal?', 'slot?', 'nth?'],
  duplicate: ['from', 'to', 'type', 'bal?', 'slot?', 'nth?'],
  snapshot: ['node', 'behind?'],
  ...machineMoves,
};
