import { InputError } from '@synod/tla';
import { answered, framed } from '../../terminal/json-frame.js';
import { configured, withUserErrors } from '../../terminal/user-errors.js';
import type { ClientCommandOptions } from './add-node.js';
import { type Asked, type Asking, askNodes } from './ask-nodes.js';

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
      answered({ instance, chosen: val, node: asked.node }, 0),
      `${instance}: ${JSON.stringify(val)} is chosen${other}`,
    );
    return 0;
  });
}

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
        framed(1, { verdict: 'not chosen', instance, chosen: null }, 0),
        `${instance}: no value is known to be chosen yet${why}`,
      );
      return 1;
    }
    print(
      json,
      answered({ instance, ...chosen }, 0),
      `${instance}: ${JSON.stringify(chosen.chosen)} is chosen`,
    );
    return 0;
  });
}

function notMet(waits: string): string {
  return `${waits}, and a new cluster chooses nothing until all its acceptors have met once`;
}

function chosenIn(
  asked: Asked<{ readonly type: 'chosen'; readonly val: string } | { readonly type: 'unknown' }>,
): { readonly chosen: string; readonly node: string } | undefined {
  if (asked.type === 'time-out' || asked.answer.type === 'unknown') return undefined;
  return { chosen: asked.answer.val, node: asked.node };
}

async function askingFor(
  role: 'proposers' | 'learners',
  { config, node, timeout }: ClientCommandOptions,
): Promise<Asking> {
  const { readConfiguration } = await import('@synod/runtime');
  const { filesFor } = await import('@synod/runtime/internal');
  const { cluster, addresses, tls } = await configured(readConfiguration, config);
  if (node !== undefined && addresses[node] === undefined) {
    const message = `the configuration ${config} has no node ${node}: it has ${Object.keys(addresses).join(', ')}.`;
    throw new InputError('unknown-node', message);
  }
  const ids = node === undefined ? cluster[role] : [node];
  const nodes = ids.flatMap((id) => {
    const address = addresses[id];
    return address === undefined ? [] : [{ id, address }];
  });
  const own = tls && { tls: filesFor('client', tls) };
  return { cluster: cluster.name, nodes, timeout: timeout * 1000, ...own };
}

function print(wantsJson: boolean | undefined, json: string, text: string): void {
  console.log(wantsJson === true ? json : text);
}
