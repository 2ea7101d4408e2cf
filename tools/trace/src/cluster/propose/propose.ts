import { InputError } from '@synod/tla';
import { doneJson } from '../../terminal/json-frame.js';
import { withUserErrors } from '../user-errors.js';
import { askNodes } from './ask-nodes.js';
import { askingFor, notMet, print } from './client.js';
import type { ClientCommandOptions } from './commands.js';

/**
 * `synod propose VALUE`: offers a value, and says which one was chosen.
 *
 * @returns the exit code 0
 * @throws InputError if it could not be told in time: the value may be chosen nevertheless
 */
export function proposeCommand(value: string, options: ClientCommandOptions): Promise<0> {
  return withUserErrors<0>(async () => {
    const { instance, json, timeout } = options;
    const asked = await askNodes(await askingFor('proposers', options), (client) =>
      client.propose(instance, value),
    );
    if (asked.type === 'time-out') {
      if (asked.waits !== undefined) throw new InputError('time-out', `${notMet(asked.waits)}.`);
      const known =
        asked.why === undefined
          ? `no node knew of a choice in ${instance} after ${timeout} s: is a majority of the nodes up?`
          : `could not find out what was chosen in ${instance}: ${asked.why}.`;
      const message = `${known} Your value may still be chosen: ask with synod query.`;
      throw new InputError('time-out', message);
    }
    const { val } = asked.answer;
    const other = val === value ? '' : `, and not ${JSON.stringify(value)}`;
    print(
      json,
      doneJson({ instance, chosen: val, node: asked.node }, 0),
      `${instance}: ${JSON.stringify(val)} is chosen${other}`,
    );
    return 0;
  });
}
