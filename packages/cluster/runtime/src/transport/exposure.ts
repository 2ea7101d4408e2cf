import { lookup } from 'node:dns/promises';
import { BlockList, isIP } from 'node:net';
import { RuntimeError } from '../error.js';
import { type Address, formatAddress } from './address.js';

/** What allows a port on an address other than loopback: certificates, or the operator's word. */
export interface PortSecurity {
  readonly tls?: object | undefined;
  readonly insecure?: boolean | undefined;
}

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

const mayExpose = ({ tls, insecure }: PortSecurity): boolean => Boolean(tls) || insecure === true;

/** Resolves a name if its address matters, so that the checked address is the bound one. @throws as `rejectExposedIp` */
export async function hostToBind(address: Address, security: PortSecurity): Promise<string> {
  if (mayExpose(security)) return address.host;
  const { address: ip } = await lookup(address.host);
  rejectExposedIp(address, security, ip);
  return ip;
}

/** Refuses a port before any data is touched. An unknown host is left for the listener to report. */
export async function rejectExposedPort(address: Address, security: PortSecurity): Promise<void> {
  await hostToBind(address, security).catch((error: unknown) => {
    if (error instanceof RuntimeError) throw error;
  });
}

/** @throws RuntimeError `insecure-port`. A host name passes, because only its address can tell */
export function rejectExposedIp(address: Address, security: PortSecurity, ip: string = address.host): void {
  if (mayExpose(security) || isIP(ip) === 0 || loopback.check(ip, isIP(ip) === 6 ? 'ipv6' : 'ipv4')) return;
  throw new RuntimeError(
    'insecure-port',
    `refusing to listen on ${formatAddress(address)} without certificates: ${ip} is not a loopback address, so anyone ` +
      'who can reach it could read and write. Set "tls", or in a trusted network pass --insecure (in code, insecure: true).',
  );
}
