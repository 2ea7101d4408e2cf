import { untilInterrupted } from '@synod/signals/internal';
import { InputError, thousands } from '@synod/tla';
import { printResult } from '../../terminal/json-frame.js';
import { type StoreOptions, withMembers } from '../client/connect.js';

/**
 * Runs `synod backup`.
 *
 * @returns the exit code
 * @throws InputError if no backup was written
 */
export function backupCommand(file: string, options: StoreOptions): Promise<0> {
  if (file === '-') {
    const message =
      'a backup counts only when it is whole, which nobody can tell of what went into a pipe: give the name of a file.';
    throw new InputError('options', message);
  }
  return withMembers(options, (addresses, channel) =>
    untilInterrupted<0>(async (signal) => {
      const { backUp } = await import('@synod/services');
      const backup = await backUp(addresses, file, { ...channel, signal });
      const { cluster, member, index, bytes } = backup;
      const text = `${file} has ${cluster} as it was after command ${thousands(index)}: ${thousands(bytes)} bytes, from ${member}`;
      return printResult(options.json, 0, backup, text);
    }),
  );
}
