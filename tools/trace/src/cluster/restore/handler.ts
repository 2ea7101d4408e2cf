import { InputError, thousands } from '@synod/tla';
import { printResult } from '../../terminal/json-frame.js';
import { howToStart } from '../member/force.js';
import { ownMember, withUserErrors } from '../user-errors.js';

export interface RestoreCommandOptions {
  readonly config: string;
  readonly id?: string;
  readonly json?: boolean;
}

/**
 * `synod restore`.
 *
 * @returns the exit code
 * @throws InputError if nothing was restored: one line says why
 */
export function restoreCommand(file: string, { config, id, json }: RestoreCommandOptions): Promise<0> {
  return withUserErrors<0>(async () => {
    const services = await import('@synod/services');
    const { id: own, members, data, cluster } = await ownMember(config, id);
    const done = await services
      .restoreBackup(services.store, file, { id: own, data, address: members[own] ?? '', cluster })
      .catch((error: unknown) => {
        if (!(error instanceof Error) || !('code' in error) || error.code !== 'not-restored') throw error;
        const message = `${file} is no backup of a store that synod serve runs: the program that it is from restores it with "restoreBackup".`;
        throw new InputError('not-restored', message, undefined, { cause: error });
      });
    const text = [
      `${data} begins a cluster of its own, with ${done.from.cluster} as it was after command ${thousands(done.from.index)}.`,
      'Start its first member:',
      ...howToStart(config, own, members),
    ].join('\n');
    return printResult(json, 0, { file, id: own, data, cluster, ...done }, text);
  });
}
