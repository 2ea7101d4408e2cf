import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { printResult } from '../../terminal/json-result.js';
import { type StoreOptions, withMembers } from '../client/connect.js';

export interface BackupCommandOptions extends StoreOptions {
  readonly unverifiedFrom?: string;
}

/**
 * Runs `synod backup`.
 *
 * @returns the exit code
 * @throws InputError if no backup was written
 */
export function backupCommand(file: string, options: BackupCommandOptions): Promise<0> {
  if (file === '-') {
    const message =
      'cannot write a backup to standard output, because a truncated backup would go unnoticed. Specify a file name.';
    throw new InputError('options', message);
  }
  return withMembers(options, (addresses, clientOptions) =>
    untilInterrupted<0>(async (signal) => {
      const { backUp } = await import('@synod/services');
      const { unverifiedFrom } = options;
      const backup = await backUp(addresses, file, {
        ...clientOptions,
        signal,
        ...(unverifiedFrom !== undefined && { unverifiedFrom }),
      });
      const { cluster, member, index, bytes } = backup;
      if (backup.warning !== undefined) console.error(`synod: warning: ${backup.warning}`);
      const text = `backed up ${cluster} at index ${thousands(index)} to ${file}: ${thousands(bytes)} bytes from ${member}`;
      return printResult(options.json, 0, backup, backup.isUnverified ? `${text} (unverified)` : text);
    }),
  );
}
