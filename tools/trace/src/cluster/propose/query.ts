import { InputError } from '@synod/tla';
import { doneJson, resultJson } from '../../terminal/json-frame.js';
import { withUserErrors } from '../user-errors.js';
import { type Asked, askNodes } from './ask-nodes.js';
import { askingFor, notMet, print } from './client.js';
import type { ClientCommandOptions } from './commands.js';

/**
 * `synod query`: says what was chosen.
 *
 * @returns the exit code: 0 if a value was chosen, 1 if none is known yet
 * @throws InputError if nobody could be asked
 */
export function queryCommand(options: ClientCommandOptions): Promise<0 | 1> {
  return withUserErrors(async () => {
    const { instance, json } = options;
    const asked = await askNodes(await askingFor('learners', options), (client) => client.query(instance));
    if (asked.type === 'time-out' && asked.failed === true) {
      const message = `could not find out what was chosen in ${instance}: ${asked.why}.`;
      throw new InputError('instance-failed', message);
    }
    const chosen = chosenIn(asked);
    if (chosen === undefined) {
      const why = asked.type === 'time-out' && asked.waits !== undefined ? `; ${notMet(asked.waits)}` : '';
      print(
        json,
        resultJson(1, { verdict: 'not chosen', instance, chosen: null }, 0),
        `${instance}: no value is known to be chosen yet${why}`,
      );
      return 1;
    }
    print(
      json,
      doneJson({ instance, ...chosen }, 0),
      `${instance}: ${JSON.stringify(chosen.chosen)} is chosen`,
    );
    return 0;
  });
}

function chosenIn(
  asked: Asked<{ readonly type: 'chosen'; readonly val: string } | { readonly type: 'unknown' }>,
): { readonly chosen: string; readonly node: string } | undefined {
  if (asked.type === 'time-out' || asked.answer.type === 'unknown') return undefined;
  return { chosen: asked.answer.val, node: asked.node };
}
