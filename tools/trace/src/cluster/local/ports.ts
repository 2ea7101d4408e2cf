import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';

/** Finds free ports on 127.0.0.1. If another process takes a port before a node binds it, the node fails to start. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(Array.from({ length: count }, () => listen()));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** Listens on 127.0.0.1, by default on an ephemeral port. */
export async function listen(port = 0): Promise<Server> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
}
