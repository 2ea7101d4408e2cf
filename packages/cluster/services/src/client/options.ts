import { RuntimeError } from '@synod/runtime';
import type { OptionKinds } from '@synod/runtime/internal';
import { type ChannelOptions, parseAddress } from '@synod/runtime/internal';

/** Options of a client. Durations are in milliseconds. */
export interface ServiceClientOptions extends Omit<ChannelOptions, 'limits' | 'admin'> {
  /** The TTL of the client's session (default 10000). */
  readonly ttl?: number;
  /** The request timeout (default 30000). */
  readonly timeout?: number;
  /** How long to wait for members that are still starting (default 0: fail if none is reachable). */
  readonly wait?: number;
}

export const clientOptionKinds: OptionKinds<ServiceClientOptions> = {
  ttl: 'number',
  timeout: 'durationMs',
  wait: 'number',
  cluster: 'string',
  connectTimeout: 'durationMs',
  tls: 'object',
};

/** @throws RuntimeError if the list is empty or has an invalid address */
export function checkAddresses(addresses: readonly string[]): void {
  if (!Array.isArray(addresses))
    throw new RuntimeError(
      'bad-address',
      'Expected an array of member addresses, such as ["127.0.0.1:7501"].',
    );
  const invalid = addresses.find((address) => parseAddress(address) === undefined) ?? addresses.length === 0;
  if (invalid !== false) {
    const problem = invalid === true ? 'No member address was specified' : `Invalid address "${invalid}"`;
    throw new RuntimeError('bad-address', `${problem}: expected HOST:PORT, such as 127.0.0.1:7501.`);
  }
}
