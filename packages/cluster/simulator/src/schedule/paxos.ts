import { ScheduleError } from '../errors.js';
import type { Move, Schedule } from '../paxos/run.js';
import { commonMoveFields, type MoveFields, parseSchedule, readMoves, scheduleVersion } from './format.js';

/** Serializes a schedule as JSON lines: a header with the cluster and the seed, then one move (simulator input) per line. */
export function scheduleText({ cluster, moves, seed }: Schedule): string {
  return [{ schedule: scheduleVersion, seed, cluster }, ...moves]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
}

/**
 * Parses a schedule of single-decree Paxos. Unknown fields are errors.
 *
 * @throws ScheduleError with the line and the invalid field
 */
export function readSchedule(text: string): Schedule {
  const parsed = parseSchedule(text);
  const { header, seed, cluster } = parsed;
  if (header.has('log')) {
    const message = 'this is a replicated log schedule: replay it with "synod simulate --log".';
    throw new ScheduleError('log', message, 1);
  }
  header.end();
  return { cluster, moves: readMoves(parsed, moveFields), ...seed };
}

const moveFields: MoveFields<Move> = {
  propose: ['node', 'value', 'chance?'],
  query: ['node', 'chance?'],
  deliver: ['from', 'to', 'type', 'bal?', 'chance?'],
  lose: ['from', 'to', 'type', 'bal?'],
  duplicate: ['from', 'to', 'type', 'bal?'],
  timeout: ['node', 'of', 'chance?'],
  ...commonMoveFields,
};
