import { InputError } from '@synod/tla';
import { resultJson, successJson } from '../../terminal/json-result.js';
import { withUserErrors } from '../user-errors.js';
import { bootstrapPendingMessage, print, resolveTarget } from './client.js';
import type { ClientCommandOptions } from './commands.js';
import { type RequestResult, sendToAnyNode } from './request.js';

/**
 * Runs `synod query`, which prints the chosen value.
 *
 * @returns the exit code: 0 if a value was chosen, 1 if none is known yet
 * @throws InputError if no node is reachable, the request is rejected, or the Paxos instance has failed
 */
export function queryCommand(options: ClientCommandOptions): Promise<0 | 1> {
  return withUserErrors(async () => {
    const { instance, json } = options;
    const result = await sendToAnyNode(await resolveTarget('learners', options), (client) =>
      client.query(instance),
    );
    if (result.type === 'time-out' && result.failed === true) {
      const message = `could not determine the chosen value of instance ${instance}: ${result.errors}.`;
      throw new InputError('instance-failed', message);
    }
    const chosen = chosenValue(result);
    if (chosen === undefined) {
      const note =
        result.type === 'time-out' && result.waitingNodes !== undefined
          ? `; ${bootstrapPendingMessage(result.waitingNodes)}`
          : '';
      print(
        json,
        resultJson(1, { verdict: 'not chosen', instance, chosen: null }, 0),
        `${instance}: no value is known to be chosen yet${note}`,
      );
      return 1;
    }
    print(
      json,
      successJson({ instance, ...chosen }, 0),
      `${instance}: ${JSON.stringify(chosen.chosen)} is chosen`,
    );
    return 0;
  });
}

function chosenValue(
  result: RequestResult<{ readonly type: 'chosen'; readonly val: string } | { readonly type: 'unknown' }>,
): { readonly chosen: string; readonly node: string } | undefined {
  if (result.type === 'time-out' || result.response.type === 'unknown') return undefined;
  return { chosen: result.response.val, node: result.node };
}
