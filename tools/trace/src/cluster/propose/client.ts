import { InputError } from '@synod/tla';
import { readConfigFile } from '../user-errors.js';
import type { ClientCommandOptions } from './commands.js';
import type { RequestTarget } from './request.js';

/** @param waitingNodes a message that names the nodes that are still waiting for handshakes */
export function bootstrapPendingMessage(waitingNodes: string): string {
  return `${waitingNodes}; a new cluster cannot choose a value until all its acceptors have completed their first handshake`;
}

export async function resolveTarget(
  role: 'proposers' | 'learners',
  { config, node, timeout }: ClientCommandOptions,
): Promise<RequestTarget> {
  const { readConfiguration } = await import('@synod/runtime');
  const { tlsFilesFor } = await import('@synod/runtime/internal');
  const { cluster, addresses, tls } = await readConfigFile(readConfiguration, config);
  if (node !== undefined && addresses[node] === undefined) {
    const message = `node ${node} is not in ${config}, which lists ${Object.keys(addresses).join(', ')}.`;
    throw new InputError('unknown-node', message);
  }
  const ids = node === undefined ? cluster[role] : [node];
  const nodes = ids.flatMap((id) => {
    const address = addresses[id];
    return address === undefined ? [] : [{ id, address }];
  });
  const tlsOption = tls && { tls: tlsFilesFor('client', tls) };
  return { cluster: cluster.name, nodes, timeout: timeout * 1000, ...tlsOption };
}

export function print(wantsJson: boolean | undefined, json: string, text: string): void {
  console.log(wantsJson === true ? json : text);
}
