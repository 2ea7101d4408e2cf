import { InputError } from '@synod/tla';
import type { ClientCommandOptions } from '../propose/commands.js';
import { configured } from '../user-errors.js';
import type { Asking } from './ask-nodes.js';

export function notMet(waits: string): string {
  return `${waits}, and a new cluster chooses nothing until all its acceptors have met once`;
}

export async function askingFor(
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

export function print(wantsJson: boolean | undefined, json: string, text: string): void {
  console.log(wantsJson === true ? json : text);
}
