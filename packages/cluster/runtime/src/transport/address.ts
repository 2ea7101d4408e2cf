/** The address that a node listens on. */
export interface Address {
  readonly host: string;
  /** A port, or 0 to listen on any free one. */
  readonly port: number;
}

/** Formats an address: `127.0.0.1:7001`, `[::1]:7001`. */
export function formatAddress({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** Validates an address. Returns the problem, or undefined if the address is valid. Port 0 is accepted. */
export function validateAddress(address: Address | undefined): string | undefined {
  if (address === undefined) return 'the address is missing';
  const { host, port } = address;
  if (host === '') return 'the address has no host';
  return Number.isInteger(port) && port >= 0 && port <= 65535
    ? undefined
    : `the port must be an integer from 0 to 65535, got ${port}`;
}

/** Parses `127.0.0.1:7001`, `name.example:7001` or `[::1]:7001`. Returns undefined for anything else. */
export function parseAddress(text: string): Address | undefined {
  const [, bracketed, plain, digits = ''] =
    /^(?:\[([0-9A-Fa-f:.%]+)\]|([^\s:[\]]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  return host === undefined || port < 1 || port > 65_535 ? undefined : { host, port };
}
