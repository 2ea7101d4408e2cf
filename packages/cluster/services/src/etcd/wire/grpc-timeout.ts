import { EtcdError } from './errors.js';

const millisecondsPerUnit: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/**
 * Parses a `grpc-timeout` header into milliseconds.
 *
 * @param kind the error status for a malformed header; etcd uses different ones for gRPC and for the JSON gateway
 */
export function parseTimeout(header: string | undefined, kind: 'internal' | 'invalid'): number | EtcdError {
  if (header === undefined) return Number.POSITIVE_INFINITY;
  const unit = millisecondsPerUnit[header.slice(-1)];
  if (unit !== undefined && /^\d{1,8}.$/.test(header)) return Number.parseInt(header, 10) * unit;
  return new EtcdError(
    kind,
    `malformed grpc-timeout "${header.slice(0, 40)}": expected up to 8 digits and one of the units H, M, S, m, u and n`,
  );
}
