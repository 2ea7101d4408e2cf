/** A server log event with its fields. The application decides where it is written. */
export interface LogLine {
  readonly level: 'info' | 'warn' | 'error';
  /**
   * The event name, such as `listening`, `connected`, `disconnected`, `refused` (this node rejected a connection) or
   * `refused-by-other` (a peer rejected this node's connection).
   */
  readonly event: string;
  readonly fields: Readonly<Record<string, string | number>>;
}

export type Log = (line: LogLine) => void;

/**
 * A rate-limited log, for events that remote parties can trigger at will. For each kind it logs the first, second,
 * fourth, eighth, … occurrence, with the count in the field `times`.
 */
export function createRateLimitedLog(
  log: Log,
): (kind: string, line: LogLine & { readonly message?: string }) => void {
  const counts = new Map<string, number>();
  return (kind, line) => {
    const times = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, times);
    if (isPowerOfTwo(times)) log({ ...line, fields: { ...line.fields, times } });
  };
}

function isPowerOfTwo(count: number): boolean {
  return Number.isInteger(Math.log2(count));
}
