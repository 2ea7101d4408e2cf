import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { printResult } from '../../terminal/json-result.js';
import { startInstructions } from '../member/force.js';
import { readMemberConfig, withUserErrors } from '../user-errors.js';

export interface RestoreCommandOptions {
  readonly config: string;
  readonly id?: string;
  readonly json?: boolean;
}

/**
 * Runs `synod restore`.
 *
 * @returns the exit code
 * @throws InputError if nothing was restored
 */
export function restoreCommand(file: string, { config, id, json }: RestoreCommandOptions): Promise<0> {
  return withUserErrors<0>(async () => {
    const services = await import('@synod/services');
    const { id: memberId, members, data, cluster } = await readMemberConfig(config, id);
    const restored = await services
      .restoreBackup(services.store, file, { id: memberId, data, address: members[memberId] ?? '', cluster })
      .catch((error: unknown) => {
        if (!(error instanceof Error) || !('code' in error) || error.code !== 'not-restored') throw error;
        const message = `${file} is not a backup of a "synod serve" store. Restore it with "restoreBackup" in the program that created it.`;
        throw new InputError('not-restored', message, undefined, { cause: error });
      });
    const text = [
      `Restored ${restored.from.cluster} at index ${thousands(restored.from.index)} into ${data}, as a new cluster.`,
      ...(restored.from.isUnverified
        ? ['The backup is unverified, so check the data before you rely on it.']
        : []),
      'Start its first member:',
      ...startInstructions(config, memberId, members),
    ].join('\n');
    return printResult(json, 0, { file, id: memberId, data, cluster, ...restored }, text);
  });
}
