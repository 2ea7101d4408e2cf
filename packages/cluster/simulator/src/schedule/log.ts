import { defaultReplicaLimits } from '@synod/replica/internal';
import { ScheduleError } from '../errors.js';
import type { LogMove, LogSchedule } from '../log/run.js';
import type { FieldReader } from './field-reader.js';
import { commonMoveFields, type MoveFields, parseSchedule, readMoves } from './format.js';

/**
 * Serializes a schedule of the replicated log, like `scheduleText`. The header line also contains the timing and
 * limits.
 */
export function logScheduleText({ cluster, timing, limits, moves, seed }: LogSchedule): string {
  return [{ schedule: 1, seed, cluster, log: { timing, limits } }, ...moves]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
}

/**
 * Parses a schedule of the replicated log. Unknown fields are errors.
 *
 * @throws ScheduleError with the line and the invalid field
 */
export function readLogSchedule(text: string): LogSchedule {
  const parsed = parseSchedule(text);
  const { header, seed, cluster } = parsed;
  if (!header.has('log')) {
    const message = 'this is a single-decree Paxos schedule: omit --log.';
    throw new ScheduleError('log', message, 1);
  }
  const log = header.object('log', (fields) => ({
    timing: fields.object('timing', readTiming),
    limits: fields.object('limits', (limits) => readIntegers(limits, Object.keys(defaultReplicaLimits), 0)),
  }));
  header.end();
  return { cluster, ...log, moves: readMoves(parsed, moveFields), ...seed };
}

function readTiming(fields: FieldReader): LogSchedule['timing'] {
  // In the file format, `patience` is the range of the election timeout.
  const rest = ['heartbeat', 'resend', 'outcome'];
  return {
    ...readIntegers(fields, [...rest, 'startup'], 1),
    ...(fields.has('patience') && {
      patience: fields.object('patience', (range) => ({
        least: range.integer('least', 1),
        most: range.integer('most', 1),
      })),
    }),
  };
}

function readIntegers(
  fields: FieldReader,
  names: readonly string[],
  min: number,
): Readonly<Record<string, number>> {
  const present = names.filter((name) => fields.has(name));
  return Object.fromEntries(present.map((name) => [name, fields.integer(name, min)]));
}

const moveFields: MoveFields<LogMove> = {
  propose: ['node', 'commands'],
  read: ['node'],
  tick: ['node', 'chance?'],
  deliver: ['from', 'to', 'type', 'bal?', 'slot?', 'nth?'],
  lose: ['from', 'to', 'type', 'bal?', 'slot?', 'nth?'],
  duplicate: ['from', 'to', 'type', 'bal?', 'slot?', 'nth?'],
  snapshot: ['node', 'behind?'],
  ...commonMoveFields,
};
