import { statSync } from 'node:fs';
import {
  type LogSchedule,
  readLogSchedule,
  readSchedule,
  type Schedule,
  ScheduleError,
} from '@synod/simulator';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';
import { readTextSync } from '@synod/tla/node/internal';

/** The approximate size of a schedule with the maximum number of moves (simulator steps). */
const maxFileBytes = 256 * 1024 * 1024;

/**
 * Reads a schedule saved by `synod simulate` or `synod story`.
 *
 * @throws InputError if the file is unreadable or is not a schedule
 */
export function readScheduleFile(file: string): Schedule {
  return parseFile(file, readSchedule);
}

/** Like {@link readScheduleFile}, for a replicated log. */
export function readLogScheduleFile(file: string): LogSchedule {
  return parseFile(file, readLogSchedule);
}

function parseFile<T>(file: string, parse: (text: string) => T): T {
  try {
    return parse(readLimitedText(file));
  } catch (cause) {
    if (cause instanceof InputError || !(cause instanceof Error)) throw cause;
    if (cause instanceof ScheduleError) {
      const { code, line, message } = cause;
      const location = line === undefined ? { file } : { file, line };
      throw new InputError(code, message.replace(/^line \d+: /u, ''), location, { cause });
    }
    throw new InputError(
      'cannot-read',
      `cannot read the schedule: ${describeFileError(cause)}`,
      { file },
      { cause },
    );
  }
}

function readLimitedText(file: string): string {
  const stats = statSync(file);
  // A device may produce endless input.
  if (!stats.isFile()) throw new InputError('cannot-read', 'not a regular file', { file });
  if (stats.size > maxFileBytes)
    throw new InputError('limit', `the schedule exceeds the limit of ${maxFileBytes} bytes`, { file });
  return readTextSync(file);
}
