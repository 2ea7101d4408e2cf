import { InputError } from '@synod/tla';
import { successJson } from '../../terminal/json-result.js';
import { withUserErrors } from '../user-errors.js';
import { bootstrapPendingMessage, print, resolveTarget } from './client.js';
import type { ClientCommandOptions } from './commands.js';
import { sendToAnyNode } from './request.js';

/**
 * Runs `synod propose VALUE`, which proposes a value and prints the chosen one.
 *
 * @returns the exit code 0
 * @throws InputError on a timeout, in which case the value may still be chosen
 */
export function proposeCommand(value: string, options: ClientCommandOptions): Promise<0> {
  return withUserErrors<0>(async () => {
    const { instance, json, timeout } = options;
    const result = await sendToAnyNode(await resolveTarget('proposers', options), (client) =>
      client.propose(instance, value),
    );
    if (result.type === 'time-out') {
      if (result.waitingNodes !== undefined)
        throw new InputError('time-out', `${bootstrapPendingMessage(result.waitingNodes)}.`);
      const reason =
        result.errors === undefined
          ? `timed out after ${timeout} s waiting for a chosen value in instance ${instance}. Is a majority of the nodes running?`
          : `could not determine the chosen value of instance ${instance}: ${result.errors}.`;
      const message = `${reason} Your value may still be chosen; check with "synod query".`;
      throw new InputError('time-out', message);
    }
    const { val } = result.response;
    const note = val === value ? '' : `, not ${JSON.stringify(value)}`;
    print(
      json,
      successJson({ instance, chosen: val, node: result.node }, 0),
      `${instance}: ${JSON.stringify(val)} is chosen${note}`,
    );
    return 0;
  });
}
