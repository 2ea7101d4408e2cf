import { BlockList, createServer, isIP, isIPv6 } from 'node:net';
import { InputError } from '@synod/tla';

/** An IP address and a TCP port. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

const defaultPort = 10_997;

const wildcards = new BlockList();
wildcards.addAddress('0.0.0.0');
wildcards.addAddress('::', 'ipv6');

/**
 * Parses `IP`, `IP:PORT` or `[IPv6]:PORT`. Host names and wildcards are rejected, because a process both listens on its
 * address and gives it to its peers.
 *
 * @throws InputError `address`
 */
export function parseAddress(text: string): Address {
  const [, ipv4, ipv6, digits] = /^(?:([\d.]+)|\[(.+)\])(?::(\d{1,5}))?$/.exec(text) ?? [];
  const host = ipv4 ?? ipv6 ?? text;
  const port = digits === undefined ? defaultPort : Number(digits);
  if (isIP(host) === 0 || port < 1 || port > 65_535)
    throw new InputError(
      'address',
      `expected an IP address such as 10.0.0.1 or 10.0.0.1:${defaultPort}, got "${text}"`,
    );
  if (wildcards.check(host, isIPv6(host) ? 'ipv6' : 'ipv4'))
    throw new InputError(
      'address',
      `${host} stands for every interface: give the address of one, on a network that you trust`,
    );
  return { host, port };
}

export function formatAddress({ host, port }: Address): string {
  return `${bracketed(host)}:${port}`;
}

/** A host as it is written before a port. */
export function bracketed(host: string): string {
  return isIPv6(host) ? `[${host}]` : host;
}

/**
 * Fails early, and in one line, where TLC would fail in a thread of its own.
 *
 * @param address port 0 stands for any free port
 * @throws InputError `address`
 */
export function requireBindable(address: Address): Promise<void> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', (error: NodeJS.ErrnoException) => {
      const reasons: Partial<Record<string, string>> = {
        EADDRINUSE: `port ${address.port} is in use`,
        EADDRNOTAVAIL: 'it is not an address of this machine',
      };
      const reason = reasons[error.code ?? ''] ?? error.message;
      reject(new InputError('address', `cannot listen on ${address.host}: ${reason}`));
    });
    server.listen(address, () => server.close(() => resolve()));
  });
}
